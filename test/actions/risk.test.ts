import {describe, expect, it} from 'vitest';
import type {ActionRequest} from '../../source/actions/action.ts';
import {planAction} from '../../source/actions/registry.ts';
import {recordObservation} from '../../source/session/failing-revisions.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {cli, previewPlan} from '../cli/command-line.ts';
import {buildManifestDocument, ownershipAnnotations, type RevisionSpec} from './plan/release.ts';
import {createActionFixture, writeAs, type ActionFixture} from './rollback/setup.ts';
import {unwrapResult} from './writes/setup.ts';

const {signal} = new AbortController();
const release = {namespace: 'shop', name: 'web'};
const toManifest = (mode: string) => buildManifestDocument('v1', 'ConfigMap', 'web', `data: {mode: ${mode}}\n`);
const first = {revision: 1, status: 'superseded', manifest: toManifest('a')};
const second = {revision: 2, status: 'deployed', manifest: toManifest('b')};
const toHooks = (phase: string, kind = 'Job') => [{kind, name: 'migrate', events: ['pre-upgrade'], last_run: {phase}}];

const plan = async ({session}: ActionFixture, request: ActionRequest, acknowledge: string[] = []) =>
	unwrapResult(await drainSteps(planAction(session, request, {...release, acknowledge}, signal)));

async function rate(fixture: ActionFixture, request: ActionRequest, acknowledge: string[] = []) {
	const {risk} = await plan(fixture, request, acknowledge);
	return [risk?.level, ...(risk?.reasons ?? []).map(({code}) => code)];
}

describe('the risk of a plan', () => {
	it.each<[string, RevisionSpec[], string[]]>([
		['nothing is known', [first, second], ['medium']],
		['a hook succeeded', [first, {...second, hooks: toHooks('Succeeded')}], ['medium', 'hooks-ran']],
		['a hook failed', [first, {...second, status: 'failed', hooks: toHooks('Failed')}], ['high', 'hooks-ran']],
		['a hook did not start', [first, {...second, hooks: toHooks('')}], ['medium']],
		['a hook only created a ConfigMap', [first, {...second, hooks: toHooks('Succeeded', 'ConfigMap')}], ['medium']],
		['the hook ran for the target', [{...first, hooks: toHooks('Succeeded')}, second], ['medium']],
		['the target failed', [{...first, status: 'failed'}, second], ['high', 'target-never-worked']],
		[
			'triage offers it at low risk',
			[
				{...first, status: 'deployed'},
				{...second, status: 'pending-upgrade'},
			],
			['low'],
		],
	])('rates a rollback when %s', async (_, revisions, expected) => {
		expect(await rate(createActionFixture(revisions), {kind: 'rollback', to: 1, flags: {timeout: 60}})).toEqual(
			expected,
		);
	});

	it('is high for a target that was seen failing, without changing the digest', async () => {
		const fixture = createActionFixture([{...first, status: 'deployed'}]);
		const {history} = unwrapResult(await drainSteps(loadHistory(fixture.session, release, signal)));
		writeAs(fixture, 'helm', first);
		writeAs(fixture, 'helm', second);
		const before = await plan(fixture, {kind: 'rollback', to: 1});
		await recordObservation(fixture.session, history, {title: 'Deployment/web crashes.'});
		expect(await plan(fixture, {kind: 'rollback', to: 1})).toMatchObject({
			digest: before.digest,
			risk: {level: 'high', reasons: [{code: 'target-seen-failing'}]},
		});
	});

	it('stays high when the loss of a value is acknowledged', async () => {
		const secret = buildManifestDocument('v1', 'Secret', 'keys', 'data: {}\n');
		const metadata = {
			uid: 'u',
			annotations: ownershipAnnotations,
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
		};
		const fixture = createActionFixture([first, {...second, manifest: second.manifest + secret}], {
			live: [{apiVersion: 'v1', kind: 'Secret', name: 'keys', metadata, rest: {data: {key: 'Z2VuZXJhdGVk'}}}],
		});
		expect(await rate(fixture, {kind: 'rollback', to: 1}, ['loses-values'])).toEqual(['high', 'data-loss']);
	});

	it('is high for an uninstall', async () => {
		const {risk} = await previewPlan(['uninstall', 'web'], createActionFixture([first, second]));
		expect(risk).toMatchObject({level: 'high', reasons: [{code: 'removes-release', level: 'high'}]});
	});

	it.each([['rollback'], ['group', 'rollback']])('is printed above the steps by %s', async (...command) => {
		const fixture = createActionFixture([first, {...second, status: 'failed', hooks: toHooks('Failed')}]);
		const {stdout} = await cli([...command, 'web@1', '--dry-run'], fixture);
		expect(stdout).toMatch(/^High risk\..*Job\/migrate.*helm rollback/msv);
	});
});

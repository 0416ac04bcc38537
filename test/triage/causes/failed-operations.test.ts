import {describe, expect, it} from 'vitest';
import {explainLog} from '../../../source/explain/explain-log.ts';
import {toKnown} from '../../../source/shared/result.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import {formatNeeds} from '../../../source/triage/prerequisites.ts';
import {formatArguments} from '../../../source/triage/request.ts';
import {toManifestText, workload} from '../../support/builders/manifests.ts';
import type {RecordInput} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, diagnose, run, type Situation} from './situation.ts';

/** Without `isInSelector`, the running pods match every selector, so recreating the workload is no outage. */
const selecting = (track: string, isInSelector = false) =>
	workload({
		kind: 'StatefulSet',
		labels: {track},
		spec: isInSelector ? {selector: {matchLabels: {app: 'web', track}}} : {serviceName: track},
	});

const withTrack = (track: string, input: Partial<RecordInput> = {}): Partial<RecordInput> => ({
	manifest: toManifestText([selecting(track)]),
	chartValues: {track: 'stable'},
	config: track === 'stable' ? {} : {track},
	template: 'track: {{ .Values.track }}',
	...input,
});

const immutable =
	'cannot patch "web" with kind StatefulSet: StatefulSet.apps "web" is invalid: spec: Forbidden: updates to statefulset spec for fields other than replicas are forbidden';
const failedUpgrade = {status: 'failed', description: `Upgrade "web" failed: ${immutable}`};
const failedRollback = {status: 'failed', description: `Rollback "web" failed: ${immutable}`, lastDeployed: 3000};

async function recommendFor(live: string, revisions: ReadonlyArray<Partial<RecordInput>>): Promise<string> {
	const {recommended} = await diagnose({live: run(selecting(live)), revisions});
	const flags = formatArguments({...recommended!.request!, acknowledge: []});
	return [recommended?.request?.action, ...flags].join(' ');
}

async function diagnoseWithLog(situation: Situation, log: string) {
	const facts = await collectFacts(situation);
	return triage({...facts, log: toKnown({name: 'helm.log', findings: explainLog(log)})});
}

describe('an immutable field', () => {
	it('is changed by recreating the resource if a value asks for the change', async () => {
		const revisions = [withTrack('stable', {status: 'deployed'}), withTrack('canary', failedUpgrade)];
		expect(await recommendFor('stable', revisions)).toBe('upgrade --recreate=statefulset/web');
	});

	it('is set back if recreating the resource is an outage, which is left to the user', async () => {
		const revisions = [
			withTrack('stable', {status: 'deployed', manifest: toManifestText([selecting('stable', true)])}),
			withTrack('canary', {...failedUpgrade, manifest: toManifestText([selecting('canary', true)])}),
		];
		const {findings, recommended} = await diagnose({live: run(selecting('stable', true)), revisions});
		expect(formatArguments(recommended!.request!)).toEqual(['--unset=track']);
		expect(findings[0]?.options[1]).toMatchObject({title: wording('StatefulSet/web'), risk: 'high'});
	});

	it('is set back if the upgrade lost the value', async () => {
		const revisions = [withTrack('canary', {status: 'deployed'}), withTrack('stable', failedUpgrade)];
		expect(await recommendFor('canary', revisions)).toBe('upgrade --set=track=canary');
	});

	it('does not stop a rollback whose record omits the target', async () => {
		const revisions = [withTrack('stable'), withTrack('canary'), withTrack('stable', failedRollback)];
		expect(await recommendFor('canary', revisions)).toBe('rollback 1 --recreate=statefulset/web');
	});

	it.each([
		['finishes the upgrade after an automatic rollback has failed too', 2990, 2],
		['finishes a rollback that someone ran later', 2000, 1],
	])('%s', async (_title, created, target) => {
		const revisions = [
			withTrack('stable'),
			withTrack('canary', {...failedUpgrade, status: 'superseded', created}),
			withTrack('stable', failedRollback),
		];
		expect(await recommendFor('other', revisions)).toBe(`rollback ${target} --recreate=statefulset/web`);
	});
});

describe('hooks that block an upgrade', () => {
	const live = run(workload());
	const hook = {name: 'migrate', events: ['post-upgrade']};

	it.each([
		['migrate', wording('Job/migrate'), wording('before-hook-creation')],
		['seed', wording(), wording()],
	])('tells a duplicate from a leftover after hook %s has run', async (name, title, needs) => {
		const description =
			'Upgrade "web" failed: post-upgrade hooks failed: warning: Hook post-upgrade web/templates/migrate.yaml failed: jobs.batch "migrate" already exists';
		const hooks = [
			{...hook, name, phase: 'Succeeded'},
			{...hook, phase: 'Failed'},
		];
		const {findings, recommended} = await diagnose({
			live,
			revisions: [{status: 'deployed'}, {status: 'failed', description, hooks}],
		});
		expect(findings[0]?.title).toEqual(title);
		expect(formatNeeds(recommended?.needs)).toEqual(needs);
	});

	it.each([
		['migrate', wording('revision 1')],
		['other', wording()],
	])('says where the unowned Job %s came from', async (name, expected) => {
		const {findings} = await diagnoseWithLog(
			{live, revisions: [{hooks: [hook]}]},
			`Error: UPGRADE FAILED: Unable to continue with update: Job "${name}" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "web"`,
		);
		expect(findings[0]?.meaning).toEqual(expected);
	});
});

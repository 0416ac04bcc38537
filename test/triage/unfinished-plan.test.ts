import {describe, expect, it} from 'vitest';
import {optionToActionRequest} from '../../source/actions/arguments.ts';
import type {ActionRequest} from '../../source/actions/action.ts';
import {diagnoseRelease} from '../../source/actions/diagnose.ts';
import {executeAction} from '../../source/actions/recheck.ts';
import {planAction} from '../../source/actions/registry.ts';
import type {HelmLog} from '../../source/audit/types.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {ok} from '../../source/shared/result.ts';
import {buildManifestDocument, ownershipAnnotations} from '../actions/plan/release.ts';
import {createActionFixture, writeAs} from '../actions/rollback/setup.ts';
import {unwrapResult} from '../actions/writes/setup.ts';

const {signal} = new AbortController();
const release = {namespace: 'shop', name: 'web'};
const exited: HelmLog = {file: null, output: ''};

type Resource = {kind: string; before: object; after: object; live: object};

const secret: Resource = {
	kind: 'Secret',
	before: {type: 'example.test/old', data: {user: 'YXBw'}},
	after: {type: 'Opaque', data: {user: 'YXBw'}},
	live: {type: 'Opaque', data: {user: 'YXBw', generated: 'b25seS1pbi10aGUtY2x1c3Rlcg=='}},
};
const ports = [{port: 80}];
const service: Resource = {
	kind: 'Service',
	before: {spec: {clusterIP: 'None', ports}},
	after: {spec: {ports}},
	live: {spec: {ports}},
};

async function run(session: Session, request: ActionRequest) {
	const target = {...release, acknowledge: ['loses-values']};
	const plan = unwrapResult(await drainSteps(planAction(session, request, target, signal)));
	return unwrapResult(await drainSteps(executeAction(session, request, plan, signal)));
}

/** The process dies after the API server has deleted the resource, before the journal has the result. */
async function killAfterDeletion({kind, before, after, live}: Resource, log: HelmLog | null = exited) {
	const toManifest = (body: object) =>
		buildManifestDocument(
			'v1',
			kind,
			'db',
			Object.entries(body)
				.map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
				.join(''),
		);
	const metadata = {
		uid: 'u',
		resourceVersion: '7',
		annotations: ownershipAnnotations,
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
	};
	const latest = {revision: 2, status: 'deployed', manifest: toManifest(after)};
	const fixture = createActionFixture([{revision: 1, status: 'superseded', manifest: toManifest(before)}, latest], {
		live: [{apiVersion: 'v1', kind, name: 'db', metadata, rest: live as Record<string, string>}],
		session: {watchFor: 0},
	});
	const {files} = fixture.session;
	const journal: typeof files.journal = async entry => {
		if (entry.step?.startsWith('write ') === true && entry.result === 'done') {
			throw new Error('killed');
		}

		return files.journal(entry);
	};

	const request = {kind: 'rollback', to: null, recreate: [`${kind}/db`], flags: {timeout: 90}};
	await expect(run({...fixture.session, files: {...files, journal}}, request)).rejects.toThrow('killed');
	await fixture.clock.sleep(1000, signal);
	const session = {...fixture.session, files: {...files, readHelmLog: async () => ok(log)}};
	const diagnose = async () =>
		unwrapResult(await drainSteps(diagnoseRelease(session, {...release, live: true}, signal))).triage;
	return {...fixture, session, diagnose, latest};
}

describe('a plan that was killed after it deleted a resource', () => {
	it('is the only finding, and its undo brings back the values of a Secret', async () => {
		const {session, memory, diagnose} = await killAfterDeletion(secret);
		const {findings, recommended} = await diagnose();
		expect(findings.filter(({severity}) => severity !== 'info')).toMatchObject([
			{
				row: 'unattended-action',
				cause: {code: 'unfinished-plan', resource: {kind: 'Secret', name: 'db'}},
				changes: [],
				recommended: 'undo',
				options: [
					{id: 'undo', command: expect.stringMatching(/^helm-triage undo \d{8}T\S+-shop-web --/v) as string},
					{
						id: 'finish',
						command: expect.stringContaining('rollback web 1 --recreate=Secret/db --timeout=90s') as string,
					},
				],
			},
		]);

		await run(session, optionToActionRequest(recommended!)!);
		expect(memory.live.get({apiVersion: 'v1', kind: 'Secret', namespace: 'shop', name: 'db'})).toMatchObject(
			secret.live,
		);
		const after = await diagnose();
		expect(after.findings.map(({row}) => row)).not.toContain('unattended-action');
	});

	it('can only be finished if undo would not restore the resource', async () => {
		const {session, diagnose} = await killAfterDeletion(service);
		const {findings, recommended} = await diagnose();
		expect(findings.flatMap(({cause}) => cause?.code ?? [])).toEqual(['unfinished-plan']);
		expect(findings[0]).toMatchObject({impact: {level: 'outage'}, options: [{id: 'finish'}]});

		const {recheck} = await run(session, optionToActionRequest(recommended!)!);
		expect(recheck?.verdict).toBe('recovered');
	});

	it('is reported for as long as the resource is missing', async () => {
		const {clock, diagnose} = await killAfterDeletion(secret);
		await clock.sleep(3 * 24 * 3_600_000, signal);
		const {findings} = await diagnose();
		expect(findings[0]?.cause?.code).toBe('unfinished-plan');
	});

	it('is not reported while its process may be running', async () => {
		const {diagnose} = await killAfterDeletion(secret, null);
		const {findings} = await diagnose();
		expect(findings.map(({row}) => row)).not.toContain('unattended-action');
	});

	it('is still reported after a deploy that failed before it created the resource', async () => {
		const fixture = await killAfterDeletion(service);
		writeAs(fixture, 'helm', {...fixture.latest, revision: 3, status: 'failed'});
		const {findings} = await fixture.diagnose();
		expect(findings[0]?.cause?.code).toBe('unfinished-plan');
	});

	it('is not blamed once another revision has been deployed', async () => {
		const fixture = await killAfterDeletion(secret);
		writeAs(fixture, 'helm', {...fixture.latest, status: 'superseded'});
		writeAs(fixture, 'helm', {...fixture.latest, revision: 3});
		const {findings} = await fixture.diagnose();
		expect(findings[0]?.row).toBe('drift');
	});
});

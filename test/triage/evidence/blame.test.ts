/** The choice between the timeline's entries. `real-incidents.test.ts` has one between two releases. */
import {describe, expect, it} from 'vitest';
import {resource, workload, type Manifest} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import {apiService, client, crash, envFields, observe, repeat, serve, timeout, withEnv, writtenBy} from './scene.ts';

const setMode = ([owner, pod]: readonly Manifest[], time: number): readonly Manifest[] => [
	writtenBy(owner!, {manager: 'kubectl-set', time, fields: envFields('MODE')}),
	pod!,
];

describe('between a revision and an edit of the failing workload', () => {
	it.each([
		['the edit that the error names', "FATAL unknown mode 'turbo'", null],
		['the revision that the error names', "FATAL invalid literal for int(): '10k'", 2],
		['the edit just before a failure that names neither', 'FATAL assertion failed', null],
	])('blames %s', async (_title, error, revision) => {
		const {findings, evidence} = await observe({
			before: [withEnv({BATCH: '10', MODE: 'safe'})],
			stored: [withEnv({BATCH: '10k', MODE: 'safe'})],
			live: setMode(crash(withEnv({BATCH: '10k', MODE: 'turbo'}), {started: 9800}), 9800),
			logs: {'web-0': repeat(error, 9981, 9981)},
		});
		expect(findings[0]?.changes).toMatchObject([{revision}]);
		const changes = evidence.timeline.flatMap(event => event.changes);
		expect(changes.map(({isBlamed}) => isBlamed)).toEqual([revision === 2, revision === null]);
	});
});

it.each(['FATAL assertion failed', "ModuleNotFoundError: No module named 'faiss'"])(
	'blames the only change to a container that fails with %s',
	async error => {
		const logs = {'web-0': repeat(error, 9981, 9981)};
		const {findings} = await observe({before: [workload()], live: crash(workload({tag: '2'})), logs});
		expect(findings[0]?.changes).toMatchObject([{revision: 2, confidence: 'likely'}]);
	},
);

describe('an edit of the server', () => {
	const observeEditAt = async (time: number) =>
		observe({
			stored: [client, apiService(), withEnv({MODE: 'safe'}, {name: 'api'})],
			live: [...serve(client), apiService(), ...setMode(serve(withEnv({MODE: 'turbo'}, {name: 'api'})), time)],
			logs: {'web-0': [...repeat('INFO done', 9700, 9895), ...repeat(timeout, 9900)]},
		});

	it('is blamed if the errors of its client began just after it', async () => {
		const {findings} = await observeEditAt(9890);
		expect(findings[0]).toMatchObject({
			title: wording('Deployment/api', '10s'),
			cause: {code: 'dependency-changed'},
			changes: [{resource: {name: 'api'}, after: 'turbo'}],
		});
	});

	it.each([
		['long before', 5000],
		['after', 9960],
	])('is only listed if it came %s the first error', async (_title, time) => {
		const {findings, evidence} = await observeEditAt(time);
		expect(findings.map(({cause}) => cause?.code)).not.toContain('dependency-changed');
		expect(evidence.timeline.find(({source}) => source === 'edit')?.changes).toMatchObject([{isBlamed: false}]);
	});
});

it('does not blame the edit of a workload that is not on the path', async () => {
	const {findings} = await observe({
		stored: [workload(), withEnv({MODE: 'safe'}, {name: 'mailer'})],
		live: [...serve(workload()), ...setMode(serve(withEnv({MODE: 'turbo'}, {name: 'mailer'})), 9890)],
		logs: {'web-0': repeat('ERROR cannot save', 9900)},
	});
	const errors = findings.filter(({row}) => row === 'log-errors');
	expect(errors.map(({changes = []}) => changes)).toEqual([[]]);
});

describe('an error that names no change', () => {
	const logs = {'web-0': repeat('FATAL assertion failed', 9981, 9981)};
	const withSidecar = (annotation: string, image: string): Manifest =>
		workload({
			fate: annotation,
			pod: {
				containers: [
					{name: 'main', image: 'web:1'},
					{name: 'proxy', image},
				],
			},
		});

	it('is put down to the new image of a sidecar, not to an annotation', async () => {
		const {findings} = await observe({
			before: [withSidecar('a', 'proxy:1')],
			live: crash(withSidecar('b', 'proxy:2')),
			logs,
		});
		expect(findings[0]?.changes).toMatchObject([{after: 'proxy:2', confidence: 'cannot-tell'}]);
	});

	it('leaves a harmless change unmarked, and offers its rollback as a guess', async () => {
		const {evidence, findings} = await observe({
			before: [workload({fate: 'a'})],
			live: crash(workload({fate: 'b'})),
			logs,
		});
		expect(evidence.timeline.flatMap(({changes}) => changes)).toMatchObject([{isBlamed: false}]);
		expect(findings[0]?.options).toMatchObject([{id: 'rollback', isGuess: true}]);
	});

	it('keeps several candidates out of the headline', async () => {
		const {findings} = await observe({
			before: [withEnv({MODE: 'safe'})],
			live: crash(withEnv({MODE: 'turbo'}, {tag: '2'})),
			logs,
		});
		expect(findings[0]?.changes).toHaveLength(2);
		expect(findings[0]?.title).toBe(`${findings[0]?.cause?.summary}.`);
	});
});

it('names the change that an error points at in the headline', async () => {
	const {findings} = await observe({
		before: [withEnv({MODE: 'safe'})],
		live: crash(withEnv({MODE: 'turbo'}, {tag: '2'})),
		logs: {'web-0': repeat("FATAL unknown mode 'turbo'", 9981, 9981)},
	});
	expect(findings[0]?.title).toEqual(wording('revision 2', 'env[name=MODE]'));
});

describe('a failed controller', () => {
	const canary = resource('flagger.app/v1beta1', 'Canary', 'web', {
		spec: {targetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name: 'web'}},
	});
	const failed = {...canary, status: {conditions: [{type: 'Promoted', status: 'False', reason: 'Failed'}]}};
	const before = [workload(), canary];

	it('is put down to the change of its workload', async () => {
		const {findings} = await observe({before, live: [...serve(workload({tag: '2'})), failed]});
		expect(findings[0]).toMatchObject({
			cause: {resource: {kind: 'Canary'}},
			changes: [{resource: {kind: 'Deployment'}, after: 'example.test/web:2', confidence: 'likely'}],
		});
	});

	it('follows from the failure of its workload', async () => {
		const {findings} = await observe({before, live: [...crash(workload({tag: '2'})), failed]});
		expect(findings.flatMap(({cause}) => cause?.code ?? [])).toEqual(['crash-loop']);
	});
});

it('does not blame the only change if the variable of a Service explains the crash', async () => {
	const others = [apiService({clusterIP: '10.96.0.9'}), ...serve(workload({name: 'api'}))];
	const {findings} = await observe({
		before: [workload(), ...others.slice(0, 2)],
		live: [...crash(workload({tag: '2'})), ...others],
		logs: {'web-0': repeat('FATAL cannot parse tcp://10.96.0.9:80', 9981, 9981)},
	});
	expect(findings[0]).toMatchObject({setting: 'service-link', changes: []});
});

it.each([
	['main', 1],
	['setup', 0],
])('blames the resources of a container only if a quota names it: %s', async (name, count) => {
	const withLimits = (limits: object) => workload({container: {resources: {limits}}});
	const message = `pods "web-1" is forbidden: failed quota: team: must specify limits.cpu for: ${name}`;
	const conditions = [{type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message}];
	const {findings} = await observe({
		before: [withLimits({cpu: '1', memory: '1Gi'})],
		live: [{...withLimits({memory: '1Gi'}), status: {observedGeneration: 1, conditions}}],
	});
	expect(findings[0]?.cause?.code).toBe('quota-exceeded');
	expect(findings[0]?.changes).toHaveLength(count);
});

/** The choice between the timeline's entries. `real-incidents.test.ts` has one between two releases. */
import {describe, expect, it} from 'vitest';
import {workload, type Manifest} from '../../support/builders/manifests.ts';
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

import {describe, expect, it} from 'vitest';
import {triage} from '../../../source/triage/evaluate.ts';
import type {TimelineEvent} from '../../../source/triage/types.ts';
import {resource, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, type Situation} from '../causes/situation.ts';
import {
	crash,
	dataFields,
	denyAll,
	envFields,
	now,
	observe,
	repeat,
	serve,
	toTime,
	withEnv,
	writtenBy,
} from './scene.ts';

async function listEvents(situation: Situation, source: TimelineEvent['source']): Promise<readonly TimelineEvent[]> {
	const {evidence} = await observe(situation);
	return evidence.timeline.filter(event => event.source === source);
}

const config = (data: object): Manifest => resource('v1', 'ConfigMap', 'web', {data});

describe('revisions', () => {
	it('lists them oldest first, with their changed fields', async () => {
		const events = await listEvents({before: [workload()], live: serve(workload({tag: '2'}))}, 'revision');
		expect(events).toMatchObject([
			{revision: 1, time: toTime(1000), changes: []},
			{revision: 2, time: toTime(2000), changes: [{after: 'example.test/web:2', isBlamed: false}]},
		]);
	});

	it('takes only an annotation for a checksum', async () => {
		const resources = (version: string): Manifest[] => [
			config({'app.conf': `listen = 80\nverify_checksum = ${version}\n`}),
			workload({
				spec: {
					template: {
						metadata: {labels: {app: 'web'}, annotations: {'checksum/config': version}},
						spec: {containers: [{name: 'checksum-worker', image: `worker:${version}`}]},
					},
				},
			}),
		];
		const [, upgrade] = await listEvents({before: resources('1'), live: resources('2')}, 'revision');
		expect(upgrade?.changes.map(({path}) => path).toSorted()).toEqual([
			'data["app.conf"]',
			'spec.template.spec.containers[name=checksum-worker].image',
		]);
	});

	it('says of each hook how far it got', async () => {
		const hooks = [
			{name: 'migrate', events: ['pre-upgrade'], phase: 'Succeeded', startedAt: at(2000)},
			{name: 'seed', events: ['post-upgrade'], phase: 'Running', startedAt: at(2001)},
			{name: 'setup', events: ['pre-install']},
			{name: 'smoke', events: ['test-success']},
		];
		const revisions = [{hooks: [{name: 'old', events: ['pre-upgrade']}]}, {hooks}];
		const [, upgrade] = await listEvents({live: serve(workload()), revisions}, 'revision');
		expect(upgrade?.notes).toEqual(wording('migrate', 'seed', 'setup', 'old'));
		expect(upgrade?.notes).toHaveLength(4);
	});
});

describe('edits', () => {
	const helm = {manager: 'helm', time: 2000, fields: dataFields('mode')};
	const edit = {manager: 'kubectl-edit', time: 5000, fields: dataFields('extra')};

	it('includes a field that the chart does not set, with its manager and time', async () => {
		const live = [writtenBy(config({mode: 'a', extra: 'b'}), helm, edit)];
		expect(await listEvents({stored: [config({mode: 'a'})], live}, 'edit')).toMatchObject([
			{time: toTime(5000), changes: [{path: 'data.extra', after: 'b', manager: 'kubectl-edit'}]},
		]);
	});

	const removal = {
		stored: [config({mode: 'a', size: '1'})],
		live: [writtenBy(config({mode: 'a', extra: 'b'}), helm, edit)],
	};

	it('does not name a guessed remover as the author', async () => {
		const {evidence} = await observe(removal);
		const event = evidence.timeline.find(({changes}) => changes[0]?.path === 'data.size');
		expect(event).toMatchObject({title: wording('perhaps'), notes: [wording()], changes: [{manager: null}]});
		expect(evidence.missing).toContainEqual({what: wording('managedFields'), verb: null});
	});

	it('does not take a field that a failed upgrade never added for a removal', async () => {
		const events = await listEvents({...removal, revisions: [{}, {status: 'failed'}]}, 'edit');
		expect(events.flatMap(({changes}) => changes.map(({path}) => path))).toEqual(['data.extra']);
	});

	it('says that the fields of one manager share a time', async () => {
		const live = [writtenBy(config({mode: 'c', extra: 'b'}), {...edit, fields: dataFields('mode', 'extra')})];
		const {evidence} = await observe({stored: [config({mode: 'a'})], live});
		expect(evidence.missing).toContainEqual({what: wording('managedFields'), verb: null});
	});

	it('counts the further changed lines of a file', async () => {
		const live = [writtenBy(config({extra: 'a = 2\nb = 2\n'}), edit)];
		const [event] = await listEvents({stored: [config({extra: 'a = 1\nb = 1\n'})], live}, 'edit');
		expect(event?.changes).toMatchObject([{description: wording('2 changed lines')}]);
	});

	it('puts a deletion, which has no time, after the latest revision', async () => {
		const other = resource('v1', 'ConfigMap', 'other');
		const {evidence} = await observe({stored: [config({}), other], live: [other]});
		expect(evidence.timeline.at(-1)).toMatchObject({source: 'edit', time: null, changes: [{path: ''}]});
	});
});

describe('changes around the release', () => {
	it('lists the writes to what applies to its pods or is read by them', async () => {
		const outside = [
			denyAll('web'),
			denyAll('other'),
			writtenBy(resource('v1', 'ConfigMap', 'shared'), {manager: 'sync', time: 6000, fields: dataFields('url')}),
		];
		const live = serve(workload({container: {envFrom: [{configMapRef: {name: 'shared'}}]}}));
		expect(await listEvents({live, outside}, 'write')).toMatchObject([
			{changes: [{resource: {name: 'isolate-web'}}]},
			{time: toTime(6000), changes: [{resource: {name: 'shared'}, manager: 'sync'}]},
		]);
	});

	const version = (number: number, tag: string, created: number): Manifest =>
		resource('apps/v1', 'ReplicaSet', `web-${number}`, {
			metadata: {
				creationTimestamp: at(created),
				annotations: {'deployment.kubernetes.io/revision': String(number)},
				ownerReferences: [{apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', controller: true}],
			},
			spec: workload({tag})['spec'],
		});

	it.each([
		['lists a rollout that no revision or edit accounts for', 2, 5000, ['example.test/web:2']],
		['leaves out the rollout of a revision', 2, 2001, []],
		['does not compare across a version that is gone', 3, 5000, []],
	])('%s', async (_title, number, created, images) => {
		const outside = [version(1, '1', 1000), version(number, '2', created)];
		const events = await listEvents({live: serve(workload()), outside}, 'rollout');
		expect(events.flatMap(({changes}) => changes.map(({after}) => after))).toEqual(images);
	});

	it('lists a pod that was replaced without a change', async () => {
		const logs = {'web-0': [...repeat('INFO done', 9000, 9100), ...repeat('ERROR cannot save', 9900)]};
		expect(await listEvents({live: serve(workload(), {started: 9000}), logs}, 'pod')).toMatchObject([
			{time: toTime(9000)},
		]);
		expect(await listEvents({live: serve(workload()), logs}, 'pod')).toEqual([]);
	});

	it('lists the condition of the node of a failing pod', async () => {
		const conditions = [{type: 'DiskPressure', status: 'True', lastTransitionTime: at(7000)}];
		const live = [...crash(workload()), resource('v1', 'Node', 'a', {status: {conditions}})];
		expect(await listEvents({live}, 'node')).toMatchObject([{time: toTime(7000), title: wording('DiskPressure')}]);
	});

	it('lists the actions in the journal', async () => {
		const facts = await collectFacts({live: serve(workload())});
		const actions = [{action: 'restart', began: at(8000), result: 'interrupted'}];
		const {evidence} = triage({...facts, surroundings: {...facts.surroundings!, actions}});
		expect(evidence.timeline.at(-1)).toMatchObject({source: 'action', time: toTime(8000)});
	});
});

describe('the start of a failure', () => {
	it.each([
		['the first error', [...repeat('INFO done', 9700, 9895), ...repeat('ERROR cannot save', 9900)], 9900],
		[
			'after a long pause',
			[...repeat('ERROR cannot save', 9400, 9410), ...repeat('ERROR cannot save', 9900)],
			9900,
		],
	])('is %s', async (_title, lines, time) => {
		const events = await listEvents({live: serve(workload()), logs: {'web-0': lines}}, 'failure');
		expect(events).toMatchObject([{time: toTime(time)}]);
	});

	it('is the creation of a pod that has always crashed', async () => {
		expect(await listEvents({live: crash(workload(), {started: 9800})}, 'failure')).toMatchObject([
			{time: toTime(9800)},
		]);
	});

	it('is not claimed to be in a log that is full of errors', async () => {
		const logs = {'web-0': repeat('ERROR cannot save', now - 1495)};
		expect(await listEvents({live: serve(workload()), logs}, 'failure')).toMatchObject([
			{title: wording('oldest')},
		]);
	});

	it('is not marked for a release that works', async () => {
		const [live, pod] = serve(withEnv({MODE: 'b'}));
		const edited = writtenBy(live!, {manager: 'kubectl-set', time: 5000, fields: envFields('MODE')});
		expect(await listEvents({stored: [withEnv({MODE: 'a'})], live: [edited, pod!]}, 'failure')).toEqual([]);
	});
});

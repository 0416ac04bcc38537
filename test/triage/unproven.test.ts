import {describe, expect, it} from 'vitest';
import {getHealthVerdict} from '../../source/triage/render/view.ts';
import {resource, service, workload, type Manifest} from '../support/builders/manifests.ts';
import {at} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';
import {condition, diagnose, now, run, warning} from './causes/situation.ts';

const listUnproven = async (...live: readonly Manifest[]) => {
	const {unproven} = await diagnose({live, stored: live.filter(({kind}) => kind !== 'Job')});
	return unproven;
};

const startedAgo = (seconds: number, name = 'web-0'): readonly Manifest[] =>
	run(workload(), {metadata: {name}}).map(item =>
		item.kind === 'Pod'
			? {
					...item,
					status: {
						...(item['status'] as object),
						containerStatuses: [
							{name: 'main', ready: true, state: {running: {startedAt: at(now - seconds)}}},
						],
					},
				}
			: item,
	);

/** A dump without any resource of a kind counts as not read. */
const readableKinds = [
	{...warning('Unhealthy', 'Another pod'), involvedObject: {kind: 'Pod', name: 'other', namespace: 'shop'}},
	resource('apps/v1', 'ReplicaSet', 'other', {metadata: {labels: {}, annotations: {}}}),
];

describe('a workload that has just started', () => {
	it('is unproven for a minute', async () => {
		expect(await listUnproven(...startedAgo(59))).toMatchInlineSnapshot(`
			[
			  "Up for less than a minute when checked: Deployment/web.",
			]
		`);
		expect(await listUnproven(...startedAgo(60))).toEqual([]);
	});

	it('is proven by an older pod', async () => {
		expect(await listUnproven(...startedAgo(5), startedAgo(600, 'web-1')[1]!)).toEqual([]);
	});

	it('makes the verdict tentative', async () => {
		const getVerdict = async (seconds: number) =>
			getHealthVerdict(await diagnose({live: [...startedAgo(seconds), ...readableKinds], stored: [workload()]}));
		expect(await getVerdict(5)).toMatchInlineSnapshot(`"No problem found so far"`);
		expect(await getVerdict(600)).toMatchInlineSnapshot(`"Nothing to do"`);
	});
});

describe('a working release with a note', () => {
	it.each([
		['web', [], wording()],
		['web-api', ['resource-misconfigured'], wording()],
	])('has a verdict that depends on whether the address %s resolves', async (host, notes, verdict) => {
		const client = workload({container: {env: [{name: 'API_URL', value: `http://${host}:80`}]}});
		const live = [run(client)[0]!, ...startedAgo(600).slice(1), service(), ...readableKinds];
		const result = await diagnose({live, stored: [client, service()]});
		expect(result.findings.map(({row}) => row)).toEqual(notes);
		expect(getHealthVerdict(result)).toEqual(verdict);
	});
});

describe('a CronJob', () => {
	const template = (tag: string) => ({spec: {containers: [{name: 'main', image: `example.test/backup:${tag}`}]}});
	const cronJob = (status: object = {}, spec: object = {}) =>
		resource('batch/v1', 'CronJob', 'backup', {
			metadata: {uid: 'backup'},
			spec: {schedule: '@daily', jobTemplate: {spec: {template: template('2')}}, ...spec},
			status,
		});
	const job = (tag: string, status = condition('Complete', 'True')) =>
		resource('batch/v1', 'Job', 'backup-1', {
			metadata: {ownerReferences: [{kind: 'CronJob', name: 'backup', uid: 'backup', controller: true}]},
			spec: {template: template(tag)},
			status,
		});
	const ran = (scheduled: number, succeeded: number) => ({
		lastScheduleTime: at(scheduled),
		lastSuccessfulTime: at(succeeded),
	});

	// The latest revision was created at 2000.
	it.each([
		['has never run', [cronJob()]],
		['last ran with another image', [cronJob(ran(1500, 1510)), job('1')]],
		['is still in its first run', [cronJob(), job('2', {active: 1})]],
		['keeps no Jobs, and last started before the revision', [cronJob(ran(1990, 2010))]],
		['keeps no Jobs, and has not finished its latest run', [cronJob(ran(3000, 1510))]],
	])('is unproven if it %s', async (_, live) => {
		expect(await listUnproven(...live)).toEqual([wording('CronJob/backup')]);
	});

	it.each([
		['completed with the same template before the revision', [cronJob(ran(1500, 1510)), job('2')]],
		['keeps no Jobs, but has succeeded since the revision', [cronJob(ran(3000, 3010))]],
		['is suspended', [cronJob({}, {suspend: true})]],
	])('is not named if it %s', async (_, live) => {
		expect(await listUnproven(...live)).toEqual([]);
	});
});

it('names a workload that the chart scales to zero', async () => {
	expect(await listUnproven(workload({spec: {replicas: 0}}))).toMatchInlineSnapshot(`
		[
		  "No replicas: Deployment/web.",
		]
	`);
});

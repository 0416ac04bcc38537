/** Deleting a hook Job also deletes its pods and their logs, so the logs are backed up first. */
import {describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import {logLimits} from '../../../source/health/logs/reader.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';
import {buildStoredHook} from '../plan/release.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';
import {confirmRepair, defaultRepairChoice} from '../writes/repair-setup.ts';
import {liveConfigMaps, unwrapResult} from '../writes/setup.ts';
import {wording} from '../../support/wording.ts';

const choice = {...defaultRepairChoice, fix: 'hook-jobs'} as const;

const log = (pod: string, container: string, ...lines: readonly string[]) => ({
	namespace: 'shop',
	pod,
	container,
	previous: false,
	lines,
});

const pod = (name: string, job: string) => ({
	apiVersion: 'v1',
	kind: 'Pod',
	name,
	metadata: {labels: {'job-name': job}, ownerReferences: [{kind: 'Job', name: job, uid: `uid of ${job}`}]},
	rest: {spec: {initContainers: [{name: 'wait'}], containers: [{name: 'seed'}]}},
});

/** Creates a hook Job with two pods, plus a pod of an unrelated Job. */
const createFixtureWithLogs = (): ActionFixture =>
	createActionFixture([{revision: 1, status: 'deployed', hooks: [buildStoredHook('seed', 'pre-upgrade')]}], {
		live: [
			...liveConfigMaps('web'),
			{
				apiVersion: 'batch/v1',
				kind: 'Job',
				name: 'seed',
				metadata: {uid: 'uid of seed', resourceVersion: '7', annotations: {'helm.sh/hook': 'pre-upgrade'}},
				rest: {status: {conditions: [{type: 'Failed', status: 'True'}]}},
			},
			pod('seed-a', 'seed'),
			pod('seed-b', 'seed'),
			pod('other-a', 'other'),
		],
		logs: [
			log('seed-a', 'wait', 'database is there'),
			log('seed-a', 'seed', 'row 1', 'row 2: duplicate key'),
			log('seed-b', 'seed', 'row 1: duplicate key'),
			log('other-a', 'seed', 'of another Job'),
		],
	});

const expectedLogs = {
	'_log_seed-a_seed.txt': 'row 1\nrow 2: duplicate key\n',
	'_log_seed-a_wait.txt': 'database is there\n',
	'_log_seed-b_seed.txt': 'row 1: duplicate key\n',
};

const listJobs = ({memory}: ActionFixture): readonly string[] =>
	memory.live
		.all()
		.filter(({kind}) => kind === 'Job')
		.map(({name}) => name);

const readBackupLogs = async ({memory}: ActionFixture, id: string): Promise<Readonly<Record<string, string>>> => {
	const files = unwrapResult(await memory.files.readBackup(id));
	return Object.fromEntries(
		files.filter(({name}) => name.startsWith('_log_')).map(({name, content}) => [name, content]),
	);
};

describe('logs of a leftover hook Job', () => {
	it('backs up the logs of every container before deleting the Job', async () => {
		const fixture = createFixtureWithLogs();
		const {session, memory} = fixture;
		const repair = await confirmRepair(session, choice);
		let atDeletion: unknown = null;
		const objects: Session['objects'] = {
			...memory.objects,
			async remove(...given) {
				const [backup] = unwrapResult(await listBackupSummaries(session));
				atDeletion = {jobs: listJobs(fixture), logs: await readBackupLogs(fixture, backup!.id)};
				return memory.objects.remove(...given);
			},
		};
		const {backupId} = unwrapResult(await repair.run({...session, objects}));
		expect(atDeletion).toEqual({jobs: ['seed'], logs: expectedLogs});
		expect(listJobs(fixture)).toEqual([]);
		expect(await readBackupLogs(fixture, backupId!)).toEqual(expectedLogs);
	});

	it('deletes a Job once that is named twice', async () => {
		const fixture = createFixtureWithLogs();
		const repair = await confirmRepair(fixture.session, {...choice, objects: ['job/seed', 'Job.batch/shop/seed']});
		const {backupId} = unwrapResult(await repair.run(fixture.session));
		expect(listJobs(fixture)).toEqual([]);
		expect(await readBackupLogs(fixture, backupId!)).toEqual(expectedLogs);
	});

	it('keeps the Job when its logs become unreadable after planning', async () => {
		const fixture = createFixtureWithLogs();
		const {session, memory} = fixture;
		const repair = await confirmRepair(session, choice);
		const cluster: Session['cluster'] = {
			...memory.cluster,
			async log(query, signal) {
				// Planning reads the same tail as triage, and the backup reads more.
				return query.lines === logLimits.lines
					? memory.cluster.log(query, signal)
					: fail('forbidden', 'You may not read logs.');
			},
		};
		expect(await repair.run({...session, cluster})).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', message: wording('Job.batch/shop/seed')},
		});
		expect(listJobs(fixture)).toEqual(['seed']);
		expect(memory.files.backups.size).toBe(0);
	});

	it('deletes the Job when the node has already discarded its logs', async () => {
		const fixture = createFixtureWithLogs();
		const {session, memory} = fixture;
		const withoutLogs: Session = {
			...session,
			cluster: {...memory.cluster, log: async () => ({ok: true, value: null})},
		};
		const repair = await confirmRepair(withoutLogs, choice);
		const {backupId} = unwrapResult(await repair.run(withoutLogs));
		expect(await readBackupLogs(fixture, backupId!)).toEqual({});
		expect(listJobs(fixture)).toEqual([]);
	});
});

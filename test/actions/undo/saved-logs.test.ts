/** Deleting a hook Job also deletes its pods and their logs, so the logs are backed up first. */
import {describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';
import {hookOf} from '../plan/release.ts';
import {worldOf, type RollbackWorld} from '../rollback/setup.ts';
import {confirmRepair, plainChoice} from '../writes/repair-world.ts';
import {live, valueIn} from '../writes/writes-world.ts';

const choice = {...plainChoice, fix: 'hook-jobs'} as const;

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
const worldWithLogs = (): RollbackWorld =>
	worldOf([{revision: 1, status: 'deployed', hooks: [hookOf('seed', 'pre-upgrade')]}], {
		live: [
			...live('web'),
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

const saved = {
	'_log_seed-a_seed.txt': 'row 1\nrow 2: duplicate key\n',
	'_log_seed-a_wait.txt': 'database is there\n',
	'_log_seed-b_seed.txt': 'row 1: duplicate key\n',
};

const jobsIn = ({memory}: RollbackWorld): readonly string[] =>
	memory.live
		.all()
		.filter(({kind}) => kind === 'Job')
		.map(({name}) => name);

const logsIn = async ({memory}: RollbackWorld, id: string): Promise<Readonly<Record<string, string>>> => {
	const files = valueIn(await memory.files.readBackup(id));
	return Object.fromEntries(
		files.filter(({name}) => name.startsWith('_log_')).map(({name, content}) => [name, content]),
	);
};

describe('logs of a leftover hook Job', () => {
	it('backs up the logs of every container before deleting the Job', async () => {
		const world = worldWithLogs();
		const {session, memory} = world;
		const repair = await confirmRepair(session, choice);
		let atDeletion: unknown = null;
		const objects: Session['objects'] = {
			...memory.objects,
			async remove(...given) {
				const [backup] = valueIn(await listBackupSummaries(session));
				atDeletion = {jobs: jobsIn(world), logs: await logsIn(world, backup!.id)};
				return memory.objects.remove(...given);
			},
		};
		const {backupId} = valueIn(await repair.run({...session, objects}));
		expect(atDeletion).toEqual({jobs: ['seed'], logs: saved});
		expect(jobsIn(world)).toEqual([]);
		expect(await logsIn(world, backupId!)).toEqual(saved);
	});

	it('keeps the Job when its logs become unreadable after planning', async () => {
		const world = worldWithLogs();
		const {session, memory} = world;
		const repair = await confirmRepair(session, choice);
		const cluster: Session['cluster'] = {
			...memory.cluster,
			async log(query, signal) {
				return query.lines === 1
					? memory.cluster.log(query, signal)
					: fail('forbidden', 'You may not read logs.');
			},
		};
		expect(await repair.run({...session, cluster})).toMatchObject({
			ok: false,
			problem: {
				code: 'forbidden',
				message: expect.stringContaining(
					'Cannot back up the logs of Job.batch/shop/seed: they are no longer readable',
				) as string,
			},
		});
		expect(jobsIn(world)).toEqual(['seed']);
		expect(memory.files.backups.size).toBe(0);
	});

	it('deletes the Job when the node has already discarded its logs', async () => {
		const world = worldWithLogs();
		const {session, memory} = world;
		const none: Session = {...session, cluster: {...memory.cluster, log: async () => ({ok: true, value: null})}};
		const repair = await confirmRepair(none, choice);
		const {backupId} = valueIn(await repair.run(none));
		expect(await logsIn(world, backupId!)).toEqual({});
		expect(jobsIn(world)).toEqual([]);
	});
});

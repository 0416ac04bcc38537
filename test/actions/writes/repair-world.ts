/** In-memory releases that need repair, for the crash, fault and race tests. */
import {executeRepair} from '../../../source/actions/repair/action.ts';
import {planRepair} from '../../../source/actions/repair/collect.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import type {RepairOptions} from '../../../source/triage/repairs/offer.ts';
import {configMaps, hookOf, marks, objectOf, type Told} from '../plan/release.ts';
import {worldOf, type RollbackWorld} from '../rollback/setup.ts';
import {live, valueIn, type Confirmed} from './writes-world.ts';

const {signal} = new AbortController();

export const plainChoice: Omit<RepairOptions, 'fix'> = {
	record: null,
	believe: null,
	inPlace: false,
	limit: null,
	objects: [],
	finalizer: null,
};

/** A release and its repair. `isClean` means that every record decodes and matches its labels, before and after. */
export type RepairCase = {
	readonly plan: string;
	readonly revisions: readonly Told[];
	readonly choice: RepairOptions;
	readonly isClean: boolean;
};

const jobs = `${configMaps('web')}${objectOf('batch/v1beta1', 'Job', 'seed')}`;

const three = (status: string, manifest = configMaps('web')): readonly Told[] => [
	{revision: 1, status, manifest: configMaps('web', 'old')},
	{revision: 2, status, manifest: configMaps('web', 'older')},
	{revision: 3, status: 'deployed', manifest},
];

/** One case for each repair of release records. */
export const repairCases: readonly RepairCase[] = [
	{
		plan: 'repair --fix labels',
		revisions: [
			...three('superseded')
				.slice(0, 2)
				.map(one => ({...one, labels: {status: 'failed'}})),
			three('superseded')[2]!,
		],
		choice: {...plainChoice, fix: 'labels', believe: 'body'},
		isClean: false,
	},
	{
		plan: 'repair --fix deployed',
		revisions: three('deployed'),
		choice: {...plainChoice, fix: 'deployed'},
		isClean: true,
	},
	{
		plan: 'repair --fix apis',
		revisions: three('superseded', jobs),
		choice: {...plainChoice, fix: 'apis'},
		isClean: true,
	},
	{
		plan: 'repair --fix apis --in-place',
		revisions: three('superseded', jobs),
		choice: {...plainChoice, fix: 'apis', inPlace: true},
		isClean: true,
	},
	{
		plan: 'repair --fix keep',
		revisions: three('superseded'),
		choice: {...plainChoice, fix: 'keep', objects: ['ConfigMap/web']},
		isClean: true,
	},
	{
		plan: 'repair --fix aside',
		revisions: [{...three('superseded')[0]!, broken: 'AAAA'}, ...three('superseded').slice(1)],
		choice: {...plainChoice, fix: 'aside'},
		isClean: false,
	},
	{
		plan: 'repair --fix prune',
		revisions: [
			...three('superseded').slice(0, 2),
			...[3, 4, 5, 6].map(revision => ({
				revision,
				status: revision === 6 ? 'deployed' : 'superseded',
				manifest: configMaps('web', `m${revision}`),
			})),
		],
		choice: {...plainChoice, fix: 'prune', limit: 3},
		isClean: true,
	},
];

const metadata = {uid: 'uid of it', resourceVersion: '7'};

/** Repairs of live resources: a leftover hook Job and a finalizer whose controller is down. Neither can be undone. */
export const objectRepairs: ReadonlyArray<{
	readonly plan: string;
	readonly choice: RepairOptions;
	readonly backend: () => RollbackWorld;
}> = [
	{
		plan: 'repair --fix hook-jobs',
		choice: {...plainChoice, fix: 'hook-jobs'},
		backend: () =>
			worldOf([{revision: 1, status: 'deployed', hooks: [hookOf('seed', 'pre-upgrade')]}], {
				live: [
					...live('web'),
					{
						apiVersion: 'batch/v1',
						kind: 'Job',
						name: 'seed',
						metadata: {...metadata, annotations: {'helm.sh/hook': 'pre-upgrade'}},
						rest: {status: {conditions: [{type: 'Complete', status: 'True'}]}},
					},
				],
			}),
	},
	{
		plan: 'repair --fix finalizer',
		choice: {...plainChoice, fix: 'finalizer', objects: ['ConfigMap/web'], finalizer: 'guards.example.com/one'},
		backend: () =>
			worldOf([{revision: 1, status: 'deployed'}], {
				live: [
					{
						apiVersion: 'v1',
						kind: 'ConfigMap',
						name: 'web',
						metadata: {
							...metadata,
							annotations: marks,
							deletionTimestamp: '2026-11-02T03:30:00Z',
							finalizers: ['guards.example.com/one', 'guards.example.com/two'],
						},
					},
					{
						apiVersion: 'apps/v1',
						kind: 'Deployment',
						name: 'keeper',
						metadata: {labels: {team: 'guards.example.com'}},
						rest: {spec: {replicas: 1}, status: {readyReplicas: 0}},
					},
				],
			}),
	},
];

/** Lists the live resources with their finalizers. */
export const objectsOf = ({memory}: RollbackWorld): readonly string[] =>
	memory.live
		.all()
		.map(({name, value}) =>
			JSON.stringify([
				name,
				(value as {readonly metadata: {readonly finalizers?: readonly string[]}}).metadata.finalizers ?? [],
			]),
		);

/** Creates a cluster with the case's records and the resources of its deployed revision. */
export const repairWorld = ({revisions}: RepairCase): RollbackWorld => worldOf(revisions, {live: live('web')});

/** Plans a repair and returns a function that runs it. */
export const confirmRepair = async (session: Session, choice: RepairOptions): Promise<Confirmed> => {
	const plan = valueIn(
		await drainSteps(planRepair(session, {namespace: 'shop', name: 'web', choice, acknowledge: []}, signal)),
	);
	return {run: async running => drainSteps(executeRepair(running, {plan, choice}, signal))};
};

const timeless = (key: string, value: unknown): unknown =>
	['payload', 'createdAt', 'modifiedAt'].includes(key) ? undefined : value;

/** Returns the contents of every record without the timestamps that differ between runs. */
export const timelessOf = ({memory}: RollbackWorld): Readonly<Record<string, string>> =>
	Object.fromEntries(
		memory.records.all().map(record => {
			const {name, labels, annotations, type} = record.object;
			const json = decodeRecord(record, {maxBytes: 1_000_000}).release?.json ?? record.payload ?? '';
			return [
				name,
				JSON.stringify([labels, annotations, type, json.replace(/"last_deployed":"[^"]*"/v, '')], timeless),
			];
		}),
	);

/** In-memory releases that need repair, for the crash, fault and race tests. */
import {executeRepair} from '../../../source/actions/repair/action.ts';
import {planRepair} from '../../../source/actions/repair/collect.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import type {RepairOptions} from '../../../source/triage/detect/records/repairs/offer.ts';
import {
	buildManifestDocument,
	buildStoredHook,
	configMaps,
	ownershipAnnotations,
	type RevisionSpec,
} from '../plan/release.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';
import {liveConfigMaps, unwrapResult, type ConfirmedAction} from './setup.ts';

const {signal} = new AbortController();

export const defaultRepairChoice: Omit<RepairOptions, 'fix'> = {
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
	readonly revisions: readonly RevisionSpec[];
	readonly choice: RepairOptions;
	readonly isClean: boolean;
};

const removedApiManifest = `${configMaps('web')}${buildManifestDocument('batch/v1beta1', 'Job', 'seed')}`;

const buildThreeRevisions = (status: string, manifest = configMaps('web')): readonly RevisionSpec[] => [
	{revision: 1, status, manifest: configMaps('web', 'old')},
	{revision: 2, status, manifest: configMaps('web', 'older')},
	{revision: 3, status: 'deployed', manifest},
];

/** One case for each repair of release records. */
export const repairCases: readonly RepairCase[] = [
	{
		plan: 'repair --fix labels',
		revisions: [
			...buildThreeRevisions('superseded')
				.slice(0, 2)
				.map(spec => ({...spec, labels: {status: 'failed'}})),
			buildThreeRevisions('superseded')[2]!,
		],
		choice: {...defaultRepairChoice, fix: 'labels', believe: 'body'},
		isClean: false,
	},
	{
		plan: 'repair --fix deployed',
		revisions: buildThreeRevisions('deployed'),
		choice: {...defaultRepairChoice, fix: 'deployed'},
		isClean: true,
	},
	{
		plan: 'repair --fix apis',
		revisions: buildThreeRevisions('superseded', removedApiManifest),
		choice: {...defaultRepairChoice, fix: 'apis'},
		isClean: true,
	},
	{
		plan: 'repair --fix apis --in-place',
		revisions: buildThreeRevisions('superseded', removedApiManifest),
		choice: {...defaultRepairChoice, fix: 'apis', inPlace: true},
		isClean: true,
	},
	{
		plan: 'repair --fix keep',
		revisions: buildThreeRevisions('superseded'),
		choice: {...defaultRepairChoice, fix: 'keep', objects: ['ConfigMap/web']},
		isClean: true,
	},
	{
		plan: 'repair --fix aside',
		revisions: [
			{...buildThreeRevisions('superseded')[0]!, broken: 'AAAA'},
			...buildThreeRevisions('superseded').slice(1),
		],
		choice: {...defaultRepairChoice, fix: 'aside'},
		isClean: false,
	},
	{
		plan: 'repair --fix prune',
		revisions: [
			...buildThreeRevisions('superseded').slice(0, 2),
			...[3, 4, 5, 6].map(revision => ({
				revision,
				status: revision === 6 ? 'deployed' : 'superseded',
				manifest: configMaps('web', `m${revision}`),
			})),
		],
		choice: {...defaultRepairChoice, fix: 'prune', limit: 3},
		isClean: true,
	},
];

const metadata = {uid: 'uid of it', resourceVersion: '7'};

/** Repairs of live resources: a leftover hook Job and a finalizer whose controller is down. Neither can be undone. */
export const objectRepairs: ReadonlyArray<{
	readonly plan: string;
	readonly choice: RepairOptions;
	readonly backend: () => ActionFixture;
}> = [
	{
		plan: 'repair --fix hook-jobs',
		choice: {...defaultRepairChoice, fix: 'hook-jobs'},
		backend: () =>
			createActionFixture([{revision: 1, status: 'deployed', hooks: [buildStoredHook('seed', 'pre-upgrade')]}], {
				live: [
					...liveConfigMaps('web'),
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
		choice: {
			...defaultRepairChoice,
			fix: 'finalizer',
			objects: ['ConfigMap/web'],
			finalizer: 'guards.example.com/one',
		},
		backend: () =>
			createActionFixture([{revision: 1, status: 'deployed'}], {
				live: [
					{
						apiVersion: 'v1',
						kind: 'ConfigMap',
						name: 'web',
						metadata: {
							...metadata,
							annotations: ownershipAnnotations,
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
export const snapshotFinalizers = ({memory}: ActionFixture): readonly string[] =>
	memory.live
		.all()
		.map(({name, value}) =>
			JSON.stringify([
				name,
				(value as {readonly metadata: {readonly finalizers?: readonly string[]}}).metadata.finalizers ?? [],
			]),
		);

/** Creates a cluster with the case's records and the resources of its deployed revision. */
export const createRepairFixture = ({revisions}: RepairCase): ActionFixture =>
	createActionFixture(revisions, {live: liveConfigMaps('web')});

/** Plans a repair and returns a function that runs it. */
export const confirmRepair = async (session: Session, choice: RepairOptions): Promise<ConfirmedAction> => {
	const plan = unwrapResult(
		await drainSteps(planRepair(session, {namespace: 'shop', name: 'web', choice, acknowledge: []}, signal)),
	);
	return {run: async running => drainSteps(executeRepair(running, {plan, choice}, signal))};
};

const omitVolatileKeys = (key: string, value: unknown): unknown =>
	['payload', 'createdAt', 'modifiedAt'].includes(key) ? undefined : value;

/** Returns the contents of every record without the timestamps that differ between runs. */
export const snapshotWithoutTimestamps = ({memory}: ActionFixture): Readonly<Record<string, string>> =>
	Object.fromEntries(
		memory.records.all().map(record => {
			const {name, labels, annotations, type} = record.object;
			const json = decodeRecord(record, {maxBytes: 1_000_000}).release?.json ?? record.payload ?? '';
			return [
				name,
				JSON.stringify(
					[labels, annotations, type, json.replace(/"last_deployed":"[^"]*"/v, '')],
					omitVolatileKeys,
				),
			];
		}),
	);

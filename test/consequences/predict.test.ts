import {describe, expect, it} from 'vitest';
import {listHookChanges, listManifestChanges, listUninstallChanges} from '../../source/consequences/changes.ts';
import {createLookup} from '../../source/consequences/lookup.ts';
import {predictConsequences} from '../../source/consequences/predict.ts';
import type {Consequence, ResourceChange} from '../../source/consequences/types.ts';
import {resolveManifestObjects} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import type {ApiObject} from '../../source/shared/json.ts';
import {wording} from '../support/wording.ts';

const define =
	(apiVersion: string, kind: string) =>
	(name: string, spec = {}, metadata = {}) => ({
		apiVersion,
		kind,
		metadata: {name, namespace: 'shop', uid: `${kind} ${name}`, ...metadata},
		spec,
	});
const claim = define('v1', 'PersistentVolumeClaim');
const database = define('example.test/v1', 'Database');
const ownedBy = (...owners: Array<ReturnType<typeof claim>>) => ({
	ownerReferences: owners.map(({apiVersion, kind, metadata: {name, uid}}) => ({apiVersion, kind, name, uid})),
});
const statefulSet = (replicas: number, persistentVolumeClaimRetentionPolicy = {}, spec = {}) =>
	define('apps/v1', 'StatefulSet')('db', {
		replicas,
		persistentVolumeClaimRetentionPolicy,
		volumeClaimTemplates: [{metadata: {name: 'data'}}],
		...spec,
	});
const ready = {phase: 'Running', conditions: [{type: 'Ready', status: 'True'}]};
const pod = (name: string, volumes: object[] = [], status: object = ready) => ({
	...define('v1', 'Pod')(name, {volumes, nodeName: 'node'}, {...ownedBy(statefulSet(1)), labels: {app: 'db'}}),
	status,
});
const remove = (before: ApiObject): ResourceChange => ({before, after: null});
const restart = (before: ApiObject): ResourceChange => ({before, after: before, restarts: true});
const predict = (changes: readonly ResourceChange[], objects: readonly ApiObject[] = []) =>
	predictConsequences(changes, query => createLookup(objects)(query) ?? []);
const listLost = (consequences: readonly Consequence[]) =>
	consequences.filter(({impact}) => impact === 'data-loss').map(({resource}) => resource.name);
const toManifest = (...objects: object[]) =>
	resolveManifestObjects(
		splitManifest(objects.map(object => `---\n${JSON.stringify(object)}\n`).join('')),
		'shop',
		null,
	);

const whenScaled = {whenScaled: 'Delete'};
const whenDeleted = {whenDeleted: 'Delete'};

describe('StatefulSet claims', () => {
	const claims = ['data-db-0', 'data-db-1', 'data-db-7', 'data-db-x', 'data-db-old-0'].map(name => claim(name));

	it.each<[string, ResourceChange, string[]]>([
		[
			'a scale-down to the Delete policy',
			{before: statefulSet(2), after: statefulSet(1, whenScaled)},
			['data-db-1'],
		],
		['a scale-down that drops the policy', {before: statefulSet(2, whenScaled), after: statefulSet(1)}, []],
		['a scale-up', {before: statefulSet(1), after: statefulSet(2, whenScaled)}, []],
		[
			'a new first ordinal',
			{before: statefulSet(2), after: statefulSet(2, whenScaled, {ordinals: {start: 1}})},
			['data-db-0'],
		],
		['a deletion', remove(statefulSet(2, whenDeleted)), ['data-db-0', 'data-db-1', 'data-db-7']],
		['a deletion with only whenScaled', remove(statefulSet(2, whenScaled)), []],
		['an orphaning deletion', {...remove(statefulSet(2, whenDeleted)), orphans: true}, []],
	])('predicts %s', (_, change, lost) => {
		expect(listLost(predict([change], claims))).toEqual(lost);
	});

	it('follows a lower autoscaler maximum', () => {
		const after = define('autoscaling/v2', 'HorizontalPodAutoscaler')('db', {
			maxReplicas: 1,
			scaleTargetRef: {kind: 'StatefulSet', name: 'db'},
		});
		expect(listLost(predict([{before: null, after}], [...claims, statefulSet(2, whenScaled)]))).toEqual([
			'data-db-1',
		]);
	});

	it('derives the claims from the manifests if nothing can be read', () => {
		const changes = listManifestChanges(toManifest(statefulSet(3)), toManifest(statefulSet(1, whenScaled)));
		expect(listLost(predictConsequences(changes))).toEqual(['data-db-1', 'data-db-2']);
	});

	it('notes the claims that a renamed template leaves behind', () => {
		const after = statefulSet(1, {}, {volumeClaimTemplates: [{metadata: {name: 'files'}}]});
		expect(predict([{before: statefulSet(1), after}], [claims[0]!])).toMatchObject([
			{impact: 'note', message: wording('StatefulSet/db', 'data-db-0')},
		]);
	});
});

it.each([
	['Delete', wording()],
	['Recycle', wording('Recycle')],
	['Retain', wording()],
	[undefined, wording()],
])('reports reclaim policy %s', (persistentVolumeReclaimPolicy, text) => {
	const volume = define('v1', 'PersistentVolume')('pv', {persistentVolumeReclaimPolicy}, {namespace: null});
	expect(predict([remove(claim('data', {volumeName: 'pv'}))], [volume])[0]?.message).toEqual(text);
});

describe('owner references', () => {
	const [main, other] = [database('main'), database('other')];

	it('follows a chain of owners and spares what has another owner', () => {
		const shard = database('shard', {}, ownedBy(main));
		const objects = [
			other,
			shard,
			claim('deep', {}, ownedBy(shard)),
			claim('shared', {}, ownedBy(main, other)),
			claim('free'),
		];
		expect(listLost(predict([remove(main)], objects))).toEqual(['deep']);
	});

	it('ends on a cycle', () => {
		expect(
			predict([remove(main)], [database('other', {}, ownedBy(other)), claim('data', {}, ownedBy(other))]),
		).toEqual([]);
	});

	it('says when claims cannot be read', () => {
		expect(predictConsequences([remove(main)])).toMatchObject([{impact: 'unknown'}]);
	});
});

describe('stored policies', () => {
	it.each([
		[{}, ['data']],
		[{'helm.sh/resource-policy': 'keep'}, ['data']],
		[{'helm.sh/hook-delete-policy': 'hook-failed'}, []],
	])('predicts a hook claim with annotations %j', (annotations, lost) => {
		const hooks = toManifest(claim('data', {}, {annotations}), claim('new'));
		expect(listLost(predict(listHookChanges(hooks, ({name}) => (name === 'data' ? [claim('data')] : []))))).toEqual(
			lost,
		);
	});

	it('honors a misspelled keep policy only in an uninstall', () => {
		const manifest = toManifest(claim('data', {}, {annotations: {'helm.sh/resource-policy': 'Keep'}}));
		expect(listLost(predict(listUninstallChanges(manifest)))).toEqual([]);
		expect(listLost(predict(listManifestChanges(manifest, [])))).toEqual(['data']);
	});
});

describe('pods', () => {
	const holders = ['db-0', 'db-1'].map(name =>
		pod(name, [{name: 'data', persistentVolumeClaim: {claimName: 'shared'}}]),
	);
	const objects = [...holders, claim('shared', {}, {deletionTimestamp: '2026-11-02T03:00:00Z'})];

	it('loses a terminating claim only with its last pod', () => {
		expect(listLost(predict([restart(statefulSet(2))], objects))).toEqual(['shared']);
		expect(predict([remove(holders[0]!)], objects)).toMatchObject([{impact: 'outage', isDeleted: false}]);
		expect(predict([restart(statefulSet(2, {}, {updateStrategy: {type: 'OnDelete'}}))], objects)).toEqual([]);
	});

	it('finds a terminating claim in the template of a custom workload', () => {
		expect(predict([restart(database('main', {template: holders[0]}))], objects)).toMatchObject([
			{impact: 'outage'},
		]);
	});

	it('only notes the loss of an emptyDir, once per workload', () => {
		const stuck = pod('db-0', [{name: 'cache', emptyDir: {}}]);
		expect(predict([restart(statefulSet(1)), remove(stuck)], [stuck])).toMatchObject([
			{impact: 'note', message: wording('StatefulSet/db', 'emptyDir')},
		]);
	});

	it.each([
		['running', 0, [{impact: 'outage'}]],
		['between crashes', 3, []],
	])('judges deleting two unready members that are %s', (_, restartCount, expected) => {
		const terminated = {startedAt: '2026-11-02T03:00:00Z', finishedAt: '2026-11-02T03:00:05Z'};
		const status = {
			phase: 'Running',
			containerStatuses: [{restartCount, state: {running: {}}, lastState: {terminated}}],
		};
		expect(predict(['db-0', 'db-1'].map(name => remove(pod(name, [], status))))).toMatchObject(expected);
	});

	it.each([
		['db', 0, ready, 1],
		['db', 1, ready, 0],
		['web', 0, ready, 0],
		['db', 0, {phase: 'Pending'}, 0],
	])('checks a budget for %s that allows %i disruptions', (app, disruptionsAllowed, status, count) => {
		const budget = {
			...define('policy/v1', 'PodDisruptionBudget')('db', {selector: {matchLabels: {app}}}),
			status: {disruptionsAllowed},
		};
		expect(predict([remove(pod('db-0', [], status))], [budget])).toHaveLength(count);
	});
});

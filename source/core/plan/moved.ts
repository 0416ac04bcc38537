import {quoteCommand} from '../command/command.ts';
import {printPath} from '../drift/path.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import {sameValue} from '../record/same-value.ts';
import type {PinnedRecord, Plan, PlannedObject} from './types.ts';

type State = Pick<PinnedRecord, 'name' | 'uid' | 'resourceVersion'>;

/**
 * Describes how the release records changed since planning, one sentence per change. Records are matched by name, so a
 * different UID means that the record was recreated.
 */
export const movedRecords = (pinned: readonly State[], now: readonly State[]): readonly string[] => {
	const before = new Map(pinned.map(record => [record.name, record]));
	const after = new Map(now.map(record => [record.name, record]));
	return [
		...now.filter(({name}) => !before.has(name)).map(({name}) => `${name} was created.`),
		...pinned.flatMap(({name, uid, resourceVersion}) => {
			const current = after.get(name);
			if (current === undefined) {
				return [`${name} was deleted.`];
			}

			if (current.uid !== uid) {
				return [`${name} was deleted and recreated.`];
			}

			return current.resourceVersion === resourceVersion ? [] : [`${name} was modified.`];
		}),
	];
};

/** Describes how the connected cluster differs from the one the plan was made for. */
export const movedCluster = (planned: ClusterIdentity, now: ClusterIdentity): readonly string[] => [
	...planned.server === now.server ? [] : [`The server changed from ${planned.server ?? 'unknown'} to ${now.server ?? 'unknown'}.`],
	...planned.context === now.context ? [] : [`The context changed from ${planned.context ?? 'none'} to ${now.context ?? 'none'}.`],
	...planned.uid === now.uid ? [] : [`This is a different cluster: namespace kube-system has UID ${now.uid ?? 'unknown'}, not ${planned.uid ?? 'unknown'}.`],
];

const movedFields = (before: PlannedObject, now: PlannedObject): readonly string[] => {
	if (before.uid !== now.uid) {
		return [`${now.address} was deleted and recreated.`];
	}

	const touched = ({fields}: PlannedObject): PlannedObject['fields'] => fields.filter(({outcome}) => outcome !== 'survives');
	const old = new Map(touched(before).map(field => [printPath(field.path), field.live]));
	const names = new Set(touched(now).map(({path}) => printPath(path)));
	// Report only paths: a value may be a secret, and it cannot be redacted outside its resource.
	return [
		...touched(now).filter(({path, live}) => !old.has(printPath(path)) || !sameValue(old.get(printPath(path))!, live)).map(({path}) => `${printPath(path)} of ${now.address} was modified.`),
		...touched(before).filter(({path}) => !names.has(printPath(path))).map(({path}) => `${printPath(path)} of ${now.address} now has the desired value.`),
	];
};

const movedObjects = (planned: Plan, now: Plan): readonly string[] => {
	const before = new Map(planned.objects.map(object => [object.address, object]));
	const after = new Set(now.objects.map(({address}) => address));
	return [
		...now.objects.flatMap(object => {
			const old = before.get(object.address);
			return old?.change === object.change ? movedFields(old, object) : [`${object.address}: the planned change was ${old?.change ?? 'none'} and is now ${object.change}.`];
		}),
		...planned.objects.filter(({address}) => !after.has(address)).map(({address}) => `${address} is no longer in either manifest.`),
	];
};

const commandOf = ({steps}: Plan): string => quoteCommand(steps.find(({id}) => id === 'run')?.command ?? []);

/** Compares the planned patches to live resources. `diffPinnedRecords` covers release records. */
const movedWrites = (planned: Plan, now: Plan): readonly string[] => {
	const writes = ({steps}: Plan): ReadonlyMap<string, string> => new Map(steps.flatMap(({patch}) => patch?.subject === 'object' ? [[patch.object, JSON.stringify([patch.operation, patch.changes, patch.target.uid, patch.disowned])] as const] : []));
	const [before, after] = [writes(planned), writes(now)];
	return [...before.keys(), ...after.keys().filter(object => !before.has(object))].filter(object => before.get(object) !== after.get(object)).map(object => `The planned write to ${object} has changed.`);
};

/** Describes how a plan differs from a freshly built one, one sentence per change. Empty if the digests match. */
export const movedPlan = (planned: Plan, now: Plan): readonly string[] => planned.digest === now.digest
	? []
	: [
		...movedCluster(planned.cluster, now.cluster),
		...movedRecords(planned.records, now.records),
		...movedObjects(planned, now),
		...planned.objects.length === 0 ? movedWrites(planned, now) : [],
		...commandOf(planned) === commandOf(now) ? [] : [`The command changed to ${commandOf(now)}.`],
	];

import {quoteCommand} from '../../helm/command.ts';
import type {ClusterIdentity} from '../../kubernetes/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {compact} from '../../shared/compact.ts';
import {isJsonEqual} from '../../shared/json.ts';
import {listAffectedFields, listLostData} from './consequences.ts';
import {type PinnedRecord, type Plan, type PlannedObject, listResourcePatches} from './types.ts';

type RecordIdentity = Pick<PinnedRecord, 'name' | 'uid' | 'resourceVersion'>;

/**
 * Describes how the release records changed since planning, one sentence per change. Records are matched by name, so a
 * different UID means that the record was recreated.
 */
export const diffPinnedRecords = (
	pinned: readonly RecordIdentity[],
	latest: readonly RecordIdentity[],
): readonly string[] => {
	const before = new Map(pinned.map(record => [record.name, record]));
	const after = new Map(latest.map(record => [record.name, record]));
	return [
		...latest.filter(({name}) => !before.has(name)).map(({name}) => `${name} was created.`),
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
export const diffClusterIdentity = (planned: ClusterIdentity, latest: ClusterIdentity): readonly string[] =>
	compact([
		planned.server !== latest.server &&
			`The server changed from ${planned.server ?? 'unknown'} to ${latest.server ?? 'unknown'}.`,
		planned.context !== latest.context &&
			`The context changed from ${planned.context ?? 'none'} to ${latest.context ?? 'none'}.`,
		planned.uid !== latest.uid &&
			`This is a different cluster: namespace kube-system has UID ${latest.uid ?? 'unknown'}, not ` +
				`${planned.uid ?? 'unknown'}.`,
	]);

const diffPlannedFields = (before: PlannedObject, latest: PlannedObject): readonly string[] => {
	if (before.uid !== latest.uid) {
		return [`${latest.address} was deleted and recreated.`];
	}

	const getChangedFields = ({fields}: PlannedObject): PlannedObject['fields'] =>
		fields.filter(({outcome}) => outcome !== 'survives');
	const old = new Map(getChangedFields(before).map(field => [formatFieldPath(field.path), field.before]));
	const names = new Set(getChangedFields(latest).map(({path}) => formatFieldPath(path)));
	// Report only paths: a value may be a secret, and it cannot be redacted outside its resource.
	return [
		...getChangedFields(latest)
			.filter(
				({path, before: live}) =>
					!old.has(formatFieldPath(path)) || !isJsonEqual(old.get(formatFieldPath(path))!, live),
			)
			.map(({path}) => `${formatFieldPath(path)} of ${latest.address} was modified.`),
		...getChangedFields(before)
			.filter(({path}) => !names.has(formatFieldPath(path)))
			.map(({path}) => `${formatFieldPath(path)} of ${latest.address} now has the desired value.`),
	];
};

const diffPlannedResources = (planned: Plan, latest: Plan): readonly string[] => {
	const before = new Map(planned.objects.map(object => [object.address, object]));
	const after = new Set(latest.objects.map(({address}) => address));
	return [
		...latest.objects.flatMap(object => {
			const old = before.get(object.address);
			return old?.change === object.change
				? diffPlannedFields(old, object)
				: [`${object.address}: the planned change was ${old?.change ?? 'none'} and is now ${object.change}.`];
		}),
		...planned.objects
			.filter(({address}) => !after.has(address))
			.map(({address}) => `${address} is no longer in either manifest.`),
	];
};

const diffLostData = (planned: Plan, latest: Plan): readonly string[] => {
	const [before, after] = [new Set(listLostData(planned.consequences)), new Set(listLostData(latest.consequences))];
	return [...before.symmetricDifference(after)].map(
		address => `${address} would ${after.has(address) ? 'now' : 'no longer'} be deleted.`,
	);
};

const diffAffectedFields = (planned: Plan, latest: Plan): readonly string[] => {
	const after = new Set(listAffectedFields(latest.consequences));
	return [...after.symmetricDifference(new Set(listAffectedFields(planned.consequences)))].map(
		field => `The CRD change ${after.has(field) ? 'now' : 'no longer'} affects ${field}.`,
	);
};

const formatPlanCommand = ({steps}: Plan): string => quoteCommand(steps.find(({id}) => id === 'run')?.command ?? []);

/** Compares the planned patches to live resources. `diffPinnedRecords` covers release records. */
const diffPlannedWrites = (planned: Plan, latest: Plan): readonly string[] => {
	const indexWrites = (plan: Plan): ReadonlyMap<string, string> =>
		new Map(
			listResourcePatches(plan).map(({object, operation, changes, target, disowned}) => [
				object,
				JSON.stringify([operation, changes, target.uid, disowned]),
			]),
		);
	const [before, after] = [indexWrites(planned), indexWrites(latest)];
	return [...before.keys(), ...after.keys().filter(object => !before.has(object))]
		.filter(object => before.get(object) !== after.get(object))
		.map(object => `The planned write to ${object} has changed.`);
};

/** Describes how a plan differs from a freshly built one, one sentence per change. Empty if the digests match. */
export const diffPlans = (planned: Plan, latest: Plan): readonly string[] =>
	planned.digest === latest.digest
		? []
		: compact([
				...diffClusterIdentity(planned.cluster, latest.cluster),
				...diffPinnedRecords(planned.records, latest.records),
				...Object.entries(planned.checksums ?? {})
					.filter(([name, checksum]) => latest.checksums?.[name] !== checksum)
					.map(([name]) => `The ${name} changed.`),
				...diffPlannedResources(planned, latest),
				...diffLostData(planned, latest),
				...diffAffectedFields(planned, latest),
				...(planned.objects.length === 0 ? diffPlannedWrites(planned, latest) : []),
				formatPlanCommand(planned) !== formatPlanCommand(latest) &&
					`The command changed to ${formatPlanCommand(latest)}.`,
			]);

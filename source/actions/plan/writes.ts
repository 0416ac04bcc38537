import type {Consequence} from '../../consequences/types.ts';
import {parseLiveObjectMetadata, triageFieldManager, type StoredObject} from '../../kubernetes/object-metadata.ts';
import {
	listAllChanges,
	type ManagerReference,
	type ObjectChange,
	type ObjectPatch,
	type PinnedResource,
	type PlannedChange,
	type PropagationPolicy,
} from '../../kubernetes/object-patch.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress, parseResourceAddress} from '../../manifest/address.ts';
import type {Revision} from '../../release/history/types.ts';
import {rewriteRecord, type RecordChanges} from '../../release/record/encode.ts';
import type {PlannedPatch, RecordPatch} from '../../release/storage/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {resolveJsonPointer, toJsonPointer} from '../../shared/json-patch.ts';
import {asMapping, isJsonEqual, isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import {buildBasePlan, type PlanContext} from './build.ts';
import {toConsequenceBlockers, isBlocking} from './consequences.ts';
import {type Plan, type PlannedObject, type PlanStep, listPatches} from './types.ts';
import type {Blocker} from './blocker.ts';

/** Returns null if the field already has the value. Passing null as `to` removes the field. */
export const buildFieldChange = (live: JsonValue, keys: readonly string[], to: JsonValue): ObjectChange | null => {
	const pointer = toJsonPointer(keys);
	const from = resolveJsonPointer(live, pointer)?.value ?? null;
	return isJsonEqual(from, to) ? null : {path: formatFieldPath(keys), pointer, from, to};
};

/** Returns null for a resource without a UID or resourceVersion, such as one loaded from a file. */
export const pinResource = (
	{apiVersion, kind, namespace, name}: ObjectName,
	live: JsonValue,
): PinnedResource | null => {
	const {uid, resourceVersion} = parseLiveObjectMetadata(live) ?? {uid: null, resourceVersion: null};
	return uid === null || resourceVersion === null ? null : {apiVersion, kind, namespace, name, uid, resourceVersion};
};

/** The UID is empty for a resource that is yet to be created, or that comes from a file and can only be previewed. */
export const toWriteTarget = (name: ObjectName, live: JsonValue): PinnedResource =>
	pinResource(name, live) ?? {...name, uid: '', resourceVersion: ''};

/** `disowned` lists the field managers to remove from `managedFieldsPointer`. */
export const buildResourcePatch = (
	target: PinnedResource,
	changes: readonly ObjectChange[],
	disowned: readonly ManagerReference[] = [],
): ObjectPatch => ({
	subject: 'object',
	object: formatResourceAddress(target),
	operation: 'patch',
	changes,
	target,
	propagation: null,
	disowned,
	owned: [],
});

export const changesOnlyManagers = (patch: PlannedPatch): boolean =>
	patch.subject === 'object' && patch.operation === 'patch' && listAllChanges(patch).length === 0;

export const buildResourceDeletion = (target: PinnedResource, propagation: PropagationPolicy): ObjectPatch => ({
	...buildResourcePatch(target, []),
	operation: 'delete',
	propagation,
});

/**
 * Removes fields that controllers and the API server update constantly, so that a comparison detects only real edits.
 */
export const stripVolatileFields = (live: JsonValue): JsonValue => {
	if (!isMapping(live)) {
		return live;
	}

	const {status: _, metadata = null, ...rest} = live;
	const {resourceVersion: _version, managedFields: _entries, generation: _generation, ...kept} = asMapping(metadata);
	return {...rest, metadata: kept};
};

/** Owners and finalizers are left out: the garbage collector would at once delete a copy whose owner is gone. */
export function toNewResource(saved: Mapping): Mapping {
	const metadata = Object.entries(asMapping(saved['metadata'])).filter(([key]) =>
		['name', 'namespace', 'labels', 'annotations'].includes(key),
	);
	return {...saved, metadata: Object.fromEntries(metadata)};
}

export type WritePlanContext = PlanContext & {
	/** What the writes destroy. `planWrites` predicts it from the steps. */
	readonly consequences?: readonly Consequence[];
};

type PlannedWrites = Pick<Plan, 'from' | 'steps' | 'notes' | 'checksums' | 'warnings'> & {
	readonly blockers: readonly Blocker[];
	/** Omitted if the plan writes only release records. */
	readonly objects?: readonly PlannedObject[];
	/** Overwriting values is what the user asked for, so their loss is only a warning. */
	readonly discardsValues?: boolean;
};

/** Builds a plan that edits release records or live resources directly, without running Helm or hooks. */
export function buildWritePlan<A extends string>(
	action: A,
	{consequences = [], ...context}: WritePlanContext,
	{blockers, objects = [], warnings = [], checksums = {}, discardsValues = false, ...contents}: PlannedWrites,
): Plan & {readonly action: A} {
	const intended = consequences.filter(({kind}) => discardsValues && kind === 'values');
	const others = consequences.filter(consequence => !intended.includes(consequence));
	return buildBasePlan(action, context, {
		...contents,
		objects,
		consequences,
		checksums,
		blockers: [...toConsequenceBlockers(others), ...blockers],
		warnings: [...warnings, ...intended.filter(item => isBlocking(item)).map(({message}) => message)],
	});
}

/** Example: `Secret/NAMESPACE/NAME`. */
export const formatRecordAddress = ({
	kind,
	namespace,
	name,
}: Pick<StoredObject, 'kind' | 'namespace' | 'name'>): string => `${kind}/${namespace ?? ''}/${name}`;

export const getPatchRecordName = ({object}: Pick<RecordPatch, 'object'>): string => parseResourceAddress(object).name;

const statusPath = 'info.status';
const descriptionPath = 'info.description';
export const labelPathPrefix = 'metadata.labels.';

/** Empty if the field already has the value. */
export const diffRecordField = (path: string, from: JsonValue, to: JsonValue): readonly PlannedChange[] =>
	from === to ? [] : [{path, from, to}];

export const buildRecordPatch = (
	{record}: Pick<Revision, 'record'>,
	changes: readonly PlannedChange[],
): RecordPatch => ({subject: 'record', object: formatRecordAddress(record.object), operation: 'patch', changes});

/** Changes the status in the payload and the label together. */
export const buildStatusPatch = (
	revision: Revision,
	status: 'failed' | 'deployed' | 'superseded',
	description = revision.record.decoded?.release?.description ?? null,
): RecordPatch => {
	const release = revision.record.decoded?.release ?? null;
	return buildRecordPatch(revision, [
		...diffRecordField(statusPath, release?.status ?? null, status),
		...diffRecordField(descriptionPath, release?.description ?? null, description),
		...diffRecordField(`${labelPathPrefix}status`, revision.record.object.labels['status'] ?? null, status),
	]);
};

export const createSupersedeStep = (old: Revision, label: string, effect: string): PlanStep =>
	createWriteStep(buildStatusPatch(old, 'superseded'), {
		title: `mark ${label} superseded (payload and label)`,
		effect,
	});

export const buildRecordDeletion = (revision: Revision): RecordPatch => ({
	...buildRecordPatch(revision, []),
	operation: 'delete',
});

/** Splits a patch into payload changes and label changes. */
export const splitRecordChanges = ({changes}: RecordPatch): RecordChanges => ({
	body: changes
		.filter(({path}) => !path.startsWith(labelPathPrefix))
		.map(({path, to}) => ({path: path.split('.'), value: to})),
	labels: Object.fromEntries(
		changes
			.filter(({path}) => path.startsWith(labelPathPrefix))
			.map(({path, to}) => [
				path.slice(labelPathPrefix.length),
				typeof to === 'string' ? to : JSON.stringify(to),
			]),
	),
});

export const createRecordSizeBlocker = (name: string, bytes: number): Blocker => ({
	code: 'record-too-large',
	message: `The release record would be ${bytes} bytes, which exceeds the API server limit of 1048576.`,
	object: name,
});

/** Reports release records that would exceed the API server's size limit after patching. */
export const checkRecordSizes = (steps: readonly PlanStep[], records: readonly Revision[]): readonly Blocker[] =>
	listPatches({steps}).flatMap((patch): Blocker[] => {
		const target = records.find(({record}) => patch.object === formatRecordAddress(record.object));
		const release = target?.record.decoded?.release ?? null;
		if (patch.subject !== 'record' || patch.operation !== 'patch' || target === undefined || release === null) {
			return [];
		}

		const rewritten = rewriteRecord({object: target.record.object, json: release.json}, splitRecordChanges(patch));
		return rewritten.ok ? [] : [createRecordSizeBlocker(target.record.object.name, rewritten.bytes)];
	});

type StepDescription = Pick<PlanStep, 'title' | 'effect'> & Partial<Pick<PlanStep, 'precondition' | 'reverse'>>;

/** Every write takes ownership of its fields, which would make the next server-side apply conflict. */
export const createOwnershipStep = (target: PinnedResource, owned: readonly Mapping[] = []): PlanStep => {
	const managers = owned.map(({manager, operation}) => ({
		manager: manager as string,
		operation: operation as string,
	}));
	const patch = buildResourcePatch(target, [], [...managers, {manager: triageFieldManager, operation: 'Update'}]);
	return createWriteStep(
		{...patch, owned},
		{
			title: `hand these fields back to ${owned.length === 0 ? 'Helm' : 'their field managers'}`,
			effect: 'removes helm-triage from managedFields, so that the next upgrade does not conflict with it',
			precondition: 'the previous step has completed',
			reverse: 'not needed: no value changes',
		},
	);
};

/** The default precondition and undo texts describe a write to a release record. */
export const createWriteStep = (patch: PlannedPatch, {title, effect, ...description}: StepDescription): PlanStep => ({
	id: 'write',
	title,
	command: null,
	patch,
	effect,
	precondition:
		description.precondition ??
		'the record still has the planned UID and resourceVersion; otherwise the API server rejects the write',
	reverse:
		description.reverse ??
		'the undo action restores the record from the backup unless the release has changed since',
});

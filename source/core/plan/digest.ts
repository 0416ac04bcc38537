import {createHash} from 'node:crypto';
import {formatFieldPath} from '../drift/path.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import {compareText} from '../ledger/compare.ts';
import type {JsonValue} from '../record/types.ts';
import type {ObjectPatch, PinnedRecord, PlanAction, PlannedObject, PlanStep} from './types.ts';

/** The parts of a plan that must not change between preview and execution. */
type DigestInput = {
	readonly action: PlanAction;
	readonly cluster: ClusterIdentity;
	readonly records: readonly PinnedRecord[];
	readonly steps: readonly PlanStep[];
	readonly objects: readonly PlannedObject[];
};

/** Makes the digest independent of the key order that the server returned. */
const sortKeysDeep = (value: JsonValue): JsonValue => {
	if (typeof value !== 'object' || value === null) {
		return value;
	}

	return Array.isArray(value)
		? (value as readonly JsonValue[]).map(item => sortKeysDeep(item))
		: Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => compareText(a, b)).map(([key, inner]) => [key, sortKeysDeep(inner)]));
};

const isChangedByPlan = ({change}: PlannedObject): boolean => ['create', 'patch', 'delete'].includes(change);

const serializeResource = (object: PlannedObject): readonly JsonValue[] => [
	object.address,
	object.change,
	isChangedByPlan(object) ? object.uid : null,
	object.fields.filter(({outcome}) => outcome !== 'survives').map(({path, live}) => [formatFieldPath(path), sortKeysDeep(live)]),
];

/** Excludes resourceVersion, which changes on every status update. The patched fields are hashed separately. */
const serializePatchOptions = ({target, propagation, disowned, owned}: ObjectPatch): JsonValue => [
	target.uid,
	propagation,
	disowned.map(({manager, operation}) => [manager, operation]),
	owned.map(entry => sortKeysDeep(entry)),
];

const serializeStep = ({id, command, patch}: PlanStep): readonly JsonValue[] => [
	id,
	command,
	...patch === null
		? []
		: [[
			patch.object,
			patch.operation,
			patch.changes.map(({path, from, to}) => [path, sortKeysDeep(from), sortKeysDeep(to)]),
			...patch.subject === 'object' ? [serializePatchOptions(patch)] : [],
		]],
];

/**
 * Returns a hexadecimal SHA-256 of the cluster identity, each release record's UID and resourceVersion, the exact
 * commands and patches, and each resource's planned change. For changed resources it also covers the UID and the live
 * values of the changed fields.
 * Messages, acknowledgments, backup names and timestamps are excluded, so the same action on the same state always has
 * the same digest.
 */
export const computePlanDigest = ({action, cluster, records, steps, objects}: DigestInput): string => createHash('sha256').update(JSON.stringify([
	action,
	[cluster.context, cluster.server, cluster.namespace, cluster.uid],
	records.toSorted((a, b) => compareText(a.name, b.name)).map(({name, uid, resourceVersion}) => [name, uid, resourceVersion]),
	objects.toSorted((a, b) => compareText(a.address, b.address)).map(object => serializeResource(object)),
	steps.map(step => serializeStep(step)),
])).digest('hex');

export const minDigestLength = 16;

/** Accepts the full digest or a prefix of at least `minDigestLength` characters. */
export const matchesDigest = (given: string, digest: string): boolean => given.length >= minDigestLength && digest.startsWith(given.toLowerCase());

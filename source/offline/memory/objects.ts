import {createHash} from 'node:crypto';
import {listThirdPartyFinalizers} from '../../actions/preflight/finalizer-controller.ts';
import {getUid, listAt} from '../../kubernetes/fields.ts';
import {parseLiveObjectMetadata} from '../../kubernetes/object-metadata.ts';
import {getApiGroup, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress, isNamespaced} from '../../manifest/address.ts';
import type {Clock} from '../../shared/clock.ts';
import {asMapping, getChildMapping, isJsonEqual, type JsonValue, type Mapping} from '../../shared/json.ts';
import {findMaxOrNull, formatApiTimestamp} from '../../shared/time.ts';
import type {ScenarioResource} from '../scenario.ts';

/**
 * Generates deterministic uids and resourceVersions, so that screenshots and tests are reproducible.
 *
 * Uids are formatted as version 4 UUIDs, like the API server's. The resourceVersion is one counter that continues from
 * `objects` and increases with every write.
 */
export const createIdentifierGenerator = (
	seed: string,
	objects: Iterable<{readonly resourceVersion: string | null} | null>,
): {readonly uid: () => string; readonly resourceVersion: () => string} => {
	let uidCount = 0;
	let version = Math.max(
		1000,
		findMaxOrNull(Array.from(objects, object => Number(object?.resourceVersion)).filter(Number.isSafeInteger)) ?? 0,
	);
	return {
		uid() {
			uidCount += 1;
			const hex = createHash('sha256').update(`${seed} ${uidCount}`).digest('hex');
			return [
				hex.slice(0, 8),
				hex.slice(8, 12),
				`4${hex.slice(13, 16)}`,
				`a${hex.slice(17, 20)}`,
				hex.slice(20, 32),
			].join('-');
		},
		resourceVersion() {
			version += 1;
			return String(version);
		},
	};
};

/** Formats a time as the API server does: RFC 3339 in UTC, whole seconds. */
export const formatServerTimestamp = (milliseconds: number): string => formatApiTimestamp(milliseconds)!;

export type LiveObjects = {
	/** Returns the full resource, or null if it does not exist. */
	readonly get: (target: ObjectName) => JsonValue;
	/** Returns all resources in insertion order. */
	readonly all: () => readonly ScenarioResource[];
	/** Stores a resource and sets its server-managed metadata. Writing an unchanged resource is a no-op. */
	readonly write: (target: ObjectName, value: JsonValue) => void;
	readonly remove: (target: ObjectName) => void;
};

/** The generation counts spec changes. Resources in the core API group have none, except for Pods. */
const computeGeneration = (target: ObjectName, before: JsonValue, after: JsonValue): Mapping => {
	const {generation = null} = getChildMapping(before, 'metadata');
	if (before === null) {
		return getApiGroup(target.apiVersion) !== '' && Object.keys(getChildMapping(after, 'spec')).length > 0
			? {generation: 1}
			: {};
	}

	const isSpecUnchanged = isJsonEqual(getChildMapping(before, 'spec'), getChildMapping(after, 'spec'));
	return typeof generation === 'number' ? {generation: isSpecUnchanged ? generation : generation + 1} : {};
};

/** In-memory storage for all resources other than release records. `namespace` is the default namespace. */
export const createLiveObjects = (
	recorded: readonly ScenarioResource[],
	kinds: readonly ServedKind[],
	namespace: string,
	clock: Clock,
): LiveObjects => {
	const resolveNamespace = (target: ObjectName): ObjectName => ({
		...target,
		namespace: isNamespaced(target.apiVersion, target.kind, kinds) ? (target.namespace ?? namespace) : null,
	});
	const getKey = (target: ObjectName): string => formatResourceAddress(resolveNamespace(target));
	const objectsByKey = new Map<string, ScenarioResource>(
		recorded.map(object => {
			const {apiVersion, kind, value} = object;
			return [getKey(object), {...object, value: {apiVersion, kind, ...asMapping(value)}}];
		}),
	);
	const {uid, resourceVersion} = createIdentifierGenerator(
		'object',
		objectsByKey.values().map(({value}) => parseLiveObjectMetadata(value)),
	);
	return {
		get: target => objectsByKey.get(getKey(target))?.value ?? null,
		all: () => objectsByKey.values().toArray(),
		write(target, value) {
			const before = objectsByKey.get(getKey(target))?.value ?? null;
			if (before !== null && isJsonEqual(before, value)) {
				return;
			}

			const {apiVersion, kind, namespace: resolvedNamespace, name} = resolveNamespace(target);
			const previousMetadata = getChildMapping(before, 'metadata');
			objectsByKey.set(getKey(target), {
				apiVersion,
				kind,
				namespace: resolvedNamespace,
				name,
				value: {
					...asMapping(value),
					metadata: {
						...getChildMapping(value, 'metadata'),
						name,
						...(resolvedNamespace !== null && {namespace: resolvedNamespace}),
						uid: previousMetadata['uid'] ?? uid(),
						creationTimestamp: previousMetadata['creationTimestamp'] ?? formatServerTimestamp(clock.now()),
						...computeGeneration(target, before, value),
						resourceVersion: resourceVersion(),
					},
				},
			});
		},
		remove(target) {
			objectsByKey.delete(getKey(target));
		},
	};
};

export const listDependents = (live: LiveObjects, owner: JsonValue): readonly ScenarioResource[] => {
	const uid = getUid(owner);
	return uid === null
		? []
		: live
				.all()
				.filter(({value}) =>
					listAt(value, 'metadata.ownerReferences').some(reference => reference['uid'] === uid),
				);
};

/** The deletion time (RFC 3339, whole seconds) and whether to orphan dependents. */
type SimulatedDeleteOptions = {readonly time: string; readonly isOrphaning?: boolean};

/**
 * Simulates deletion and garbage collection of dependents.
 *
 * A resource with a finalizer stays Terminating, because no controller runs to remove it. The control plane's built-in
 * finalizers are ignored.
 */
export const deleteObject = (
	live: LiveObjects,
	target: ObjectName,
	{time, isOrphaning = false}: SimulatedDeleteOptions,
): void => {
	const value = live.get(target);
	if (value === null) {
		return;
	}

	if (listThirdPartyFinalizers(value).length > 0) {
		live.write(target, {
			...asMapping(value),
			metadata: {deletionTimestamp: time, deletionGracePeriodSeconds: 0, ...getChildMapping(value, 'metadata')},
		});
		return;
	}

	live.remove(target);
	for (const other of isOrphaning ? [] : listDependents(live, value)) {
		deleteObject(live, other, {time});
	}
};

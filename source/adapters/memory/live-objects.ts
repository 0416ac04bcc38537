import {formatResourceAddress, getApiGroup, isNamespaced, type ObjectName} from '../../core/manifest/address.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {isMapping} from '../../core/record/json-kinds.ts';
import {isJsonEqual} from '../../core/record/same-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Clock} from '../../ports/clock.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import type {ScenarioResource} from '../../ports/scenario.ts';
import {getChildMapping} from './apply/ground.ts';
import {createIdentifierGenerator, highestResourceVersion, formatServerTimestamp} from './identifiers.ts';

export type LiveObjects = {
	/**
	 * Resolves the namespace. Namespaced resources default to the session's namespace; cluster-scoped ones get null.
	 */
	readonly locate: (target: ObjectName) => ObjectName;
	/** Returns the full resource, or null if it does not exist. */
	readonly get: (target: ObjectName) => JsonValue;
	/** Returns all resources in insertion order. */
	readonly all: () => readonly ScenarioResource[];
	/** Stores a resource and sets its server-managed metadata. Writing an unchanged resource is a no-op. */
	readonly write: (target: ObjectName, value: JsonValue) => void;
	readonly remove: (target: ObjectName) => void;
};

/** The generation counts spec changes. Resources in the core API group have none, except for Pods. */
const computeGeneration = (target: ObjectName, before: JsonValue, after: JsonValue): Readonly<Record<string, JsonValue>> => {
	const {generation = null} = getChildMapping(before, 'metadata');
	if (before === null) {
		return getApiGroup(target.apiVersion) !== '' && Object.keys(getChildMapping(after, 'spec')).length > 0 ? {generation: 1} : {};
	}

	const isSpecUnchanged = isJsonEqual(getChildMapping(before, 'spec'), getChildMapping(after, 'spec'));
	return typeof generation === 'number' ? {generation: isSpecUnchanged ? generation : generation + 1} : {};
};

/** In-memory storage for all resources other than release records. `namespace` is the default namespace. */
export const createLiveObjects = (recorded: readonly ScenarioResource[], kinds: readonly ServedKind[], namespace: string, clock: Clock): LiveObjects => {
	const resolveNamespace: LiveObjects['locate'] = target => ({...target, namespace: isNamespaced(target.apiVersion, target.kind, kinds) ? target.namespace ?? namespace : null});
	const getKey = (target: ObjectName): string => formatResourceAddress(resolveNamespace(target));
	const objectsByKey = new Map<string, ScenarioResource>(recorded.map(object => {
		const {apiVersion, kind, value} = object;
		return [getKey(object), {...object, value: {apiVersion, kind, ...isMapping(value) && value}}];
	}));
	const {uid, resourceVersion} = createIdentifierGenerator('object', highestResourceVersion(objectsByKey.values().map(({value}) => parseLiveObjectMetadata(value) ?? {resourceVersion: null})));
	return {
		locate: resolveNamespace,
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
					...isMapping(value) && value,
					metadata: {
						...getChildMapping(value, 'metadata'),
						name,
						...resolvedNamespace !== null && {namespace: resolvedNamespace},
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

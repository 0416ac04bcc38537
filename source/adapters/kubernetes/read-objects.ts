import type {LimitFunction} from 'p-limit';
import type {ObjectName} from '../../core/manifest/address.ts';
import {fail} from '../../core/problem/problem.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {absentObjectResult, type ObjectReadResult} from './get-object.ts';
import type {DiscoveryCache} from './kinds.ts';
import {isPathSegment} from './path-segment.ts';
import {readObjectBatches} from './read-groups.ts';
import {buildCollectionPath, type ResourceCollection} from './resource.ts';

type ObjectReadContext = {
	readonly connection: Connection;
	readonly kinds: DiscoveryCache;
	readonly limit: LimitFunction;
	/** The default for namespaced resources that do not specify a namespace. */
	readonly namespace: string;
};

/** Reads each target once. A result is null if its kind is in cached discovery but is no longer served. */
const readObjectsOnce = async (context: ObjectReadContext, targets: readonly ObjectName[], signal: AbortSignal): Promise<ReadonlyArray<ObjectReadResult | null>> => {
	const finder = await context.kinds.finder(targets, signal);
	if (!finder.ok) {
		return targets.map(() => finder);
	}

	const groups = new Map<string, {readonly resource: ResourceCollection; readonly names: Set<string>}>();
	const resultsOrKeys = targets.map((target): ObjectReadResult | string => {
		const found = finder.value(target);
		if (!found.ok) {
			return found;
		}

		const namespace = found.value?.namespaced === true ? target.namespace ?? context.namespace : null;
		if (found.value === null || ![target.name, ...namespace === null ? [] : [namespace]].every(isPathSegment)) {
			return absentObjectResult;
		}

		const resource: ResourceCollection = {served: found.value, namespace};
		const key = buildCollectionPath(resource);
		const group = groups.get(key) ?? {resource, names: new Set()};
		group.names.add(target.name);
		groups.set(key, group);
		return key;
	});
	const batchResults = await readObjectBatches(context.connection, context.limit, groups.values().map(({resource, names}) => ({resource, names: [...names]})).toArray(), signal);
	const byKey = new Map(groups.keys().map((key, index) => [key, batchResults[index]!]));
	return resultsOrKeys.map((resultOrKey, index) => typeof resultOrKey === 'string' ? byKey.get(resultOrKey)!.get(targets[index]!.name) ?? null : resultOrKey);
};

/**
 * Reads full resources and returns a separate result for each.
 *
 * Resources that share a kind and namespace are fetched with one bounded list. The rest are fetched individually, as
 * are those whose list fails. If a cached kind is no longer served, discovery is refreshed and the read is retried
 * once.
 */
export const readObjects = async (context: ObjectReadContext, targets: readonly ObjectName[], signal: AbortSignal): ReturnType<Cluster['read']> => {
	const first = await readObjectsOnce(context, targets, signal);
	const staleTargets = targets.filter((_, index) => first[index] === null);
	if (staleTargets.length === 0) {
		return first as readonly ObjectReadResult[];
	}

	context.kinds.forget();
	const retried = await readObjectsOnce(context, staleTargets, signal);
	const second = retried.map((result, index): ObjectReadResult => result ?? fail('server-error', `API discovery lists ${staleTargets[index]!.kind} (${staleTargets[index]!.apiVersion}), but the server did not recognize that kind when reading ${staleTargets[index]!.name}.`, 'Its CRD may have just been removed. Try again in a moment.'));
	return first.map(result => result ?? second.shift()!);
};

import type {LimitFunction} from 'p-limit';
import type {ObjectName} from '../../core/manifest/address.ts';
import {fail} from '../../core/problem/problem.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {absent, type Answered} from './get-object.ts';
import type {Kinds} from './kinds.ts';
import {isPathSegment} from './path-segment.ts';
import {readGroups} from './read-groups.ts';
import {collectionPath, type Resource} from './resource.ts';

type Reading = {
	readonly connection: Connection;
	readonly kinds: Kinds;
	readonly limit: LimitFunction;
	/** The default for namespaced resources that do not specify a namespace. */
	readonly namespace: string;
};

/** Reads each target once. A result is null if its kind is in cached discovery but is no longer served. */
const readOnce = async (reading: Reading, targets: readonly ObjectName[], signal: AbortSignal): Promise<ReadonlyArray<Answered | null>> => {
	const finder = await reading.kinds.finder(targets, signal);
	if (!finder.ok) {
		return targets.map(() => finder);
	}

	const groups = new Map<string, {readonly resource: Resource; readonly names: Set<string>}>();
	const places = targets.map((target): Answered | string => {
		const found = finder.value(target);
		if (!found.ok) {
			return found;
		}

		const namespace = found.value?.namespaced === true ? target.namespace ?? reading.namespace : null;
		if (found.value === null || ![target.name, ...namespace === null ? [] : [namespace]].every(isPathSegment)) {
			return absent;
		}

		const resource: Resource = {served: found.value, namespace};
		const key = collectionPath(resource);
		const group = groups.get(key) ?? {resource, names: new Set()};
		group.names.add(target.name);
		groups.set(key, group);
		return key;
	});
	const answers = await readGroups(reading.connection, reading.limit, groups.values().map(({resource, names}) => ({resource, names: [...names]})).toArray(), signal);
	const byKey = new Map(groups.keys().map((key, index) => [key, answers[index]!]));
	return places.map((place, index) => typeof place === 'string' ? byKey.get(place)!.get(targets[index]!.name) ?? null : place);
};

/**
 * Reads full resources and returns a separate result for each.
 *
 * Resources that share a kind and namespace are fetched with one bounded list. The rest are fetched individually, as
 * are those whose list fails. If a cached kind is no longer served, discovery is refreshed and the read is retried
 * once.
 */
export const readObjects = async (reading: Reading, targets: readonly ObjectName[], signal: AbortSignal): ReturnType<Cluster['read']> => {
	const first = await readOnce(reading, targets, signal);
	const moved = targets.filter((_, index) => first[index] === null);
	if (moved.length === 0) {
		return first as readonly Answered[];
	}

	reading.kinds.forget();
	const again = await readOnce(reading, moved, signal);
	const second = again.map((answer, index): Answered => answer ?? fail('server-error', `API discovery lists ${moved[index]!.kind} (${moved[index]!.apiVersion}), but the server did not recognize that kind when reading ${moved[index]!.name}.`, 'Its CRD may have just been removed. Try again in a moment.'));
	return first.map(answer => answer ?? second.shift()!);
};

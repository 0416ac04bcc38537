import {getApiGroup} from '../../core/manifest/address.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster, Discovery, ServedKind} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {discoverApis} from './discovery.ts';

type GroupVersionKind = {readonly apiVersion: string; readonly kind: string};

/**
 * Null if the kind is not served and so has no resources. Fails with `server-error` if its API group is unavailable.
 */
type KindLookupResult = Result<ServedKind | null>;

export type DiscoveryCache = {
	/** Runs discovery, bypassing the cache. */
	readonly discover: Cluster['discover'];
	/**
	 * Returns a function that looks up kinds. Runs discovery first unless the cache has all the requested kinds, and
	 * fails if discovery does.
	 */
	readonly finder: (requested: readonly GroupVersionKind[], signal: AbortSignal) => Promise<Result<(requested: GroupVersionKind) => KindLookupResult>>;
	/** Clears the cache after a kind turns out to be no longer served. */
	readonly forget: () => void;
};

/** Prefers the exact API version, then any other served version, since all versions expose the same resources. */
const findServedVersion = ({kinds, unavailableGroups: unanswered}: Discovery, {apiVersion, kind}: GroupVersionKind): ServedKind | null => {
	const candidates = kinds.filter(candidate => candidate.kind === kind && getApiGroup(candidate.apiVersion) === getApiGroup(apiVersion));
	return candidates.find(candidate => candidate.apiVersion === apiVersion)
		?? candidates.find(candidate => !unanswered.includes(candidate.apiVersion))
		?? null;
};

const resolveServedKind = (discovery: Discovery, requested: GroupVersionKind): KindLookupResult => {
	const found = findServedVersion(discovery, requested);
	const group = getApiGroup(requested.apiVersion);
	return found === null && discovery.unavailableGroups.some(version => getApiGroup(version) === group)
		? fail('server-error', `The API ${requested.apiVersion} is unavailable, so ${requested.kind} resources cannot be read.`, 'Its extension API server may be down. Check with kubectl get apiservices.')
		: ok(found);
};

/** Creates a cache that runs API discovery on demand. */
export const createDiscoveryCache = (connection: Connection): DiscoveryCache => {
	let cached: Discovery | null = null;
	let pending: {readonly signal: AbortSignal; readonly answer: Promise<Result<Discovery>>} | null = null;
	const refresh: Cluster['discover'] = async signal => {
		const found = await discoverApis(connection, signal);
		if (found.ok) {
			cached = found.value;
		}

		return found;
	};

	/** Concurrent calls with the same abort signal share one discovery request. */
	const refreshShared: Cluster['discover'] = async signal => {
		if (pending?.signal !== signal) {
			pending = {signal, answer: refresh(signal)};
		}

		const request = pending;
		const result = await request.answer;
		pending = pending === request ? null : pending;
		return result;
	};

	return {
		discover: refresh,
		async finder(requested, signal) {
			const known = cached;
			if (known !== null && requested.every(kind => findServedVersion(known, kind) !== null)) {
				return ok(kind => resolveServedKind(known, kind));
			}

			const fresh = await refreshShared(signal);
			return fresh.ok ? ok(kind => resolveServedKind(fresh.value, kind)) : fresh;
		},
		forget() {
			cached = null;
		},
	};
};

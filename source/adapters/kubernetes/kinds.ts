import {groupOf} from '../../core/manifest/address.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster, Discovery, ServedKind} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {discover} from './discovery.ts';

type KindName = {readonly apiVersion: string; readonly kind: string};

/**
 * Null if the kind is not served and so has no resources. Fails with `server-error` if its API group is unavailable.
 */
type FoundKind = Result<ServedKind | null>;

export type Kinds = {
	/** Runs discovery, bypassing the cache. */
	readonly discover: Cluster['discover'];
	/**
	 * Returns a function that looks up kinds. Runs discovery first unless the cache has all the requested kinds, and
	 * fails if discovery does.
	 */
	readonly finder: (wanted: readonly KindName[], signal: AbortSignal) => Promise<Result<(wanted: KindName) => FoundKind>>;
	/** Clears the cache after a kind turns out to be no longer served. */
	readonly forget: () => void;
};

/** Prefers the exact API version, then any other served version, since all versions expose the same resources. */
const served = ({kinds, unanswered}: Discovery, {apiVersion, kind}: KindName): ServedKind | null => {
	const candidates = kinds.filter(candidate => candidate.kind === kind && groupOf(candidate.apiVersion) === groupOf(apiVersion));
	return candidates.find(candidate => candidate.apiVersion === apiVersion)
		?? candidates.find(candidate => !unanswered.includes(candidate.apiVersion))
		?? null;
};

const find = (discovery: Discovery, wanted: KindName): FoundKind => {
	const found = served(discovery, wanted);
	const group = groupOf(wanted.apiVersion);
	return found === null && discovery.unanswered.some(version => groupOf(version) === group)
		? fail('server-error', `The API ${wanted.apiVersion} is unavailable, so ${wanted.kind} resources cannot be read.`, 'Its extension API server may be down. Check with kubectl get apiservices.')
		: ok(found);
};

/** Creates a cache that runs API discovery on demand. */
export const createKinds = (connection: Connection): Kinds => {
	let last: Discovery | null = null;
	let asking: {readonly signal: AbortSignal; readonly answer: Promise<Result<Discovery>>} | null = null;
	const ask: Cluster['discover'] = async signal => {
		const found = await discover(connection, signal);
		if (found.ok) {
			last = found.value;
		}

		return found;
	};

	/** Concurrent calls with the same abort signal share one discovery request. */
	const askTogether: Cluster['discover'] = async signal => {
		if (asking?.signal !== signal) {
			asking = {signal, answer: ask(signal)};
		}

		const own = asking;
		const answer = await own.answer;
		asking = asking === own ? null : asking;
		return answer;
	};

	return {
		discover: ask,
		async finder(wanted, signal) {
			const known = last;
			if (known !== null && wanted.every(kind => served(known, kind) !== null)) {
				return ok(kind => find(known, kind));
			}

			const fresh = await askTogether(signal);
			return fresh.ok ? ok(kind => find(fresh.value, kind)) : fresh;
		},
		forget() {
			last = null;
		},
	};
};

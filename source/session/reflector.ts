/** Keeps a local copy of a collection up to date, like client-go's reflector. */
import type {CollectionQuery} from '../kubernetes/watch.ts';
import {getObjectField, getStringField, type ApiObject} from '../shared/json.ts';
import type {AppError, Result} from '../shared/result.ts';
import type {Session} from './types.ts';

export type WatchStatus =
	| {readonly kind: 'connecting' | 'live' | 'polling'}
	/** `since` is the local time of the first failure, in milliseconds since the epoch. */
	| {readonly kind: 'offline'; readonly since: number; readonly problem: AppError};

export type WatchPosition = {readonly query: CollectionQuery; readonly resourceVersion: string};

type Reflector = {
	/** Replaces the local copy. Returns where to watch from, or null to be polled. */
	readonly list: () => Promise<Result<WatchPosition | null>>;
	/** The result of a list that has already been made. */
	readonly listed?: Result<WatchPosition | null>;
	readonly onEvent: (object: ApiObject, isDeleted: boolean) => void;
	readonly onStatus: (status: WatchStatus) => void;
};

const pollIntervalMs = 5000;
const demoPollIntervalMs = 500;
const minBackoffMs = 500;
const maxBackoffMs = 8000;

/** Permissions rarely change, and renewing credentials may prompt for a login. */
const deniedRetryMs = 60_000;

/** Lists, then watches or polls until the signal aborts. After a failure, the watch resumes from its last event. */
export const runReflector = async (
	{clock, watcher, backend}: Pick<Session, 'clock' | 'watcher' | 'backend'>,
	{list, listed, onEvent, onStatus}: Reflector,
	signal: AbortSignal,
): Promise<void> => {
	let status: WatchStatus = {kind: 'connecting'};
	let backoffMs = minBackoffMs;
	let nextWatchAt = -Infinity;

	const setStatus = (kind: 'live' | 'polling'): void => {
		if (status.kind !== kind) {
			status = {kind};
			onStatus(status);
		}
	};

	const backOff = async (problem: AppError | null): Promise<void> => {
		if (problem !== null && !signal.aborted) {
			status = {kind: 'offline', since: status.kind === 'offline' ? status.since : clock.now(), problem};
			onStatus(status);
		}

		const isDenied = problem?.code === 'forbidden' || problem?.code === 'unauthorized';
		await clock.sleep(isDenied ? deniedRetryMs : backoffMs, signal);
		backoffMs = Math.min(backoffMs * 2, maxBackoffMs);
	};

	/** Returns false if the collection cannot be watched, and true if it must be listed again. */
	const watch = async ({query, resourceVersion: start}: WatchPosition): Promise<boolean> => {
		const request = {
			resourceVersion: start,
			onOpen() {
				setStatus('live');
			},
			onEvent(type: string, object: ApiObject) {
				backoffMs = minBackoffMs;
				request.resourceVersion =
					getStringField(getObjectField(object, 'metadata'), 'resourceVersion') ?? request.resourceVersion;
				if (type !== 'BOOKMARK') {
					onEvent(object, type === 'DELETED');
				}
			},
		};
		while (!signal.aborted) {
			const startedAt = clock.now();
			const end = await watcher?.watch(query, request, signal);
			if (end === undefined || (end.ok && end.value === 'unavailable')) {
				nextWatchAt = clock.now() + deniedRetryMs;
				return false;
			}

			// A server that closes every watch at once must not be flooded with new ones.
			if (!end.ok || clock.now() - startedAt < 1000) {
				await backOff(end.ok ? null : end.problem);
			} else {
				backoffMs = minBackoffMs;
			}

			if (end.ok && end.value === 'expired') {
				break;
			}
		}

		return true;
	};

	for (let known = listed; !signal.aborted; known = undefined) {
		const startedAt = clock.now();
		const position = known ?? (await list());
		const listMs = clock.now() - startedAt;
		if (!position.ok) {
			await backOff(position.problem);
		} else if (position.value === null || clock.now() < nextWatchAt || !(await watch(position.value))) {
			backoffMs = minBackoffMs;
			setStatus(backend === 'demo' ? 'live' : 'polling');
			// A slow list is repeated less often, to limit the load on the server.
			await clock.sleep(backend === 'demo' ? demoPollIntervalMs : Math.max(pollIntervalMs, 10 * listMs), signal);
		}
	}
};

const statusOrder: ReadonlyArray<WatchStatus['kind']> = ['offline', 'connecting', 'polling', 'live'];

export const getWorstStatus = (statuses: readonly WatchStatus[]): WatchStatus =>
	statuses.toSorted((a, b) => statusOrder.indexOf(a.kind) - statusOrder.indexOf(b.kind))[0] ?? {kind: 'live'};

/** A rollout sends bursts of events. Batching them limits the number of frames. */
const batchIntervalMs = 200;

type ChangeFeed = {
	readonly notify: () => void;
	/** Makes `batches` throw if a background task does. */
	readonly supervise: (task: Promise<void>) => void;
	/** Yields once for each batch of notifications, until the signal aborts. */
	readonly batches: () => AsyncGenerator<void, void, void>;
};

export const createChangeFeed = ({clock}: Pick<Session, 'clock'>, signal: AbortSignal): ChangeFeed => {
	let changed = Promise.withResolvers<void>();
	let failure: Error | undefined;
	const notify = (): void => {
		changed.resolve();
	};

	signal.addEventListener('abort', notify, {once: true});
	return {
		notify,
		supervise(task) {
			task.catch((error: unknown) => {
				failure = error as Error;
				notify();
			});
		},
		async *batches() {
			while (!signal.aborted) {
				await changed.promise;
				changed = Promise.withResolvers();
				if (failure !== undefined) {
					throw failure;
				}

				if (!signal.aborted) {
					yield;
					await clock.sleep(batchIntervalMs, signal);
				}
			}
		},
	};
};

import type {LimitFunction} from 'p-limit';
import type {AppError, AppErrorCode} from '../../core/problem/problem.ts';
import type {Connection} from './connection.ts';
import {getObject, type ObjectReadResult} from './get-object.ts';
import {listObjectsByName, type ReadBatch} from './list-wanted.ts';

/**
 * From this batch size, a list is cheaper than individual GETs: a page of 40 resources takes as long as one to three
 * GETs (kube-apiserver 1.37.2 on loopback).
 */
const minBatchSizeForList = 3;

/** After one of these errors, all remaining requests would fail too. */
const fatalReadErrorCodes: ReadonlySet<AppErrorCode> = new Set(['interrupted', 'unauthorized', 'unreachable', 'kubeconfig-invalid']);

/** Returns an empty map if the list is forbidden or the server fails it, because individual GETs may still succeed. */
const listBatch = async (connection: Connection, batch: ReadBatch, signal: AbortSignal): Promise<ReadonlyMap<string, ObjectReadResult>> => {
	const listed = await listObjectsByName(connection, batch, signal);
	if (listed.ok) {
		return listed.value;
	}

	const isFatal = fatalReadErrorCodes.has(listed.problem.code) || listed.problem.code === 'timed-out';
	return new Map(isFatal ? batch.names.map(name => [name, listed]) : []);
};

/** Reads batches concurrently within `limit`, using either a list or individual GETs for each. */
export const readObjectBatches = async (connection: Connection, limit: LimitFunction, batches: readonly ReadBatch[], signal: AbortSignal): Promise<ReadonlyArray<ReadonlyMap<string, ObjectReadResult | null>>> => {
	let fatalError: AppError | null = null;
	const enqueue = async <T>(work: () => Promise<T>, onFatalError: (problem: AppError) => T): Promise<T> => limit(async () => fatalError === null ? work() : onFatalError(fatalError));
	const recordFatalError = (result: ObjectReadResult | null): void => {
		if (result?.ok === false && fatalReadErrorCodes.has(result.problem.code)) {
			fatalError ??= result.problem;
		}
	};

	return Promise.all(batches.map(async batch => {
		const {resource, names} = batch;
		const results = new Map<string, ObjectReadResult | null>(names.length < minBatchSizeForList
			? []
			: await enqueue(async () => listBatch(connection, batch, signal), problem => new Map(names.map(name => [name, {ok: false, problem}]))));
		for (const result of results.values()) {
			recordFatalError(result);
		}

		// If an extension API server hangs, wait for one timeout per kind instead of one per resource.
		let timeoutResult: ObjectReadResult | null = null;
		await Promise.all(names.filter(name => !results.has(name)).map(async name => enqueue(async () => {
			const result: ObjectReadResult | null = timeoutResult ?? await getObject(connection, resource, name, signal);
			recordFatalError(result);
			timeoutResult = result?.ok === false && result.problem.code === 'timed-out' ? result : timeoutResult;
			results.set(name, result);
		}, problem => {
			results.set(name, {ok: false, problem});
		})));
		return results;
	}));
};

import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Credential} from './exec-credential.ts';

export type KeptCredential = {
	/** Returns the cached credential if it is still valid, or fetches a new one. Concurrent callers share one fetch. */
	readonly get: (signal: AbortSignal) => Promise<Result<Credential>>;
	/** Clears the cache after the server rejects the credential. */
	readonly forget: () => void;
};

type Asking = {readonly answer: Promise<Result<Credential>>; readonly stop: AbortController; waiting: number};

/**
 * Caches a credential until it expires. `now` returns milliseconds since the epoch.
 *
 * A shared fetch is aborted when its last caller cancels. Failures are not cached.
 */
export const keepCredential = (ask: (signal: AbortSignal) => Promise<Result<Credential>>, now: () => number): KeptCredential => {
	let kept: Credential | null = null;
	let asking: Asking | null = null;
	const start = (): Asking => {
		const stop = new AbortController();
		const answer = (async () => {
			const asked = await ask(stop.signal);
			if (asked.ok) {
				kept = asked.value;
			}

			return asked;
		})();
		return {answer, stop, waiting: 0};
	};

	const wait = async (shared: Asking, signal: AbortSignal): Promise<Result<Credential>> => {
		shared.waiting += 1;
		const given = Promise.withResolvers<Result<Credential>>();
		const abort = (): void => {
			given.resolve(fail('interrupted', 'The request was interrupted.'));
		};

		signal.addEventListener('abort', abort);
		try {
			return await Promise.race([shared.answer, given.promise]);
		} finally {
			signal.removeEventListener('abort', abort);
			shared.waiting -= 1;
			if (shared.waiting === 0) {
				shared.stop.abort();
				asking = asking === shared ? null : asking;
			}
		}
	};

	return {
		async get(signal) {
			if (signal.aborted) {
				return fail('interrupted', 'The request was interrupted.');
			}

			if (kept !== null && (kept.expires === null || kept.expires > now())) {
				return ok(kept);
			}

			asking ??= start();
			return wait(asking, signal);
		},
		forget() {
			kept = null;
		},
	};
};

/** Intercepts a session's I/O calls so that tests can inject a concurrent write or a crash. */
import type {Session} from '../../../source/session/types.ts';

/** An I/O call and its position among all calls, counting from 0. */
export type IoCall = {readonly name: string; readonly index: number};

export type CallInterceptor = {
	readonly before: (call: IoCall) => Promise<void> | void;
	readonly after: (call: IoCall) => Promise<void> | void;
};

/** Thrown to simulate the process being killed. */
export const simulatedCrash = new Error('killed');

type InterceptedSession = {readonly session: Session};

/** Wraps the I/O methods that actions use with `before` and `after` callbacks. */
export const interceptCalls = (session: Session, {before, after}: CallInterceptor): InterceptedSession => {
	let index = 0;
	const wrap =
		<Arguments extends readonly unknown[], T>(name: string, run: (...arguments_: Arguments) => Promise<T>) =>
		async (...arguments_: Arguments): Promise<T> => {
			const call = {name, index};
			index += 1;
			await before(call);
			const result = await run(...arguments_);
			await after(call);
			return result;
		};

	const {store, writer, objects, files, cluster} = session;
	return {
		session: {
			...session,
			store: {
				async *list(...query) {
					const call = {name: 'list', index};
					index += 1;
					await before(call);
					const result = yield* store.list(...query);
					await after(call);
					return result;
				},
				read: wrap('read', store.read),
			},
			writer:
				writer === null
					? null
					: {
							rewrite: wrap('rewrite', writer.rewrite),
							remove: wrap('remove', writer.remove),
							restore: wrap('restore', writer.restore),
						},
			objects:
				objects === null
					? null
					: {
							patch: wrap('patch', objects.patch),
							remove: wrap('delete', objects.remove),
							create: wrap('create', objects.create),
						},
			cluster: cluster === null ? null : {...cluster, identity: wrap('identity', cluster.identity)},
			files: {
				...files,
				journal: wrap('journal', files.journal),
				backup: wrap('backup', files.backup),
				readBackup: wrap('readBackup', files.readBackup),
			},
			clock: {...session.clock, sleep: wrap('sleep', session.clock.sleep)},
		},
	};
};

/** Selects the call indexes to test: every call from the backup onward, and every fifth of the reads before it. */
export const selectCallIndexes = (names: readonly string[]): readonly number[] =>
	names.flatMap((_, index) => (index >= names.indexOf('backup') - 1 || index % 5 === 0 ? [index] : []));

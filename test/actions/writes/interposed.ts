/** Intercepts a session's I/O calls so that tests can inject a concurrent write or a crash. */
import type {Session} from '../../../source/session/types.ts';

/** An I/O call and its position among all calls, counting from 0. */
export type PortCall = {readonly name: string; readonly index: number};

export type Interposed = {
	readonly before: (call: PortCall) => Promise<void> | void;
	readonly after: (call: PortCall) => Promise<void> | void;
};

/** Thrown to simulate the process being killed. */
export const death = new Error('killed');

type Calls = {readonly session: Session};

/** Wraps the I/O methods that actions use with `before` and `after` callbacks. */
export const interpose = (session: Session, {before, after}: Interposed): Calls => {
	let index = 0;
	const around =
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
				read: around('read', store.read),
			},
			writer:
				writer === null
					? null
					: {
							rewrite: around('rewrite', writer.rewrite),
							remove: around('remove', writer.remove),
							restore: around('restore', writer.restore),
						},
			objects:
				objects === null
					? null
					: {patch: around('patch', objects.patch), remove: around('delete', objects.remove)},
			cluster: cluster === null ? null : {...cluster, identity: around('identity', cluster.identity)},
			files: {
				...files,
				journal: around('journal', files.journal),
				backup: around('backup', files.backup),
				readBackup: around('readBackup', files.readBackup),
			},
			clock: {...session.clock, sleep: around('sleep', session.clock.sleep)},
		},
	};
};

/** Selects the call indexes to test: every call from the backup onward, and every fifth of the reads before it. */
export const callsToTry = (names: readonly string[]): readonly number[] =>
	names.flatMap((_, index) => (index >= names.indexOf('backup') - 1 || index % 5 === 0 ? [index] : []));

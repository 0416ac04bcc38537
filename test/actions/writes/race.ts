/** Runs an action while another client writes at a chosen I/O call. */
import {expect} from 'vitest';
import type {WriteOutcome} from '../../../source/actions/writes/outcome.ts';
import type {Result} from '../../../source/shared/result.ts';
import type {RollbackWorld} from '../rollback/setup.ts';
import {interpose, type PortCall} from './interposed.ts';
import {contentsOf, type Confirmed} from './writes-world.ts';

export type Stranger = {readonly does: string; readonly write: (world: RollbackWorld) => void};

/** An action name and a function that sets up its cluster and plan. */
export type Case = {
	readonly plan: string;
	readonly make: () => Promise<{readonly backend: RollbackWorld; readonly confirmed: Confirmed}>;
};

type Contents = ReturnType<typeof contentsOf>;

export type Raced = {
	readonly result: Result<WriteOutcome>;
	readonly backend: RollbackWorld;
	/** The cluster contents just before the concurrent write; `written` has them just after it. */
	readonly before: Contents;
	readonly written: Contents;
	readonly at: PortCall | null;
};

/** Runs a plan and makes the concurrent write just before the call at `index`. */
export const race = async ({make}: Case, stranger: Stranger, index: number): Promise<Raced> => {
	const {backend: world, confirmed} = await make();
	let before = contentsOf(world);
	let written = before;
	let at: PortCall | null = null;
	const {session} = interpose(world.session, {
		before(call) {
			if (call.index !== index) {
				return;
			}

			at = call;
			before = contentsOf(world);
			stranger.write(world);
			written = contentsOf(world);
		},
		after: () => undefined,
	});
	const result = await confirmed.run(session);
	return {result, backend: world, written, before, at};
};

/** Returns the names of the I/O calls in an undisturbed run. */
export const callsOf = async ({make}: Case): Promise<readonly string[]> => {
	const {backend: world, confirmed} = await make();
	const names: string[] = [];
	const {session} = interpose(world.session, {
		before({name}) {
			names.push(name);
		},
		after: () => undefined,
	});
	const result = await confirmed.run(session);
	expect(result.ok).toBe(true);
	return names;
};

/** Runs an action while another client writes at a chosen I/O call. */
import {expect} from 'vitest';
import type {WriteOutcome} from '../../../source/actions/execute/write-outcome.ts';
import type {Result} from '../../../source/shared/result.ts';
import type {ActionFixture} from '../rollback/setup.ts';
import {interceptCalls, type IoCall} from './intercept.ts';
import {snapshotContents, type ConfirmedAction} from './setup.ts';

export type ConcurrentWriter = {readonly does: string; readonly write: (fixture: ActionFixture) => void};

/** An action name and a function that sets up its cluster and plan. */
export type RaceCase = {
	readonly plan: string;
	readonly make: () => Promise<{readonly backend: ActionFixture; readonly confirmed: ConfirmedAction}>;
};

type Contents = ReturnType<typeof snapshotContents>;

export type RaceResult = {
	readonly result: Result<WriteOutcome>;
	readonly backend: ActionFixture;
	/** The cluster contents just before the concurrent write; `written` has them just after it. */
	readonly before: Contents;
	readonly written: Contents;
	readonly at: IoCall | null;
};

/** Runs a plan and makes the concurrent write just before the call at `index`. */
export const runRace = async ({make}: RaceCase, writer: ConcurrentWriter, index: number): Promise<RaceResult> => {
	const {backend: fixture, confirmed} = await make();
	let before = snapshotContents(fixture);
	let written = before;
	let at: IoCall | null = null;
	const {session} = interceptCalls(fixture.session, {
		before(call) {
			if (call.index !== index) {
				return;
			}

			at = call;
			before = snapshotContents(fixture);
			writer.write(fixture);
			written = snapshotContents(fixture);
		},
		after: () => undefined,
	});
	const result = await confirmed.run(session);
	return {result, backend: fixture, written, before, at};
};

/** Returns the names of the I/O calls in an undisturbed run. */
export const recordCalls = async ({make}: RaceCase): Promise<readonly string[]> => {
	const {backend: fixture, confirmed} = await make();
	const names: string[] = [];
	const {session} = interceptCalls(fixture.session, {
		before({name}) {
			names.push(name);
		},
		after: () => undefined,
	});
	const result = await confirmed.run(session);
	expect(result.ok).toBe(true);
	return names;
};

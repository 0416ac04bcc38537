import type {Ended} from '../../cli/bundle.ts';
import {journalOf, type JournalLine} from './journal.ts';
import type {Program} from './program.ts';

/**
 * When to interrupt an action. `seen` receives each journal line and its 1-based number. SIGHUP simulates a lost
 * terminal.
 */
export type Point = {
	readonly when: string;
	readonly signal: 'SIGKILL' | 'SIGHUP';
	readonly seen: (line: JournalLine, count: number) => boolean;
};

/** Matches journal lines by step name prefix and result. */
export const step =
	(name: string, result: string): Point['seen'] =>
	line =>
		String(line['step']).startsWith(name) && line['result'] === result;

export const isSaved = (lines: readonly JournalLine[]): boolean => lines.some(step('backup', 'done'));

/** The journal entry is written before Helm starts. */
export const isBegun = (lines: readonly JournalLine[]): boolean => lines.some(step('run', 'started'));

export const hasEnded = (lines: readonly JournalLine[]): boolean => lines.some(step('run', 'exit 0'));

/** Excludes `client-dead` declarations, which are not steps of the action. */
const linesIn = (home: string): readonly JournalLine[] =>
	journalOf({home}).filter(({action}) => action !== 'client-dead');

/** On a busy machine the signal may arrive late, so `lines` can go past the requested point. */
export type EndedAt = {readonly ended: Ended; readonly lines: readonly JournalLine[]};

/** Executes an action and signals the CLI as soon as the journal reaches the given point. */
export const endAt = async (
	program: Program,
	home: string,
	{seen, signal}: Point,
	act: {readonly arguments: readonly string[]; readonly release: string},
): Promise<EndedAt> => {
	const {digest} = await program.plan(act.arguments);
	const start = linesIn(home).length;
	const ended = await program.run([...act.arguments, `--confirm=${act.release}`, `--digest=${digest}`], {
		onStart(child) {
			const look = (): void => {
				const lines = linesIn(home).slice(start);
				if (lines.some((line, index) => seen(line, index + 1))) {
					child.kill(signal);
				} else if (child.exitCode === null) {
					setImmediate(look);
				}
			};

			look();
		},
	});
	return {ended, lines: linesIn(home).slice(start)};
};

import type {ProcessResult} from '../../cli/bundle.ts';
import {readJournal, type JournalLine} from './journal.ts';
import type {Program} from './program.ts';

/**
 * When to interrupt an action. `seen` receives each journal line and its 1-based number. SIGHUP simulates a lost
 * terminal.
 */
export type InterruptPoint = {
	readonly when: string;
	readonly signal: 'SIGKILL' | 'SIGHUP';
	readonly seen: (line: JournalLine, count: number) => boolean;
};

/** Matches journal lines by step name prefix and result. */
export const matchStep =
	(name: string, result: string): InterruptPoint['seen'] =>
	line =>
		String(line['step']).startsWith(name) && line['result'] === result;

export const hasBackup = (lines: readonly JournalLine[]): boolean => lines.some(matchStep('backup', 'done'));

/** The journal entry is written before Helm starts. */
export const mayHaveStartedHelm = (lines: readonly JournalLine[]): boolean => lines.some(matchStep('run', 'started'));

export const hasHelmSucceeded = (lines: readonly JournalLine[]): boolean => lines.some(matchStep('run', 'exit 0'));

/** Excludes `client-dead` and `recheck` entries, which are not steps of the action. */
const readActionLines = (home: string): readonly JournalLine[] =>
	readJournal({home}).filter(({action}) => action !== 'client-dead' && action !== 'recheck');

/** On a busy machine the signal may arrive late, so `lines` can go past the requested point. */
export type InterruptedRun = {readonly ended: ProcessResult; readonly lines: readonly JournalLine[]};

/** Executes an action and signals the CLI as soon as the journal reaches the given point. */
export const interruptAt = async (
	program: Program,
	home: string,
	{seen, signal}: InterruptPoint,
	act: {readonly arguments: readonly string[]; readonly release: string},
): Promise<InterruptedRun> => {
	const {digest} = await program.plan(act.arguments);
	const start = readActionLines(home).length;
	const ended = await program.run([...act.arguments, `--confirm=${act.release}`, `--digest=${digest}`], {
		onStart(child) {
			const poll = (): void => {
				const lines = readActionLines(home).slice(start);
				if (lines.some((line, index) => seen(line, index + 1))) {
					child.kill(signal);
				} else if (child.exitCode === null) {
					setImmediate(poll);
				}
			};

			poll();
		},
	});
	return {ended, lines: readActionLines(home).slice(start)};
};

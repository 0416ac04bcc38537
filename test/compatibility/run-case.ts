/** Runs command lines in this process and collects the JSON that they print and store. */
import {globSync, mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {setImmediate} from 'node:timers/promises';
import type {Clock} from '../../source/shared/clock.ts';
import {createLocalSession} from '../../source/startup/local.ts';
import {openScenario} from '../../source/startup/session.ts';
import {cli} from '../cli/command-line.ts';
import {runCli, type CliResult} from '../cli/host.ts';
import {sessionOptions} from '../support/builders/session-options.ts';

/**
 * Command lines that share one simulated cluster and one state folder; without a scenario they run as typed.
 *
 * A line that ends in `--confirm` is planned, acknowledged and then executed. `BACKUP` stands for the newest backup,
 * and `FIRST_BACKUP` for the oldest.
 */
export type Case = {readonly scenario?: string; readonly config?: string; readonly commands: readonly string[]};

/** A JSON document, and the command or stored file that it came from. */
export type Document = readonly [origin: string, value: unknown];

type Runner = (argv: readonly string[]) => Promise<CliResult>;

type PlanJson = {
	readonly digest: string;
	readonly confirm?: string;
	readonly release?: {readonly name: string};
	readonly reasons?: ReadonlyArray<{readonly acknowledge: string | null}>;
};

/** A clock that skips ahead instead of sleeping. */
const createFastClock = (): Clock => {
	let now = 0;
	return {
		// Backups are named after the time, so two readings must differ.
		now: () => now++,
		async sleep(milliseconds, signal) {
			const end = now + milliseconds;
			while (now < end && !signal.aborted) {
				now = Math.min(end, now + 100);
				await setImmediate();
			}
		},
	};
};

const createRunner = async ({scenario, config}: Case, stateFolder: string): Promise<Runner> => {
	const environment = {XDG_STATE_HOME: stateFolder, XDG_CONFIG_HOME: stateFolder};
	if (scenario === undefined) {
		return async argv => runCli(argv, {environment});
	}

	const options = sessionOptions({environment, config: config ?? null});
	const opened = await openScenario(path.join('fixtures/scenarios', scenario), options, createFastClock());
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	const {files} = await createLocalSession(options);
	return async argv => cli(argv, {session: {...opened.value.session, files, cache: new Map()}}, {environment});
};

const execute = async (argv: readonly string[], run: Runner): Promise<void> => {
	const preview = async (flags: readonly string[]): Promise<PlanJson | undefined> => {
		const {stdout} = await run([...argv, ...flags, '--dry-run']);
		return stdout === '' ? undefined : (JSON.parse(stdout) as {plan?: PlanJson}).plan;
	};

	const first = await preview([]);
	const flags = (first?.reasons ?? []).flatMap(({acknowledge}) =>
		acknowledge === null ? [] : [`--acknowledge=${acknowledge}`],
	);
	const plan = flags.length === 0 ? first : await preview(flags);
	if (plan !== undefined) {
		await run([...argv, ...flags, `--confirm=${plan.confirm ?? plan.release?.name}`, `--digest=${plan.digest}`]);
	}
};

const readStoredFiles = (stateFolder: string): Document[] =>
	globSync('helm-triage/{journal.jsonl,backups/*/_*.json}', {cwd: stateFolder}).flatMap(file => {
		const text = readFileSync(path.join(stateFolder, file), 'utf8');
		const name = path.basename(file);
		if (name === 'journal.jsonl') {
			return text
				.trim()
				.split('\n')
				.map((line): Document => [name, JSON.parse(line)]);
		}

		return [[name, JSON.parse(text)]];
	});

export const runCase = async (testCase: Case): Promise<readonly Document[]> => {
	const stateFolder = mkdtempSync(path.join(tmpdir(), 'helm-triage-compatibility-'));
	try {
		const documents: Document[] = [];
		const runner = await createRunner(testCase, stateFolder);
		const run: Runner = async argv => {
			const result = await runner([...argv, '--output=json']);
			documents.push([argv[0]!, {$exit: String(result.code)}]);
			if (result.stdout !== '') {
				documents.push([argv[0]!, JSON.parse(result.stdout)]);
			}

			return result;
		};

		for (const command of testCase.commands) {
			const backups = globSync('*', {cwd: path.join(stateFolder, 'helm-triage/backups')}).toSorted();
			const placeholders = new Map([
				['BACKUP', backups.at(-1) ?? 'none'],
				['FIRST_BACKUP', backups[0] ?? 'none'],
			]);
			const argv = command.split(' ').map(argument => placeholders.get(argument) ?? argument);
			await (argv.at(-1) === '--confirm' ? execute(argv.slice(0, -1), run) : run(argv));
		}

		return [...documents, ...readStoredFiles(stateFolder)];
	} finally {
		rmSync(stateFolder, {recursive: true});
	}
};

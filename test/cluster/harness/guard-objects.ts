/** Checks in every trial that whatever an action destroyed was named in its plan and is in its backup. */
import {readdir, readFile} from 'node:fs/promises';
import path from 'node:path';
import {expect} from 'vitest';
import type {JournalEntry} from '../../../source/audit/journal-format.ts';
import {findUnannouncedLosses, type ActionRecord} from './losses.ts';
import {recordObjects, type LiveObject, type ObjectVersion} from './object-history.ts';
import type {Trial} from './trial.ts';

/** `action` is null for the test's own commands, which may change anything. */
type Operation = {readonly start: number; end: number; readonly action: ActionRecord | null};

const readOnlyCommands = new Set([
	'get',
	'describe',
	'logs',
	'wait',
	'auth',
	'history',
	'status',
	'list',
	'template',
	'version',
]);

const plannedLosses = new WeakMap<readonly string[], readonly string[]>();

/** Marks Helm arguments as coming from a plan, so that running them is checked like an action. */
export const asPlanned = (arguments_: readonly string[], named: readonly string[]): readonly string[] => {
	plannedLosses.set(arguments_, named);
	return arguments_;
};

async function readBackup(folder: string): Promise<readonly LiveObject[] | null> {
	try {
		const names = await readdir(folder, {recursive: true});
		return await Promise.all(
			names
				.filter(name => name.endsWith('.json') && !name.startsWith('_'))
				.map(async name => JSON.parse(await readFile(path.join(folder, name), 'utf8')) as LiveObject),
		);
	} catch {
		// Some tests damage their backups.
		return null;
	}
}

async function readActions(home: string): Promise<readonly Operation[]> {
	const journal = await readFile(path.join(home, 'helm-triage/journal.jsonl'), 'utf8').catch(() => '');
	const entries = journal
		.split('\n')
		.filter(line => line.endsWith('}'))
		.map(line => JSON.parse(line) as JournalEntry);
	return Promise.all(
		entries
			.filter(({step, result}) => step === null && result === 'started')
			.map(async entry => {
				const {time, digest, reason, details = [], action} = entry;
				const folder = entries
					.slice(entries.indexOf(entry))
					.find(other => other.digest === digest && other.step === 'backup')?.reason;
				const record = {
					named: details,
					isAcknowledged: reason?.includes('acknowledged') === true,
					backup: folder ? await readBackup(folder) : [],
				};
				// What Flux deploys afterward is not part of the plan.
				return {start: Date.parse(time), end: Date.parse(time), action: action === 'flux' ? null : record};
			}),
	);
}

const getObjectsAt = (versions: readonly ObjectVersion[], time: number): readonly LiveObject[] =>
	new Map(versions.filter(version => version.time <= time).map(version => [version.object.metadata.uid, version]))
		.values()
		.flatMap(({object, isDeleted}) => (isDeleted ? [] : [object]))
		.toArray();

/** Records the trial's objects. At its end, compares them at the start of each action and of the next operation. */
export async function guardObjects(trial: Trial): Promise<Trial> {
	const recorder = await recordObjects(trial.kubeconfig, trial.namespace);
	const commands: Operation[] = [];
	const begin = (arguments_: readonly string[]): (() => void) => {
		const named = plannedLosses.get(arguments_);
		const operation = {
			start: Date.now(),
			end: Infinity,
			action: named ? {named, isAcknowledged: true, backup: null} : null,
		};
		if (!readOnlyCommands.has(arguments_[0]!)) {
			commands.push(operation);
		}

		return () => {
			operation.end = Date.now();
		};
	};

	return {
		...trial,
		async helm(major, arguments_, options) {
			if (plannedLosses.has(arguments_)) {
				await recorder.refresh();
			}

			const result = await trial.helm(major, arguments_, options).finally(begin(arguments_));
			if (['install', 'upgrade'].includes(arguments_[0]!)) {
				await recorder.discover();
			}

			return result;
		},
		startHelm(major, arguments_, options) {
			const running = trial.startHelm(major, arguments_, options);
			void running.ended.finally(begin(arguments_));
			return running;
		},
		kubectl: async (arguments_, options) => trial.kubectl(arguments_, options).finally(begin(arguments_)),
		async end() {
			const operations = [...commands, ...(await readActions(trial.home))].toSorted((a, b) => a.start - b.start);
			let versions: readonly ObjectVersion[];
			try {
				if (operations.at(-1)?.action) {
					await recorder.refresh();
				}
			} finally {
				versions = recorder.stop();
				await trial.end();
			}

			const losses = operations.flatMap(({start, action}, index) =>
				// While one of the test's own commands is running, a change cannot be attributed.
				action === null || operations.slice(0, index).some(({end}) => end > start)
					? []
					: findUnannouncedLosses(
							getObjectsAt(versions, start),
							getObjectsAt(versions, operations[index + 1]?.start ?? Infinity),
							action,
						),
			);
			expect(losses, `what actions destroyed without naming it or backing it up: ${losses.join('; ')}`).toEqual(
				[],
			);
		},
	};
}

/** Checks in every trial that no action made a PersistentVolumeClaim disappear without naming it in its plan. */
import {readFile} from 'node:fs/promises';
import path from 'node:path';
import {execa} from 'execa';
import {expect} from 'vitest';
import type {JournalEntry} from '../../../source/audit/journal-format.ts';
import {registerClient} from './clients.ts';
import type {Trial} from './trial.ts';

/** Something that can delete claims. `named` is null for the test's own commands, which may delete anything. */
type Operation = {readonly time: number; readonly named: readonly string[] | null};

const destructiveCommands = new Set(['delete', 'scale', 'uninstall', 'upgrade', 'rollback']);

const plannedDeletions = new WeakMap<readonly string[], readonly string[]>();

/** Marks Helm arguments as coming from a plan, so that running them is checked like an action. */
export const asPlanned = (arguments_: readonly string[], named: readonly string[]): readonly string[] => {
	plannedDeletions.set(arguments_, named);
	return arguments_;
};

const readActions = async (home: string): Promise<readonly Operation[]> => {
	const journal = await readFile(path.join(home, 'helm-triage/journal.jsonl'), 'utf8').catch(() => '');
	return journal
		.split('\n')
		.filter(line => line.endsWith('}'))
		.map(line => JSON.parse(line) as JournalEntry)
		.filter(({step, result}) => step === null && result === 'started')
		.map(({time, details = []}) => ({time: Date.parse(time), named: details.flatMap(line => line.split(' '))}));
};

/** Watches the trial's claims. At its end, each deletion is attributed to the last operation that began before it. */
export const guardClaims = (trial: Trial, kubectl: string): Trial => {
	const {kubeconfig, namespace, home} = trial;
	const commands: Operation[] = [];
	const losses: Array<{readonly time: number; readonly address: string}> = [];
	const watch = execa(
		kubectl,
		[
			`--kubeconfig=${kubeconfig}`,
			'get',
			`--raw=/api/v1/namespaces/${namespace}/persistentvolumeclaims?watch=1&resourceVersion=0`,
		],
		{reject: false},
	);
	void watch.then(registerClient(kubeconfig, watch.pid));
	const existing = new Map<string, string>();
	const errors: string[] = [];
	const recordLoss = (uid: string): void => {
		losses.push({time: Date.now(), address: `PersistentVolumeClaim/${namespace}/${existing.get(uid)}`});
		existing.delete(uid);
	};

	const watching = (async () => {
		for await (const line of watch) {
			const {type, object} = JSON.parse(line) as {type: string; object: {metadata: {name: string; uid: string}}};
			if (type === 'ERROR') {
				errors.push(line);
			} else if (type === 'DELETED') {
				recordLoss(object.metadata.uid);
			} else {
				existing.set(object.metadata.uid, object.metadata.name);
			}
		}
	})();
	const record = (arguments_: readonly string[]): readonly string[] => {
		if (destructiveCommands.has(arguments_[0]!)) {
			commands.push({time: Date.now(), named: plannedDeletions.get(arguments_) ?? null});
		}

		return arguments_;
	};

	return {
		...trial,
		helm: async (major, arguments_, options) => trial.helm(major, record(arguments_), options),
		startHelm: (major, arguments_, options) => trial.startHelm(major, record(arguments_), options),
		kubectl: async (arguments_, options) => trial.kubectl(record(arguments_), options),
		async end() {
			watch.kill();
			await watching;
			// The last events may not have arrived.
			if (existing.size > 0) {
				const {stdout} = await trial.kubectl(['get', 'pvc', '-o=jsonpath={.items[*].metadata.uid}']);
				for (const uid of new Set(existing.keys()).difference(new Set(stdout.split(' ')))) {
					recordLoss(uid);
				}
			}

			const operations = [...commands, ...(await readActions(home))].toSorted((a, b) => a.time - b.time);
			await trial.end();
			const unnamed = losses.filter(
				({time, address}) =>
					operations.findLast(other => other.time <= time)?.named?.includes(address) === false,
			);
			expect(errors, 'errors from watching claims').toEqual([]);
			expect(unnamed, 'claims that were deleted although the plan did not name them').toEqual([]);
		},
	};
};

import {fail, type Result} from '../../core/problem/problem.ts';
import type {Steps} from '../../ports/step.ts';
import type {Effect, EffectEvent, EffectReport, Use, Uses} from '../state/effect.ts';

export type UseTable = {readonly [U in Use]: (input: Uses[U]['input'], signal: AbortSignal) => Steps<Uses[U]['value']>};

/** Describes each running effect in error messages. */
const doing: Readonly<Record<Use, string>> = {
	'find-helm': 'looking for Helm',
	'list-releases': 'listing releases',
	'check-releases': 'reading release records',
	'triage-release': 'diagnosing the release',
	'read-part': 'reading the release record',
	'read-drift': 'checking for drift',
	'read-object': 'formatting a resource',
	'read-diff': 'comparing two revisions',
	'read-acts': 'reading the journal',
	'list-repairs': 'checking for available repairs',
	'list-backups': 'listing backups',
	rehearse: 'planning an action',
	'rehearse-group': 'planning a group action',
	'execute-group': 'running a group plan',
	execute: 'running a plan',
};

type Running = {readonly effect: Effect; readonly controller: AbortController};

export type Runner = {
	readonly run: (effect: Effect) => void;
	/**
	 * Aborts the effects that match `owner` and `key`; null matches any. Exclusive effects are aborted only if `writes`
	 * is true.
	 */
	readonly stop: (owner: string | null, key: string | null, writes: boolean) => void;
	/** Resolves when all effects have finished. */
	readonly idle: () => Promise<void>;
};

/** Converts an unexpected exception to an error result, so that a bug in one effect does not crash the UI. */
const bug = (use: Use, error: unknown): Result<never> => fail(
	'bug',
	`Internal error while ${doing[use]}: ${error instanceof Error ? `${error.name}: ${error.message}` : String(error)}`,
	'Other features still work. Reproduce the error with --trace FILE and attach that file to a bug report.',
);

/**
 * Creates the runner that executes all effects. A `latest` effect aborts any earlier one with the same owner and key
 * and discards its events. An `exclusive` effect is rejected while another one is running.
 */
export const createRunner = (table: UseTable, report: (owner: string, event: EffectEvent) => void): Runner => {
	const running = new Set<Running>();
	const settled = new Set<Promise<void>>();

	const tell = (effect: Effect, about: EffectReport<never>): void => {
		report(effect.owner, {use: effect.use, key: effect.key, report: about});
	};

	const drain = async (entry: Running): Promise<void> => {
		const {effect, controller: {signal}} = entry;
		const current = (): boolean => running.has(entry);
		tell(effect, {kind: 'started'});
		try {
			// TypeScript cannot correlate the handler with its input type when the effect name is a union.
			const use = table[effect.use] as (input: unknown, signal: AbortSignal) => Steps<never>;
			const steps = use(effect.input, signal);
			for (;;) {
				const step = await steps.next();
				if (!current()) {
					await steps.return(fail('interrupted', 'Stopped.'));
					return;
				}

				if (step.done) {
					// Remove the effect before reporting, so that the event handler can start the next one.
					running.delete(entry);
					tell(effect, signal.aborted && effect.mode === 'latest' ? {kind: 'stopped'} : {kind: 'ended', result: step.value});
					return;
				}

				tell(effect, {kind: 'step', step: step.value});
			}
		} catch (error) {
			if (running.delete(entry)) {
				tell(effect, signal.aborted ? {kind: 'stopped'} : {kind: 'ended', result: bug(effect.use, error)});
			}
		} finally {
			running.delete(entry);
		}
	};

	const run = (effect: Effect): void => {
		if (effect.mode === 'exclusive') {
			const busy = [...running].find(entry => entry.effect.mode === 'exclusive');
			if (busy !== undefined) {
				const {problem} = fail('declined', `Not started: already ${doing[busy.effect.use]}. Only one action can run at a time.`, 'Wait for it to finish.');
				tell(effect, {kind: 'refused', problem});
				return;
			}
		}

		for (const entry of running) {
			if (!(entry.effect.owner === effect.owner && entry.effect.key === effect.key)) {
				continue;
			}

			running.delete(entry);
			entry.controller.abort();
		}

		const entry: Running = {effect, controller: new AbortController()};
		running.add(entry);
		const ending = drain(entry);
		settled.add(ending);
		void ending.finally(() => {
			settled.delete(ending);
		});
	};

	return {
		run,
		stop(owner, key, writes) {
			for (const {effect, controller} of running) {
				if ((owner === null || effect.owner === owner) && (key === null || effect.key === key) && (writes || effect.mode === 'latest')) {
					controller.abort();
				}
			}
		},
		async idle() {
			while (settled.size > 0) {
				await Promise.all(settled);
			}
		},
	};
};

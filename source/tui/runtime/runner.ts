import {systemClock, type Clock} from '../../shared/clock.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, type Result} from '../../shared/result.ts';
import {
	getEffectMode,
	type Effect,
	type EffectEvent,
	type EffectName,
	type EffectReport,
	type EffectSignatures,
} from '../state/effect.ts';

export type EffectHandlers = {
	readonly [U in EffectName]: (
		input: EffectSignatures[U]['input'],
		signal: AbortSignal,
	) => AsyncTask<EffectSignatures[U]['value']>;
};

type ActiveEffect = {readonly effect: Effect; readonly controller: AbortController};

export type EffectRunner = {
	readonly run: (effect: Effect) => void;
	/** Exclusive effects are aborted only if they are named, and watches only if their owner is. */
	readonly stop: (owner: string | null, use?: EffectName) => void;
	/** Aborts all reads and watches. */
	readonly close: () => void;
	/** Resolves when all effects have finished. */
	readonly idle: () => Promise<void>;
};

/** Converts an unexpected exception to an error result, so that a bug in one effect does not crash the UI. */
const toInternalError = (use: EffectName, error: unknown): Result<never> =>
	fail(
		'bug',
		`Internal error in ${use}: ` + (error instanceof Error ? `${error.name}: ${error.message}` : String(error)),
		'Other features still work. Reproduce the error with --trace FILE and attach that file to a bug report.',
	);

/**
 * Creates the runner that executes all effects. A `latest` effect aborts any earlier one with the same owner and name
 * and discards its events. An `exclusive` effect is rejected while another one is running.
 */
export const createEffectRunner = (
	handlers: EffectHandlers,
	report: (owner: string, event: EffectEvent) => void,
	clock: Clock = systemClock,
): EffectRunner => {
	const running = new Set<ActiveEffect>();
	const completions = new Set<Promise<void>>();
	let isClosed = false;

	const emit = (effect: Effect, effectReport: EffectReport<never>): void => {
		report(effect.owner, {use: effect.use, report: effectReport} as EffectEvent);
	};

	const runToCompletion = async (entry: ActiveEffect): Promise<void> => {
		const {
			effect,
			controller: {signal},
		} = entry;
		if (getEffectMode(effect) !== 'watch') {
			emit(effect, {kind: 'started'});
		}

		try {
			if (effect.delayMs !== undefined) {
				await clock.sleep(effect.delayMs, signal);
				signal.throwIfAborted();
			}

			// TypeScript cannot correlate the handler with its input type when the effect name is a union.
			const runEffect = handlers[effect.use] as (input: unknown, signal: AbortSignal) => AsyncTask<never>;
			const steps = runEffect(effect.input, signal);
			for (;;) {
				const step = await steps.next();
				if (!running.has(entry)) {
					await steps.return(fail('interrupted', 'Stopped.'));
					return;
				}

				if (step.done) {
					// Remove the effect before reporting, so that the event handler can start the next one.
					running.delete(entry);
					emit(
						effect,
						signal.aborted && getEffectMode(effect) !== 'exclusive'
							? {kind: 'stopped'}
							: {kind: 'ended', result: step.value},
					);
					return;
				}

				emit(effect, {kind: 'step', step: step.value});
			}
		} catch (error) {
			if (running.delete(entry)) {
				emit(
					effect,
					signal.aborted ? {kind: 'stopped'} : {kind: 'ended', result: toInternalError(effect.use, error)},
				);
			}
		} finally {
			running.delete(entry);
			if (getEffectMode(effect) === 'watch') {
				// A watch that threw may still have requests open.
				entry.controller.abort();
			}
		}
	};

	const run = (effect: Effect): void => {
		// A screen can answer the end of an aborted effect by asking for the next one.
		if (isClosed) {
			return;
		}

		if (
			getEffectMode(effect) === 'exclusive' &&
			running.values().some(entry => getEffectMode(entry.effect) === 'exclusive')
		) {
			const {problem} = fail(
				'declined',
				'Not started: already running a plan. Only one action can run at a time.',
				'Wait for it to finish.',
			);
			emit(effect, {kind: 'refused', problem});
			return;
		}

		for (const entry of running) {
			if (!(entry.effect.owner === effect.owner && entry.effect.use === effect.use)) {
				continue;
			}

			running.delete(entry);
			entry.controller.abort();
		}

		const entry: ActiveEffect = {effect, controller: new AbortController()};
		running.add(entry);
		const completion = runToCompletion(entry);
		completions.add(completion);
		void completion.finally(() => {
			completions.delete(completion);
		});
	};

	return {
		run,
		stop(owner, use) {
			for (const {effect, controller} of running) {
				if (
					(owner === null ? getEffectMode(effect) !== 'watch' : effect.owner === owner) &&
					(use === undefined ? getEffectMode(effect) !== 'exclusive' : effect.use === use)
				) {
					controller.abort();
				}
			}
		},
		close() {
			isClosed = true;
			for (const {effect, controller} of running) {
				if (getEffectMode(effect) !== 'exclusive') {
					controller.abort();
				}
			}
		},
		async idle() {
			while (completions.size > 0) {
				await Promise.all(completions);
			}
		},
	};
};

import {systemClock, type Clock} from '../../shared/clock.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, type Result} from '../../shared/result.ts';
import type {Effect, EffectEvent, EffectName, EffectReport, EffectSignatures} from '../state/effect.ts';

export type EffectHandlers = {
	readonly [U in EffectName]: (
		input: EffectSignatures[U]['input'],
		signal: AbortSignal,
	) => AsyncTask<EffectSignatures[U]['value']>;
};

type ActiveEffect = {readonly effect: Effect; readonly controller: AbortController};

export type EffectRunner = {
	readonly run: (effect: Effect) => void;
	/**
	 * Aborts the effects that match `owner` and `key`; null matches any. Exclusive effects are aborted only if `writes`
	 * is true, and watches only if their owner is named.
	 */
	readonly stop: (owner: string | null, key: string | null, writes: boolean) => void;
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
 * Creates the runner that executes all effects. A `latest` effect aborts any earlier one with the same owner and key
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
		report(effect.owner, {use: effect.use, key: effect.key, report: effectReport} as EffectEvent);
	};

	const runToCompletion = async (entry: ActiveEffect): Promise<void> => {
		const {
			effect,
			controller: {signal},
		} = entry;
		const isActive = (): boolean => running.has(entry);
		if (effect.mode !== 'watch') {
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
				if (!isActive()) {
					await steps.return(fail('interrupted', 'Stopped.'));
					return;
				}

				if (step.done) {
					// Remove the effect before reporting, so that the event handler can start the next one.
					running.delete(entry);
					emit(
						effect,
						signal.aborted && effect.mode !== 'exclusive'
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
			if (effect.mode === 'watch') {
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

		if (effect.mode === 'exclusive') {
			const activeWrite = [...running].find(entry => entry.effect.mode === 'exclusive');
			if (activeWrite !== undefined) {
				const {problem} = fail(
					'declined',
					'Not started: already running a plan. Only one action can run at a time.',
					'Wait for it to finish.',
				);
				emit(effect, {kind: 'refused', problem});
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
		stop(owner, key, writes) {
			for (const {effect, controller} of running) {
				if (
					(owner === null ? effect.mode !== 'watch' : effect.owner === owner) &&
					(key === null || effect.key === key) &&
					(writes || effect.mode !== 'exclusive')
				) {
					controller.abort();
				}
			}
		},
		close() {
			isClosed = true;
			for (const {effect, controller} of running) {
				if (effect.mode !== 'exclusive') {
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

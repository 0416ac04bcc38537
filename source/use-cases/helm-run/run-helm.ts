import type {Result} from '../../core/problem/problem.ts';
import type {HelmExit, HelmRunner} from '../../ports/helm-runner.ts';

/** A line of Helm output or a timer tick. */
type HelmEvent = {readonly kind: 'line'; readonly line: string} | {readonly kind: 'tick'};

type HelmStreamOptions = {
	readonly helm: HelmRunner;
	readonly arguments_: readonly string[];
	/** Resolves when the next tick is due. Called repeatedly until `shouldStopTicking` returns true. */
	readonly wait: () => Promise<void>;
	readonly isOver: () => boolean;
};

/**
 * Runs Helm and interleaves its output with timer ticks, so that the caller can poll the release records while Helm is
 * silent.
 */
export async function * streamHelmEvents({helm, arguments_, wait, isOver: shouldStopTicking}: HelmStreamOptions, signal: AbortSignal): AsyncGenerator<HelmEvent, Result<HelmExit>, void> {
	const run = helm.run(arguments_, signal);
	let next = run.next();
	let tick: Promise<'tick'> | null = null;
	let ended = false;
	try {
		for (;;) {
			if (tick === null && !shouldStopTicking()) {
				tick = (async () => {
					await wait();
					return 'tick' as const;
				})();
			}

			const first = await (tick === null ? next : Promise.race([next, tick]));
			if (first === 'tick') {
				tick = null;
				yield {kind: 'tick'};
				continue;
			}

			if (first.done) {
				ended = true;
				return first.value;
			}

			next = run.next();
			yield {kind: 'line', line: first.value};
		}
	} finally {
		if (!ended) {
			// Helm keeps running if the consumer stops early. Its generator closes on the next line of output.
			void run.return(undefined as never);
		}
	}
}

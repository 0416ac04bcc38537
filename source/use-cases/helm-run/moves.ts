import type {HelmResultEvaluator} from '../../core/plan/helm-judge.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {HelmRunner} from '../../ports/helm-runner.ts';
import type {Session} from '../../ports/session.ts';
import type {TaskUpdate, AsyncTask} from '../../ports/step.ts';

/** One phase of a Helm run. Yields progress and partial outcomes, and returns `T`. */
export type HelmRunSteps<P extends Plan, T> = AsyncGenerator<TaskUpdate<HelmOutcome<P>>, T, void>;

export type HelmInvocation = {readonly helm: HelmRunner; readonly arguments_: readonly string[]};

/** A confirmed plan that runs Helm, with functions to rebuild it and to evaluate the result. */
export type HelmExecution<P extends Plan> = {
	readonly plan: P;
	readonly replan: (signal: AbortSignal) => AsyncTask<Plan>;
	readonly evaluator: HelmResultEvaluator<P>;
	/**
	 * Interval for polling for Helm's first write, in milliseconds. It must be short for an uninstall, which can delete
	 * the records within a second.
	 */
	readonly pollIntervalMs: number;
	/**
	 * An optional check of live resources after Helm exits. The signal cancels waiting but not reading, so that
	 * remaining resources are always reported.
	 */
	readonly inspectResult: ((session: Session, checked: HelmOutcome<P>, signal: AbortSignal) => HelmRunSteps<P, HelmOutcome<P>>) | null;
};

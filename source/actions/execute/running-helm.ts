/** Follows a Helm process, so that the steps after it in a plan can run while it waits. */
import type {HelmInputs, HelmRunner} from '../../helm/types.ts';
import type {Session} from '../../session/types.ts';
import {ok, type AppError, type Result} from '../../shared/result.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import type {Plan} from '../plan/types.ts';
import {findWritesBeforeHelm} from './concurrent-writes.ts';
import type {HelmOutcome} from './helm-outcome.ts';
import {hasControllers, readPodProgress} from './pods.ts';
import {readCurrentRecordStates} from './verify.ts';

const maxOutputLines = 200;

/** Without `--wait`, Helm exits before controllers have seen its changes. */
const controllerWaitSeconds = 30;

export type HelmProgress = Partial<
	Pick<HelmOutcome, 'output' | 'pods' | 'concurrentWrites' | 'exitCode' | 'signal' | 'outputFile'>
>;

export type HelmInvocation = {
	readonly helm: HelmRunner;
	readonly inputs?: HelmInputs | undefined;
	/** How often to poll for Helm's first write. An uninstall can delete the records within a second. */
	readonly pollIntervalMs?: number | undefined;
};

export type RunningHelm = {
	/**
	 * Calls `attempt` regularly from Helm's first write on, and returns its first result. Returns null if Helm fails,
	 * or if there is still no result some time after it has succeeded.
	 */
	readonly runWhenDue: <T>(attempt: () => Promise<T | null>) => AsyncGenerator<HelmProgress, T | null, void>;
	/** Fails if Helm could not be started. */
	readonly waitForExit: () => AsyncGenerator<HelmProgress, Result<null>, void>;
};

/** Any change to the release records before Helm's first write is a concurrent write. Aborting interrupts Helm. */
export async function startHelm(
	session: Session,
	plan: Plan,
	{helm, inputs, pollIntervalMs = 1000}: HelmInvocation,
	signal: AbortSignal,
): Promise<RunningHelm> {
	const hasRollouts = (await hasControllers(session)) && (plan.rollouts ?? []).length > 0;
	const run = helm.run(plan.steps.find(({id}) => id === 'run')!.command!.slice(1), signal, inputs);
	const ended = new AbortController();
	let nextLine = run.next();
	let tick: Promise<void> | null = null;
	let output: HelmOutcome['output'] = {lines: [], total: 0};
	let hasWritten = false;
	let hasSucceeded = false;
	let startError: AppError | null = null;

	async function poll(): Promise<HelmProgress> {
		if (hasWritten) {
			return {pods: await readPodProgress(session, plan, signal)};
		}

		const records = await readCurrentRecordStates(session, plan, ended.signal);
		hasWritten = records.ok && diffPinnedRecords(plan.records, records.value).length > 0;
		return records.ok && hasWritten ? {concurrentWrites: findWritesBeforeHelm(plan, records.value)} : {};
	}

	/** Waits for a line of output, the exit or the next poll. */
	async function readEvent(
		isStepWaiting: boolean,
	): Promise<{readonly progress: HelmProgress; readonly isPoll: boolean}> {
		if (!hasWritten || hasRollouts || isStepWaiting) {
			tick ??= session.clock.sleep(pollIntervalMs, ended.signal);
		}

		const event = await Promise.race([nextLine, tick ?? nextLine]);
		if (event === undefined) {
			tick = null;
			return {progress: await poll(), isPoll: true};
		}

		if (!event.done) {
			nextLine = run.next();
			output = {lines: [...output.lines, event.value].slice(-maxOutputLines), total: output.total + 1};
			return {progress: {output}, isPoll: false};
		}

		ended.abort();
		if (!event.value.ok) {
			startError = event.value.problem;
			return {progress: {}, isPoll: false};
		}

		const {exitCode, signal: exitSignal, outputFile} = event.value.value;
		hasSucceeded = exitCode === 0;
		return {progress: {exitCode, signal: exitSignal, outputFile}, isPoll: false};
	}

	let secondsAfterExit = 0;
	return {
		async *runWhenDue(attempt) {
			let isDue = hasWritten;
			while (!ended.signal.aborted) {
				const result = isDue && !signal.aborted ? await attempt() : null;
				if (result !== null) {
					return result;
				}

				const {progress, isPoll} = await readEvent(true);
				isDue = isPoll && hasWritten;
				yield progress;
			}

			if (!hasSucceeded) {
				return null;
			}

			while (!signal.aborted) {
				const result = await attempt();
				if (result !== null || secondsAfterExit >= controllerWaitSeconds) {
					return result;
				}

				secondsAfterExit += 1;
				await session.clock.sleep(1000, signal);
			}

			return null;
		},
		async *waitForExit() {
			while (!ended.signal.aborted) {
				const {progress} = await readEvent(false);
				yield progress;
			}

			return startError === null ? ok(null) : {ok: false, problem: startError};
		},
	};
}

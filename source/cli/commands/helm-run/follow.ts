import {describeWatch, type ActionOutcome} from '../../../actions/action.ts';
import {describeHelmRun} from '../../../actions/registry.ts';
import type {Plan} from '../../../core/plan/types.ts';
import type {Result} from '../../../core/problem/problem.ts';
import {safeText, safeLiteral} from '../../../core/text/shown.ts';
import type {TaskUpdate, AsyncTask} from '../../../ports/step.ts';
import type {CommandContext} from '../../command.ts';
import {formatHistoryBeforeAndAfter} from '../plan/histories.ts';

/** `last` is the most recent partial outcome, which is available even if the run failed. */
type ActionRunResult = {readonly result: Result<ActionOutcome>; readonly last: ActionOutcome | null};

/** Forwards progress steps and passes each partial outcome to `onOutcome`. */
async function * observeActionSteps(steps: AsyncTask<ActionOutcome>, onOutcome: (outcome: ActionOutcome) => Promise<void>): AsyncTask<ActionOutcome> {
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return step.value;
		}

		if (step.value.kind === 'partial') {
			await onOutcome(step.value.value);
			const progress = getActionProgress(step.value.value);
			if (progress !== null) {
				yield progress;
			}

			continue;
		}

		yield step.value;
	}
}

/** Keeps a progress indicator visible, because Helm can be silent for minutes. */
const getActionProgress = ({phase, plan, watch}: ActionOutcome): TaskUpdate<never> | null => {
	if (phase === 'run') {
		return {kind: 'progress', what: describeHelmRun(plan).progress, done: 0, total: null};
	}

	return phase === 'watch' && watch !== null
		? {kind: 'progress', what: 'watching release records (seconds)', done: watch.passed, total: watch.total}
		: null;
};

/**
 * Ctrl-C does not reach Helm, which runs in its own process session. This explains the consequences and asks whether to
 * interrupt it.
 * Without a terminal, Helm is allowed to finish. A second Ctrl-C exits and leaves Helm running.
 */
const confirmHelmInterrupt = async ({ask, output}: CommandContext, plan: Plan, ended: AbortSignal): Promise<boolean> => {
	output.remark(safeText`Helm is still running. Interrupting it leaves the release ${output.line(describeHelmRun(plan).interruptedState)}.`);
	const answer = await ask(safeLiteral('Type interrupt to interrupt Helm, or press Enter to keep waiting. Ctrl-C again exits and leaves Helm running:'), ended);
	if (answer?.trim() === 'interrupt') {
		return true;
	}

	if (!ended.aborted) {
		output.remark(safeLiteral('Waiting for Helm to finish.'));
	}

	return false;
};

/** Runs a plan while streaming Helm's output, and handles Ctrl-C. */
export const runActionWithProgress = async (context: CommandContext, run: (signal: AbortSignal) => AsyncTask<ActionOutcome>): Promise<ActionRunResult> => {
	const {output, format, signal} = context;
	const interruption = new AbortController();
	const helmEnded = new AbortController();
	let last = null as ActionOutcome | null;
	let printedLineCount = 0;
	let hasPrintedHistory = false;
	const onOutcome = async (outcome: ActionOutcome): Promise<void> => {
		last = outcome;
		if (outcome.phase !== 'backup' && outcome.phase !== 'run') {
			helmEnded.abort();
		}

		if (format !== 'json' && 'output' in outcome) {
			const newLineCount = outcome.output.total - printedLineCount;
			printedLineCount = outcome.output.total;
			for (const line of newLineCount > 0 ? outcome.output.lines.slice(-newLineCount) : []) {
				output.print(safeText`helm | ${output.text(line)}`);
			}

			if (outcome.after !== null && !hasPrintedHistory) {
				hasPrintedHistory = true;
				const histories = await formatHistoryBeforeAndAfter(outcome, output);
				output.print(histories);
			}
		}

		if (outcome.phase === 'watch' && outcome.watch?.passed === 0) {
			output.remark(safeText`${output.line(describeWatch(outcome))} Watching for ${outcome.watch.total}s; Ctrl-C or --watch-for 0 skips this.`);
		}
	};

	const onAbort = async (): Promise<void> => {
		if (last?.phase !== 'run' || await confirmHelmInterrupt(context, last.plan, helmEnded.signal)) {
			interruption.abort();
		}
	};

	const listener = (): void => {
		void onAbort();
	};

	signal.addEventListener('abort', listener);
	if (signal.aborted) {
		interruption.abort();
	}

	const result = await output.drain(observeActionSteps(run(interruption.signal), onOutcome));
	helmEnded.abort();
	signal.removeEventListener('abort', listener);
	const outcome = result.ok ? result.value : last;
	if (format !== 'json' && outcome !== null && outcome.after !== null && outcome.plan.steps.some(({patch}) => patch?.subject === 'record')) {
		output.print(await formatHistoryBeforeAndAfter(outcome, output));
	}

	return {result, last: outcome};
};

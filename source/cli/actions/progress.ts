import {describeWatch, type ActionOutcome} from '../../actions/action.ts';
import type {RemainingResource} from '../../actions/execute/helm-outcome.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {describeHelmRun} from '../../actions/registry.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {createProgressStep, type AsyncTask, type TaskUpdate} from '../../shared/progress.ts';
import type {Result} from '../../shared/result.ts';
import {formatSafeNumber, joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {wrapText} from '../../shared/text-layout.ts';
import {formatDuration} from '../../shared/time.ts';
import type {CommandContext} from '../command.ts';
import {getStatusTone, sanitizeReleaseStatus} from '../output/color.ts';
import {serializeHistory} from '../output/history.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {createTableCell, formatTerminalTable} from '../output/table.ts';
import {getPlanWidth} from './plan-output.ts';

const newline = safeLiteral('\n');
const unknownMarker = safeLiteral('·');

const recentHistoryColumns = [
	{title: safeLiteral('REVISION'), align: 'right', least: null},
	{title: safeLiteral('STATUS'), align: 'left', least: null},
	{title: safeLiteral('DESCRIPTION'), align: 'left', least: 20},
] as const;

const buildRecentHistoryRow = ({revision, status, description}: Revision, output: Output) => [
	createTableCell(revision === null ? unknownMarker : formatSafeNumber(revision), 'strong'),
	createTableCell(sanitizeReleaseStatus(status, output) ?? unknownMarker, getStatusTone(status)),
	createTableCell(description === null ? unknownMarker : output.line(description)),
];

const maxListedRevisions = 8;

const formatRecentHistory = async (title: SafeText, {revisions}: History, output: Output): Promise<SafeText> =>
	joinSafeText(
		[
			title,
			revisions.length === 0
				? safeLiteral('none')
				: await formatTerminalTable(
						recentHistoryColumns,
						revisions.slice(0, maxListedRevisions).map(revision => buildRecentHistoryRow(revision, output)),
						output,
					),
			...(revisions.length > maxListedRevisions
				? [safeText`and ${revisions.length - maxListedRevisions} older`]
				: []),
		],
		newline,
	);

/** Formats the release history before and after an action. The second table is omitted until it is known. */
const formatHistoryBeforeAndAfter = async (
	{before, after}: {readonly before: History; readonly after: History | null},
	output: Output,
): Promise<SafeText> =>
	joinSafeText(
		[
			safeLiteral(''),
			await formatRecentHistory(safeLiteral('Before'), before, output),
			...(after === null
				? []
				: [safeLiteral(''), await formatRecentHistory(safeLiteral('After'), after, output)]),
			safeLiteral(''),
		],
		newline,
	);

/** `last` is the most recent partial outcome, which is available even if the run failed. */
type ActionRunResult = {readonly result: Result<ActionOutcome>; readonly last: ActionOutcome | null};

/** Forwards progress steps and passes each partial outcome to `onOutcome`. */
async function* observeActionSteps(
	steps: AsyncTask<ActionOutcome>,
	onOutcome: (outcome: ActionOutcome) => Promise<void>,
): AsyncTask<ActionOutcome> {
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
const getActionProgress = ({phase, plan, watch, pods = null, observing}: ActionOutcome): TaskUpdate<never> | null => {
	if (observing !== undefined) {
		return createProgressStep(observing.reason);
	}

	if (pods !== null && (phase === 'run' || phase === 'check')) {
		return {kind: 'progress', what: 'waiting for pods to be ready', done: pods.ready, total: pods.total};
	}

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
const confirmHelmInterrupt = async (
	{ask, output}: CommandContext,
	plan: Plan,
	ended: AbortSignal,
): Promise<boolean> => {
	output.remark(
		safeText`Helm is still running. Interrupting it leaves the release ${output.line(describeHelmRun(plan).interruptedState)}.`,
	);
	const answer = await ask(
		safeLiteral(
			'Type interrupt to interrupt Helm, or press Enter to keep waiting. Ctrl-C again exits and leaves Helm running:',
		),
		ended,
	);
	if (answer?.trim() === 'interrupt') {
		return true;
	}

	if (!ended.aborted) {
		output.remark(safeLiteral('Waiting for Helm to finish.'));
	}

	return false;
};

/** Runs a plan while streaming Helm's output, and handles Ctrl-C. */
export const runActionWithProgress = async (
	context: CommandContext,
	run: (signal: AbortSignal) => AsyncTask<ActionOutcome>,
): Promise<ActionRunResult> => {
	const {output, format, signal} = context;
	const interruption = new AbortController();
	const helmEnded = new AbortController();
	let last = null as ActionOutcome | null;
	let printedLineCount = 0;
	let hasPrintedHistory = false;
	const onOutcome = async (outcome: ActionOutcome): Promise<void> => {
		if (outcome.observing !== undefined && last?.phase !== 'observe') {
			output.remark(
				safeText`The changes are applied. Watching the release for up to ${formatDuration(outcome.observing.limit)}; Ctrl-C stops watching.`,
			);
		}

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
			output.remark(
				safeText`${output.line(describeWatch(outcome))} Watching for ${outcome.watch.total}s; Ctrl-C or --watch-for 0 skips this.`,
			);
		}
	};

	const onAbort = async (): Promise<void> => {
		if (last?.phase !== 'run' || (await confirmHelmInterrupt(context, last.plan, helmEnded.signal))) {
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
	if (
		format !== 'json' &&
		outcome !== null &&
		outcome.after !== null &&
		outcome.plan.steps.some(({patch}) => patch?.subject === 'record')
	) {
		output.print(await formatHistoryBeforeAndAfter(outcome, output));
	}

	return {result, last: outcome};
};

const serializeRemainingResource = ({address, deletedAt, finalizers}: RemainingResource, output: Output): SafeJson => ({
	object: output.text(address),
	deletedAt: deletedAt === null ? null : output.name(deletedAt),
	finalizers: finalizers.map(output.name),
});

/** The result of an action: what it wrote, concurrent writes, and the history before and after. */
export const serializeActionOutcome = (outcome: ActionOutcome, output: Output): SafeJson => {
	const {backup, backupId, before, after, strangers: concurrentWrites, watch, facts, recheck} = outcome;
	const isHelm = 'output' in outcome;
	return {
		...(isHelm && {
			revision: outcome.revision,
			exitCode: outcome.exitCode,
			signal: outcome.signal === null ? null : output.text(outcome.signal),
		}),
		backup: backup === null ? null : output.command(backup),
		backupId: backupId === null ? null : output.command(backupId),
		...(isHelm
			? {
					output: outcome.output.lines.map(output.text),
					outputFile: outcome.outputFile === null ? null : output.command(outcome.outputFile),
				}
			: {written: outcome.written.map(output.text)}),
		before: serializeHistory(before, null, output),
		after: after === null ? null : serializeHistory(after, null, output),
		strangers: concurrentWrites.map(write => ({revision: write.revision, what: output.text(write.what)})),
		watched: watch === null ? null : {seconds: watch.passed, skipped: watch.skipped},
		...(isHelm && {left: outcome.left?.map(object => serializeRemainingResource(object, output)) ?? null}),
		facts: facts.map(output.text),
		recheck:
			recheck === undefined
				? null
				: {
						verdict: safeLiteral(recheck.verdict),
						observations: recheck.observations.map(output.text),
						watchedSeconds: recheck.watchedSeconds,
						status: safeLiteral(recheck.status),
						summary: output.text(recheck.summary),
						findings: recheck.findings.map(({row, title}) => ({
							row: output.name(row),
							title: output.text(title),
						})),
						next: recheck.next === null ? null : output.command(recheck.next),
					},
	};
};

/** The summary of an action that succeeded. */
export const formatActionSummary = (outcome: ActionOutcome, output: Output): SafeText => {
	const {facts, recheck} = outcome;
	const wrap = (text: SafeText): readonly SafeText[] => wrapText(text, getPlanWidth(output));
	return joinSafeText(
		[
			...facts.flatMap(fact => wrap(output.text(fact))),
			...(!('outputFile' in outcome) || outcome.outputFile === null
				? []
				: wrap(safeText`Helm's output is saved in ${output.command(outcome.outputFile)}.`)),
			...(recheck === undefined
				? []
				: [
						safeLiteral(''),
						...[recheck.summary, ...recheck.observations].flatMap(text => wrap(output.text(text))),
					]),
			...(typeof recheck?.next === 'string' ? [safeText`Next: ${output.command(recheck.next)}`] : []),
		],
		newline,
	);
};

import type {ActionOutcome} from '../../actions/action.ts';
import {createInitialGroupOutcome, describeGroupOutcome, describeMemberOutcome} from '../../actions/group/outcome.ts';
import {getRemainingMembers} from '../../actions/group/plan.ts';
import type {GroupOutcome} from '../../actions/group/types.ts';
import {describeHelmRun} from '../../actions/registry.ts';
import {
	describeWatch,
	findRunningMember,
	isGroupOutcome,
	isWatching,
	listResultSentences,
	measureProgress,
} from '../../actions/view/progress.ts';
import type {History} from '../../release/history/types.ts';
import {
	mapSteps,
	createProgressStep,
	type AsyncTask,
	type ProgressStep,
	type TaskUpdate,
} from '../../shared/progress.ts';
import type {Result} from '../../shared/result.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import type {CommandContext} from '../command.ts';
import {joinBlocks} from '../output/layout.ts';
import type {Output} from '../output/output.ts';
import {createStatusCell, createTableCell, formatTerminalTable} from '../output/table.ts';
import {wrapPlanText} from './plan-text.ts';

const maxListedRevisions = 8;

function formatRecentHistory({revisions}: History, output: Output): SafeText {
	if (revisions.length === 0) {
		return safeLiteral('none');
	}

	const table = formatTerminalTable(
		[
			{title: 'REVISION', align: 'right', cell: ({revision}) => createTableCell(revision, 'strong')},
			{title: 'STATUS', cell: ({status}) => createStatusCell(status, output)},
			{title: 'DESCRIPTION', minWidth: 20, cell: ({description}) => output.line(description)},
		],
		revisions.slice(0, maxListedRevisions),
		output,
	);
	const older = revisions.length - maxListedRevisions;
	return older > 0 ? safeText`${table}\nand ${older} older` : table;
}

type Outcome = ActionOutcome | GroupOutcome;

function printNewHelmLines(outcome: ActionOutcome | null, previous: ActionOutcome | null, output: Output): void {
	if (outcome !== null && 'output' in outcome) {
		const {lines, total} = outcome.output;
		const count = total - (previous !== null && 'output' in previous ? previous.output.total : 0);
		for (const text of count > 0 ? lines.slice(-count) : []) {
			output.print(safeText`helm | ${output.text(text)}`);
		}
	}
}

function printGroupChanges({plan, members}: GroupOutcome, previous: GroupOutcome, output: Output): void {
	const remaining = getRemainingMembers(plan).map(({release}) => release);
	for (const [index, member] of members.entries()) {
		const {release, state, outcome} = member;
		const before = previous.members[index]!;
		if (before.state !== state && state === 'running') {
			output.print(
				safeText`\n-- ${remaining.indexOf(release) + 1} of ${remaining.length}: ${output.text(release)} --`,
			);
		}

		printNewHelmLines(outcome, before.outcome, output);
		if (before.state !== state && state !== 'running') {
			const observations = outcome?.recheck?.observations ?? [];
			output.print(
				output.text([`${release} ${describeMemberOutcome(member, plan.action)}`, ...observations].join('\n')),
			);
		}
	}
}

function printChanges(outcome: Outcome, previous: Outcome | null, output: Output): void {
	if (isGroupOutcome(outcome)) {
		printGroupChanges(
			outcome,
			(previous as GroupOutcome | null) ?? createInitialGroupOutcome(outcome.plan),
			output,
		);
		return;
	}

	const before = previous as ActionOutcome | null;
	printNewHelmLines(outcome, before, output);
	const changesRecords = outcome.plan.steps.some(({id, patch}) => id === 'run' || patch?.subject === 'record');
	if (changesRecords && outcome.after !== null && before?.after === null) {
		output.print(safeText`\nBefore\n${formatRecentHistory(outcome.before, output)}`);
		output.print(safeText`\nAfter\n${formatRecentHistory(outcome.after, output)}\n`);
	}
}

/** Keeps a progress indicator visible, because Helm can be silent for minutes. */
function toProgressStep(outcome: Outcome): ProgressStep {
	const member = isGroupOutcome(outcome) ? findRunningMember(outcome) : undefined;
	const running = isGroupOutcome(outcome) ? member?.outcome : outcome;
	const activity = running?.phase === 'run' ? describeHelmRun(running.plan).progress : 'checking the release';
	const progress = (running && measureProgress(running)) ?? createProgressStep(activity);
	return {
		...progress,
		kind: 'progress',
		what: member === undefined ? progress.what : `${member.release}: ${progress.what}`,
	};
}

/**
 * Ctrl-C does not reach Helm, which runs in its own process session, so this asks what to do. Without a terminal, Helm
 * finishes and a group stops after it. A second Ctrl-C exits.
 */
async function confirmStop(
	{ask, output, canAsk}: CommandContext,
	outcome: Outcome,
	ended: AbortSignal,
): Promise<boolean> {
	const askFor = async (word: string, warning: string, choices: string, declined: string): Promise<boolean> => {
		output.remark(output.line(warning));
		const answer = await ask(
			output.line(`Type ${word} to ${choices}. Ctrl-C again exits and leaves Helm running:`),
			ended,
		);
		if (answer?.trim() !== word && !ended.aborted) {
			output.remark(output.line(declined));
		}

		return answer?.trim() === word;
	};

	if (!isGroupOutcome(outcome)) {
		const warning = `Helm is still running. Interrupting it leaves the release ${describeHelmRun(outcome.plan).interruptedState}.`;
		return askFor(
			'interrupt',
			warning,
			'interrupt Helm, or press Enter to keep waiting',
			'Waiting for Helm to finish.',
		);
	}

	const member = findRunningMember(outcome);
	const warning = `${member?.release} is in progress. Once its records are backed up, it will finish regardless of your answer.`;
	const shouldStop =
		member === undefined ||
		!canAsk ||
		(await askFor('stop', warning, 'skip the remaining releases, or press Enter to continue', 'Continuing.'));
	if (shouldStop) {
		output.remark(safeLiteral('No further releases will be started.'));
	}

	return shouldStop;
}

function formatResult(outcome: Outcome, output: Output): SafeText {
	const wrap = (texts: readonly string[]): readonly SafeText[] => texts.flatMap(text => wrapPlanText(text, output));
	if (isGroupOutcome(outcome)) {
		return safeText`\n${joinBlocks(wrap(describeGroupOutcome(outcome)))}`;
	}

	const {recheck} = outcome;
	const file = 'outputFile' in outcome ? outcome.outputFile : null;
	const next = typeof recheck?.next === 'string' ? [output.command(`Next: ${recheck.next}`)] : [];
	return joinBlocks(
		[
			...wrap(listResultSentences(outcome)),
			...(file === null ? [] : [output.command(`Helm's output is saved in ${file}.`)]),
		],
		recheck === undefined ? [] : [...wrap([recheck.summary, ...recheck.observations]), ...next],
	);
}

/** Runs a plan while printing its progress and result, and handles Ctrl-C. `last` is available even after a failure. */
export async function runWithProgress(
	context: CommandContext,
	run: (signal: AbortSignal) => AsyncTask<Outcome>,
): Promise<{readonly result: Result<Outcome>; readonly last: Outcome | null}> {
	const {output, format, signal} = context;
	const interruption = new AbortController();
	const helmEnded = new AbortController();
	let last = null as Outcome | null;
	function onStep(step: TaskUpdate<Outcome>): ProgressStep {
		if (step.kind === 'progress') {
			return step;
		}

		const outcome = step.value;
		const previous = last;
		last = outcome;
		if (outcome.phase !== 'backup' && outcome.phase !== 'run') {
			helmEnded.abort();
		}

		if (format !== 'json') {
			printChanges(outcome, previous, output);
		}

		if (!isGroupOutcome(outcome) && isWatching(outcome) && outcome.phase !== previous?.phase) {
			const duration = outcome.phase === 'watch' ? ` Watching for ${outcome.watch?.total}s;` : '';
			output.remark(output.line(`${describeWatch(outcome)}${duration} Ctrl-C or --watch-for 0 skips this.`));
		}

		return toProgressStep(outcome);
	}

	async function stopIfConfirmed(): Promise<void> {
		if (last?.phase !== 'run' || (await confirmStop(context, last, helmEnded.signal))) {
			interruption.abort();
		}
	}

	const onAbort = (): void => {
		void stopIfConfirmed();
	};

	signal.addEventListener('abort', onAbort);
	if (signal.aborted) {
		interruption.abort();
	}

	const result = await output.drain(mapSteps(run(interruption.signal), onStep));
	helmEnded.abort();
	signal.removeEventListener('abort', onAbort);
	if (result.ok && format !== 'json') {
		output.print(formatResult(result.value, output));
	}

	return {result, last: result.ok ? result.value : last};
}

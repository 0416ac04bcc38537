import {describeGroupOutcome, describeMemberOutcome, describeMemberPlan} from '../../actions/group/outcome.ts';
import {getRemainingMembers} from '../../actions/group/plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome} from '../../actions/group/types.ts';
import {minDigestLength} from '../../actions/plan/build.ts';
import {getUnacknowledgedBlockers, type PlanBlocker} from '../../actions/plan/types.ts';
import {getAction, getGroupSupport} from '../../actions/registry.ts';
import type {Redactor} from '../../redact/types.ts';
import {capitalizeSentence} from '../../shared/format.ts';
import type {AsyncTask, TaskUpdate} from '../../shared/progress.ts';
import type {AppError, Result} from '../../shared/result.ts';
import {
	joinSafeText,
	repeatSafeText,
	safeLiteral,
	safeText,
	sliceSafeText,
	type SafeText,
} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import type {CommandContext} from '../command.ts';
import {colorize} from '../output/color.ts';
import {serializeReleaseReference} from '../output/json.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {createTableCell, formatTerminalTable} from '../output/table.ts';
import {formatPlanOutput, getPlanWidth, serializeBlocker, serializePlan} from './plan-output.ts';
import {serializeActionOutcome} from './progress.ts';

/** `last` is the most recent partial outcome, which is available even if the run failed. */
type GroupRunResult = {readonly result: Result<GroupOutcome>; readonly last: GroupOutcome | null};

const findRunningMember = (outcome: GroupOutcome | null): MemberOutcome | null =>
	outcome?.members.find(({state}) => state === 'running') ?? null;

/** Returns a function that prints what changed since its last call: releases that started, Helm output and results. */
const createGroupProgressPrinter = ({output}: CommandContext): ((outcome: GroupOutcome) => void) => {
	const reportedStates = new Map<string, MemberOutcome['state']>();
	const printedLineCounts = new Map<string, number>();
	return ({plan, members}) => {
		const remaining = getRemainingMembers(plan).map(({release}) => release);
		for (const member of members) {
			const {release, state, outcome} = member;
			const previousState = reportedStates.get(release) ?? 'waiting';
			reportedStates.set(release, state);
			if (previousState !== state && state === 'running') {
				output.print(
					safeText`\n-- ${remaining.indexOf(release) + 1} of ${remaining.length}: ${output.text(release)} --`,
				);
			}

			const newLineCount = (outcome?.output.total ?? 0) - (printedLineCounts.get(release) ?? 0);
			printedLineCounts.set(release, outcome?.output.total ?? 0);
			for (const line of newLineCount > 0 ? outcome!.output.lines.slice(-newLineCount) : []) {
				output.print(safeText`helm | ${output.text(line)}`);
			}

			if (previousState !== state && !['running', 'waiting', 'skipped'].includes(state)) {
				output.print(
					safeText`${output.text(release)} ${output.line(describeMemberOutcome(member, plan.action))}`,
				);
			}
		}
	};
};

/** Keeps a progress indicator visible, because Helm can be silent for minutes. */
const getGroupProgress = (outcome: GroupOutcome): TaskUpdate<never> | null => {
	const running = findRunningMember(outcome);
	if (running === null) {
		return null;
	}

	const {release, outcome: memberOutcome} = running;
	const {watch} = memberOutcome ?? {watch: null};
	return memberOutcome?.phase === 'watch' && watch !== null
		? {
				kind: 'progress',
				what: `${release}: watching release records (seconds)`,
				done: watch.passed,
				total: watch.total,
			}
		: {
				kind: 'progress',
				what: `${release} ${describeMemberOutcome(running, outcome.plan.action)}`,
				done: 0,
				total: null,
			};
};

/**
 * On Ctrl-C, asks whether to skip the remaining releases. The current release is allowed to finish.
 * Without a terminal, the answer is yes. A second Ctrl-C exits and leaves Helm running.
 */
const confirmGroupStop = async (
	{ask, output, canAsk}: CommandContext,
	release: string,
	ended: AbortSignal,
): Promise<boolean> => {
	const stopMessage = safeLiteral('No further releases will be started.');
	if (!canAsk) {
		output.remark(stopMessage);
		return true;
	}

	output.remark(
		safeText`${output.text(release)} is in progress. Once its records are backed up, it will finish regardless of your answer.`,
	);
	const answer = await ask(
		safeLiteral(
			'Type stop to skip the remaining releases, or press Enter to continue. Ctrl-C again exits and leaves Helm running:',
		),
		ended,
	);
	const shouldStop = answer?.trim() === 'stop';
	if (!ended.aborted) {
		output.remark(shouldStop ? stopMessage : safeLiteral('Continuing.'));
	}

	return shouldStop;
};

/** Runs a group while printing progress and Helm output, and handles Ctrl-C. */
export const runGroupWithProgress = async (
	context: CommandContext,
	run: (cancellation: AbortSignal) => AsyncTask<GroupOutcome>,
): Promise<GroupRunResult> => {
	const {output, format, signal} = context;
	const cancellation = new AbortController();
	const ended = new AbortController();
	const printProgress = createGroupProgressPrinter(context);
	let last: GroupOutcome | null = null;
	const observeSteps = async function* (): AsyncTask<GroupOutcome> {
		const steps = run(cancellation.signal);
		for (;;) {
			const step = await steps.next();
			if (step.done) {
				return step.value;
			}

			if (step.value.kind === 'progress') {
				yield step.value;
				continue;
			}

			last = step.value.value;
			if (format !== 'json') {
				printProgress(last);
			}

			const progress = getGroupProgress(last);
			if (progress !== null) {
				yield progress;
			}
		}
	};

	const onAbort = async (): Promise<void> => {
		const running = findRunningMember(last);
		if (running === null || (await confirmGroupStop(context, running.release, ended.signal))) {
			cancellation.abort();
		}
	};

	const listener = (): void => {
		void onAbort();
	};

	signal.addEventListener('abort', listener);
	if (signal.aborted) {
		cancellation.abort();
	}

	const result = await output.drain(observeSteps());
	ended.abort();
	signal.removeEventListener('abort', listener);
	return {result, last};
};

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const sanitizeOptionalText = (text: string | null, output: Output): SafeJson =>
	text === null ? null : output.text(text);

const serializeGroupMember = (
	{reference, after, named, from, to, skip, reasons, plan}: GroupMember,
	renderContext: RenderContext,
): SafeJson => {
	const {output} = renderContext;
	return {
		release: serializeReleaseReference(reference, output),
		after: after.map(output.text),
		named,
		from,
		to,
		skip: sanitizeOptionalText(skip, output),
		reasons: reasons.map(reason => serializeBlocker(reason, output)),
		plan: plan === null ? null : serializePlan(plan, renderContext),
	};
};

/**
 * The documented JSON format of a group plan. `releases` is in execution order; a skipped release has a `skip` reason
 * and a null `plan`. `confirm` and `confirmContext` are the values that confirm the plan.
 */
export const serializeGroupPlan = (
	{action, members, digest, verdict, confirm, context, owners, notes, unavailable, resumes}: GroupPlan,
	renderContext: RenderContext,
): SafeJson => {
	const {output} = renderContext;
	return {
		action: output.name(action),
		digest: output.name(digest),
		verdict: safeLiteral(verdict),
		confirm: output.text(confirm),
		confirmContext: context === null ? null : output.command(context),
		confirmOwners: owners.map(output.text),
		unavailable: unavailable === null ? null : serializeBlocker(unavailable, output),
		resumes: resumes === null ? null : output.name(resumes),
		notes: notes.map(output.text),
		releases: members.map(member => serializeGroupMember(member, renderContext)),
	};
};

const serializeMemberError = ({code, message, hint}: AppError, output: Output): SafeJson => ({
	code: safeLiteral(code),
	message: output.text(message),
	hint: sanitizeOptionalText(hint, output),
});

const serializeMemberOutcome = (
	{state, why, problem, outcome}: MemberOutcome,
	{reference}: GroupMember,
	output: Output,
): SafeJson => ({
	release: serializeReleaseReference(reference, output),
	state: safeLiteral(state),
	why: sanitizeOptionalText(why, output),
	problem: problem === null ? null : serializeMemberError(problem, output),
	outcome: outcome === null ? null : serializeActionOutcome(outcome, output),
});

/** The result for each release, and whether the user stopped the group. */
export const serializeGroupOutcome = ({plan, members, stopping}: GroupOutcome, output: Output): SafeJson => ({
	stopped: stopping,
	releases: members.map((member, index) => serializeMemberOutcome(member, plan.members[index]!, output)),
});

const newline = safeLiteral('\n');
const fourSpaces = repeatSafeText(safeLiteral(' '), 4);
const unknownMarker = safeLiteral('·');

const groupColumns = [
	{title: safeLiteral('#'), align: 'right', least: null},
	{title: safeLiteral('RELEASE'), align: 'left', least: null},
	{title: safeLiteral('PLAN'), align: 'left', least: null},
	{title: safeLiteral('VERDICT'), align: 'left', least: null},
	{title: safeLiteral('AFTER'), align: 'left', least: 12},
] as const;

const buildVerdictCell = ({skip, reasons}: GroupMember) => {
	if (skip !== null) {
		return createTableCell(safeLiteral('skipped'), 'quiet');
	}

	return getUnacknowledgedBlockers({reasons}).length > 0
		? createTableCell(safeLiteral('stop'), 'bad')
		: createTableCell(safeLiteral('go'), 'good');
};

const formatExecutionOrder = async (plan: GroupPlan, output: Output): Promise<SafeText> =>
	formatTerminalTable(
		groupColumns,
		plan.members.map((member, index) => [
			createTableCell(safeText`${index + 1}`),
			createTableCell(output.text(member.release), 'strong'),
			createTableCell(output.line(describeMemberPlan(member, plan))),
			buildVerdictCell(member),
			createTableCell(member.after.length === 0 ? unknownMarker : output.line(member.after.join(', '))),
		]),
		output,
	);

const formatMemberBlocker = (
	{release}: GroupMember,
	{code, message, object, acknowledge, acknowledged}: PlanBlocker,
	output: Output,
): readonly SafeText[] => [
	safeText`  ${output.text(release)} ${output.name(code)}${object === null ? safeLiteral('') : safeText`: ${output.text(object)}`}${safeLiteral(acknowledged ? ' (acknowledged)' : '')}`,
	...indentLines(wrapText(output.text(message), getPlanWidth(output) - 4), fourSpaces),
	...(acknowledge === null || acknowledged
		? []
		: [safeText`    Override with --acknowledge ${output.text(release)}:${output.name(acknowledge)}`]),
];

const formatOptionalSection = (title: SafeText, lines: readonly SafeText[]): readonly SafeText[] =>
	lines.length === 0 ? [] : [joinSafeText([title, ...lines], newline)];

const formatGroupNotes = (notes: readonly string[], output: Output): readonly SafeText[] =>
	notes.flatMap(note => indentLines(wrapText(output.text(note), getPlanWidth(output) - 2)));

/**
 * Summarizes the cluster, action, release order and blockers. It is printed last so that it is visible at the
 * confirmation prompt.
 */
const formatGroupSummary = async (plan: GroupPlan, output: Output): Promise<SafeText> => {
	const {action, verdict, members, digest, notes, unavailable, where, confirm} = plan;
	const remaining = getRemainingMembers(plan);
	const title =
		remaining.length === 0
			? safeLiteral('Nothing left to do')
			: safeText`${output.line(capitalizeSentence(getGroupSupport(action).verb.base))} ${output.text(confirm)}: ${safeLiteral(verdict === 'go' ? 'GO' : 'STOP')}`;
	return joinSafeText(
		[
			joinSafeText(
				[
					output.command(where),
					output.color && remaining.length > 0 ? colorize(title, verdict === 'go' ? 'good' : 'bad') : title,
					safeText`digest ${sliceSafeText(output.name(digest), 0, minDigestLength)}`,
				],
				newline,
			),
			await formatExecutionOrder(plan, output),
			...formatOptionalSection(
				safeLiteral('Skipped'),
				members
					.filter(({skip}) => skip !== null)
					.flatMap(({release, skip}) =>
						indentLines(
							wrapText(
								safeText`${output.text(release)}: ${output.text(skip!)}`,
								getPlanWidth(output) - 2,
							),
						),
					),
			),
			...formatOptionalSection(
				safeLiteral(verdict === 'go' ? 'Acknowledged' : 'Blockers'),
				remaining.flatMap(member =>
					member.reasons.flatMap(reason => formatMemberBlocker(member, reason, output)),
				),
			),
			...formatOptionalSection(safeLiteral('Note'), formatGroupNotes(notes, output)),
			...(unavailable === null
				? []
				: [joinSafeText(wrapText(output.text(unavailable.message), getPlanWidth(output)), newline)]),
		],
		safeLiteral('\n\n'),
	);
};

/** Formats each release's full plan in execution order, followed by the group summary. */
export const formatGroupPlan = async (plan: GroupPlan, context: RenderContext): Promise<SafeText> => {
	const {output} = context;
	const remaining = getRemainingMembers(plan);
	return joinSafeText(
		[
			...remaining.flatMap((member, index) =>
				member.plan === null
					? []
					: [
							safeText`-- ${index + 1} of ${remaining.length}: ${output.text(member.release)} --\n${formatPlanOutput(member.plan, getAction(plan.action).describePlan(member.plan).title, context)}`,
						],
			),
			await formatGroupSummary(plan, output),
		],
		safeLiteral('\n\n'),
	);
};

/** Formats one result line per release. */
export const formatGroupOutcome = (outcome: GroupOutcome, output: Output): SafeText =>
	joinSafeText(
		describeGroupOutcome(outcome).flatMap(fact => wrapText(output.line(fact), getPlanWidth(output))),
		newline,
	);

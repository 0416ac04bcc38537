import {describeMemberOutcome} from '../../../core/group/ending.ts';
import {getRemainingMembers} from '../../../core/group/group-plan.ts';
import type {GroupOutcome, MemberOutcome} from '../../../core/group/types.ts';
import type {Result} from '../../../core/problem/problem.ts';
import {safeText, safeLiteral} from '../../../core/text/shown.ts';
import type {TaskUpdate, AsyncTask} from '../../../ports/step.ts';
import type {CommandContext} from '../../command.ts';

/** `last` is the most recent partial outcome, which is available even if the run failed. */
type GroupRunResult = {readonly result: Result<GroupOutcome>; readonly last: GroupOutcome | null};

const findRunningMember = (outcome: GroupOutcome | null): MemberOutcome | null => outcome?.members.find(({state}) => state === 'running') ?? null;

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
				output.print(safeText`\n-- ${remaining.indexOf(release) + 1} of ${remaining.length}: ${output.text(release)} --`);
			}

			const newLineCount = (outcome?.output.total ?? 0) - (printedLineCounts.get(release) ?? 0);
			printedLineCounts.set(release, outcome?.output.total ?? 0);
			for (const line of newLineCount > 0 ? outcome!.output.lines.slice(-newLineCount) : []) {
				output.print(safeText`helm | ${output.text(line)}`);
			}

			if (previousState !== state && !['running', 'waiting', 'skipped'].includes(state)) {
				output.print(safeText`${output.text(release)} ${output.line(describeMemberOutcome(member, plan.action))}`);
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
const confirmGroupStop = async ({ask, output, canAsk}: CommandContext, release: string, ended: AbortSignal): Promise<boolean> => {
	const stopMessage = safeLiteral('No further releases will be started.');
	if (!canAsk) {
		output.remark(stopMessage);
		return true;
	}

	output.remark(safeText`${output.text(release)} is in progress. Once its records are backed up, it will finish regardless of your answer.`);
	const answer = await ask(safeLiteral('Type stop to skip the remaining releases, or press Enter to continue. Ctrl-C again exits and leaves Helm running:'), ended);
	const shouldStop = answer?.trim() === 'stop';
	if (!ended.aborted) {
		output.remark(shouldStop ? stopMessage : safeLiteral('Continuing.'));
	}

	return shouldStop;
};

/** Runs a group while printing progress and Helm output, and handles Ctrl-C. */
export const runGroupWithProgress = async (context: CommandContext, run: (cancellation: AbortSignal) => AsyncTask<GroupOutcome>): Promise<GroupRunResult> => {
	const {output, format, signal} = context;
	const cancellation = new AbortController();
	const ended = new AbortController();
	const printProgress = createGroupProgressPrinter(context);
	let last: GroupOutcome | null = null;
	const observeSteps = async function * (): AsyncTask<GroupOutcome> {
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
		if (running === null || await confirmGroupStop(context, running.release, ended.signal)) {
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

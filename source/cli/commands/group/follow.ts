import {memberWords} from '../../../core/group/ending.ts';
import {leftIn} from '../../../core/group/group-plan.ts';
import type {GroupOutcome, MemberOutcome} from '../../../core/group/types.ts';
import type {Result} from '../../../core/problem/problem.ts';
import {shown, words} from '../../../core/text/shown.ts';
import type {Step, Steps} from '../../../ports/step.ts';
import type {Context} from '../../command.ts';

/** `last` is the most recent partial outcome, which is available even if the run failed. */
type Followed = {readonly result: Result<GroupOutcome>; readonly last: GroupOutcome | null};

const runningIn = (outcome: GroupOutcome | null): MemberOutcome | null => outcome?.members.find(({state}) => state === 'running') ?? null;

/** Returns a function that prints what changed since its last call: releases that started, Helm output and results. */
const teller = ({output}: Context): ((outcome: GroupOutcome) => void) => {
	const told = new Map<string, MemberOutcome['state']>();
	const printed = new Map<string, number>();
	return ({plan, members}) => {
		const left = leftIn(plan).map(({release}) => release);
		for (const member of members) {
			const {release, state, outcome} = member;
			const before = told.get(release) ?? 'waiting';
			told.set(release, state);
			if (before !== state && state === 'running') {
				output.print(shown`\n-- ${left.indexOf(release) + 1} of ${left.length}: ${output.text(release)} --`);
			}

			const fresh = (outcome?.output.total ?? 0) - (printed.get(release) ?? 0);
			printed.set(release, outcome?.output.total ?? 0);
			for (const line of fresh > 0 ? outcome!.output.lines.slice(-fresh) : []) {
				output.print(shown`helm | ${output.text(line)}`);
			}

			if (before !== state && !['running', 'waiting', 'skipped'].includes(state)) {
				output.print(shown`${output.text(release)} ${output.line(memberWords(member, plan.action))}`);
			}
		}
	};
};

/** Keeps a progress indicator visible, because Helm can be silent for minutes. */
const progressOf = (outcome: GroupOutcome): Step<never> | null => {
	const running = runningIn(outcome);
	if (running === null) {
		return null;
	}

	const {release, outcome: own} = running;
	const {watch} = own ?? {watch: null};
	return own?.phase === 'watch' && watch !== null
		? {
			kind: 'progress',
			what: `${release}: watching release records (seconds)`,
			done: watch.passed,
			total: watch.total,
		}
		: {
			kind: 'progress',
			what: `${release} ${memberWords(running, outcome.plan.action)}`,
			done: 0,
			total: null,
		};
};

/**
 * On Ctrl-C, asks whether to skip the remaining releases. The current release is allowed to finish.
 * Without a terminal, the answer is yes. A second Ctrl-C exits and leaves Helm running.
 */
const wantsStop = async ({ask, output, canAsk}: Context, release: string, ended: AbortSignal): Promise<boolean> => {
	const stopping = words('No further releases will be started.');
	if (!canAsk) {
		output.remark(stopping);
		return true;
	}

	output.remark(shown`${output.text(release)} is in progress. Once its records are backed up, it will finish regardless of your answer.`);
	const answer = await ask(words('Type stop to skip the remaining releases, or press Enter to continue. Ctrl-C again exits and leaves Helm running:'), ended);
	const isStop = answer?.trim() === 'stop';
	if (!ended.aborted) {
		output.remark(isStop ? stopping : words('Continuing.'));
	}

	return isStop;
};

/** Runs a group while printing progress and Helm output, and handles Ctrl-C. */
export const followGroup = async (context: Context, run: (stop: AbortSignal) => Steps<GroupOutcome>): Promise<Followed> => {
	const {output, format, signal} = context;
	const stop = new AbortController();
	const ended = new AbortController();
	const tell = teller(context);
	let last: GroupOutcome | null = null;
	const tapped = async function * (): Steps<GroupOutcome> {
		const steps = run(stop.signal);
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
				tell(last);
			}

			const waiting = progressOf(last);
			if (waiting !== null) {
				yield waiting;
			}
		}
	};

	const onAbort = async (): Promise<void> => {
		const running = runningIn(last);
		if (running === null || await wantsStop(context, running.release, ended.signal)) {
			stop.abort();
		}
	};

	const listener = (): void => {
		void onAbort();
	};

	signal.addEventListener('abort', listener);
	if (signal.aborted) {
		stop.abort();
	}

	const result = await output.drain(tapped());
	ended.abort();
	signal.removeEventListener('abort', listener);
	return {result, last};
};

import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {drainSteps, type TaskUpdate, neverAborted} from '../../shared/progress.ts';
import type {AppError} from '../../shared/result.ts';
import {getWatchSeconds} from '../plan/build.ts';
import {quoteTriageSuggestion} from '../plan/commands.ts';
import type {Plan} from '../plan/types.ts';
import {
	classifyLaterChanges,
	type ConcurrentWrite,
	type LaterChanges,
	type ObservedRecord,
} from './concurrent-writes.ts';
import type {BaseOutcome} from './helm-outcome.ts';
import {readCurrentRecordStates, toObservedRecord} from './verify.ts';

const recordPollIntervalSeconds = 5;

/** Whether a plan acts on a lock, and so ends with a watch. */
const needsLateWriteWatch = ({steps}: Plan): boolean => steps.some(({id}) => id === 'watch');

/**
 * Watches the records after an action on a lock, for `--watch-for` or one minute.
 *
 * A late write or an aborted signal ends the watch early. A new deploy does not, because the old client could still
 * write after it. `deploying` names the record of a deploy that had begun before the watch.
 *
 * @yields The outcome so far.
 */
export async function* watchForLateWrites<T extends BaseOutcome>(
	session: Session,
	checked: T,
	signal: AbortSignal,
	deploying: string | null = null,
): AsyncGenerator<TaskUpdate<T>, {readonly outcome: T; readonly late: readonly ConcurrentWrite[]}, void> {
	const {plan, after, concurrentWrites} = checked;
	if (!needsLateWriteWatch(plan)) {
		return {outcome: checked, late: []};
	}

	const total = getWatchSeconds(session);
	const initial = after?.revisions.map(({revision, record}) => toObservedRecord(record.object, revision));
	let baseline: readonly ObservedRecord[] | undefined = initial?.filter(({name}) => name !== deploying);
	let changes: LaterChanges = classifyLaterChanges(baseline ?? [], initial ?? []);
	let elapsedSeconds = 0;
	const buildOutcome = (skipped: boolean): T => ({
		...checked,
		phase: 'watch',
		watch: {passed: elapsedSeconds, total, skipped},
		concurrentWrites: [...concurrentWrites, ...changes.deploys, ...changes.late],
	});
	while (elapsedSeconds < total && changes.late.length === 0) {
		yield {kind: 'partial', value: buildOutcome(false)};
		const next = Math.min(elapsedSeconds + recordPollIntervalSeconds, total);
		await session.clock.sleep((next - elapsedSeconds) * 1000, signal);
		if (signal.aborted) {
			break;
		}

		elapsedSeconds = next;
		const currentRecords = await readCurrentRecordStates(session, plan, signal);
		if (currentRecords.ok) {
			baseline ??= currentRecords.value;
			changes = classifyLaterChanges(baseline, currentRecords.value);
		}
	}

	const outcome = buildOutcome(total === 0 || signal.aborted);
	// The final summary describes the release as it is now, even if the watch was interrupted.
	const latest =
		outcome.concurrentWrites.length > concurrentWrites.length
			? await drainSteps(loadHistoryOrEmpty(session, plan.release, neverAborted))
			: null;
	return {outcome: latest?.ok ? {...outcome, after: latest.value} : outcome, late: changes.late};
}

/** The error for an action that completed while another client was writing to the release. */
export const createLateWriteError = (
	plan: Plan,
	completed: string,
	lateWrites: readonly ConcurrentWrite[],
): AppError => ({
	code: 'action-failed',
	message:
		`${completed}, but another client is changing this release: ` +
		lateWrites.map(({what}) => what).join(' ') +
		(needsLateWriteWatch(plan) ? ' The client that held the lock may still be running.' : ''),
	hint: `Make sure that the other client has exited, then run ${quoteTriageSuggestion(plan)}.`,
});

/** The journal's one-line summary of a completed action: concurrent writes and a skipped watch. */
export const summarizeWatch = ({concurrentWrites, watch: watched}: BaseOutcome, {redactor}: Session): string | null => {
	const notes = [
		...concurrentWrites.map(({what}) => what),
		...(watched?.skipped ? [`the watch was skipped after ${watched.passed} s`] : []),
	];
	return notes.length === 0 ? null : redactor.text(notes.join(' '));
};

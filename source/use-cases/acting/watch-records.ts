import type {History} from '../../core/ledger/types.ts';
import type {RollbackOutcome, Stranger} from '../../core/plan/outcome.ts';
import {watchSeconds} from '../../core/plan/shared-steps.ts';
import {classifyChanges, type LaterChanges, type SeenRecord} from '../../core/plan/strangers.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {Problem} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Step} from '../../ports/step.ts';
import {loadHistoryOrNone} from '../load-history.ts';
import {drained} from '../progress.ts';
import {seeRecords} from './verify.ts';

const pollSeconds = 5;

/** The parts of an action's outcome that the watch reads and updates. */
type Watched = Pick<RollbackOutcome, 'after' | 'strangers' | 'watch'> & {readonly plan: Plan; readonly phase: string};

const recordsOf = ({revisions}: History): readonly SeenRecord[] => revisions.map(({revision, record: {object}}) => ({
	name: object.name,
	uid: object.uid,
	resourceVersion: object.resourceVersion,
	revision,
	status: object.labels['status'] ?? null,
}));

/** Whether a plan acts on a lock, and so ends with a watch. */
const hasWatch = ({steps}: Plan): boolean => steps.some(({id}) => id === 'watch');

/**
Watches the records after an action on a lock, for `--watch-for` or one minute.

A late write or an aborted signal ends the watch early. A new deploy does not, because the old client could still write after it. `deploying` names the record of a deploy that had begun before the watch.

@yields The outcome so far.
*/
export async function * watch<T extends Watched>(session: Session, checked: T, signal: AbortSignal, deploying: string | null = null): AsyncGenerator<Step<T>, {readonly outcome: T; readonly late: readonly Stranger[]}, void> {
	const {plan, after, strangers} = checked;
	if (!hasWatch(plan)) {
		return {outcome: checked, late: []};
	}

	const total = session.watchAfterAction ?? session.watchFor ?? watchSeconds;
	const initial = after === null ? null : recordsOf(after);
	let baseline: readonly SeenRecord[] | undefined = initial?.filter(({name}) => name !== deploying);
	let changes: LaterChanges = classifyChanges(baseline ?? [], initial ?? []);
	let passed = 0;
	const current = (skipped: boolean): T => ({...checked, phase: 'watch', watch: {passed, total, skipped}, strangers: [...strangers, ...changes.deploys, ...changes.late]});
	while (passed < total && changes.late.length === 0) {
		yield {kind: 'partial', value: current(false)};
		const next = Math.min(passed + pollSeconds, total);
		await session.clock.sleep((next - passed) * 1000, signal);
		if (signal.aborted) {
			break;
		}

		passed = next;
		const now = await seeRecords(session, plan, signal);
		if (now.ok) {
			baseline ??= now.value;
			changes = classifyChanges(baseline, now.value);
		}
	}

	const outcome = current(total === 0 || signal.aborted);
	// The final summary describes the release as it is now, even if the watch was interrupted.
	const latest = outcome.strangers.length > strangers.length ? await drained(loadHistoryOrNone(session, plan.release, new AbortController().signal)) : null;
	return {outcome: latest?.ok ? {...outcome, after: latest.value} : outcome, late: changes.late};
}

/** The error for an action that completed while another client was writing to the release. */
export const lateWriteProblem = (plan: Plan, completed: string, late: readonly Stranger[]): Problem => ({
	code: 'action-failed',
	message: `${completed}, but another client is changing this release: ${late.map(({what}) => what).join(' ')}${hasWatch(plan) ? ' The client that held the lock may still be running.' : ''}`,
	hint: `Make sure that the other client has exited, then run \`helm-triage triage ${plan.release.namespace ?? plan.cluster.namespace}/${plan.release.name}\`.`,
});

/** The journal's one-line summary of a completed action: concurrent writes and a skipped watch. */
export const summarizeWatch = ({strangers, watch: watched}: Watched, {redactor}: Session): string | null => {
	const notes = [...strangers.map(({what}) => what), ...watched?.skipped ? [`the watch was skipped after ${watched.passed} s`] : []];
	return notes.length === 0 ? null : redactor.text(notes.join(' '));
};

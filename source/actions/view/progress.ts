/** Describes a running action for both front ends. */
import {getLastRevision} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import {capitalize} from '../../shared/format.ts';
import {createProgressStep, type ProgressStep} from '../../shared/progress.ts';
import {formatDuration} from '../../shared/time.ts';
import type {ActionOutcome} from '../action.ts';
import {describeComparison} from '../execute/compare.ts';
import type {BaseOutcome} from '../execute/helm-outcome.ts';
import type {GroupOutcome, MemberOutcome} from '../group/types.ts';

export const isGroupOutcome = (outcome: ActionOutcome | GroupOutcome): outcome is GroupOutcome => 'members' in outcome;

export const findRunningMember = ({members}: GroupOutcome): MemberOutcome | undefined =>
	members.find(({state}) => state === 'running');

/** In these phases the changes are made, so stopping needs no confirmation. */
export const isWatching = ({phase}: ActionOutcome | GroupOutcome): boolean => phase === 'watch' || phase === 'observe';

/** What the action is waiting for. `what` follows the counts, as in "1/2 pods updated and ready". */
export function measureProgress({
	phase,
	pods = null,
	observing,
	watch,
}: Pick<BaseOutcome, 'phase' | 'pods' | 'observing' | 'watch'>): Omit<ProgressStep, 'kind'> | null {
	if (observing !== undefined) {
		const {uptime, reason} = observing;
		return uptime === undefined
			? createProgressStep(capitalize(reason))
			: {what: `seconds of uptime for ${uptime.workload}`, done: uptime.passed, total: uptime.total};
	}

	if (phase === 'watch' && watch !== null) {
		return {what: 'seconds without a late write', done: watch.passed, total: watch.total};
	}

	return pods === null || phase === 'done'
		? null
		: {what: 'pods updated and ready', done: pods.ready, total: pods.total};
}

/** Explains the watch that follows an action, and whether the user can already deploy. */
export function describeWatch(outcome: ActionOutcome): string {
	if (outcome.observing !== undefined) {
		return `The changes are applied. Watching the release for up to ${formatDuration(outcome.observing.limit)}.`;
	}

	const isUnlocked = outcome.after !== null && !isPending(getLastRevision(outcome.after)?.status ?? null);
	const summary = 'output' in outcome ? 'Helm has exited.' : 'The release records were updated.';
	return (
		`${summary} Watching for a late write by the old client.` +
		(isUnlocked ? ' The release is no longer locked; you can deploy now.' : '')
	);
}

/** Says first whether the action did what it planned. */
export const listResultSentences = ({comparison, facts}: BaseOutcome): readonly string[] =>
	comparison === undefined ? facts : [describeComparison(comparison), ...facts];

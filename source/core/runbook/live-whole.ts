import type {MatchScore} from '../drift/match-score.ts';
import {getLastRevision} from '../ledger/believed.ts';
import type {RolloutCompleteness} from '../ledger/lock-input.ts';
import type {History} from '../ledger/types.ts';
import {notRequested} from '../problem/known.ts';
import {getRemovedApisForRevision} from './gone-apis.ts';
import {getPendingOperation, getPostHookStatus} from './live-hooks.ts';
import type {Facts} from './types.ts';

type LiveStateFacts = Pick<Facts, 'drift' | 'health'> & Partial<Pick<Facts, 'apis'>>;

/** Returns null if the revision was not compared with live resources. */
export const getMatchScore = ({drift}: Pick<Facts, 'drift'>, revision: number | null): MatchScore | null => drift.known ? drift.value.scores.find(score => score.revision === revision) ?? null : null;

const formatMissingPermissionsSuffix = ({drift, health}: LiveStateFacts): string => {
	const verbs = [
		...[drift, health].map(fact => fact.known ? null : fact.verb ?? null),
		...(drift.known ? drift.value.report.unknown.map(({verb}) => verb) : []),
	].filter(verb => verb !== null);
	return verbs.length === 0 ? '' : ` (missing permissions: ${[...new Set(verbs)].join(', ')})`;
};

const createUnreadableResult = (revision: number | null, live: LiveStateFacts): RolloutCompleteness => ({
	whole: 'unknown',
	why: `Some live resources could not be read${formatMissingPermissionsSuffix(live)}. Ask someone with access whether revision ${revision} is fully applied and ready, then mark it deployed or roll back.`,
});

/**
 * Checks whether the latest revision is fully applied and ready and its hooks finished, as input to the lock verdict.
 * Returns null if live resources were not requested.
 *
 * Unreadable resources matter only if everything else is complete. A manifest with a removed API never counts as
 * complete: something else applied those resources, and marking it deployed would block the next upgrade.
 */
export const checkFullyApplied = (history: History, {drift, health, apis = notRequested}: LiveStateFacts): RolloutCompleteness | null => {
	const last = getLastRevision(history);
	if (last === null || (!drift.known && drift.why === 'not-asked')) {
		return null;
	}

	if (getRemovedApisForRevision({apis}, last.revision).length > 0) {
		return {whole: 'no', why: null};
	}

	const score = getMatchScore({drift}, last.revision);
	if (score === null || (score.whole !== 'no' && !health.known)) {
		return createUnreadableResult(last.revision, {drift, health});
	}

	if (score.whole === 'no') {
		return {whole: 'no', why: null};
	}

	const hooks = getPostHookStatus(history, last, health.known ? health.value.hooks : []);
	if (hooks === 'open') {
		return {whole: 'no', why: null};
	}

	return score.whole === 'yes' && hooks !== 'unknown'
		? {whole: 'yes', why: null}
		: (score.whole === 'yes'
			? {whole: 'unknown', why: `All resources of revision ${last.revision} are applied and ready, but its post-${getPendingOperation(last)} hooks were deleted or could not be read. Check manually whether they ran.`}
			: createUnreadableResult(last.revision, {drift, health}));
};

import type {MatchScore} from '../drift/match-score.ts';
import {lastRevision} from '../ledger/believed.ts';
import type {LiveWhole} from '../ledger/lock-input.ts';
import type {History} from '../ledger/types.ts';
import {notAsked} from '../problem/known.ts';
import {goneApis} from './gone-apis.ts';
import {operationOf, postHooksOf} from './live-hooks.ts';
import type {Facts} from './types.ts';

type Live = Pick<Facts, 'drift' | 'health'> & Partial<Pick<Facts, 'apis'>>;

/** Returns null if the revision was not compared with live resources. */
export const scoreOf = ({drift}: Pick<Facts, 'drift'>, revision: number | null): MatchScore | null => drift.known ? drift.value.scores.find(score => score.revision === revision) ?? null : null;

const missingRights = ({drift, health}: Live): string => {
	const verbs = [
		...[drift, health].map(fact => fact.known ? null : fact.verb ?? null),
		...(drift.known ? drift.value.report.unknown.map(({verb}) => verb) : []),
	].filter(verb => verb !== null);
	return verbs.length === 0 ? '' : ` (missing permissions: ${[...new Set(verbs)].join(', ')})`;
};

const unread = (revision: number | null, live: Live): LiveWhole => ({
	whole: 'unknown',
	why: `Some live resources could not be read${missingRights(live)}. Ask someone with access whether revision ${revision} is fully applied and ready, then mark it deployed or roll back.`,
});

/**
 * Checks whether the latest revision is fully applied and ready and its hooks finished, as input to the lock verdict.
 * Returns null if live resources were not requested.
 *
 * Unreadable resources matter only if everything else is complete. A manifest with a removed API never counts as
 * complete: something else applied those resources, and marking it deployed would block the next upgrade.
 */
export const liveWhole = (history: History, {drift, health, apis = notAsked}: Live): LiveWhole | null => {
	const last = lastRevision(history);
	if (last === null || (!drift.known && drift.why === 'not-asked')) {
		return null;
	}

	if (goneApis({apis}, last.revision).length > 0) {
		return {whole: 'no', why: null};
	}

	const score = scoreOf({drift}, last.revision);
	if (score === null || (score.whole !== 'no' && !health.known)) {
		return unread(last.revision, {drift, health});
	}

	if (score.whole === 'no') {
		return {whole: 'no', why: null};
	}

	const hooks = postHooksOf(history, last, health.known ? health.value.hooks : []);
	if (hooks === 'open') {
		return {whole: 'no', why: null};
	}

	return score.whole === 'yes' && hooks !== 'unknown'
		? {whole: 'yes', why: null}
		: (score.whole === 'yes'
			? {whole: 'unknown', why: `All resources of revision ${last.revision} are applied and ready, but its post-${operationOf(last)} hooks were deleted or could not be read. Check manually whether they ran.`}
			: unread(last.revision, {drift, health}));
};

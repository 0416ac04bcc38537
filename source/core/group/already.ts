import {getGroupSupport} from '../../actions/registry.ts';
import {getLastRevision} from '../ledger/believed.ts';
import {parseDescription} from '../ledger/description.ts';
import type {History} from '../ledger/types.ts';
import {getRollbackTarget} from '../runbook/rollback-target.ts';
import type {PreviousGroupMember, PreviousGroupRun} from './past-run.ts';
import type {GroupAction} from './types.ts';

/** Returns a reason to skip the rollback if the latest revision is deployed and is the target or a rollback to it. */
export const getRollbackSkipReason = (history: History, to: number): string | null => {
	const last = getLastRevision(history);
	if (last?.status !== 'deployed') {
		return null;
	}

	if (last.revision === to) {
		return `revision ${to} is already the latest and is deployed`;
	}

	return getRollbackTarget(last) === to ? `revision ${last.revision ?? 'unknown'} is already a deployed rollback to revision ${to}` : null;
};

/** Checks whether the latest revision is a failed or interrupted rollback started by the previous run. */
const isFailedRollbackFromPreviousRun = (history: History, {from, to}: PreviousGroupMember): boolean => {
	const last = getLastRevision(history);
	return last !== null && from !== null && last.revision === from + 1
		&& (last.status === 'failed' || last.status === 'pending-rollback')
		&& (getRollbackTarget(last) === to || ['rollback-failed', 'release-failed'].includes(parseDescription(last.description).kind));
};

/**
 * Returns the rollback target chosen by the previous run, or null if someone else has changed the release since.
 * Reusing it prevents a second run from rolling back further than intended.
 */
export const getPreviousRollbackTarget = (history: History, previous: PreviousGroupMember): number | null => {
	const {from, to} = previous;
	if (to === null) {
		return null;
	}

	const isStillValid = getRollbackSkipReason(history, to) !== null || getLastRevision(history)?.revision === from || isFailedRollbackFromPreviousRun(history, previous);
	return isStillValid ? to : null;
};

/** `history` is null if the release has no records. `to` is the revision that the user requested, if any. */
type GroupReleaseState = {readonly release: string; readonly history: History | null; readonly to: number | null};

/**
 * A previous run still applies if it is incomplete, or if nothing has changed since and no other revision is requested.
 * The second case makes repeating a completed group a no-op instead of another rollback.
 */
export const isPreviousRunApplicable = ({complete, members}: PreviousGroupRun, releases: readonly GroupReleaseState[], action: GroupAction): boolean => !complete || getGroupSupport(action).removesRelease === true || releases.every(({release, history, to: requested}) => {
	const to = members.get(release)?.to ?? null;
	return history !== null && to !== null && (requested === null || requested === to) && getRollbackSkipReason(history, to) !== null;
});

/**
 * Returns a reason to skip the uninstall if the records are gone or the previous run uninstalled the release and kept
 * its history.
 */
export const getUninstallSkipReason = (history: History | null, {ended}: PreviousGroupMember, startedAt: string): string | null => {
	if (history === null) {
		return `its release records are gone; it was part of the uninstall started at ${startedAt}`;
	}

	const last = getLastRevision(history);
	return ended === 'succeeded' && last?.status === 'uninstalled' ? `the run started at ${startedAt} uninstalled it and kept its history` : null;
};

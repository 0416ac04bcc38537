import {getGroupSupport} from '../../actions/registry.ts';
import {lastRevision} from '../ledger/believed.ts';
import {describeText} from '../ledger/description.ts';
import type {History} from '../ledger/types.ts';
import {rollbackTarget} from '../runbook/rollback-target.ts';
import type {PastMember, PastRun} from './past-run.ts';
import type {GroupAction} from './types.ts';

/** Returns a reason to skip the rollback if the latest revision is deployed and is the target or a rollback to it. */
export const alreadyAt = (history: History, to: number): string | null => {
	const last = lastRevision(history);
	if (last?.status !== 'deployed') {
		return null;
	}

	if (last.revision === to) {
		return `revision ${to} is already the latest and is deployed`;
	}

	return rollbackTarget(last) === to ? `revision ${last.revision ?? 'unknown'} is already a deployed rollback to revision ${to}` : null;
};

/** Checks whether the latest revision is a failed or interrupted rollback started by the previous run. */
const isOwnFailure = (history: History, {from, to}: PastMember): boolean => {
	const last = lastRevision(history);
	return last !== null && from !== null && last.revision === from + 1
		&& (last.status === 'failed' || last.status === 'pending-rollback')
		&& (rollbackTarget(last) === to || ['rollback-failed', 'release-failed'].includes(describeText(last.description).kind));
};

/**
 * Returns the rollback target chosen by the previous run, or null if someone else has changed the release since.
 * Reusing it prevents a second run from rolling back further than intended.
 */
export const chosenBefore = (history: History, past: PastMember): number | null => {
	const {from, to} = past;
	if (to === null) {
		return null;
	}

	const stands = alreadyAt(history, to) !== null || lastRevision(history)?.revision === from || isOwnFailure(history, past);
	return stands ? to : null;
};

/** `history` is null if the release has no records. `to` is the revision that the user requested, if any. */
type Standing = {readonly release: string; readonly history: History | null; readonly to: number | null};

/**
 * A previous run still applies if it is incomplete, or if nothing has changed since and no other revision is requested.
 * The second case makes repeating a completed group a no-op instead of another rollback.
 */
export const stillCounts = ({complete, members}: PastRun, standing: readonly Standing[], action: GroupAction): boolean => !complete || getGroupSupport(action).removesRelease === true || standing.every(({release, history, to: named}) => {
	const to = members.get(release)?.to ?? null;
	return history !== null && to !== null && (named === null || named === to) && alreadyAt(history, to) !== null;
});

/**
 * Returns a reason to skip the uninstall if the records are gone or the previous run uninstalled the release and kept
 * its history.
 */
export const alreadyGone = (history: History | null, {ended}: PastMember, began: string): string | null => {
	if (history === null) {
		return `its release records are gone; it was part of the uninstall started at ${began}`;
	}

	const last = lastRevision(history);
	return ended === 'succeeded' && last?.status === 'uninstalled' ? `the run started at ${began} uninstalled it and kept its history` : null;
};

import {filterJournalEntries, type JournalScope} from '../../audit/entries.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import {formatActionScope, parseActionScope} from '../../audit/scope.ts';
import {parseReleaseAddress} from '../../release/address.ts';
import {getLastRevision, getRollbackTarget} from '../../release/history/revisions.ts';
import {parseDescription} from '../../release/history/status.ts';
import type {History} from '../../release/history/types.ts';
import {getGroupSupport} from '../registry.ts';
import type {GroupMember} from './types.ts';

/** One release of a previous group run, as recorded in the journal. */
export type PreviousGroupMember = {
	readonly from: number | null;
	/** The target revision. Null for an uninstall. */
	readonly to: number | null;
	/** The journal result. Null if the run was interrupted before this release finished. */
	readonly ended: string | null;
};

export type PreviousGroupRun = {
	/** The start time, in RFC 3339. */
	readonly began: string;
	/** Keyed by `NAMESPACE/NAME`. */
	readonly members: ReadonlyMap<string, PreviousGroupMember>;
	/** True if every release succeeded or was skipped. */
	readonly complete: boolean;
};

export const getGroupJournalAction = (action: string): string => `group-${action}`;

/**
 * Formats a member's revisions and position as `from 4 to 3; 1 of 5`. `findPreviousGroupRun` parses this from stored
 * journals, so the format must not change.
 */
export const formatMemberJournalReason = (
	{from, to, release}: Pick<GroupMember, 'from' | 'to' | 'release'>,
	{members}: {readonly members: ReadonlyArray<Pick<GroupMember, 'release'>>},
): string =>
	`${formatActionScope({from, to, acknowledged: []})}; ${members.findIndex(member => member.release === release) + 1} of ${members.length}`;

const memberJournalReasonPattern = /^from (?:\d{1,10}|unknown)(?: to \d{1,10})?; \d+ of \d+/u;

type MemberAttempt = {readonly entry: JournalEntry; readonly member: PreviousGroupMember};

/** Finds the most recent entry in which a release was started or skipped as part of a group. */
const findLastMemberAttempt = (entries: readonly JournalEntry[], action: string): MemberAttempt | null => {
	const actionEntries = entries.filter(entry => entry.action === action && entry.step === null);
	const index = actionEntries.findLastIndex(({result}) => result === 'started' || result === 'skipped');
	const entry = actionEntries[index];
	if (entry === undefined) {
		return null;
	}

	const isMemberReason = memberJournalReasonPattern.test(entry.reason ?? '');
	const {from = null, to = null} = (isMemberReason ? parseActionScope(entry.reason) : null) ?? {};
	const end =
		entry.result === 'skipped' ? entry : actionEntries.slice(index + 1).find(({digest}) => digest === entry.digest);
	return {entry, member: {from, to, ended: end?.result ?? null}};
};

const completedJournalResults: ReadonlySet<string | null> = new Set(['succeeded', 'skipped']);

type GroupRunQuery = {
	readonly action: string;
	readonly releases: readonly string[];
	/** Dependents that no longer exist, possibly because the previous run uninstalled them. */
	readonly absent: readonly string[];
};

/**
 * Finds the most recent run of exactly these releases, or returns null. The journal covers all clusters, so entries are
 * filtered by context and server.
 */
export const findPreviousGroupRun = (
	entries: readonly JournalEntry[],
	{action, releases, absent}: GroupRunQuery,
	{context, server}: Pick<JournalScope, 'context' | 'server'>,
): PreviousGroupRun | null => {
	const actionName = getGroupJournalAction(action);
	const findAttempt = (release: string): MemberAttempt | null =>
		findLastMemberAttempt(
			filterJournalEntries(entries, {context, server, ...parseReleaseAddress(release)}),
			actionName,
		);
	const first = findAttempt(releases[0]!);
	if (first === null) {
		return null;
	}

	const {digest, time} = first.entry;
	const releasesInRun = new Set(
		entries.filter(entry => entry.action === actionName && entry.digest === digest).map(({release}) => release),
	);
	const expectedReleases = [...releases, ...absent.filter(release => releasesInRun.has(release))];
	const attempts = expectedReleases.map(release => [release, findAttempt(release)] as const);
	if (
		releasesInRun.size !== expectedReleases.length ||
		attempts.some(([, found]) => found?.entry.digest !== digest)
	) {
		return null;
	}

	const members = new Map(attempts.map(([release, found]) => [release, found!.member]));
	return {began: time, members, complete: members.values().every(({ended}) => completedJournalResults.has(ended))};
};

/** Returns a reason to skip the rollback if the latest revision is deployed and is the target or a rollback to it. */
export const getRollbackSkipReason = (history: History, to: number): string | null => {
	const last = getLastRevision(history);
	if (last?.status !== 'deployed') {
		return null;
	}

	if (last.revision === to) {
		return `revision ${to} is already the latest and is deployed`;
	}

	return getRollbackTarget(last) === to
		? `revision ${last.revision ?? 'unknown'} is already a deployed rollback to revision ${to}`
		: null;
};

/** Checks whether the latest revision is a failed or interrupted rollback started by the previous run. */
const isFailedRollbackFromPreviousRun = (history: History, {from, to}: PreviousGroupMember): boolean => {
	const last = getLastRevision(history);
	return (
		last !== null &&
		from !== null &&
		last.revision === from + 1 &&
		(last.status === 'failed' || last.status === 'pending-rollback') &&
		(getRollbackTarget(last) === to ||
			['rollback-failed', 'release-failed'].includes(parseDescription(last.description).kind))
	);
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

	const isStillValid =
		getRollbackSkipReason(history, to) !== null ||
		getLastRevision(history)?.revision === from ||
		isFailedRollbackFromPreviousRun(history, previous);
	return isStillValid ? to : null;
};

/** `history` is null if the release has no records. `to` is the revision that the user requested, if any. */
type GroupReleaseState = {readonly release: string; readonly history: History | null; readonly to: number | null};

/**
 * A previous run still applies if it is incomplete, or if nothing has changed since and no other revision is requested.
 * The second case makes repeating a completed group a no-op instead of another rollback.
 */
export const isPreviousRunApplicable = (
	{complete, members}: PreviousGroupRun,
	releases: readonly GroupReleaseState[],
	action: string,
): boolean =>
	!complete ||
	getGroupSupport(action).removesRelease === true ||
	releases.every(({release, history, to: requested}) => {
		const to = members.get(release)?.to ?? null;
		return (
			history !== null &&
			to !== null &&
			(requested === null || requested === to) &&
			getRollbackSkipReason(history, to) !== null
		);
	});

/**
 * Returns a reason to skip the uninstall if the records are gone or the previous run uninstalled the release and kept
 * its history.
 */
export const getUninstallSkipReason = (
	history: History | null,
	{ended}: PreviousGroupMember,
	startedAt: string,
): string | null => {
	if (history === null) {
		return `its release records are gone; it was part of the uninstall started at ${startedAt}`;
	}

	const last = getLastRevision(history);
	return ended === 'succeeded' && last?.status === 'uninstalled'
		? `the run started at ${startedAt} uninstalled it and kept its history`
		: null;
};

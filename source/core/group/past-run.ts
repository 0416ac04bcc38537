import type {JournalEntry} from '../journal/journal-text.ts';
import {filterJournalEntries, type JournalScope} from '../report/own-entries.ts';
import type {GroupAction, GroupMember} from './types.ts';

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

export const getGroupJournalAction = (action: GroupAction): string => `group-${action}`;

/**
 * Formats a member's revisions and position as `from 4 to 3; 1 of 5`. `findPreviousGroupRun` parses this from stored
 * journals, so the format must not change.
 */
export const formatMemberJournalReason = ({from, to, release}: Pick<GroupMember, 'from' | 'to' | 'release'>, {members}: {readonly members: ReadonlyArray<Pick<GroupMember, 'release'>>}): string => [
	`from ${from ?? 'unknown'}${to === null ? '' : ` to ${to}`}`,
	`${members.findIndex(member => member.release === release) + 1} of ${members.length}`,
].join('; ');

const memberJournalReasonPattern = /^from (?:(?<from>\d{1,10})|unknown)(?: to (?<to>\d{1,10}))?; \d+ of \d+/v;

const parseOptionalNumber = (text: string | undefined): number | null => text === undefined ? null : Number(text);

type MemberAttempt = {readonly entry: JournalEntry; readonly member: PreviousGroupMember};

/** Finds the most recent entry in which a release was started or skipped as part of a group. */
const findLastMemberAttempt = (entries: readonly JournalEntry[], action: string): MemberAttempt | null => {
	const actionEntries = entries.filter(entry => entry.action === action && entry.step === null);
	const index = actionEntries.findLastIndex(({result}) => result === 'started' || result === 'skipped');
	const entry = actionEntries[index];
	if (entry === undefined) {
		return null;
	}

	const revisions = memberJournalReasonPattern.exec(entry.reason ?? '')?.groups ?? {};
	const end = entry.result === 'skipped' ? entry : actionEntries.slice(index + 1).find(({digest}) => digest === entry.digest);
	return {entry, member: {from: parseOptionalNumber(revisions['from']), to: parseOptionalNumber(revisions['to']), ended: end?.result ?? null}};
};

const completedJournalResults: ReadonlySet<string | null> = new Set(['succeeded', 'skipped']);

type GroupRunQuery = {
	readonly action: GroupAction;
	readonly releases: readonly string[];
	/** Dependents that no longer exist, possibly because the previous run uninstalled them. */
	readonly absent: readonly string[];
};

const splitQualifiedReleaseName = (release: string): {readonly namespace: string; readonly name: string} => {
	const slash = release.indexOf('/');
	return {namespace: release.slice(0, slash), name: release.slice(slash + 1)};
};

/**
 * Finds the most recent run of exactly these releases, or returns null. The journal covers all clusters, so entries are
 * filtered by context and server.
 */
export const findPreviousGroupRun = (entries: readonly JournalEntry[], {action, releases, absent}: GroupRunQuery, {context, server}: Pick<JournalScope, 'context' | 'server'>): PreviousGroupRun | null => {
	const actionName = getGroupJournalAction(action);
	const findAttempt = (release: string): MemberAttempt | null => findLastMemberAttempt(filterJournalEntries(entries, {context, server, ...splitQualifiedReleaseName(release)}), actionName);
	const first = findAttempt(releases[0]!);
	if (first === null) {
		return null;
	}

	const {digest, time} = first.entry;
	const releasesInRun = new Set(entries.filter(entry => entry.action === actionName && entry.digest === digest).map(({release}) => release));
	const expectedReleases = [...releases, ...absent.filter(release => releasesInRun.has(release))];
	const attempts = expectedReleases.map(release => [release, findAttempt(release)] as const);
	if (releasesInRun.size !== expectedReleases.length || attempts.some(([, found]) => found?.entry.digest !== digest)) {
		return null;
	}

	const members = new Map(attempts.map(([release, found]) => [release, found!.member]));
	return {began: time, members, complete: members.values().every(({ended}) => completedJournalResults.has(ended))};
};

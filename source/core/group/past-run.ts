import type {JournalEntry} from '../journal/journal-text.ts';
import {entriesOf, type JournalScope} from '../report/own-entries.ts';
import type {GroupAction, GroupMember} from './types.ts';

/** One release of a previous group run, as recorded in the journal. */
export type PastMember = {
	readonly from: number | null;
	/** The target revision. Null for an uninstall. */
	readonly to: number | null;
	/** The journal result. Null if the run was interrupted before this release finished. */
	readonly ended: string | null;
};

export type PastRun = {
	/** The start time, in RFC 3339. */
	readonly began: string;
	/** Keyed by `NAMESPACE/NAME`. */
	readonly members: ReadonlyMap<string, PastMember>;
	/** True if every release succeeded or was skipped. */
	readonly complete: boolean;
};

export const journalAction = (action: GroupAction): string => `group-${action}`;

/**
 * Formats a member's revisions and position as `from 4 to 3; 1 of 5`. `findPreviousGroupRun` parses this from stored
 * journals, so the format must not change.
 */
export const journalWords = ({from, to, release}: Pick<GroupMember, 'from' | 'to' | 'release'>, {members}: {readonly members: ReadonlyArray<Pick<GroupMember, 'release'>>}): string => [
	`from ${from ?? 'unknown'}${to === null ? '' : ` to ${to}`}`,
	`${members.findIndex(member => member.release === release) + 1} of ${members.length}`,
].join('; ');

const wordsOf = /^from (?:(?<from>\d{1,10})|unknown)(?: to (?<to>\d{1,10}))?; \d+ of \d+/v;

const numberOf = (text: string | undefined): number | null => text === undefined ? null : Number(text);

type Begun = {readonly entry: JournalEntry; readonly member: PastMember};

/** Finds the most recent entry in which a release was started or skipped as part of a group. */
const lastOf = (entries: readonly JournalEntry[], action: string): Begun | null => {
	const own = entries.filter(entry => entry.action === action && entry.step === null);
	const index = own.findLastIndex(({result}) => result === 'started' || result === 'skipped');
	const entry = own[index];
	if (entry === undefined) {
		return null;
	}

	const said = wordsOf.exec(entry.reason ?? '')?.groups ?? {};
	const end = entry.result === 'skipped' ? entry : own.slice(index + 1).find(({digest}) => digest === entry.digest);
	return {entry, member: {from: numberOf(said['from']), to: numberOf(said['to']), ended: end?.result ?? null}};
};

const completing: ReadonlySet<string | null> = new Set(['succeeded', 'skipped']);

type Wanted = {
	readonly action: GroupAction;
	readonly releases: readonly string[];
	/** Dependents that no longer exist, possibly because the previous run uninstalled them. */
	readonly absent: readonly string[];
};

const splitName = (release: string): {readonly namespace: string; readonly name: string} => {
	const slash = release.indexOf('/');
	return {namespace: release.slice(0, slash), name: release.slice(slash + 1)};
};

/**
 * Finds the most recent run of exactly these releases, or returns null. The journal covers all clusters, so entries are
 * filtered by context and server.
 */
export const lastRunOf = (entries: readonly JournalEntry[], {action, releases, absent}: Wanted, {context, server}: Pick<JournalScope, 'context' | 'server'>): PastRun | null => {
	const word = journalAction(action);
	const begunOf = (release: string): Begun | null => lastOf(entriesOf(entries, {context, server, ...splitName(release)}), word);
	const first = begunOf(releases[0]!);
	if (first === null) {
		return null;
	}

	const {digest, time} = first.entry;
	const all = new Set(entries.filter(entry => entry.action === word && entry.digest === digest).map(({release}) => release));
	const wanted = [...releases, ...absent.filter(release => all.has(release))];
	const begun = wanted.map(release => [release, begunOf(release)] as const);
	if (all.size !== wanted.length || begun.some(([, found]) => found?.entry.digest !== digest)) {
		return null;
	}

	const members = new Map(begun.map(([release, found]) => [release, found!.member]));
	return {began: time, members, complete: members.values().every(({ended}) => completing.has(ended))};
};

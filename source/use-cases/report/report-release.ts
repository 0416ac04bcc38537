import {readHistory} from '../../core/ledger/read-history.ts';
import type {History} from '../../core/ledger/types.ts';
import {readSaved} from '../../core/plan/undo/saved-records.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import {actsOf, type Act} from '../../core/report/acts.ts';
import {commandsOf, isMutation, leftToDo, reportedRevisions, type Report, type ReportedAct} from '../../core/report/report.ts';
import {readSeen, seenFile, seenOf, type Seen} from '../../core/report/seen.ts';
import {triage} from '../../core/runbook/triage.ts';
import {utc} from '../../core/text/times.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {decodeSaved} from '../decode-saved.ts';
import type {ReleaseQuery} from '../find-release.ts';
import {doing, inside} from '../progress.ts';
import {readOwnEntries} from '../read-own-entries.ts';
import {nothingRecorded, readFacts} from '../triage-release.ts';

/** Older actions are only counted. */
const newestActs = 10;

/** The state reported for a release that exists only in the journal and backups. */
const notInstalled: Omit<Seen, 'time'> = {
	verdict: 'none',
	findings: [],
	recommended: null,
	target: {revision: null, why: 'the release is not installed', passedOver: []},
};

/** Reads the diagnosis and history saved in an action's backup, and registers their secrets with the redactor. */
const readBefore = async (session: Session, history: History, {backupId}: Act): Promise<Pick<ReportedAct, 'seen' | 'before'>> => {
	const read = backupId === null ? null : await session.files.readBackup(backupId);
	if (backupId === null || read?.ok !== true) {
		return {seen: null, before: null};
	}

	const saved = readSaved(backupId, read.value);
	return {
		seen: readSeen(read.value.find(({name}) => name === seenFile)?.content ?? ''),
		before: saved.ok ? reportedRevisions(readHistory(history.release, decodeSaved(session, saved.value))) : null,
	};
};

/**
 * Builds an incident report from the current release, the local journal and backups. It covers the diagnosis before
 * each action, the commands run, the history before and after, and follow-up work.
 */
export async function * reportRelease(session: Session, query: ReleaseQuery, signal: AbortSignal): Steps<Report> {
	const read = yield * inside(readFacts(session, {...query, live: true}, signal));
	if (!read.ok && read.problem.code !== 'not-found') {
		return read;
	}

	const {history} = read.ok ? read.value : nothingRecorded(session, query);
	const entries = await readOwnEntries(session, history.release);
	if (!entries.ok) {
		return entries;
	}

	const all = actsOf(entries.value).filter(act => isMutation(act));
	if (!read.ok && all.length === 0) {
		return read;
	}

	const acts: ReportedAct[] = [];
	for (const act of all.slice(-newestActs)) {
		yield doing('reading backups');
		acts.push({...act, commands: commandsOf(act), ...await readBefore(session, history, act)});
	}

	if (signal.aborted) {
		return fail('interrupted', 'The report was interrupted.');
	}

	const time = utc(session.clock.now());
	const now = read.ok ? seenOf(triage(read.value.facts), time) : {...notInstalled, time};
	return ok({
		release: history.release,
		cluster: {context: session.place.context, server: session.place.server},
		acts,
		older: all.length - acts.length,
		now,
		after: reportedRevisions(history),
		left: leftToDo(now, read.ok ? read.value.facts.owners : [], acts),
	});
}

import {diagnoseFacts} from '../actions/diagnose.ts';
import {
	diagnosisFileName,
	parseSavedDiagnosis,
	toSavedDiagnosis,
	type SavedDiagnosis,
} from '../actions/plan/saved-plan.ts';
import {buildAuditEntries, isMutation, type AuditEntry} from '../audit/entries.ts';
import {buildHistory} from '../release/history/build.ts';
import type {History} from '../release/history/types.ts';
import {parseBackup} from '../session/backups.ts';
import {createCachedSession} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {decodeBackupRecords, readReleaseJournal} from '../session/journal.ts';
import type {Session} from '../session/types.ts';
import {createProgressStep, forwardProgress, type AsyncTask, type ProgressStep} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {formatUtcTime} from '../shared/time.ts';
import {collectReleaseFacts, createEmptyHistory, type TriagedRelease, triageRelease} from '../triage/pipeline.ts';
import {
	listExecutedCommands,
	listFollowUpTasks,
	toReportedRevisions,
	type IncidentReport,
	type ReportedAction,
} from './report.ts';
import {compareStates, listPreventionTasks, summarizeIncident} from './summary.ts';
import {listReportedEvents} from './timeline.ts';

/** Older actions are only counted. */
const maxReportedActions = 10;

/** The state reported for a release that exists only in the journal and backups. */
const notInstalledDiagnosis: Omit<SavedDiagnosis, 'time'> = {
	verdict: 'none',
	findings: [],
	recommended: null,
	target: {revision: null, why: 'the release is not installed', passedOver: []},
};

/** Reads the diagnosis and history saved in an action's backup, and registers their secrets with the redactor. */
const readStateBeforeAction = async (
	session: Session,
	history: History,
	{backupId}: AuditEntry,
): Promise<Pick<ReportedAction, 'seen' | 'before'>> => {
	const read = backupId === null ? null : await session.files.readBackup(backupId);
	if (backupId === null || read?.ok !== true) {
		return {seen: null, before: null};
	}

	const saved = parseBackup(backupId, read.value);
	return {
		seen: parseSavedDiagnosis(read.value.find(({name}) => name === diagnosisFileName)?.content ?? ''),
		before: saved.ok
			? toReportedRevisions(buildHistory(history.release, decodeBackupRecords(session, saved.value)))
			: null,
	};
};

async function* readEarlierState(
	session: Session,
	earlier: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<TriagedRelease>, void> {
	const [before, after] = await Promise.all(
		[earlier, session].map(async ({cluster}) => {
			const identity = await cluster?.identity(signal);
			return identity?.ok ? identity.value.uid : null;
		}),
	);
	if (before !== null && after !== null && before !== after) {
		return fail(
			'usage',
			`The snapshot to compare is from another cluster (context ${earlier.location.context ?? 'unknown'}).`,
			'Select that cluster with --context.',
		);
	}

	session.redactor.sync.apply(earlier.redactor.sync.take());
	const read = yield* forwardProgress(
		triageRelease({...earlier, redactor: session.redactor}, {...query, live: true}, signal),
	);
	return read.ok
		? read
		: fail(read.problem.code, `Cannot compare with the snapshot: ${read.problem.message}`, read.problem.hint);
}

/**
 * Builds an incident report from the current release, the local journal and backups. It covers the diagnosis before
 * each action, the commands run, the history before and after, and follow-up work.
 */
export async function* createReleaseReport(
	session: Session,
	{earlier: earlierSession, ...query}: ReleaseQuery & {readonly earlier?: Session | undefined},
	signal: AbortSignal,
): AsyncTask<IncidentReport> {
	const cachedSession = createCachedSession(session);
	const read = yield* forwardProgress(collectReleaseFacts(session, {...query, live: true}, signal, cachedSession));
	if (!read.ok && read.problem.code !== 'not-found') {
		return read;
	}

	const {history} = read.ok ? read.value : createEmptyHistory(session, query);
	const entries = await readReleaseJournal(session, history.release);
	if (!entries.ok) {
		return entries;
	}

	const mutations = buildAuditEntries(entries.value).filter(entry => isMutation(entry));
	if (!read.ok && mutations.length === 0 && earlierSession === undefined) {
		return read;
	}

	const earlier =
		earlierSession === undefined
			? ok(null)
			: yield* readEarlierState(session, earlierSession, history.release, signal);
	if (!earlier.ok) {
		return earlier;
	}

	const actions: ReportedAction[] = [];
	for (const entry of mutations.slice(-maxReportedActions)) {
		yield createProgressStep('reading backups');
		actions.push({
			...entry,
			commands: listExecutedCommands(entry),
			...(await readStateBeforeAction(session, history, entry)),
		});
	}

	if (signal.aborted) {
		return fail('interrupted', 'The report was interrupted.');
	}

	const time = formatUtcTime(session.location.snapshotTime ?? session.clock.now());
	const diagnosis = read.ok ? yield* forwardProgress(diagnoseFacts(cachedSession, read.value, signal)) : null;
	if (diagnosis?.ok === false) {
		return diagnosis;
	}

	const current = read.ok && diagnosis !== null ? {...read.value, triage: diagnosis.value} : null;
	const currentDiagnosis =
		current === null ? {...notInstalledDiagnosis, time} : toSavedDiagnosis(current.triage, time);
	const incident = {current, earlier: earlier.value, now: currentDiagnosis, actions};
	const summary = summarizeIncident(incident);
	const triage = current?.triage ?? null;
	return ok({
		release: history.release,
		cluster: {context: session.location.context, server: session.location.server},
		acts: actions,
		older: mutations.length - actions.length,
		now: currentDiagnosis,
		after: toReportedRevisions(history),
		left: [
			...listFollowUpTasks(currentDiagnosis, read.ok ? read.value.facts.owners : [], actions),
			...listPreventionTasks(summary, actions, triage),
		],
		summary,
		timeline: listReportedEvents(incident),
		current: triage,
		earlier: earlier.value?.triage ?? null,
		comparison: earlier.value === null ? null : compareStates(earlier.value, current),
	});
}

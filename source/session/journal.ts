import {
	buildAuditEntries,
	extractHelmError,
	filterJournalEntries,
	isHelmStartEntry,
	type AuditEntry,
} from '../audit/entries.ts';
import type {JournalEntry} from '../audit/journal-format.ts';
import type {HelmLog} from '../audit/types.ts';
import {getDeployedRevision, getLastRevision} from '../release/history/revisions.ts';
import {isPending} from '../release/history/status.ts';
import type {History, ReleaseRecord, ReleaseReference} from '../release/history/types.ts';
import {drainSteps} from '../shared/progress.ts';
import {ok, type Result} from '../shared/result.ts';
import {parseBackup, type Backup} from './backups.ts';
import {decodeAndLearn, loadHistoryOrEmpty} from './load-history.ts';
import type {Session} from './types.ts';

export const describeCurrentReleaseState = (history: History): readonly string[] => {
	const last = getLastRevision(history);
	if (last === null) {
		return ['Helm no longer finds any record of this release.'];
	}

	const deployed = getDeployedRevision(history);
	return [
		isPending(last.status)
			? `Revision ${last.revision} (${last.status}) is now the latest and locks the release against upgrades.`
			: `Revision ${last.revision} (${last.status ?? 'no status'}) is now the latest.`,
		...(last.status === 'deployed'
			? []
			: [deployed === null ? 'No revision is deployed.' : `Revision ${deployed.revision} is deployed.`]),
	];
};

/** Decodes the release records in a backup and registers their secrets with the redactor. */
export const decodeBackupRecords = (
	session: Pick<Session, 'redactor' | 'maxDecodedBytes'>,
	{records}: Backup,
): readonly ReleaseRecord[] =>
	records.map(record => ({object: record.object, decoded: decodeAndLearn(session, record)}));

type ReleaseName = Pick<ReleaseReference, 'namespace' | 'name'>;

/** The exit code was lost with Helm's parent, so the outcome comes from what Helm printed. */
const inferOutcomeFromHelmLog = (
	{steps}: AuditEntry,
	{file, output}: HelmLog,
): {readonly result: string; readonly reason: string} => {
	const success = /^(?:Rollback was a success.*|release ".+" uninstalled|STATUS: deployed)$/mu.exec(output)?.[0];
	if (success !== undefined) {
		return steps.some(({step, result}) => step === 'check' && result === 'failed')
			? {result: 'failed', reason: 'Helm reported success, but the check of the release afterwards failed.'}
			: {result: 'succeeded', reason: `Helm reported: ${success}`};
	}

	if (/^(?:Error|panic): /mu.test(output)) {
		return {result: 'failed', reason: `Helm failed: ${extractHelmError(output) ?? 'no message'}`};
	}

	return {
		result: 'interrupted',
		reason:
			file === null
				? 'No Helm log was found. Helm never started, or its log was deleted.'
				: 'Helm printed no result. It may have been killed.',
	};
};

/** Builds the entries that close the last Helm run, if helm-triage died before it could write them. */
const recoverLostRun = async (
	session: Session,
	release: ReleaseName,
	entries: readonly JournalEntry[],
): Promise<Result<readonly JournalEntry[]>> => {
	const {files, redactor, clock} = session;
	const start = entries.findLast(entry => isHelmStartEntry(entry));
	const auditEntry = buildAuditEntries(entries).findLast(({digest}) => digest === start?.digest);
	if (start === undefined || auditEntry?.ended !== null || session.backend !== 'cluster') {
		return ok([]);
	}

	// After an uninstall, the backup is the only source of the secrets to redact.
	if (auditEntry.backupId !== null) {
		const backup = await files.readBackup(auditEntry.backupId);
		const saved = backup.ok ? parseBackup(auditEntry.backupId, backup.value) : backup;
		if (saved.ok) {
			decodeBackupRecords(session, saved.value);
		}
	}

	const log = (await files.readHelmLog?.(start)) ?? ok(null);
	if (!log.ok || log.value === null) {
		return log.ok ? ok([]) : log;
	}

	const output = redactor.text(log.value.output);
	const replaced = log.value.file === null ? undefined : await files.replaceHelmLog?.(log.value.file, output);
	const file = replaced?.ok ? replaced.value : log.value.file;
	const outcome = inferOutcomeFromHelmLog(auditEntry, {file, output});
	const reference = {...release, revision: null, driver: session.driver ?? 'secret'};
	const history = await drainSteps(loadHistoryOrEmpty(session, reference, new AbortController().signal));
	const details = [
		`helm-triage exited during the ${auditEntry.action}. A later command recorded this outcome.`,
		...outcome.reason.split('\n'),
		...(history.ok ? describeCurrentReleaseState(history.value) : ['The release records could not be read.']),
		...(file === null ? [] : [`Helm's output is in ${file}.`]),
		...(replaced?.ok === false ? [`That file could not be redacted: ${replaced.problem.message}`] : []),
	];
	const base = {...start, time: new Date(clock.now()).toISOString()};
	return ok([
		{...base, step: 'run', result: 'recovered', reason: file},
		{...base, step: null, ...outcome, details},
	]);
};

/**
 * Reads the local journal entries for a release, oldest first, and recovers the outcome of a Helm run that outlived
 * helm-triage.
 * Recovered entries are always returned, and are appended to the journal unless the session is read-only. Fails with
 * `input-unreadable` if the journal or Helm's log cannot be read.
 */
export const readReleaseJournal = async (
	session: Session,
	{namespace, name}: ReleaseName,
): Promise<Result<readonly JournalEntry[]>> => {
	const {files, location} = session;
	const read = await files.readJournal();
	if (!read.ok) {
		return read;
	}

	const release = {namespace: namespace ?? location.namespace, name};
	const entries = filterJournalEntries(read.value.entries, {
		context: location.context,
		server: location.server,
		...release,
	});
	const recovered = await recoverLostRun(session, release, entries);
	if (!recovered.ok) {
		return recovered;
	}

	if (!session.readOnly) {
		for (const entry of recovered.value) {
			// If this write fails, the next command recovers the same outcome again.
			await files.journal(entry);
		}
	}

	return ok([...entries, ...recovered.value]);
};

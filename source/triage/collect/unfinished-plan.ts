import {buildAuditEntries, isMutation, type AuditEntry} from '../../audit/entries.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import {findPartialProgress} from '../../audit/unfinished.ts';
import {parseResourceAddress} from '../../manifest/address.ts';
import {isPending} from '../../release/history/status.ts';
import type {History} from '../../release/history/types.ts';
import {isReversible, parseBackup} from '../../session/backups.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import type {Session} from '../../session/types.ts';
import type {UnfinishedPlanFacts} from '../facts/unfinished-plan.ts';

const maxAgeMs = 24 * 60 * 60 * 1000;

/** An action without a result may still be running, here or on a machine that shares the journal. */
async function hasEnded({files}: Session, run: AuditEntry, entries: readonly JournalEntry[]): Promise<boolean> {
	if (run.ended !== null) {
		return true;
	}

	const start = entries.findLast(({digest, time}) => digest === run.digest && time === run.began);
	const log = await files.readHelmLog?.(start!);
	return log?.ok === true && log.value !== null;
}

/** Lists the later revisions, apart from records that the action wrote itself. */
const listRevisionsSince = (
	{intent}: AuditEntry,
	written: readonly string[],
	{revisions}: History,
): History['revisions'] =>
	revisions.filter(
		({revision, record}) =>
			(revision ?? 0) > (intent?.latestRevision ?? 0) &&
			!written.some(address => parseResourceAddress(address).name === record.object.name),
	);

async function listRestorable({files}: Session, {action, backupId}: AuditEntry): Promise<readonly string[]> {
	// Reverting a restart would restart the workload again.
	if (backupId === null || action === 'restart') {
		return [];
	}

	const read = await files.readBackup(backupId);
	const backup = read.ok ? parseBackup(backupId, read.value) : read;
	if (!backup.ok) {
		return [];
	}

	const {writes, configs = []} = backup.value.plan;
	return [...configs, ...writes.filter(patch => isReversible(patch)).map(({object}) => object)];
}

/** Whether a later action has undone or repeated the unfinished one. */
const isSettledBy = (run: AuditEntry, later: AuditEntry): boolean =>
	later.result === 'succeeded' && [run.action, 'undo'].includes(later.action);

/** Looks in this machine's journal for the last action on the release that stopped partway. */
export async function collectUnfinishedPlan(session: Session, history: History): Promise<UnfinishedPlanFacts> {
	// Dry runs collect these facts too, and must not write to the journal.
	const journal =
		session.backend === 'folder' ? null : await readReleaseJournal({...session, readOnly: true}, history.release);
	const entries = journal?.ok === true ? journal.value : [];
	const runs = buildAuditEntries(entries).filter(entry => isMutation(entry) && entry.backupId !== null);
	const run = runs.findLast(entry => findPartialProgress(entry) !== null);
	if (run?.intent === undefined) {
		return {};
	}

	const progress = findPartialProgress(run)!;
	const later = runs.slice(runs.indexOf(run) + 1);
	const deploys = listRevisionsSince(run, progress.written, history);
	if (
		later.some(entry => isSettledBy(run, entry)) ||
		deploys.some(({status}) => status !== 'failed' && !isPending(status)) ||
		!(await hasEnded(session, run, entries))
	) {
		return {};
	}

	const {action, began, person, result, why, backupId, intent} = run;
	return {
		unfinishedPlan: {
			action,
			began,
			person,
			result,
			why,
			backupId,
			...intent,
			...progress,
			isRecent: later.length === 0 && session.clock.now() - Date.parse(began) < maxAgeMs,
			hasFailedDeploy: deploys.length > 0,
			restorable: await listRestorable(session, run),
		},
	};
}

import type {ReleaseRecord, ReleaseReference} from '../core/ledger/types.ts';
import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import {parseBackup, type Backup} from '../core/plan/undo/saved-records.ts';
import {buildUndoPlan, type UndoFacts, type UndoPlan} from '../core/plan/undo/undo-plan.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import {getPatchRecordName} from '../core/plan/writes/record-address.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {decodeBackupRecords} from './decode-saved.ts';
import {executeWrites} from './execute-writes.ts';
import {identifyCluster} from './identify.ts';
import {loadHistoryOrEmpty} from './load-history.ts';
import {createProgressStep} from './progress.ts';
import {finishPlanning} from './rehearsed.ts';
import {readResourcesByAddress} from './rollback/read-live.ts';
import {addPermissionBlockers} from './writes/with-rights.ts';
import type {WriteSource} from './writes/write-source.ts';

type UndoInput = {readonly id: string; readonly acknowledge: readonly string[]};

type DecodedBackup = {readonly backup: Backup; readonly records: readonly ReleaseRecord[]};

const readDecodedBackup = async (session: Session, id: string): Promise<Result<DecodedBackup>> => {
	const read = await session.files.readBackup(id);
	const saved = read.ok ? parseBackup(id, read.value) : read;
	return saved.ok ? ok({backup: saved.value, records: decodeBackupRecords(session, saved.value)}) : saved;
};

const getBackupRelease = ({release: {namespace, name, driver}}: Backup['plan']): ReleaseReference => ({
	namespace,
	name,
	revision: null,
	driver: driver === 'configmap' ? 'configmap' : 'secret',
});

/** Reads the current state of the resources that the backed-up action modified. */
const readUndoTargets = async ({cluster, redactor}: Session, {plan: {writes}}: Backup, signal: AbortSignal): Promise<UndoFacts['live']> => {
	const targets = new Map(writes.flatMap(patch => patch.subject === 'object' ? [[patch.object, {...patch.target, address: patch.object}] as const] : [])).values().toArray();
	return cluster === null || targets.length === 0 ? new Map() : readResourcesByAddress(targets, cluster, redactor, signal);
};

/**
 * Plans reverting the changes that an action made to release records and resources, using its backup. Makes no changes.
 * Errors: `not-found` for an unknown backup, `input-unreadable` for an incomplete one, and read errors.
 */
export async function * planUndo(session: Session, {id, acknowledge}: UndoInput, signal: AbortSignal): AsyncTask<UndoPlan> {
	const read = await readDecodedBackup(session, id);
	if (!read.ok) {
		return read;
	}

	const {backup, records} = read.value;
	const history = yield * loadHistoryOrEmpty(session, getBackupRelease(backup.plan), signal);
	if (!history.ok) {
		return history;
	}

	yield createProgressStep('identifying the cluster');
	const cluster = await identifyCluster(session, backup.plan.release.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const bodies = new Map(records.flatMap(({object, decoded}) => {
		const release = decoded?.release ?? null;
		return release === null ? [] : [[object.name, release.json] as const];
	}));
	const {config: {protection}, backend, readOnly} = session;
	const facts: UndoFacts = {
		backup,
		bodies,
		live: await readUndoTargets(session, backup, signal),
		denied: [],
		history: history.value,
		cluster: cluster.value,
		protection,
		acknowledge,
		backend,
		readOnly,
	};
	return finishPlanning(await addPermissionBlockers(session, buildUndoPlan(facts), denied => buildUndoPlan({...facts, denied}), signal), signal);
}

/** Restores the backed-up release records byte for byte. */
const createBackupWriteSource = ({records}: Backup): WriteSource => {
	const find = (object: string): Result<Backup['records'][number]> => {
		const saved = records.find(record => record.object.name === getPatchRecordName({object}));
		return saved === undefined ? fail('input-unreadable', `The backup does not contain release record ${object}.`) : ok(saved);
	};

	return {
		contentOf({object}) {
			const saved = find(object);
			if (!saved.ok) {
				return saved;
			}

			const {payload, object: {labels}} = saved.value;
			return payload === null ? fail('input-unreadable', `Release record ${object} in the backup has no payload.`) : ok({payload, labels});
		},
		saved: ({object}) => find(object),
	};
};

export async function * executeUndo(session: Session, {id, plan}: {readonly id: string; readonly plan: UndoPlan}, signal: AbortSignal): AsyncTask<WriteOutcome> {
	const read = await readDecodedBackup(session, id);
	if (!read.ok) {
		return read;
	}

	const acknowledge = getAcknowledgedCodes(plan);
	return yield * executeWrites(session, {plan, replan: replanSignal => planUndo(session, {id, acknowledge}, replanSignal), source: createBackupWriteSource(read.value.backup)}, signal);
}

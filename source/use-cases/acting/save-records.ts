import type {History} from '../../core/ledger/types.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import {diffPinnedRecords} from '../../core/plan/moved.ts';
import {getResourceBackupPath, backupPlanFileName, serializeBackupPlan} from '../../core/plan/saved-plan.ts';
import type {Plan} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {diagnosisFileName, serializeSavedDiagnosis, type SavedDiagnosis} from '../../core/report/seen.ts';
import type {BackupFile} from '../../ports/file-system.ts';
import type {Session} from '../../ports/session.ts';
import type {ProgressStep} from '../progress.ts';
import {failStalePlan} from './verify.ts';

const formatBackupTimestamp = (milliseconds: number): string => new Date(milliseconds).toISOString().replaceAll(/[\-:]/gv, '').replace('.', '-').replace('Z', '');

/**
 * Returns `TIME-NAMESPACE-NAME`. The time includes milliseconds, so that backups made in the same second do not
 * collide.
 */
const createBackupId = (milliseconds: number, {cluster, release}: Plan): string => `${formatBackupTimestamp(milliseconds)}-${release.namespace ?? cluster.namespace}-${release.name}`;

/** `id` is the argument for `undo`, and `folder` is the location to display. */
type BackupLocation = {readonly id: string; readonly folder: string};

/** `targets` are the live resources about to change. `seen` is the prior diagnosis, or null if it is unavailable. */
type BackupContents = {readonly history: History; readonly targets?: ReadonlyMap<string, JsonValue>; readonly seen: SavedDiagnosis | null; readonly beside?: readonly BackupFile[]};

/**
 * Backs up every release record byte for byte, along with the live resources about to change, the plan and the
 * diagnosis. Records are read again and must be unchanged since planning.
 * Errors: `moved`, `state-unwritable`, and read errors.
 */
export async function * backUpRelease(session: Session, plan: Plan, {history, targets = new Map(), seen: diagnosis, beside: extraFiles = []}: BackupContents, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<BackupLocation>, void> {
	const {revisions} = history;
	const records: StoredRecord[] = [];
	for (const {record: {object}} of revisions) {
		yield {kind: 'progress', what: 'backing up release records', done: records.length, total: revisions.length};
		const read = await session.store.read(object, signal);
		if (!read.ok) {
			return read.problem.code === 'not-found' ? failStalePlan([`${object.name} was deleted.`]) : read;
		}

		records.push(read.value);
	}

	const changes = diffPinnedRecords(plan.records, records.map(({object: {name, uid, resourceVersion}}) => ({name, uid, resourceVersion})));
	if (changes.length > 0) {
		return failStalePlan(changes);
	}

	const id = createBackupId(session.clock.now(), plan);
	const saved = await session.files.backup(id, [
		...records.map(({object, raw}) => ({name: `${object.name}.json`, content: raw})),
		...[...targets].filter(([, live]) => live !== null).map(([address, live]) => ({name: getResourceBackupPath(address), content: `${JSON.stringify(live, null, '\t')}\n`})),
		{name: backupPlanFileName, content: serializeBackupPlan(plan)},
		...extraFiles,
		...diagnosis === null ? [] : [{name: diagnosisFileName, content: serializeSavedDiagnosis(diagnosis)}],
	]);
	return saved.ok ? ok({id, folder: saved.value}) : saved;
}

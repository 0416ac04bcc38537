import type {History} from '../../core/ledger/types.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import {movedRecords} from '../../core/plan/moved.ts';
import {objectFile, planFile, savedPlan} from '../../core/plan/saved-plan.ts';
import type {Plan} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {seenFile, seenText, type Seen} from '../../core/report/seen.ts';
import type {BackupFile} from '../../ports/file-system.ts';
import type {Session} from '../../ports/session.ts';
import type {Progress} from '../progress.ts';
import {moved} from './verify.ts';

const stamp = (milliseconds: number): string => new Date(milliseconds).toISOString().replaceAll(/[\-:]/gv, '').replace('.', '-').replace('Z', '');

/**
 * Returns `TIME-NAMESPACE-NAME`. The time includes milliseconds, so that backups made in the same second do not
 * collide.
 */
const backupId = (milliseconds: number, {cluster, release}: Plan): string => `${stamp(milliseconds)}-${release.namespace ?? cluster.namespace}-${release.name}`;

/** `id` is the argument for `undo`, and `folder` is the location to display. */
type Saved = {readonly id: string; readonly folder: string};

/** `targets` are the live resources about to change. `seen` is the prior diagnosis, or null if it is unavailable. */
type ToSave = {readonly history: History; readonly targets?: ReadonlyMap<string, JsonValue>; readonly seen: Seen | null; readonly beside?: readonly BackupFile[]};

/**
 * Backs up every release record byte for byte, along with the live resources about to change, the plan and the
 * diagnosis. Records are read again and must be unchanged since planning.
 * Errors: `moved`, `state-unwritable`, and read errors.
 */
export async function * saveRecords(session: Session, plan: Plan, {history, targets = new Map(), seen, beside = []}: ToSave, signal: AbortSignal): AsyncGenerator<Progress, Result<Saved>, void> {
	const {revisions} = history;
	const records: StoredRecord[] = [];
	for (const {record: {object}} of revisions) {
		yield {kind: 'progress', what: 'backing up release records', done: records.length, total: revisions.length};
		const read = await session.store.read(object, signal);
		if (!read.ok) {
			return read.problem.code === 'not-found' ? moved([`${object.name} was deleted.`]) : read;
		}

		records.push(read.value);
	}

	const changes = movedRecords(plan.records, records.map(({object: {name, uid, resourceVersion}}) => ({name, uid, resourceVersion})));
	if (changes.length > 0) {
		return moved(changes);
	}

	const id = backupId(session.clock.now(), plan);
	const saved = await session.files.backup(id, [
		...records.map(({object, raw}) => ({name: `${object.name}.json`, content: raw})),
		...[...targets].filter(([, live]) => live !== null).map(([address, live]) => ({name: objectFile(address), content: `${JSON.stringify(live, null, '\t')}\n`})),
		{name: planFile, content: savedPlan(plan)},
		...beside,
		...seen === null ? [] : [{name: seenFile, content: seenText(seen)}],
	]);
	return saved.ok ? ok({id, folder: saved.value}) : saved;
}

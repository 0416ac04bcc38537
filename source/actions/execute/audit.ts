import type {Intent, JournalEntry} from '../../audit/journal-format.ts';
import {formatActionScope} from '../../audit/scope.ts';
import type {BackupFile} from '../../audit/types.ts';
import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {History} from '../../release/history/types.ts';
import {backupPlanFileName, getBackupFileName, getResourceBackupPath} from '../../session/backups.ts';
import {getCachedUsername, loadUsername} from '../../session/identity.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import type {Session} from '../../session/types.ts';
import {compact} from '../../shared/compact.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {ProgressStep} from '../../shared/progress.ts';
import {ok, type AppError, type Result} from '../../shared/result.ts';
import {formatReleaseArgument} from '../plan/commands.ts';
import {formatHookLabel} from '../plan/hooks.ts';
import {
	diagnosisFileName,
	serializeBackupPlan,
	serializeSavedDiagnosis,
	type SavedDiagnosis,
} from '../plan/saved-plan.ts';
import {diffPinnedRecords} from '../plan/staleness.ts';
import {getAcknowledgedCodes, type Plan, listResourcePatches} from '../plan/types.ts';
import {failStalePlan} from './verify.ts';

type JournalEntryInput = Pick<JournalEntry, 'step' | 'result' | 'reason' | 'details' | 'verdict' | 'intent'> & {
	readonly action?: string;
};

export const formatErrorDetails = ({message, hint}: AppError): readonly string[] =>
	hint === null ? [message] : [message, hint];

/** Appends a journal entry for a plan. The caller must redact `reason` if it could contain a secret. */
export const writeJournal = async (
	session: Session,
	{action: planned, cluster, release, digest}: Plan,
	{action = planned, details, ...fields}: JournalEntryInput,
): Promise<Result<null>> => {
	const {files, clock} = session;
	const entry: JournalEntry = {
		time: new Date(clock.now()).toISOString(),
		context: cluster.context,
		server: cluster.server,
		person: getCachedUsername(session),
		release: formatReleaseArgument({release, cluster}),
		action,
		digest,
		...fields,
		...(details && {details: details.flatMap(detail => session.redactor.text(detail).split('\n'))}),
	};
	return files.journal(entry);
};

/** Journals a write before and after it. If the journal cannot be written, neither is the cluster. */
export async function writeWithJournal<T>(
	session: Session,
	plan: Plan,
	{object, reason}: {readonly object: string; readonly reason: string},
	write: () => Promise<Result<T>>,
): Promise<Result<T>> {
	const step = `write ${object}`;
	const started = await writeJournal(session, plan, {step, result: 'started', reason});
	if (!started.ok) {
		return started;
	}

	const written = await write();
	const result = written.ok ? {result: 'done', reason: null} : {result: 'failed', reason: written.problem.code};
	await writeJournal(session, plan, {step, ...result});
	return written;
}

const listDeletedByWrites = (steps: Plan['steps']): readonly string[] =>
	listResourcePatches({steps}).flatMap(({operation, object}) => (operation === 'delete' ? [object] : []));

/** Names what the plan deletes and the keys that it overwrites, but no values. */
export const listPlannedLosses = ({
	objects,
	consequences = [],
	steps = [],
	hooks,
}: Pick<Plan, 'objects' | 'consequences' | 'hooks'> & Partial<Pick<Plan, 'steps'>>): readonly string[] => {
	const deleted = [
		...consequences.flatMap(({resource, isDeleted}) => (isDeleted ? [formatResourceAddress(resource)] : [])),
		...objects.flatMap(({address, change}) => (change === 'delete' ? [address] : [])),
		...listDeletedByWrites(steps),
	];
	return [
		...new Set(deleted.map(address => `Deletes ${address}`)),
		...consequences.flatMap(({resource, keys = []}) =>
			keys.map(key => `Loses key ${key} of ${formatResourceAddress(resource)}`),
		),
		...objects
			.filter(({kind}) => kind === 'Secret')
			.flatMap(({address, fields}) =>
				fields
					.filter(({path, outcome}) => path[0] === 'data' && outcome === 'restored')
					.map(
						({path: [, key]}) =>
							`Changes ${typeof key === 'string' ? `key ${key}` : 'all keys'} of ${address}`,
					),
			),
		...hooks.map(run => `Runs hook ${formatHookLabel(run)}`),
	];
};

const describeIntent = ({invocation, steps, records}: Plan): Intent => ({
	...(invocation && {invocation}),
	changingSteps: steps.filter(({id}) => id === 'write' || id === 'run').length,
	deletes: listDeletedByWrites(steps),
	latestRevision: Math.max(0, ...records.map(({revision}) => revision ?? 0)),
});

/** Records the action in the journal before it runs. If the journal cannot be written, the action must not start. */
export const recordActionStart = async (session: Session, plan: Plan): Promise<Result<null>> => {
	await loadUsername(session);
	// Record the outcome of any unattended Helm run first, so that it is not attributed to this action.
	await readReleaseJournal(session, plan.release);
	const {clientDead, redactor} = session;
	const locked = plan.steps.some(({id}) => id === 'watch');
	const acknowledged = getAcknowledgedCodes(plan);
	const deletions = listPlannedLosses(plan);
	const lines: JournalEntryInput[] = compact([
		clientDead !== null &&
			locked && {action: 'client-dead', step: null, result: 'declared', reason: redactor.text(clientDead)},
		{
			step: null,
			result: 'started',
			reason: formatActionScope({from: plan.from, to: plan.to, acknowledged}),
			...(deletions.length > 0 && {details: deletions}),
			intent: describeIntent(plan),
		},
	]);
	for (const line of lines) {
		const written = await writeJournal(session, plan, line);
		if (!written.ok) {
			return written;
		}
	}

	return ok(null);
};

const formatBackupTimestamp = (milliseconds: number): string =>
	new Date(milliseconds).toISOString().replaceAll(/[-:]/gu, '').replace('.', '-').replace('Z', '');

/**
 * Returns `TIME-NAMESPACE-NAME`. The time includes milliseconds, so that backups made in the same second do not
 * collide.
 */
const createBackupId = (milliseconds: number, {cluster, release}: Plan): string =>
	`${formatBackupTimestamp(milliseconds)}-${release.namespace ?? cluster.namespace}-${release.name}`;

/** `id` is the argument for `undo`, and `folder` is the location to display. */
type BackupLocation = {readonly id: string; readonly folder: string};

/** `targets` are the live resources about to change. `seen` is the prior diagnosis, or null if it is unavailable. */
type BackupContents = {
	readonly history: History;
	readonly targets?: ReadonlyMap<string, JsonValue>;
	readonly seen: SavedDiagnosis | null;
	readonly beside?: readonly BackupFile[];
};

/**
 * Backs up every release record byte for byte, along with the live resources about to change, the plan and the
 * diagnosis. Records are read again and must be unchanged since planning.
 * Errors: `moved`, `state-unwritable`, and read errors.
 */
export async function* backUpRelease(
	session: Session,
	plan: Plan,
	{history, targets = new Map(), seen: diagnosis, beside: extraFiles = []}: BackupContents,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<BackupLocation>, void> {
	const {revisions} = history;
	const records: StoredRecord[] = [];
	for (const {object} of revisions.map(({record}) => record)) {
		yield {kind: 'progress', what: 'backing up release records', done: records.length, total: revisions.length};
		const read = await session.store.read(object, signal);
		if (!read.ok) {
			return read.problem.code === 'not-found' ? failStalePlan([`${object.name} was deleted.`]) : read;
		}

		records.push(read.value);
	}

	const current = records.map(({object}) => object);
	const changes = diffPinnedRecords(plan.records, current);
	if (changes.length > 0) {
		return failStalePlan(changes);
	}

	const id = createBackupId(session.clock.now(), plan);
	const saved = await session.files.backup(id, [
		...records.map(({object, raw}) => ({name: getBackupFileName(object.name), content: raw})),
		...[...targets]
			.filter(([, live]) => live !== null)
			.map(([address, live]) => ({
				name: getResourceBackupPath(address),
				content: `${JSON.stringify(live, null, '\t')}\n`,
			})),
		{name: backupPlanFileName, content: serializeBackupPlan(plan, targets)},
		...extraFiles,
		...(diagnosis === null ? [] : [{name: diagnosisFileName, content: serializeSavedDiagnosis(diagnosis)}]),
	]);
	return saved.ok ? ok({id, folder: saved.value}) : saved;
}

import {shortenAddress} from '../../diff/condense.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {ReleaseRecord, ReleaseReference} from '../../release/history/types.ts';
import {parseBackup, type Backup} from '../../session/backups.ts';
import {decodeBackupRecords} from '../../session/journal.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Action} from '../action.ts';
import type {Replan} from '../execute/verify.ts';
import {keepLast} from '../plan/context.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import type {WriteSource} from '../execute/write.ts';
import {planWrites} from '../writes/collect.ts';
import {executeWrites} from '../execute/writes.ts';
import type {WriteOutcome} from '../execute/write-outcome.ts';
import {getPatchRecordName} from '../plan/writes.ts';
import {buildUndoPlan, type UndoFacts, type UndoPlan} from './plan.ts';

/** `objects` limits the undo to these Secrets and ConfigMaps. */
type BackupSelection = {readonly id: string; readonly objects?: readonly string[] | undefined};

type UndoInput = BackupSelection & {readonly acknowledge: readonly string[]};

type DecodedBackup = {readonly backup: Backup; readonly records: readonly ReleaseRecord[]};

/** Accepts `KIND/NAME` and `KIND/NAMESPACE/NAME`, in any case. */
const selectConfigs = (backup: Backup, names: readonly string[]): Result<Backup> => {
	const {configs = []} = backup.plan;
	const matches = (address: string, name: string): boolean =>
		[address, shortenAddress(address)].some(spelling => spelling.toLowerCase() === name.toLowerCase());
	const unknown = names.find(name => !configs.some(address => matches(address, name)));
	if (unknown !== undefined) {
		return fail(
			'not-found',
			`Backup ${backup.id} has no Secret or ConfigMap "${unknown}".`,
			configs.length === 0 ? 'It has none. Omit --object.' : `Choose from: ${configs.join(', ')}.`,
		);
	}

	const selected = configs.filter(address => names.some(name => matches(address, name)));
	return ok(names.length === 0 ? backup : {...backup, plan: {...backup.plan, writes: [], configs: selected}});
};

const readDecodedBackup = async (
	session: Session,
	{id, objects = []}: BackupSelection,
): Promise<Result<DecodedBackup>> => {
	const read = await session.files.readBackup(id);
	const parsed = read.ok ? parseBackup(id, read.value) : read;
	const saved = parsed.ok ? selectConfigs(parsed.value, objects) : parsed;
	if (!saved.ok) {
		return saved;
	}

	for (const resource of saved.value.objects.values()) {
		session.redactor.learnJson(resource);
	}

	return ok({backup: saved.value, records: decodeBackupRecords(session, saved.value)});
};

const getBackupRelease = ({release: {namespace, name, driver}}: Backup['plan']): ReleaseReference => ({
	namespace,
	name,
	revision: null,
	driver: driver === 'configmap' || driver === 'sql' ? driver : 'secret',
});

/** Reads the current state of the resources that the backed-up action modified. */
const readUndoTargets = async (
	{cluster, redactor}: Session,
	{plan: {writes, configs = [], namespaces = []}, objects}: Backup,
	signal: AbortSignal,
): Promise<UndoFacts['live']> => {
	const saved = configs.map(address => getLiveObjectName(objects.get(address) ?? null));
	const names = [
		...writes.flatMap(patch => (patch.subject === 'object' ? [patch.target] : [])),
		...saved,
		...namespaces.map(name => ({apiVersion: 'v1', kind: 'Namespace', namespace: null, name})),
	];
	const addressed = names.map(name => ({...name, address: formatResourceAddress(name)}));
	const targets = keepLast(addressed, ({address}) => address);
	return cluster === null || targets.length === 0
		? new Map()
		: readResourcesByAddress(targets, cluster, redactor, signal);
};

/**
 * Plans reverting the changes that an action made to release records and resources, using its backup. Makes no changes.
 * Errors: `not-found` for an unknown backup, `input-unreadable` for an incomplete one, and read errors.
 */
export async function* planUndo(
	session: Session,
	{id, objects, acknowledge}: UndoInput,
	signal: AbortSignal,
): AsyncTask<UndoPlan> {
	const read = await readDecodedBackup(session, {id, objects});
	if (!read.ok) {
		return read;
	}

	const {backup, records} = read.value;
	const reference = getBackupRelease(backup.plan);
	if (session.backend === 'cluster' && (reference.driver === 'sql') !== (session.driver === 'sql')) {
		return fail(
			'plan-stopped',
			`Backup ${id} was made with the ${reference.driver} storage driver.`,
			`Run the command again with --driver=${reference.driver}.`,
		);
	}

	const history = yield* loadHistoryOrEmpty(session, reference, signal);
	if (!history.ok) {
		return history;
	}

	const bodies = new Map(
		records.flatMap(({object, decoded}) => {
			const release = decoded?.release ?? null;
			return release === null ? [] : [[object.name, release.json] as const];
		}),
	);
	const live = await readUndoTargets(session, backup, signal);
	return planWrites(
		session,
		{history: history.value, acknowledge},
		context => buildUndoPlan({...context, backup, bodies, live}),
		signal,
	);
}

/** Restores the backed-up release records byte for byte. */
const createBackupWriteSource = ({records}: Backup): WriteSource => {
	const find = (object: string): Result<Backup['records'][number]> => {
		const saved = records.find(record => record.object.name === getPatchRecordName({object}));
		return saved === undefined
			? fail('input-unreadable', `The backup does not contain release record ${object}.`)
			: ok(saved);
	};

	return {
		contentOf({object}) {
			const saved = find(object);
			if (!saved.ok) {
				return saved;
			}

			const {payload, object: stored} = saved.value;
			return payload === null
				? fail('input-unreadable', `Release record ${object} in the backup has no payload.`)
				: ok({payload, labels: stored.labels});
		},
		saved: ({object}) => find(object),
	};
};

export async function* executeUndo(
	session: Session,
	{id, objects, plan}: BackupSelection & {readonly plan: UndoPlan},
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const read = await readDecodedBackup(session, {id, objects});
	if (!read.ok) {
		return read;
	}

	const replan: Replan = (current, target) => planUndo(current, {...target, id, objects}, signal);
	return yield* executeWrites(session, {plan, replan, source: createBackupWriteSource(read.value.backup)}, signal);
}

type UndoRequest = {readonly kind: 'undo'; readonly backup: string; readonly objects?: readonly string[]};

export const undo: Action<UndoRequest, UndoPlan> = {
	name: 'undo',
	summary: 'List backups, or restore what helm-triage changed',
	usage: ['undo', 'undo BACKUP [--object KIND/NAME]…'],
	examples: ['undo'],
	notes: [
		'Without BACKUP, lists the backups, newest first. Every action backs up all records of a release before changing any.',
		'A record is restored byte for byte, and only if it has not changed since helm-triage wrote it and no ' +
			'newer revision exists.',
		'Secrets and ConfigMaps that an action changed or deleted get their values back. Other changes that Helm ' +
			'applied cannot be undone: reverting a rollback takes another rollback or an upgrade.',
	],
	flags: [defineValueFlag('object KIND/NAME', 'list', 'restore only this Secret or ConfigMap (repeatable)')],
	target: 'none',
	maxPositionals: 1,
	key: {
		key: 'Z',
		label: 'restore release records from a backup',
		hint: 'undo',
		opens: {kind: 'screen', screen: 'backups'},
	},
	parse: ({positionals: [backup], flags}): Result<UndoRequest | null> =>
		ok(
			backup === undefined
				? null
				: {kind: 'undo', backup, ...(flags.given('object') && {objects: flags.list('object')})},
		),
	plan: (session, input, signal) => planUndo(session, {...input, id: input.backup}, signal),
	execute: (session, {backup, objects, plan}, signal) => executeUndo(session, {id: backup, objects, plan}, signal),
	describe: (_, {name}) => ({
		label: 'restore',
		running: `Restoring ${name} from backup`,
		done: `Restored ${name} from backup`,
	}),
	describePlan({steps}) {
		const patches = steps.flatMap(({patch}) => patch ?? []);
		const noun = patches.some(({subject}) => subject === 'object') ? 'resource' : 'record';
		return {
			title: `Restore ${patches.length === 1 ? `one ${noun}` : `the ${noun}s`}`,
			confirm: 'restore the backup',
		};
	},
};

import type {ReleaseRecord, ReleaseReference} from '../../release/history/types.ts';
import {parseBackup, type Backup} from '../../session/backups.ts';
import {decodeBackupRecords} from '../../session/journal.ts';
import {loadHistoryOrEmpty} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Action} from '../action.ts';
import type {Replan} from '../execute/verify.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';
import type {WriteSource} from '../writes/apply.ts';
import {planWrites} from '../writes/collect.ts';
import {executeWrites} from '../writes/execute.ts';
import type {WriteOutcome} from '../writes/outcome.ts';
import {getPatchRecordName} from '../writes/plan.ts';
import {buildUndoPlan, type UndoFacts, type UndoPlan} from './plan.ts';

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
	driver: driver === 'configmap' || driver === 'sql' ? driver : 'secret',
});

/** Reads the current state of the resources that the backed-up action modified. */
const readUndoTargets = async (
	{cluster, redactor}: Session,
	{plan: {writes}}: Backup,
	signal: AbortSignal,
): Promise<UndoFacts['live']> => {
	const targets = new Map(
		writes.flatMap(patch =>
			patch.subject === 'object' ? [[patch.object, {...patch.target, address: patch.object}] as const] : [],
		),
	)
		.values()
		.toArray();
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
	{id, acknowledge}: UndoInput,
	signal: AbortSignal,
): AsyncTask<UndoPlan> {
	const read = await readDecodedBackup(session, id);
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

			const {
				payload,
				object: {labels},
			} = saved.value;
			return payload === null
				? fail('input-unreadable', `Release record ${object} in the backup has no payload.`)
				: ok({payload, labels});
		},
		saved: ({object}) => find(object),
	};
};

export async function* executeUndo(
	session: Session,
	{id, plan}: {readonly id: string; readonly plan: UndoPlan},
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const read = await readDecodedBackup(session, id);
	if (!read.ok) {
		return read;
	}

	const replan: Replan = target => planUndo(session, {...target, id}, signal);
	return yield* executeWrites(session, {plan, replan, source: createBackupWriteSource(read.value.backup)}, signal);
}

type UndoRequest = {readonly kind: 'undo'; readonly backup: string};

export const undo: Action<UndoRequest, UndoPlan> = {
	name: 'undo',
	summary: 'List backups, or restore what helm-triage changed',
	usage: ['undo', 'undo BACKUP'],
	examples: ['undo'],
	notes: [
		'Without BACKUP, lists the backups, newest first. Every action backs up all records of a release before changing any.',
		'A record is restored byte for byte, and only if it has not changed since helm-triage wrote it and no ' +
			'newer revision exists. Changes that Helm applied cannot be undone: ' +
			'reverting a rollback takes another rollback or an upgrade.',
	],
	flags: [],
	target: 'none',
	maxPositionals: 1,
	key: {
		key: 'Z',
		label: 'restore release records from a backup',
		hint: 'undo',
		opens: {kind: 'screen', screen: 'backups'},
	},
	parse: ({positionals: [backup]}): Result<UndoRequest | null> =>
		ok(backup === undefined ? null : {kind: 'undo', backup}),
	plan: (session, {backup, acknowledge}, signal) => planUndo(session, {id: backup, acknowledge}, signal),
	execute: (session, {backup, plan}, signal) => executeUndo(session, {id: backup, plan}, signal),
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

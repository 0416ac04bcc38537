import type {UndoPlan} from '../../core/plan/undo/undo-plan.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import {executeUndo, planUndo} from '../../use-cases/undo.ts';
import type {Action} from '../action.ts';

type UndoRequest = {readonly kind: 'undo'; readonly backup: string};

export const undo: Action<UndoRequest, UndoPlan> = {
	name: 'undo',
	summary: 'List backups, or restore what helm-triage changed',
	usage: ['undo', 'undo BACKUP'],
	examples: ['undo'],
	notes: [
		'Without BACKUP, lists the backups, newest first. Every action backs up all records of a release before changing any.',
		'A record is restored byte for byte, and only if it has not changed since helm-triage wrote it and no newer revision exists. Changes that Helm applied cannot be undone: reverting a rollback takes another rollback or an upgrade.',
	],
	flags: [],
	target: 'none',
	maxPositionals: 1,
	key: {key: 'Z', label: 'restore release records from a backup', hint: 'undo', opens: {kind: 'screen', screen: 'backups'}},
	parse: ({positionals: [backup]}): Result<UndoRequest | null> => ok(backup === undefined ? null : {kind: 'undo', backup}),
	plan: (session, {backup, acknowledge}, signal) => planUndo(session, {id: backup, acknowledge}, signal),
	execute: (session, {backup, plan}, signal) => executeUndo(session, {id: backup, plan}, signal),
	describe: (_, {name}) => ({
		label: 'restore',
		running: `Restoring ${name} from backup`,
		notStarted: `Nothing was restored for ${name}`,
		failed: `The restore of ${name} did not complete as planned`,
		done: `Restored ${name} from backup`,
	}),
	describePlan({steps}) {
		const patches = steps.flatMap(({patch}) => patch ?? []);
		const noun = patches.some(({subject}) => subject === 'object') ? 'resource' : 'record';
		return {title: `Restore ${patches.length === 1 ? `one ${noun}` : `the ${noun}s`}`, confirm: 'restore the backup'};
	},
};

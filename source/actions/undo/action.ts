import {ok, type Result} from '../../core/problem/problem.ts';
import type {UndoPlan} from '../../core/plan/undo/undo-plan.ts';
import {executeUndo, rehearseUndo} from '../../use-cases/undo.ts';
import type {Action} from '../action.ts';

type UndoRequest = {readonly kind: 'undo'; readonly backup: string};

export const undo: Action<UndoRequest, UndoPlan> = {
	name: 'undo',
	summary: 'List backups, or restore what helm-triage changed',
	usage: ['undo', 'undo BACKUP'],
	examples: ['undo'],
	notes: [
		'Without a backup it lists them, the newest first. Every action saves all records of its release before it changes one.',
		'A record is put back byte for byte, only while it is as helm-triage left it and no newer revision exists. Nothing takes back what Helm applied: from a rollback the only way is forward.',
	],
	flags: [],
	target: 'none',
	maxPositionals: 1,
	key: {key: 'Z', label: 'put back what helm-triage wrote: the saved records of a release', hint: 'undo', opens: {kind: 'screen', screen: 'backups'}},
	parse: ({positionals: [backup]}): Result<UndoRequest | null> => ok(backup === undefined ? null : {kind: 'undo', backup}),
	plan: (session, {backup, acknowledge}, signal) => rehearseUndo(session, {id: backup, acknowledge}, signal),
	execute: (session, {backup, plan}, signal) => executeUndo(session, {id: backup, plan}, signal),
	describe: (_, {name}) => ({
		label: 'put back',
		running: `Putting back what was saved of ${name}`,
		notStarted: `Nothing of ${name} was put back`,
		failed: `Not all of ${name} was put back as planned`,
		done: `Put back what was saved of ${name}`,
	}),
	describePlan({steps}) {
		const patches = steps.flatMap(({patch}) => patch ?? []);
		const noun = patches.some(({subject}) => subject === 'object') ? 'object' : 'record';
		return {title: `Put back ${patches.length === 1 ? `one ${noun}` : `the ${noun}s`}`, confirm: 'put the records back'};
	},
};

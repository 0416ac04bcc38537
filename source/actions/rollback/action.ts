import {parseRevision, valued} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {PolicyFlags} from '../../core/policy/policy.ts';
import type {RollbackPlan} from '../../core/plan/types.ts';
import {executeRollback} from '../../use-cases/execute-rollback.ts';
import {rehearseRollback} from '../../use-cases/rehearse-rollback.ts';
import type {Action} from '../action.ts';
import {policyFlagsFor, readPolicyFor} from '../policy-flags.ts';

export type RollbackRequest = {
	readonly kind: 'rollback';
	/** Null selects the recommended revision. */
	readonly to: number | null;
	readonly flags?: PolicyFlags;
	/** Adds `--force-conflicts` from the plan screen. */
	readonly force?: boolean;
};

export const rollback: Action<RollbackRequest, RollbackPlan> = {
	name: 'rollback',
	summary: 'Roll a release back after a dry run and confirmation',
	usage: ['rollback NAME [REVISION]', 'rollback NAMESPACE/NAME [REVISION]', 'rollback NAME@REVISION'],
	examples: ['rollback shop/web --dry-run', 'rollback shop/web 4'],
	notes: [
		'Without a revision it goes to the newest that completed, never simply to the one before. The plan is printed first; nothing is run before the release\'s name is typed, and the context\'s where it looks like production.',
		'In a script: `--dry-run -o json` gives the plan with its digest, `--confirm NAME --digest DIGEST` runs it, held to that digest. Records, cluster and objects that moved in between end it with exit code 7.',
		'The rehearsal compares with live objects, field by field, and asks the API server by dry runs that store nothing. `helm rollback --dry-run` is no such thing: it compares nothing and says that all went well.',
		'Every record of the release is saved before Helm runs. Helm keeps running when the terminal is lost.',
		'Several releases at once, in the order of their dependencies: `group rollback`.',
		'After a lock is cleared, the records are watched for a late write by the old client. --watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [valued('revision N', 'text', 'the revision to roll back to'), ...policyFlagsFor('rollback')],
	target: 'revision',
	maxPositionals: 1,
	key: {key: 'R', label: 'roll back: rehearse it and show the plan', hint: 'roll back', opens: {kind: 'plan', request: {kind: 'rollback', to: null}}},
	group: {
		verb: {base: 'roll back', progressive: 'rolling back', past: 'rolled back'},
		flags: policyFlagsFor('rollback'),
		forMember: (request, {to}) => ({...request, to}),
		execute: executeRollback,
	},
	parse({positionals: [argument], revision, flags}): Result<RollbackRequest> {
		const to = argument === undefined ? ok(revision) : parseRevision(argument);
		if (!to.ok) {
			return to;
		}

		if (revision !== null && to.value !== revision) {
			return fail('usage', `Two different revisions were given: ${revision} and ${to.value}.`, 'Give the revision once.');
		}

		const policy = readPolicyFor('rollback', flags);
		return policy.ok ? ok({kind: 'rollback', to: to.value, flags: policy.value}) : policy;
	},
	plan: (session, {force = false, flags, ...input}, signal) => rehearseRollback(session, {...input, flags: {...flags, ...force && {forceConflicts: true}}}, signal),
	execute: executeRollback,
	describe({force = false, ...request}, {name, to}) {
		const revision = to ?? request.to;
		const target = revision === null ? '' : ` to ${revision}`;
		return {
			label: `roll back${target}${force ? ' by force' : ''}`,
			running: `Rolling ${name} back${target}`,
			notStarted: `The rollback of ${name}${target} was not started`,
			failed: `The rollback of ${name}${target} did not succeed`,
			done: `Rolled ${name} back${target}`,
		};
	},
	describePlan({release, from, to}) {
		const origin = from === null ? '' : `from ${from} `;
		return {
			title: `Roll back ${origin}to ${to}`,
			confirm: `roll back to ${to}`,
			heading: `${origin}back to ${to}`,
			helm: {
				step: 'Helm rolls back',
				progress: `Helm is rolling ${release.name} back to ${to}`,
				interruptedState: 'locked (pending-rollback)',
				interruptedDetail: 'the new revision then stays pending-rollback and locks the release until the next rollback',
			},
		};
	},
	toggles: ({force = false, ...request}, blockers) => [{
		verb: 'force',
		request: {...request, force: !force},
		hint: force ? 'without force' : 'take by force',
		label: force ? 'rehearse without --force-conflicts again' : 'rehearse again with fields of others taken (--force-conflicts)',
		message: force ? 'Rehearsed again: fields of others are not taken.' : 'Rehearsed again with --force-conflicts: each field that it takes is named.',
		unavailable: force || blockers.some(({code}) => code === 'conflict') ? null : 'no field of somebody else stops the plan',
	}],
};

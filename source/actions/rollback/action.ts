import {parseRevision, defineValueFlag} from '../../core/command/flags.ts';
import type {RollbackPlan} from '../../core/plan/types.ts';
import type {PolicyFlags} from '../../core/policy/policy.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {executeRollback} from '../../use-cases/execute-rollback.ts';
import {planRollback} from '../../use-cases/rehearse-rollback.ts';
import type {Action} from '../action.ts';
import {getPolicyFlags, parsePolicyFlags} from '../policy-flags.ts';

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
		'The default target is the last successful revision, which is not always the previous one. The plan is printed first. Nothing runs until you type the release name, and also the context name if it looks like production.',
		'In scripts, `--dry-run -o json` prints the plan and its digest, and `--confirm NAME --digest DIGEST` runs exactly that plan. If the cluster, release records or resources changed in between, the exit code is 7.',
		'Preflight compares the target with live resources field by field and validates it with server-side dry runs. `helm rollback --dry-run` reports success without comparing anything.',
		'All release records are backed up before Helm runs. Helm keeps running if the terminal disconnects.',
		'To roll back several releases in dependency order, use `group rollback`.',
		'After a lock is cleared, the records are watched for a late write by the old client. --watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [defineValueFlag('revision N', 'text', 'the revision to roll back to'), ...getPolicyFlags('rollback')],
	target: 'revision',
	maxPositionals: 1,
	key: {key: 'R', label: 'plan a rollback', hint: 'roll back', opens: {kind: 'plan', request: {kind: 'rollback', to: null}}},
	group: {
		verb: {base: 'roll back', progressive: 'rolling back', past: 'rolled back'},
		flags: getPolicyFlags('rollback'),
		forMember: (request, {to}) => ({...request, to}),
		execute: executeRollback,
	},
	parse({positionals: [argument], revision, flags}): Result<RollbackRequest> {
		const to = argument === undefined ? ok(revision) : parseRevision(argument);
		if (!to.ok) {
			return to;
		}

		if (revision !== null && to.value !== revision) {
			return fail('usage', `Two different revisions were given: ${revision} and ${to.value}.`, 'Specify the revision only once.');
		}

		const policy = parsePolicyFlags('rollback', flags);
		return policy.ok ? ok({kind: 'rollback', to: to.value, flags: policy.value}) : policy;
	},
	plan: (session, {force = false, flags, ...input}, signal) => planRollback(session, {...input, flags: {...flags, ...force && {forceConflicts: true}}}, signal),
	execute: executeRollback,
	describe({force = false, ...request}, {name, to}) {
		const revision = to ?? request.to;
		const target = revision === null ? '' : ` to revision ${revision}`;
		return {
			label: `roll back${target}${force ? ' (forced)' : ''}`,
			running: `Rolling back ${name}${target}`,
			notStarted: `The rollback of ${name}${target} was not started`,
			failed: `The rollback of ${name}${target} did not succeed`,
			done: `Rolled back ${name}${target}`,
		};
	},
	describePlan({release, from, to}) {
		const origin = from === null ? '' : `from revision ${from} `;
		return {
			title: `Roll back ${origin}to revision ${to}`,
			confirm: `roll back to revision ${to}`,
			heading: `roll back ${from === null ? 'to revision' : `revision ${from} to`} ${to}`,
			helm: {
				step: 'run helm rollback',
				progress: `Helm is rolling back ${release.name} to revision ${to}`,
				interruptedState: 'locked (pending-rollback)',
				interruptedDetail: 'the new revision will stay pending-rollback and lock the release until the next rollback',
			},
		};
	},
	toggles: ({force = false, ...request}, blockers) => [{
		verb: 'force',
		request: {...request, force: !force},
		hint: force ? 'without force' : 'force conflicts',
		label: force ? 'plan again without --force-conflicts' : 'plan again, taking over conflicting fields (--force-conflicts)',
		message: force ? 'Planned without --force-conflicts: other managers keep their fields.' : 'Planned with --force-conflicts: the plan lists each field taken over.',
		unavailable: force || blockers.some(({code}) => code === 'conflict') ? null : 'no field manager conflict blocks the plan',
	}],
};

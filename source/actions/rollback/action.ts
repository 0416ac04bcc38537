import {describeCurrentReleaseState} from '../../session/journal.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag, parseRevision} from '../../shared/flags.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Action} from '../action.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import {toggleForceConflicts, toggleRecreate, toggleSuspend} from '../toggles.ts';
import {findRollbackRevision} from '../execute/concurrent-writes.ts';
import {
	describeFinalState,
	describeHelmFailure,
	type HelmResultEvaluator,
	type RollbackOutcome,
} from '../execute/helm-outcome.ts';
import {executeHelm} from '../execute/helm.ts';
import type {Replan} from '../execute/verify.ts';
import {suspendFlag} from '../flux/rollback.ts';
import type {RollbackOptions, RollbackPlan} from '../plan/types.ts';
import {definePolicyFlags, parsePolicyFlags} from '../policy-flags.ts';
import {recreateFlag} from '../writes/recreate.ts';
import {planRollback} from './collect.ts';

/** A rollback succeeded if the revision it created is the latest and is deployed. */
export const didRollbackSucceed = ({plan, after}: RollbackOutcome): boolean => {
	const rollbackRevision = after === null ? null : findRollbackRevision(plan, after);
	return rollbackRevision?.status === 'deployed' && after?.helmView.last === rollbackRevision.revision;
};

export const describeRollbackSuccess = ({
	plan,
	after,
	revision,
	concurrentWrites,
	backup,
}: RollbackOutcome): readonly string[] => [
	...(after === null ? [] : describeCurrentReleaseState(after)),
	`${revision === null || revision === after?.helmView.last ? 'It' : `Revision ${revision}`} is a rollback ` +
		`to revision ${plan.to} and can only be reversed by another upgrade or rollback.`,
	...concurrentWrites.map(({what: message}) => message),
	...(backup === null ? [] : [`The previous release records are backed up in ${backup}.`]),
	...(plan.followUp ?? []),
];

export const describeRollbackFailure = (outcome: RollbackOutcome): string => {
	const {plan} = outcome;
	return [
		...describeHelmFailure(
			outcome,
			`The rollback of ${plan.release.name} to revision ${plan.to}`,
			`Helm reported rolling back ${plan.release.name}, but the release records do not confirm it.`,
		),
		...describeFinalState(outcome),
		...(plan.followUp ?? []).slice(0, 1),
	].join('\n');
};

export const formatRollbackFailureHint = ({plan, backup, after}: RollbackOutcome): string => {
	const {namespace, name} = plan.release;
	const unstarted = after !== null && findRollbackRevision(plan, after) === null;
	return [
		unstarted
			? 'Helm did not create a revision.'
			: 'Some resources may have changed: Helm keeps patching the others when one is rejected.',
		`Run ${quoteTriageCommand(plan, `triage ${namespace === null ? '' : `${namespace}/`}${name}`)} for next steps.`,
		...(backup === null ? [] : [`The previous release records are backed up in ${backup}.`]),
	].join(' ');
};

const rollbackEvaluator: HelmResultEvaluator<RollbackPlan> = {
	findRevision: ({plan}, after) => findRollbackRevision(plan, after),
	hasSucceeded: didRollbackSucceed,
	describeSuccess: describeRollbackSuccess,
	describeFailure: describeRollbackFailure,
	failureHint: formatRollbackFailureHint,
	wasDone: ({plan: {to}}) => `The rollback to revision ${to} completed`,
};

/**
 * Runs a confirmed rollback. To detect a stale plan, it first plans again with the same request and
 * acknowledgements.
 */
export function executeRollback(
	session: Session,
	{plan}: {readonly plan: RollbackPlan},
	signal: AbortSignal,
): AsyncTask<RollbackOutcome> {
	const replan: Replan = (current, target) => planRollback(current, {...plan.resolvedRequest, ...target}, signal);
	return executeHelm(session, {plan, replan, evaluator: rollbackEvaluator}, signal);
}

export type RollbackRequest = RollbackOptions & {readonly kind: 'rollback'};

export const keepPodsFlag = defineBooleanFlag('keep-pods', 'do not delete stuck pods or restart workloads');

export const rollback: Action<RollbackRequest, RollbackPlan> = {
	name: 'rollback',
	summary: 'Roll a release back after a dry run and confirmation',
	usage: ['rollback NAME [REVISION]', 'rollback NAMESPACE/NAME [REVISION]', 'rollback NAME@REVISION'],
	examples: ['rollback shop/web --dry-run', 'rollback shop/web 4'],
	notes: [
		'The default target is the last successful revision, which is not always the previous one. ' +
			'The plan is printed first. Nothing runs until you type the release name, and also the context name if ' +
			'it looks like production.',
		'In scripts, `--dry-run -o json` prints the plan and its digest, and `--confirm NAME --digest DIGEST` ' +
			'runs exactly that plan. If the cluster, release records or resources changed in between, the exit ' +
			'code is 7.',
		'Preflight compares the target with live resources field by field and validates it with server-side ' +
			'dry runs. `helm rollback --dry-run` reports success without comparing anything.',
		'All release records are backed up before Helm runs. Helm keeps running if the terminal disconnects.',
		'To roll back several releases in dependency order, use `group rollback`.',
		'After a lock is cleared, the records are watched for a late write by the old client. ' +
			'--watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [
		defineValueFlag('revision N', 'text', 'the revision to roll back to'),
		...definePolicyFlags('rollback'),
		keepPodsFlag,
		suspendFlag,
		recreateFlag,
	],
	target: 'revision',
	maxPositionals: 1,
	key: {
		key: 'R',
		label: 'plan a rollback',
		hint: 'roll back',
		opens: {kind: 'plan', request: {kind: 'rollback', to: null}},
	},
	group: {
		verb: {base: 'roll back', progressive: 'rolling back', past: 'rolled back', withPronoun: 'roll them back'},
		flags: [...definePolicyFlags('rollback'), keepPodsFlag, suspendFlag],
		forMember: (request, {to}) => ({...request, to}),
		execute: executeRollback,
	},
	parse({positionals: [argument], revision, flags}): Result<RollbackRequest> {
		if (argument === '0') {
			return fail(
				'usage',
				'In Helm, revision 0 means the previous revision, even if that one failed.',
				'Omit it to roll back to the last successful revision, or give a number from `helm-triage history NAME`.',
			);
		}

		const to = argument === undefined ? ok(revision) : parseRevision(argument);
		if (!to.ok) {
			return to;
		}

		if (revision !== null && to.value !== revision) {
			return fail(
				'usage',
				`Two different revisions were given: ${revision} and ${to.value}.`,
				'Specify the revision only once.',
			);
		}

		const policy = parsePolicyFlags('rollback', flags);
		return policy.ok
			? ok({
					kind: 'rollback',
					to: to.value,
					flags: policy.value,
					...(flags.isSet('keep-pods') && {keepPods: true}),
					...(flags.isSet('suspend') && {suspend: true}),
					...(flags.given('recreate') && {recreate: flags.list('recreate')}),
				})
			: policy;
	},
	plan: planRollback,
	execute: executeRollback,
	describe({force = false, ...request}, {name, to}) {
		const revision = to ?? request.to;
		const target = revision === null ? '' : ` to revision ${revision}`;
		return {
			label: `roll back${target}${force ? ' (forced)' : ''}`,
			running: `Rolling back ${name}${target}`,
			done: `Rolled back ${name}${target}`,
		};
	},
	describePlan({release, from, to}) {
		const origin = from === null ? '' : `from revision ${from} `;
		return {
			title: `Roll back ${origin}to revision ${to}`,
			confirm: `roll back to revision ${to}`,
			helm: {
				step: 'run helm rollback',
				progress: `Helm is rolling back ${release.name} to revision ${to}`,
				interruptedState: 'locked (pending-rollback)',
				interruptedDetail:
					'the new revision will stay pending-rollback and lock the release until the next rollback',
			},
		};
	},
	toggles: (request, blockers) => [
		toggleForceConflicts(request, blockers),
		...toggleSuspend(request, blockers),
		...toggleRecreate(request, blockers),
	],
};

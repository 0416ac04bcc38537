import type {Hook} from '../../../helm/types.ts';
import {textAt} from '../../../kubernetes/fields.ts';
import {splitManifest} from '../../../manifest/split.ts';
import {getTargetNamespace} from '../../../release/history/identity.ts';
import {formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {findStartedHooks} from '../../facts/hook-runs.ts';
import {buildRepairOption, buildUpgradeOption} from '../../options/options.ts';
import type {Facts, LiveHook} from '../../types.ts';
import {
	createFailureCause,
	findOperationFailure,
	formatResourceForTitle,
	type FailureDetails,
	type OperationFailure,
} from '../operations/failure.ts';
import type {Detector} from '../../causes/types.ts';

/** Finds the hook that Helm recorded as failed, if it is still running or has completed since. */
function findSlowHook({health, history}: Facts, {revision}: OperationFailure): LiveHook | undefined {
	const events = ['pre-install', 'post-install', 'pre-upgrade', 'post-upgrade'];
	const failed = (revision === null ? [] : findStartedHooks(history, revision, events)).find(
		({kind, lastRun}) => lastRun.phase !== 'Succeeded' && (kind === 'Job' || kind === 'Pod'),
	);
	const live = (health.known ? health.value.hooks : []).find(
		({kind, name}) => kind === failed?.kind && name === failed.name,
	);
	return live?.outcome === 'succeeded' || live?.outcome === 'running' ? live : undefined;
}

function describeSlowHook(hook: LiveHook): Pick<FailureDetails, 'problem' | 'needs' | 'liveEvidence'> {
	const name = formatResource(hook);
	const hasCompleted = hook.outcome === 'succeeded';
	const state = hasCompleted ? 'has since completed' : 'has not finished';
	return {
		problem: `Helm stopped waiting for hook ${name}, which ${state}`,
		needs: `${hasCompleted ? '' : `the end of ${name}, and `}a --timeout that is long enough for the hook`,
		liveEvidence: [createEvidence(`${name} ${state}`)],
	};
}

export const detectHookFailed: Detector = facts => {
	const failure = findOperationFailure(facts, 'hook-failed');
	if (failure === null) {
		return [];
	}

	const isPostHook = /post-(?:install|upgrade|rollback)/u.test(failure.parsed.text);
	const hook = formatResourceForTitle(failure.parsed.object, 'a hook');
	const isTimeout = /timed out|deadline exceeded/u.test(failure.parsed.text);
	const slow = isTimeout ? findSlowHook(facts, failure) : undefined;
	return [
		createFailureCause(facts, failure, {
			problem: `${hook} did not succeed`,
			meaning: isPostHook
				? "All resources were applied before this hook ran. The hook's own work may be incomplete."
				: 'The hook ran before the new manifest, so Helm applied nothing. Any changes made by the hook remain.',
			needs: `a fix for ${hook}`,
			effect: 'All hooks run again, so they must be idempotent. Save the logs first, and delete any finished leftover Job.',
			notChecked: 'the live Job, its pods and their logs',
			avoid: [
				'Do not use --no-hooks to skip a database migration.',
				"Do not roll back after a migration has run: a rollback runs the target revision's hooks and does not restore data.",
			],
			...(slow && describeSlowHook(slow)),
		}),
	];
};

/** Returns the addresses of the latest revision's hook Jobs that have finished and still exist. */
const findFinishedHookJobs = ({health, release}: Facts): readonly string[] =>
	health.known
		? health.value.hooks
				.filter(({kind, outcome}) => kind === 'Job' && (outcome === 'succeeded' || outcome === 'failed'))
				.map(({name}) => `Job.batch/${getTargetNamespace(release) ?? ''}/${name}`)
		: [];

/** Helm applies `hook-succeeded` only after all hooks of an event, so a second hook of the same name finds the first. */
function findDuplicateHook({revision}: OperationFailure): readonly [Hook, Hook] | null {
	const hooks = revision?.record.decoded?.release?.hooks ?? [];
	const getNamespace = ({manifest}: Hook) => textAt(splitManifest(manifest)[0]?.value, 'metadata.namespace');
	const failed = hooks.find(({lastRun}) => lastRun.phase === 'Failed');
	const first = hooks.find(
		hook =>
			hook.lastRun.phase === 'Succeeded' &&
			hook.kind === failed?.kind &&
			hook.name === failed.name &&
			getNamespace(hook) === getNamespace(failed),
	);
	return first === undefined ? null : [first, failed!];
}

function describeDuplicateHook(hooks: readonly [Hook, Hook]): Partial<FailureDetails> {
	const templates = [...new Set(hooks.map(({path}) => path))].join(' and ');
	return {
		problem: `the chart renders hook ${formatResource(hooks[0])} twice`,
		meaning:
			'The second one collides with the first, so a retry fails the same way even if the resource is deleted.',
		first: [],
		recommended: 'upgrade',
		upgrade: {
			...buildUpgradeOption('Runs each hook once, or replaces the first with the second.'),
			needs: [
				`a unique name, or the before-hook-creation delete policy, for the hook in ${templates}; ` +
					'then helm-triage upgrade with --chart',
			],
		},
	};
}

export const detectHookLeftover: Detector = facts => {
	const failure = findOperationFailure(facts, 'hook-leftover');
	if (failure === null) {
		return [];
	}

	const hook = formatResourceForTitle(failure.parsed.object, 'a hook resource');
	const duplicate = findDuplicateHook(failure);
	const finishedJobs = findFinishedHookJobs(facts);
	return [
		createFailureCause(facts, failure, {
			problem: `${hook} is left over from an earlier run`,
			meaning: 'The hook did not run. Its delete policy did not remove the resource from the earlier run.',
			needs: `${hook} deleted by name, after it has finished and you have saved its logs`,
			effect: 'The hook runs and the upgrade continues. Add the before-hook-creation delete policy to prevent this in future.',
			first: [
				buildRepairOption(facts, {
					fix: 'hook-jobs',
					choice: {objects: finishedJobs},
					title: 'Delete the leftover hook Job',
					effect: 'Saves the logs, then deletes the Job and its pods. A running Job is not deleted. The next upgrade runs the hook.',
					revision: null,
					undo: 'None: the hook recreates the Job. Its logs are in the backup.',
				}),
			],
			recommended: finishedJobs.length > 0 ? 'repair' : 'upgrade',
			notChecked: 'whether the Job has finished',
			avoid: [
				'Do not delete a running Job: its work would be interrupted.',
				'Do not use --no-hooks to work around this: the hook would never run.',
			],
			...(duplicate && describeDuplicateHook(duplicate)),
		}),
	];
};

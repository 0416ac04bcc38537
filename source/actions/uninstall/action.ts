import {getPolicyFlags} from '../../config/policy.ts';
import {getUid} from '../../kubernetes/fields.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, type Flag} from '../../shared/flags.ts';
import {type AsyncTask, neverAborted} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import type {Action} from '../action.ts';
import {describeToggle} from '../toggles.ts';
import type {RemainingResource} from '../execute/helm-outcome.ts';
import {executeHelm, type HelmRunSteps} from '../execute/helm.ts';
import type {Replan} from '../execute/verify.ts';
import type {PlannedObject, PlanTarget} from '../plan/types.ts';
import {definePolicyFlags, parsePolicyFlags} from '../policy-flags.ts';
import {createWriteExecutor} from '../execute/writes.ts';
import {planCancelUninstall, planUninstall, type UninstallInput} from './collect.ts';
import {shouldWaitForDeletion, uninstallEvaluator} from './outcome.ts';
import {isCancelUninstallPlan, type CancelUninstallPlan, type UninstallOutcome, type UninstallPlan} from './types.ts';

/** Pods typically take 30 seconds to terminate, and the resources they use are deleted after that. */
const deletionTimeoutSeconds = 60;

const deletionPollIntervalSeconds = 2;

/**
 * A recreated resource (different UID) counts as deleted. An unreadable one counts as remaining, because its deletion
 * is unconfirmed.
 */
const findRemainingResources = async (
	cluster: Cluster,
	objects: readonly PlannedObject[],
): Promise<readonly RemainingResource[]> => {
	const responses = await cluster.read(objects, neverAborted);
	return objects.flatMap((object, index): RemainingResource[] => {
		const response = responses[index];
		if (response?.ok !== true) {
			return response?.problem.code === 'not-found'
				? []
				: [{address: object.address, deletedAt: null, finalizers: [], isUnreadable: true}];
		}

		const live = response.value.found === 'here' ? response.value.value : null;
		if (live === null || (object.uid !== null && getUid(live) !== object.uid)) {
			return [];
		}

		const deletion = getPendingDeletion(live);
		return [{address: object.address, deletedAt: deletion?.since ?? null, finalizers: deletion?.finalizers ?? []}];
	});
};

/**
 * Polls for up to a minute until the uninstalled resources are deleted, or checks once if Helm failed. Does not wait
 * for resources whose stuck finalizer the user acknowledged. Aborting ends the wait but still reports the remaining
 * resources.
 */
async function* waitForResourceDeletion(
	session: Session,
	checked: UninstallOutcome,
	signal: AbortSignal,
): HelmRunSteps<UninstallPlan, UninstallOutcome> {
	const {cluster, clock} = session;
	const {plan, exitCode} = checked;
	const deletions = plan.objects.filter(({change}) => change === 'delete');
	if (cluster === null || deletions.length === 0) {
		return {...checked, left: []};
	}

	for (let elapsedSeconds = 0; ; elapsedSeconds += deletionPollIntervalSeconds) {
		const remaining = await findRemainingResources(cluster, deletions);
		const isDone =
			exitCode !== 0 ||
			signal.aborted ||
			elapsedSeconds >= deletionTimeoutSeconds ||
			!remaining.some(object => shouldWaitForDeletion(plan, object));
		if (isDone) {
			return {...checked, left: remaining};
		}

		yield {kind: 'partial', value: {...checked, left: remaining}};
		yield {
			kind: 'progress',
			what: 'waiting for resources to be deleted (seconds)',
			done: elapsedSeconds,
			total: deletionTimeoutSeconds,
		};
		await clock.sleep(deletionPollIntervalSeconds * 1000, signal);
	}
}

/**
 * Runs a confirmed uninstall after checking that the plan is still current. Once Helm exits, waits up to a minute for
 * the resources to be deleted.
 */
export async function* executeUninstall(
	session: Session,
	{plan}: {readonly plan: UninstallPlan},
	signal: AbortSignal,
): AsyncTask<UninstallOutcome> {
	const request = {keepHistory: plan.keepHistory, flags: getPolicyFlags(plan.policy)};
	const replan: Replan = (current, target) => planUninstall(current, {...request, ...target}, signal);
	return yield* executeHelm(
		session,
		{plan, replan, evaluator: uninstallEvaluator, pollIntervalMs: 200, inspectResult: waitForResourceDeletion},
		signal,
	);
}

/** Reverts an incomplete uninstall by editing the release record. */
export const executeCancelUninstall = createWriteExecutor<unknown>(planCancelUninstall);

type UninstallRequest = Omit<UninstallInput, keyof PlanTarget> & {
	readonly kind: 'uninstall';
	/** Reverts an unfinished uninstall instead. */
	readonly bringBack: boolean;
};

const helmUninstallFlags: readonly Flag[] = [
	defineBooleanFlag(
		'keep-history',
		'keep the release history, so the release can be rolled back and its name stays in use',
	),
	...definePolicyFlags('uninstall'),
];

export const uninstall: Action<UninstallRequest, UninstallPlan | CancelUninstallPlan> = {
	name: 'uninstall',
	summary: 'Uninstall a release, or revert an unfinished uninstall',
	usage: ['uninstall NAME', 'uninstall NAMESPACE/NAME --keep-history', 'uninstall NAME --bring-back'],
	examples: ['uninstall shop/web --keep-history --dry-run'],
	notes: [
		'Helm deletes the resources of the latest readable revision and all release records. ' +
			'It keeps resources with helm.sh/resource-policy: ' +
			'keep in the stored manifest, CRDs from crds/, PVCs from StatefulSet templates and most hook ' +
			'resources. PVCs, namespaces and CRDs in the manifest are deleted with their contents, so each blocks ' +
			'the plan until acknowledged.',
		'Helm before 4.3 deletes resources by name, even if another release now owns them; ' +
			'this blocks the plan. A resource with an unhandled finalizer stays Terminating although the records ' +
			'are deleted. Both the plan and the final check report it.',
		'Helm does not wait by default, because on a timeout it fails and still deletes the release records. ' +
			'The final check waits up to a minute for the resources to disappear, and exits with code 9 if any ' +
			'remain that were not acknowledged.',
		'An interrupted uninstall leaves the release `uninstalling`; run the command again to finish it. ' +
			'If all resources still exist, `--bring-back` marks the release deployed again by updating only its ' +
			'record. If some are missing, roll back to recreate them.',
		'Without --keep-history, the records are backed up and deleted. ' +
			'`undo` restores the records, Secrets and ConfigMaps, but no other resources. ' +
			'A rollback to the latest revision then recreates the resources, but not PVC data.',
		'To uninstall several releases, dependents first, use `group uninstall`.',
	],
	flags: [
		defineBooleanFlag('bring-back', 'revert an unfinished uninstall if all resources still exist'),
		...helmUninstallFlags,
	],
	key: {
		key: 'D',
		label: 'plan an uninstall',
		hint: 'uninstall',
		opens: {kind: 'plan', request: {kind: 'uninstall', keepHistory: false, bringBack: false, flags: {}}},
	},
	group: {
		verb: {base: 'uninstall', progressive: 'uninstalling', past: 'uninstalled', withPronoun: 'uninstall them'},
		removesRelease: true,
		flags: helmUninstallFlags,
		forMember: (request, {groupMembers: alongside}) => ({...request, groupMembers: alongside}),
		execute: executeUninstall,
	},
	parse({flags}): Result<UninstallRequest> {
		const policy = parsePolicyFlags('uninstall', flags);
		if (!policy.ok) {
			return policy;
		}

		const bringBack = flags.isSet('bring-back');
		const keepHistory = flags.isSet('keep-history');
		return bringBack && (keepHistory || Object.keys(policy.value).length > 0)
			? fail(
					'usage',
					'--bring-back does not run Helm, so it cannot be combined with Helm flags.',
					'Pass --bring-back alone, or omit it to uninstall.',
				)
			: ok({kind: 'uninstall', keepHistory, bringBack, flags: policy.value});
	},
	plan: (session, input, signal) => (input.bringBack ? planCancelUninstall : planUninstall)(session, input, signal),
	execute: (session, {plan}, signal) =>
		isCancelUninstallPlan(plan)
			? executeCancelUninstall(session, {plan}, signal)
			: executeUninstall(session, {plan}, signal),
	describe: ({bringBack, keepHistory}, {name}) =>
		bringBack
			? {
					label: 'revert uninstall',
					running: `Reverting the uninstall of ${name}`,
					done: `Reverted the uninstall of ${name}`,
				}
			: {
					label: `uninstall${keepHistory ? ', keep history' : ''}`,
					running: `Uninstalling ${name}`,
					done: `Uninstalled ${name}${keepHistory ? ' and kept its history' : ''}`,
				},
	describePlan(plan) {
		const revision = plan.from === null ? 'revision' : `revision ${plan.from}`;
		return isCancelUninstallPlan(plan)
			? {title: `Revert the uninstall of ${revision}`, confirm: 'update the records'}
			: {
					title: `Uninstall at ${revision}`,
					confirm: 'uninstall it',
					helm: {
						step: 'run helm uninstall',
						progress: `Helm is uninstalling ${plan.release.name}`,
						interruptedState: 'uninstalling, with some of its resources deleted',
						interruptedDetail:
							'the latest revision will stay uninstalling, and the remaining resources will not be deleted',
					},
				};
	},
	toggles: ({keepHistory, ...request}) =>
		request.bringBack
			? []
			: [
					{
						verb: 'keep-history',
						request: {...request, keepHistory: !keepHistory},
						...describeToggle('keep-history', keepHistory, 'keep history', 'the records will be kept'),
						...(keepHistory && {hint: 'drop history'}),
					},
				],
};

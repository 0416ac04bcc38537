import {isDeepStrictEqual} from 'node:util';
import {extractRejectionReason} from '../../../explain/error-text.ts';
import {listClaimNames} from '../../../graph/claims.ts';
import {
	getContainers,
	getLabels,
	getName,
	isPodActive,
	isPodReady,
	listAt,
	objectAt,
	textAt,
} from '../../../kubernetes/fields.ts';
import {findConditionWithStatus, getIntegerField, getSpec} from '../../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {findValuePath, offerUpgrade} from '../../options/upgrade-options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {getHelmError, listReleaseResources, type ReleaseResource} from '../../resources/lookup.ts';
import type {Facts, Option, Workload} from '../../types.ts';
import {buildChartFix, buildPatchFix, createCause, formatNames, formatResource, observe} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {Cause, Detector} from '../../causes/types.ts';

/** The fields that decide whether a new pod fits where an old one runs. */
function getPlacement(pod: ApiObject): unknown {
	const {affinity, nodeSelector, tolerations} = getSpec(pod);
	return {
		affinity,
		nodeSelector,
		tolerations,
		hostPorts: getContainers(pod)
			.flatMap(container => listAt(container, 'ports'))
			.flatMap(port => textAt(port, 'hostPort') ?? []),
		claims: listClaimNames(pod),
	};
}

/** Kubernetes rounds a percentage down, so the default of 25% is zero for up to three replicas. */
function keepsAllOldPods(deployment: ApiObject, replicas: number): boolean {
	const limit = textAt(deployment, 'spec.strategy.rollingUpdate.maxUnavailable') ?? '25%';
	return (
		textAt(deployment, 'spec.strategy.type') !== 'Recreate' &&
		(limit.endsWith('%') ? (Number(limit.slice(0, -1)) * replicas) / 100 : Number(limit)) < 1
	);
}

function describeConflict({events}: Workload, pod: ApiObject, replicas: number): string | null {
	const scheduling = findConditionWithStatus(pod, 'PodScheduled', 'False')?.message ?? '';
	if (scheduling.includes('free ports')) {
		return 'a host port that an old pod still uses';
	}

	if (scheduling.includes("didn't match pod anti-affinity")) {
		return 'a node that an old pod still occupies (pod anti-affinity)';
	}

	if (scheduling.includes('ReadWriteOncePod')) {
		return 'a ReadWriteOncePod volume that the old pod still uses';
	}

	// With more replicas, stopping one old pod does not release the volume.
	return replicas === 1 &&
		events.some(
			({about, message}) => about.name === getName(pod) && /Multi-Attach|Waiting for detach/u.test(message),
		)
		? 'a volume that the old pod still uses (Multi-Attach error)'
		: null;
}

function detectDeadlock(facts: Facts, workload: Workload): Cause | null {
	const replicas = getIntegerField(getSpec(workload.live), 'replicas') ?? 1;
	const pods = (workload.pods ?? []).filter(pod => isPodActive(pod));
	const pending = pods.find(pod => textAt(pod, 'status.phase') === 'Pending');
	if (pending === undefined || !keepsAllOldPods(workload.live, replicas)) {
		return null;
	}

	const old = pods.filter(
		pod =>
			isPodReady(pod) &&
			getLabels(pod)['pod-template-hash'] !== getLabels(pending)['pod-template-hash'] &&
			isDeepStrictEqual(getPlacement(pod), getPlacement(pending)),
	);
	const conflict = describeConflict(workload, pending, replicas);
	return conflict === null || old.length < Math.max(1, replicas)
		? null
		: createDeadlockCause(facts, workload, old, conflict);
}

/** `conflict` is what the new pod needs from the `old` ones. */
export function createDeadlockCause(
	facts: Facts,
	workload: Workload,
	old: readonly ApiObject[],
	conflict: string,
): Cause {
	const patch = buildPatchFix(facts, 'Let the rollout stop an old pod first', {...workload, apiVersion: 'apps/v1'}, [
		['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'],
		1,
	]);
	const downtime =
		old.length === 1 ? 'The Deployment is down until the new pod is ready.' : 'One pod is down at a time.';
	return createCause({
		code: 'rollout-deadlock',
		rule: 'not-ready',
		resource: workload,
		summary: `${formatResource(workload)} cannot roll out: its new pod needs ${conflict}`,
		impact: {level: 'blocked', summary: 'The rollout is stuck. Older pods still serve.'},
		evidence: [
			observe(
				workload,
				`maxUnavailable keeps ${formatNames(old.map(pod => getName(pod)))} until a new pod is ready`,
			),
		],
		fixes: [
			{...patch, effect: `${downtime} ${patch.effect}`},
			offerValueEdit(facts, workload.name, {
				key: /rollingUpdate\.maxUnavailable$/u,
				from: textAt(workload.live, 'spec.strategy.rollingUpdate.maxUnavailable') ?? '',
				to: 1,
			}) ?? buildChartFix('Set maxUnavailable: 1 or the Recreate strategy'),
		],
		explains: [workload],
		avoid: ['Do not just delete an old pod: its ReplicaSet creates another.'],
	});
}

/** Finds rolling updates in which the old and new pods wait for each other. */
export const detectRolloutDeadlocks: Detector = facts =>
	getWorkloads(facts)
		.filter(({kind}) => kind === 'Deployment')
		.flatMap(workload => detectDeadlock(facts, workload) ?? []);

function removeRollingUpdate(facts: Facts, {desired, name}: ReleaseResource): Option {
	const effect = 'Applies the Recreate strategy.';
	if ((objectAt(desired, 'spec.strategy')['rollingUpdate'] ?? null) === null) {
		return offerUpgrade(facts, {effect});
	}

	const path = findValuePath(facts, name, {key: /\.type$/u, from: 'Recreate'});
	const title = 'Set rollingUpdate to null';
	return path === null
		? buildChartFix(title)
		: offerUpgrade(facts, {
				title,
				effect,
				values: [{kind: 'set', path: [...path.slice(0, -1), 'rollingUpdate'], value: null}],
			});
}

/** Switching to Recreate, the usual cure for a deadlock, is rejected while `rollingUpdate` is set. */
export const detectRejectedStrategy: Detector = facts => {
	const error = getHelmError(facts);
	return listReleaseResources(facts, 'Deployment')
		.filter(({name}) => error.includes(`"${name}" is invalid: spec.strategy.rollingUpdate: Forbidden`))
		.map(deployment => {
			// Helm may not remove the defaults that the API server filled in.
			const keepsDefaults = textAt(deployment.live, 'spec.strategy.type') !== 'Recreate';
			const patch = buildPatchFix(facts, 'Switch the live Deployment to Recreate, then upgrade', deployment, [
				['spec', 'strategy'],
				{type: 'Recreate'},
			]);
			return createCause({
				code: 'object-invalid',
				rule: 'object-invalid',
				resource: deployment,
				reason: extractRejectionReason(error),
				summary: `${formatResource(deployment)} cannot use the Recreate strategy while spec.strategy.rollingUpdate is set`,
				impact: {level: 'blocked', summary: 'The API server rejects the Deployment, so every upgrade fails.'},
				fixes: [keepsDefaults && patch, removeRollingUpdate(facts, deployment)],
			});
		});
};

import {isDeepStrictEqual} from 'node:util';
import {findConditionWithStatus, getIntegerField, getSpec} from '../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../shared/json.ts';
import type {Cause, Detector} from '../causes/types.ts';
import {getWorkloads} from '../causes/workloads.ts';
import {getContainers, getLabels, getName, isPodActive, isPodReady, listAt, textAt} from '../resources/fields.ts';
import type {Facts, Workload} from '../types.ts';
import {buildChartFix, buildPatchFix, createCause, formatNames, formatResource, observe} from './cause.ts';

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
		claims: listAt(pod, 'spec.volumes').flatMap(volume => textAt(volume, 'persistentVolumeClaim.claimName') ?? []),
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
		events.some(({about, message}) => about.name === getName(pod) && message.includes('Multi-Attach'))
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
	if (conflict === null || old.length < Math.max(1, replicas)) {
		return null;
	}

	const patch = buildPatchFix(facts, 'Let the rollout stop an old pod first', {...workload, apiVersion: 'apps/v1'}, [
		['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'],
		1,
	]);
	const downtime =
		replicas === 1 ? 'The Deployment is down until the new pod is ready.' : 'One pod is down at a time.';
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
			buildChartFix('Set maxUnavailable: 1 or the Recreate strategy'),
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

import {appliesTo, getSelectorPath} from '../../../graph/graph.ts';
import {getAutoscalerConditions} from '../../../health/resources.ts';
import {getContainers, getPodTemplate, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {findConditionWithStatus, getSpec} from '../../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {
	findStored,
	findWorkload,
	isInManifest,
	isPastGracePeriod,
	listLive,
	listManifestResources,
	listReleaseResources,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {
	buildChartFix,
	buildInspection,
	buildPatchFix,
	createCause,
	formatNames,
	formatResource,
	observe,
	suspect,
} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {Cause, Detector} from '../../causes/types.ts';

/** Utilization is a percentage of the request, so every measured container needs one. */
function findMissingRequest(
	autoscaler: ApiObject,
	pod: ApiObject,
): {readonly container: string | null; readonly resource: string} | undefined {
	const metrics = listAt(autoscaler, 'spec.metrics')
		.flatMap(metric => [objectAt(metric, 'resource'), objectAt(metric, 'containerResource')])
		.filter(metric => textAt(metric, 'target.type') === 'Utilization');
	const legacy: readonly ApiObject[] = autoscaler['apiVersion'] === 'autoscaling/v1' ? [{name: 'cpu'}] : [];
	return [...metrics, ...legacy].flatMap(metric => {
		const resource = textAt(metric, 'name') ?? '';
		return getContainers(pod)
			.filter(container => (metric['container'] ?? container['name']) === container['name'])
			.filter(container =>
				[container, getSpec(pod)].every(owner => textAt(owner, `resources.requests.${resource}`) === null),
			)
			.map(container => ({container: textAt(container, 'name'), resource}));
	})[0];
}

function detectAutoscalerProblem(facts: Facts, autoscaler: ReleaseResource): Cause | null {
	const {live, namespace, health} = autoscaler;
	if (health === null || health.status === 'ready') {
		return null;
	}

	const target = getLiveGraph(facts).edgesFrom(live, 'controls')[0]?.to ?? {kind: '', name: '', namespace};
	const shared = {
		rule: 'not-ready',
		resource: autoscaler,
		impact: {level: 'risk', summary: 'The workload does not scale with load.'},
		evidence: [observe(autoscaler, health.reason ?? 'unable to scale')],
		explains: [autoscaler],
	} as const;
	if (getAutoscalerConditions(live).some(({reason}) => reason === 'FailedGetScale') && !isInManifest(facts, target)) {
		const candidates = listReleaseResources(facts, 'Deployment', 'StatefulSet').filter(
			item => item.namespace === namespace,
		);
		const patches = (candidates.length === 1 ? candidates : []).map(({apiVersion, kind, name}) =>
			buildPatchFix(facts, `Scale ${kind}/${name} instead`, autoscaler, [
				['spec', 'scaleTargetRef'],
				{apiVersion, kind, name},
			]),
		);
		return createCause({
			...shared,
			code: 'autoscaler-target-missing',
			reason: 'FailedGetScale',
			summary: `${formatResource(autoscaler)} cannot find its target ${formatResource(target)}`,
			suspects: [suspect(autoscaler, /^spec\.scaleTargetRef/u), suspect(target)],
			fixes: [...patches, buildChartFix('Correct scaleTargetRef')],
		});
	}

	const workload = findWorkload(facts, target);
	const condition = findConditionWithStatus(live, 'ScalingActive', 'False');
	if (workload?.health.status !== 'ready') {
		return null;
	}

	const missing = findMissingRequest(live, workload.pods?.[0] ?? {});
	if (missing !== undefined) {
		return createCause({
			...shared,
			code: 'autoscaler-request-missing',
			reason: condition?.reason ?? null,
			summary: `${formatResource(autoscaler)} cannot scale: container ${missing.container} has no ${missing.resource} request`,
			suspects: [suspect(workload, /\.resources\b/u), suspect(autoscaler, /^spec\.metrics/u)],
			fixes: [buildChartFix(`Set resources.requests.${missing.resource} for container ${missing.container}`)],
			prefersFix: true,
		});
	}

	// New pods have no metrics yet.
	return condition?.reason.endsWith('Metric') && isPastGracePeriod(facts, live)
		? createCause({
				...shared,
				code: 'autoscaler-metrics-unavailable',
				reason: condition.reason,
				summary: `${formatResource(autoscaler)} cannot read its metrics (${condition.reason})`,
				fixes: [
					buildInspection(
						'Show which metrics APIs are available',
						buildKubectlCommand(facts, ['get', 'apiservices'], null),
						'The metrics.k8s.io APIService that the autoscaler uses must be listed and available.',
					),
				],
			})
		: null;
}

/** A policy for a disabled component is harmless, so it is a risk only if it used to select a workload. */
function detectUnmatchedSelector(facts: Facts, policy: ReleaseResource): Cause | null {
	const path = getSelectorPath(policy.live);
	const pods = listLive(facts, 'Pod', policy.namespace);
	const templates = listManifestResources(facts).map(({document}) => getPodTemplate(document!.value as ApiObject));
	if (pods === undefined || [...pods, ...templates].some(pod => appliesTo(policy.live, pod))) {
		return null;
	}

	const former = getWorkloads(facts).filter(workload =>
		appliesTo(findStored(facts, policy), getPodTemplate(findStored(facts, workload))),
	);
	// Operators ship policies for pods that they create on demand.
	const isOperator = listManifestResources(facts).some(({kind}) => kind === 'CustomResourceDefinition');
	return former.length === 0 && (isOperator || !isPastGracePeriod(facts, policy.live))
		? null
		: createCause({
				code: 'policy-selects-no-pods',
				rule: 'resource-misconfigured',
				resource: policy,
				summary: `${formatResource(policy)} selects no pods`,
				impact:
					former.length === 0
						? {level: 'info', summary: 'It has no effect.'}
						: {
								level: 'risk',
								summary: `It no longer applies to ${formatNames(former.map(item => formatResource(item)))}.`,
							},
				evidence: [observe(policy, `${path} is ${JSON.stringify(objectAt(policy.live, path))}`)],
				suspects: [
					suspect(policy, /^spec\.(?:podSelector|selector)/u),
					...former.map(item => suspect(item, /^spec\.template\.metadata\.labels/u)),
				],
				fixes: [buildChartFix(`Make the selector of ${formatResource(policy)} match the pod labels`)],
				prefersFix: true,
			});
}

/** Charts commonly protect a single replica on purpose. */
function detectBlockedEvictions(facts: Facts, budget: ReleaseResource): Cause | null {
	const expected = Number(textAt(budget.live, 'status.expectedPods'));
	return expected > 1 && Number(textAt(budget.live, 'status.desiredHealthy')) >= expected
		? createCause({
				code: 'disruption-budget-blocks-evictions',
				rule: 'resource-misconfigured',
				resource: budget,
				summary: `${formatResource(budget)} never allows an eviction`,
				impact: {level: 'info', summary: 'Node drains hang. Helm upgrades are not affected.'},
				evidence: [observe(budget, `requires all ${expected} pods to be available`)],
				fixes: [
					offerValueEdit(facts, budget.name, {
						key: /minAvailable$/iu,
						from: textAt(budget.live, 'spec.minAvailable') ?? 'unset',
						to: expected - 1,
					}) ?? buildChartFix('Lower minAvailable, raise maxUnavailable or add a replica'),
				],
			})
		: null;
}

function detectSuspendedCronJob(facts: Facts, cronJob: ReleaseResource): Cause | null {
	// If the manifest sets the field, it is either intended or reported as drift.
	return getSpec(cronJob.live)['suspend'] === true && textAt(cronJob.desired, 'spec.suspend') === null
		? createCause({
				code: 'cronjob-suspended',
				rule: 'resource-misconfigured',
				resource: cronJob,
				summary: `${formatResource(cronJob)} was suspended outside Helm`,
				impact: {level: 'risk', summary: 'It starts no Jobs, and an upgrade does not resume it.'},
				evidence: [
					observe(
						cronJob,
						`spec.suspend is true; last scheduled: ${textAt(cronJob.live, 'status.lastScheduleTime') ?? 'never'}`,
					),
				],
				fixes: [
					buildPatchFix(facts, `Resume ${formatResource(cronJob)}`, cronJob, [['spec', 'suspend'], false]),
				],
			})
		: null;
}

/** Checks the resources that scale, protect and schedule workloads. */
export const detectPolicyProblems: Detector = facts =>
	[
		...listReleaseResources(facts, 'HorizontalPodAutoscaler').map(item => detectAutoscalerProblem(facts, item)),
		...listReleaseResources(facts, 'NetworkPolicy', 'PodDisruptionBudget').map(
			item => detectUnmatchedSelector(facts, item) ?? detectBlockedEvictions(facts, item),
		),
		...listReleaseResources(facts, 'CronJob').map(item => detectSuspendedCronJob(facts, item)),
	].filter(cause => cause !== null);

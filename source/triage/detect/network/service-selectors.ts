import {selects} from '../../../graph/graph.ts';
import {findContainerPort, isHeadless, getTargetPort, isNumeric} from '../../../graph/ports.ts';
import {listControllers} from '../../../graph/queries.ts';
import {isBuiltInGroup} from '../../../health/owned-pods.ts';
import {getLabels, getPodTemplate, isPodReady, listAt, mapAt} from '../../../kubernetes/fields.ts';
import {getApiGroup} from '../../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {
	findStored,
	isPastGracePeriod,
	listManifestResources,
	listReleaseResources,
	listStored,
} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';
import {
	buildChartFix,
	buildPatchFix,
	createCause,
	formatLabels,
	formatNames,
	formatResource,
	observe,
	suspect,
} from '../../causes/cause.ts';
import type {Cause} from '../../causes/types.ts';
import {listServingWorkloads, type Service} from './service.ts';

/** Labels that an application or controller sets at run time, for example on the elected leader. */
const runtimeLabelPattern = /role|leader|master|primary|active|standby|pod-name|pod-index|template-hash/iu;

/** Operators use their own prefix, as in `longhorn.io/admission-webhook`. Charts set the standard ones. */
const isOperatorLabel = (key: string): boolean =>
	key.includes('/') && !/^(?:app\.kubernetes\.io|helm\.sh)\//u.test(key);

const exposesAnyPort = (pod: ApiObject, {live}: Service): boolean =>
	listAt(live, 'spec.ports').some(port => findContainerPort(pod, port) !== undefined);

/** Whether the workload matches the selector, apart from labels that its pods probably get at run time. */
function awaitsRuntimeLabels(facts: Facts, service: Service, workload: Workload): boolean {
	const template = getPodTemplate(workload.live);
	const labels = getLabels(template);
	const chartLabels = {...getLabels(getPodTemplate(findStored(facts, workload))), ...labels};
	const selector = Object.entries(mapAt(service.live, 'spec.selector'));
	const unmatched = selector.filter(([key, value]) => labels[key] !== value);
	const isRelated =
		unmatched.length < selector.length ||
		exposesAnyPort(template, service) ||
		selects(findStored(facts, service), template);
	return (
		isRelated &&
		unmatched.every(
			([key]) =>
				!Object.hasOwn(chartLabels, key) &&
				(runtimeLabelPattern.test(key) ||
					isOperatorLabel(key) ||
					workload.pods?.some(pod => Object.hasOwn(getLabels(pod), key))),
		)
	);
}

/**
 * Finds the workloads that a Service without pods was probably meant for: one of its name, and those that no
 * other Service exposes. They must be ready, because some applications label their own pods after starting.
 */
function findUnexposedWorkloads(facts: Facts, service: Service): readonly Workload[] {
	const others = listReleaseResources(facts, 'Service').filter(other => !isHeadless(other.live));
	const unexposed = listServingWorkloads(facts, service).filter(
		({live, pods, name}) =>
			pods?.some(pod => isPodReady(pod)) &&
			(name === service.name ||
				!others.some(
					other =>
						selects(other.live, getPodTemplate(live)) &&
						listAt(other.live, 'spec.ports').some(port =>
							listAt(service.live, 'spec.ports').some(own => getTargetPort(own) === getTargetPort(port)),
						),
				)),
	);
	const matching = unexposed.filter(
		({live, name}) => name === service.name || exposesAnyPort(getPodTemplate(live), service),
	);
	// An operator may create the pods later.
	const hasCustomResources = listManifestResources(facts).some(
		({apiVersion}) => !isBuiltInGroup(getApiGroup(apiVersion)),
	);
	return matching.length > 0 || hasCustomResources || others.length > 1 ? matching : unexposed;
}

/** Prefers the stored selector if it matches the pods. */
const suggestSelector = ({desired}: Service, {pods, live}: Workload): ApiObject =>
	pods?.some(pod => selects(desired, pod))
		? mapAt(desired, 'spec.selector')
		: mapAt(live, 'spec.selector.matchLabels');

/** A progressive delivery controller points a preview or canary Service at pods that it creates and removes. */
const isSwitchedByController = (facts: Facts, service: Service): boolean =>
	service.routes.length === 0 && listControllers(getLiveGraph(facts), service).length > 0;

export function detectEmptySelector(facts: Facts, service: Service): Cause | null {
	const {live, desired, namespace, routes} = service;
	const selector = mapAt(live, 'spec.selector');
	const isAwaitingPods = listManifestResources(facts).some(
		resource =>
			resource.namespace === namespace &&
			selects(live, getPodTemplate((resource.live ?? resource.document?.value ?? null) as ApiObject | null)),
	);
	if (isAwaitingPods || isSwitchedByController(facts, service)) {
		return null;
	}

	const workloads = listServingWorkloads(facts, service);
	const previous = findStored(facts, service);
	const formerTargets = workloads.filter(
		workload =>
			selects(previous, getPodTemplate(findStored(facts, workload))) ||
			workload.pods?.some(pod => selects(desired, pod) || selects(previous, pod)),
	);
	const removed = listStored(facts).filter(
		stored => stored.namespace === namespace && selects(live, getPodTemplate(stored.document.value as ApiObject)),
	);
	const isEdited = workloads.some(({pods}) => pods?.some(pod => selects(desired, pod)));
	const elected = isEdited ? [] : workloads.filter(workload => awaitsRuntimeLabels(facts, service, workload));
	// Pods are usually labeled once they have started, so their own failure is the cause.
	if (elected.some(({health}) => health.status !== 'ready')) {
		return null;
	}

	const isRegression = formerTargets.length > 0;
	const candidates = isRegression ? formerTargets : elected.length > 0 ? [] : findUnexposedWorkloads(facts, service);
	const isRouted = routes.length > 0 && isPastGracePeriod(facts, live);
	const isOutage = candidates.length > 0 || isRouted;
	if (
		!isOutage &&
		removed.length === 0 &&
		(elected.length > 0 || isHeadless(live) || !isPastGracePeriod(facts, live))
	) {
		return null;
	}

	// Selecting every pod would send a leader's traffic to its replicas.
	const target = candidates.length === 1 && elected.length === 0 ? candidates[0] : undefined;
	const corrected = target === undefined ? {} : suggestSelector(service, target);
	const describeMismatch = (workload: Workload): string => {
		const labels = getLabels(getPodTemplate(workload.live));
		return formatNames(
			Object.keys(selector)
				.filter(key => labels[key] !== selector[key])
				.map(key => (Object.hasOwn(labels, key) ? `${key}=${labels[key]}` : `no ${key} label`)),
		);
	};

	return createCause({
		code: 'service-selects-no-pods',
		rule: 'traffic-blocked',
		resource: service,
		confidence: elected.length > 0 || (workloads.length === 0 && removed.length === 0) ? 'likely' : 'certain',
		summary: `${formatResource(service)} has no endpoints: its selector matches no pods`,
		impact: isOutage
			? {level: 'outage', summary: 'Every request to the Service fails.'}
			: {
					level: removed.length > 0 ? 'risk' : 'info',
					summary: 'Requests to it fail, which is harmless if it belongs to a disabled component.',
				},
		evidence: [
			observe(service, `selects ${formatLabels(selector)}`),
			...[...new Set([...candidates, ...elected])]
				.slice(0, 3)
				.map(workload => observe(workload, `pods have ${describeMismatch(workload)}`)),
		],
		suspects: [
			suspect(service, /^spec\.selector/u),
			...[...candidates, ...removed].map(workload => suspect(workload, /^spec\.template\.metadata\.labels/u)),
		],
		fixes: [
			target &&
				Object.keys(corrected).length > 0 &&
				buildPatchFix(facts, `Select the pods of ${formatResource(target)}`, service, [
					['spec', 'selector'],
					corrected,
				]),
			elected.length === 0 &&
				buildChartFix(`Make the selector of ${formatResource(service)} match the pod labels`),
		],
	});
}

/** Pods that lack a named target port get no traffic, but a numeric one is sent to every selected pod. */
export function detectOverbroadSelector(service: Service): Cause | null {
	const {workloads, live} = service;
	const port = listAt(live, 'spec.ports').find(
		item => isNumeric(getTargetPort(item)) && service.pods.some(pod => findContainerPort(pod, item)),
	);
	const unrelated = workloads.filter(
		({pods}) => pods?.some(pod => isPodReady(pod)) && !pods.some(pod => exposesAnyPort(pod, service)),
	);
	if (port === undefined || unrelated.length === 0) {
		return null;
	}

	return createCause({
		code: 'service-selects-other-pods',
		rule: 'traffic-blocked',
		resource: service,
		confidence: 'likely',
		summary:
			`${formatResource(service)} also selects pods of ` +
			`${formatNames(unrelated.map(workload => formatResource(workload)))}, which do not declare port ` +
			getTargetPort(port),
		impact: {level: 'degraded', summary: 'The share of requests that reaches those pods fails.'},
		evidence: [observe(service, `selects ${formatLabels(mapAt(live, 'spec.selector'))}`)],
		suspects: [
			suspect(service, /^spec\.selector/u),
			...unrelated.map(workload => suspect(workload, /^spec\.template\.metadata\.labels/u)),
		],
		fixes: [buildChartFix(`Add a component label to the selector of ${formatResource(service)} and to its pods`)],
	});
}

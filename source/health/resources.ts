import {getAnnotations, listAt, textAt} from '../kubernetes/fields.ts';
import {
	findCondition,
	findConditionWithStatus,
	getConditions,
	getIntegerField,
	getResourceStatus,
	getSpec,
	getStringList,
	hasStatus,
	parseConditions,
	type Condition,
} from '../kubernetes/object-fields.ts';
import {formatCount} from '../shared/format.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	isApiObject,
	parseJson,
	type ApiObject,
} from '../shared/json.ts';
import {formatStatusReason, reportFailed, reportProgressing, reportReady, reportUnknown} from './messages.ts';
import type {KindEvaluator} from './types.ts';

/** The backing Service has no ready pods, which a rollout can still fix. */
const missingEndpointReasons = new Set(['MissingEndpoints', 'EndpointsNotFound']);

/** While an APIService is not `Available`, its API group cannot be read and Helm's discovery fails. */
export const evaluateApiService: KindEvaluator = object => {
	const available = findCondition(object, 'Available');
	if (available === null) {
		return reportProgressing('its availability has not been checked yet');
	}

	if (hasStatus(available, 'True')) {
		return reportReady('the extension API server is available');
	}

	const reason = formatStatusReason('the extension API server is unavailable', available);
	return missingEndpointReasons.has(available.reason) ? reportProgressing(reason) : reportFailed(reason);
};

/** `autoscaling/v1` exposes conditions in this annotation instead of the status. */
const autoscalerConditionsAnnotation = 'autoscaling.alpha.kubernetes.io/conditions';

export const getAutoscalerConditions = (object: ApiObject): readonly Condition[] => {
	const list = parseJson(getAnnotations(object)[autoscalerConditionsAnnotation] ?? '[]');
	return [...getConditions(object), ...(Array.isArray(list) ? parseConditions(list.filter(isApiObject)) : [])];
};

/** Failures that new metrics cannot resolve. */
const permanentScalingFailures = new Set([
	'FailedGetScale',
	'FailedUpdateScale',
	'InvalidSelector',
	'InvalidMetricSourceType',
	'FailedConvertHPA',
	'AmbiguousSelector',
	'SelectorRequired',
]);

/**
 * Checks that a HorizontalPodAutoscaler can scale. kstatus has no rule for this kind and always reports it as ready.
 * Missing metrics count as progressing, because a new autoscaler has none for about a minute. Scaling the target to 0
 * disables it intentionally.
 */
export const evaluateAutoscaler: KindEvaluator = object => {
	const failedCondition = getAutoscalerConditions(object).find(
		condition =>
			(condition.type === 'AbleToScale' || condition.type === 'ScalingActive') && hasStatus(condition, 'False'),
	);
	if (failedCondition === undefined) {
		const status = getResourceStatus(object);
		const [current, desired] = [
			getIntegerField(status, 'currentReplicas'),
			getIntegerField(status, 'desiredReplicas'),
		];
		return reportReady(
			current === null || desired === null
				? null
				: `${formatCount(current, 'current replica')}, ${desired} desired`,
		);
	}

	if (failedCondition.reason === 'ScalingDisabled') {
		return reportReady('autoscaling is disabled while the target is scaled to 0 replicas');
	}

	const reason = formatStatusReason('unable to scale', failedCondition);
	return permanentScalingFailures.has(failedCondition.reason) ? reportFailed(reason) : reportProgressing(reason);
};

const resizeConditionTypes = new Set([
	'Resizing',
	'FileSystemResizePending',
	'ControllerResizeError',
	'NodeResizeError',
	'ModifyVolumeError',
]);

/**
 * As in kstatus, a PersistentVolumeClaim is ready once it is bound. A pending or failed resize is added to the reason.
 */
export const evaluatePvc: KindEvaluator = object => {
	const phase = getStringField(getResourceStatus(object), 'phase') ?? '';
	switch (phase) {
		case 'Bound': {
			const resizeConditions = getConditions(object).filter(
				condition => resizeConditionTypes.has(condition.type) && hasStatus(condition, 'True'),
			);
			return reportReady(
				'it is bound',
				...resizeConditions.map(condition => formatStatusReason(condition.type, condition)),
			);
		}

		case 'Lost': {
			return reportFailed(
				`its PersistentVolume ${getStringField(getSpec(object), 'volumeName') ?? ''} no longer exists`.replace(
					'  ',
					' ',
				),
			);
		}

		default: {
			return reportProgressing(
				`not bound to a PersistentVolume yet${phase === '' || phase === 'Pending' ? '' : ` (${phase})`}`,
			);
		}
	}
};

/** As in kstatus, a CRD is ready once established, and failed if its names conflict or it cannot be established. */
export const evaluateCrd: KindEvaluator = object => {
	for (const condition of getConditions(object)) {
		if (condition.type === 'NamesAccepted' && hasStatus(condition, 'False')) {
			return reportFailed(formatStatusReason('the CRD names were not accepted', condition));
		}

		if (condition.type !== 'Established') {
			continue;
		}

		if (hasStatus(condition, 'True')) {
			return reportReady('the CRD is established');
		}

		if (hasStatus(condition, 'False') && condition.reason !== 'Installing') {
			return reportFailed(formatStatusReason('the CRD is not established', condition));
		}
	}

	return reportProgressing('the CRD is not established yet');
};

/**
 * As in kstatus, a PodDisruptionBudget is ready once its controller has observed it. A `SyncFailed` condition marks it
 * as failed.
 */
export const evaluateDisruptionBudget: KindEvaluator = object => {
	const notAllowed = findConditionWithStatus(object, 'DisruptionAllowed', 'False');
	if (notAllowed?.reason === 'SyncFailed') {
		return reportFailed(formatStatusReason('the controller failed to count its pods', notAllowed));
	}

	const status = getResourceStatus(object);
	const [healthy, desired, allowed] = ['currentHealthy', 'desiredHealthy', 'disruptionsAllowed'].map(key =>
		getIntegerField(status, key),
	);
	return healthy === null || healthy === undefined
		? reportReady()
		: reportReady(
				`${formatCount(healthy, 'healthy pod')}, ${desired ?? 0} desired, ${formatCount(allowed ?? 0, 'disruption')} allowed`,
			);
};

const listLoadBalancerAddresses = (object: ApiObject): readonly string[] =>
	listAt(object, 'status.loadBalancer.ingress').flatMap(
		entry => textAt(entry, 'ip') ?? textAt(entry, 'hostname') ?? [],
	);

/** As in kstatus, an Ingress is always ready, because many controllers never publish an address. */
export const evaluateIngress: KindEvaluator = object => {
	const addresses = listLoadBalancerAddresses(object);
	return reportReady(
		addresses.length === 0
			? 'no ingress controller has published an address'
			: `its address is ${addresses.join(', ')}`,
	);
};

/** The generic checks normally catch `deletionTimestamp` first, but a dump may contain only the phase. */
export const evaluateNamespace: KindEvaluator = object =>
	getStringField(getResourceStatus(object), 'phase') === 'Terminating'
		? reportProgressing('it is being deleted')
		: reportReady();

/**
 * A Service is ready unless it is a LoadBalancer with neither an address nor `externalIPs`. Helm 3.22.0 waits for the
 * address; Helm 4.3.1 does not.
 */
export const evaluateService: KindEvaluator = object => {
	const spec = getSpec(object);
	if (getStringField(spec, 'type') !== 'LoadBalancer' || getStringList(spec, 'externalIPs').length > 0) {
		return reportReady();
	}

	if ((getStringField(spec, 'clusterIP') ?? '') === '') {
		return reportProgressing('no cluster IP has been assigned yet');
	}

	if (!Object.hasOwn(object, 'status')) {
		return reportUnknown('it has no status, so its load balancer address is unknown');
	}

	const addresses = listLoadBalancerAddresses(object);
	return addresses.length === 0
		? reportProgressing('waiting for a load balancer address')
		: reportReady(`its address is ${addresses.join(', ')}`);
};

export const evaluatePersistentVolume: KindEvaluator = object => {
	const status = getResourceStatus(object);
	const message = getNonEmptyStringField(status, 'message');
	const claimRef = getObjectField(getSpec(object), 'claimRef');
	switch (getStringField(status, 'phase')) {
		case 'Failed': {
			return reportFailed(`the volume could not be reclaimed${message === null ? '' : `: ${message}`}`);
		}

		case 'Pending': {
			return reportProgressing('it is not available yet');
		}

		case 'Released': {
			return reportReady(
				'PersistentVolumeClaim ' +
					`${[getStringField(claimRef, 'namespace'), getStringField(claimRef, 'name')].filter(part => part !== null).join('/')} ` +
					'was deleted, and no other PVC can bind the released volume',
			);
		}

		default: {
			return reportReady();
		}
	}
};

import {isApiObject, getObjectField, getStringField, type ApiObject} from '../../object/api-value.ts';
import {formatCount} from '../../text/plural.ts';
import {parseConditions, getConditions, getIntegerField, hasStatus, getResourceStatus, type Condition} from '../read.ts';
import {reportFailed, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** `autoscaling/v1` exposes conditions in this annotation instead of the status. */
const autoscalerConditionsAnnotation = 'autoscaling.alpha.kubernetes.io/conditions';

const getAutoscalerConditions = (object: ApiObject): readonly Condition[] => {
	const text = getStringField(getObjectField(getObjectField(object, 'metadata'), 'annotations'), autoscalerConditionsAnnotation);
	try {
		const list: unknown = text === null ? [] : JSON.parse(text);
		return [...getConditions(object), ...Array.isArray(list) ? parseConditions(list.filter(isApiObject)) : []];
	} catch {
		return getConditions(object);
	}
};

/** Failures that new metrics cannot resolve. */
const permanentScalingFailures = new Set(['FailedGetScale', 'FailedUpdateScale', 'InvalidSelector', 'InvalidMetricSourceType', 'FailedConvertHPA', 'AmbiguousSelector', 'SelectorRequired']);

/**
 * Checks that a HorizontalPodAutoscaler can scale. kstatus has no rule for this kind and always reports it as ready.
 * Missing metrics count as progressing, because a new autoscaler has none for about a minute. Scaling the target to 0
 * disables it intentionally.
 */
export const evaluateAutoscaler: KindEvaluator = object => {
	const failedCondition = getAutoscalerConditions(object).find(condition => (condition.type === 'AbleToScale' || condition.type === 'ScalingActive') && hasStatus(condition, 'False'));
	if (failedCondition === undefined) {
		const status = getResourceStatus(object);
		const [current, desired] = [getIntegerField(status, 'currentReplicas'), getIntegerField(status, 'desiredReplicas')];
		return reportReady(current === null || desired === null ? null : `${formatCount(current, 'current replica')}, ${desired} desired`);
	}

	if (failedCondition.reason === 'ScalingDisabled') {
		return reportReady('autoscaling is disabled while the target is scaled to 0 replicas');
	}

	const reason = formatStatusReason('unable to scale', failedCondition);
	return permanentScalingFailures.has(failedCondition.reason) ? reportFailed(reason) : reportProgressing(reason);
};

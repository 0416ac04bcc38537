import {isApiObject, objectAt, textAt, type ApiObject} from '../../object/api-value.ts';
import {counted} from '../../text/plural.ts';
import {conditionsIn, conditionsOf, countAt, hasStatus, statusOf, type Condition} from '../read.ts';
import {failed, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/** `autoscaling/v1` exposes conditions in this annotation instead of the status. */
const annotation = 'autoscaling.alpha.kubernetes.io/conditions';

const conditionsOfAutoscaler = (object: ApiObject): readonly Condition[] => {
	const text = textAt(objectAt(objectAt(object, 'metadata'), 'annotations'), annotation);
	try {
		const list: unknown = text === null ? [] : JSON.parse(text);
		return [...conditionsOf(object), ...Array.isArray(list) ? conditionsIn(list.filter(isApiObject)) : []];
	} catch {
		return conditionsOf(object);
	}
};

/** Failures that new metrics cannot resolve. */
const broken = new Set(['FailedGetScale', 'FailedUpdateScale', 'InvalidSelector', 'InvalidMetricSourceType', 'FailedConvertHPA', 'AmbiguousSelector', 'SelectorRequired']);

/**
 * Checks that a HorizontalPodAutoscaler can scale. kstatus has no rule for this kind and always reports it as ready.
 * Missing metrics count as progressing, because a new autoscaler has none for about a minute. Scaling the target to 0
 * disables it intentionally.
 */
export const judgeAutoscaler: Judge = object => {
	const wrong = conditionsOfAutoscaler(object).find(condition => (condition.type === 'AbleToScale' || condition.type === 'ScalingActive') && hasStatus(condition, 'False'));
	if (wrong === undefined) {
		const status = statusOf(object);
		const [current, wanted] = [countAt(status, 'currentReplicas'), countAt(status, 'desiredReplicas')];
		return ready(current === null || wanted === null ? null : `${counted(current, 'current replica')}, ${wanted} desired`);
	}

	if (wrong.reason === 'ScalingDisabled') {
		return ready('autoscaling is disabled while the target is scaled to 0 replicas');
	}

	const reason = saying('unable to scale', wrong);
	return broken.has(wrong.reason) ? failed(reason) : progressing(reason);
};

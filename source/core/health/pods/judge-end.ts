import {getNonEmptyStringField, getObjectField, type ApiObject} from '../../object/api-value.ts';
import {findConditionWithStatus, getIntegerField, getResourceStatus} from '../read.ts';
import {joinReasons, formatStatusReason, normalizeStatusMessage} from '../words.ts';
import {evaluateContainer, type ContainerContext} from './judge-container.ts';
import {createPodDiagnosis, findWorstDiagnosis, type PodDiagnosis} from './trouble.ts';

/**
 * Explains a Failed pod from its status reason (such as an eviction or a kubelet rejection) and any container that
 * exited with an error.
 */
export const evaluateFailedPod = (pod: ApiObject, containers: readonly ContainerContext[]): PodDiagnosis & {readonly leftOver: boolean} => {
	const status = getResourceStatus(pod);
	const disrupted = findConditionWithStatus(pod, 'DisruptionTarget', 'True');
	const reason = getNonEmptyStringField(status, 'reason') ?? disrupted?.reason ?? '';
	const message = normalizeStatusMessage(getNonEmptyStringField(status, 'message') ?? disrupted?.message ?? null);
	const containerFailure = findWorstDiagnosis(containers.filter(({status: containerStatus}) => (getIntegerField(getObjectField(getObjectField(containerStatus, 'state'), 'terminated'), 'exitCode') ?? 0) !== 0).map(container => evaluateContainer({...container, restarts: 'never'})));
	const isNodeDisruption = reason !== '' && reason !== 'DeadlineExceeded' && reason !== 'PodFailurePolicy';
	const podMessage = reason === '' ? null : formatStatusReason(reason === 'Evicted' ? 'it was evicted' : 'it failed', {reason: reason === 'Evicted' ? '' : reason, message});
	const reasons = joinReasons(podMessage, containerFailure?.reason ?? null);
	return {
		...createPodDiagnosis('failed', reasons === '' ? 'it failed without reporting a reason' : reasons),
		...(containerFailure !== null && {container: containerFailure.container, started: true}),
		leftOver: isNodeDisruption,
	};
};

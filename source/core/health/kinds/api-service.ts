import {findCondition, hasStatus} from '../read.ts';
import {reportFailed, reportProgressing, reportReady, formatStatusReason} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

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

import {conditionOf, hasStatus} from '../read.ts';
import {failed, progressing, ready, saying} from '../words.ts';
import type {Judge} from './judge.ts';

/** The backing Service has no ready pods, which a rollout can still fix. */
const waiting = new Set(['MissingEndpoints', 'EndpointsNotFound']);

/** While an APIService is not `Available`, its API group cannot be read and Helm's discovery fails. */
export const judgeApiService: Judge = object => {
	const available = conditionOf(object, 'Available');
	if (available === null) {
		return progressing('its availability has not been checked yet');
	}

	if (hasStatus(available, 'True')) {
		return ready('the extension API server is available');
	}

	const reason = saying('the extension API server is unavailable', available);
	return waiting.has(available.reason) ? progressing(reason) : failed(reason);
};

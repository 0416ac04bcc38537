import type {V1SelfSubjectReview} from '@kubernetes/client-node';
import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import {parseJsonResponse} from './answer.ts';
import type {Connection} from './connection.ts';

const selfSubjectReviewBody = JSON.stringify({apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview'} satisfies V1SelfSubjectReview);

/**
 * Gets the current username with a SelfSubjectReview, which any authenticated user may submit and the server does not
 * store.
 *
 * Returns null if the server denies the review or predates it (before Kubernetes 1.28). Fails only on connection
 * errors.
 */
export const fetchCurrentUsername = async (connection: Connection, signal: AbortSignal): Promise<Result<string | null>> => {
	const response = await connection.review('selfsubjectreviews', selfSubjectReviewBody, signal);
	if (!response.ok) {
		return response;
	}

	const parsed = response.value.status < 300 ? parseJsonResponse(response.value, connection.server) : ok(null);
	const user = parsed.ok && isApiObject(parsed.value) ? getObjectField(getObjectField(parsed.value, 'status'), 'userInfo') : null;
	const name = user === null ? null : getStringField(user, 'username');
	return ok(name === '' ? null : name);
};

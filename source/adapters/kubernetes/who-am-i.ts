import type {V1SelfSubjectReview} from '@kubernetes/client-node';
import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import {parseAnswer} from './answer.ts';
import type {Connection} from './connection.ts';

const question = JSON.stringify({apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview'} satisfies V1SelfSubjectReview);

/**
 * Gets the current username with a SelfSubjectReview, which any authenticated user may submit and the server does not
 * store.
 *
 * Returns null if the server denies the review or predates it (before Kubernetes 1.28). Fails only on connection
 * errors.
 */
export const whoAmI = async (connection: Connection, signal: AbortSignal): Promise<Result<string | null>> => {
	const answered = await connection.review('selfsubjectreviews', question, signal);
	if (!answered.ok) {
		return answered;
	}

	const parsed = answered.value.status < 300 ? parseAnswer(answered.value, connection.server) : ok(null);
	const user = parsed.ok && isApiObject(parsed.value) ? objectAt(objectAt(parsed.value, 'status'), 'userInfo') : null;
	const name = user === null ? null : textAt(user, 'username');
	return ok(name === '' ? null : name);
};

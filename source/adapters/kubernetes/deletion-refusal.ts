import {isApiObject, getStringField} from '../../core/object/api-value.ts';
import {fail, type AppError} from '../../core/problem/problem.ts';
import {parseJsonResponse, type ApiResponse} from './answer.ts';

/**
 * Checks that a successful DELETE returned a Status or the resource, as the API server does (verified on Kubernetes
 * 1.37.2). Any other body came from a proxy or captive portal, so the outcome is unknown and an error is returned.
 */
export const checkDeleteResponse = (response: ApiResponse, server: string): AppError | null => {
	const parsed = parseJsonResponse(response, server);
	if (!parsed.ok) {
		return parsed.problem;
	}

	return isApiObject(parsed.value) && getStringField(parsed.value, 'kind') !== null
		? null
		: fail('server-error', `The server at ${server} returned an unexpected response to a delete request.`, 'Check the server address in the kubeconfig.').problem;
};

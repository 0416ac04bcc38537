import type {ApiReply} from './api-types.ts';

/** Builds an error response with a Kubernetes Status body. */
export const failure = (code: number, reason: string, message: string, details: object = {}): ApiReply => ({
	status: code,
	body: JSON.stringify({
		kind: 'Status',
		apiVersion: 'v1',
		metadata: {},
		status: 'Failure',
		message,
		reason,
		details,
		code,
	}),
});

/** Builds a 200 response with a JSON body. */
export const json = (value: unknown, type = 'application/json'): ApiReply => ({
	status: 200,
	body: JSON.stringify(value),
	headers: {'content-type': type},
});

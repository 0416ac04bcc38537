import {fail, ok, type Result} from '../../core/problem/problem.ts';

/** An API server response with any status code. */
export type ApiResponse = {
	readonly status: number;
	readonly contentType: string;
	/**
	 * The `Date` header in epoch milliseconds, used to compute ages by the server's clock. Null if a proxy removed it.
	 */
	readonly serverTime: number | null;
	readonly text: string;
};

/**
 * Returns `server-error` if the body is not JSON, which means that a proxy or captive portal responded instead of the
 * API server.
 */
export const parseJsonResponse = ({text, contentType}: ApiResponse, server: string): Result<unknown> => {
	try {
		return ok(JSON.parse(text));
	} catch {
		return fail(
			'server-error',
			`The response from ${server} is not JSON (${contentType === '' ? 'no content type' : contentType}).`,
			'Check the context\'s server address, your proxy and your VPN.',
		);
	}
};

/** Keeps requests from failing, or from being reported as forbidden, while the API server restarts. */
import {getFileErrorCode} from '../../shared/files.ts';
import type {Result} from '../../shared/result.ts';
import type {HttpResult} from '../http/exchange.ts';
import type {ConnectOptions} from '../http/options.ts';
import {isWriteRequest, type RequestSender} from './request.ts';

type Send = RequestSender['send'];

const isConnectionRefused = (outcome: HttpResult): boolean =>
	!outcome.ok && outcome.why === 'network' && getFileErrorCode(outcome.error) === 'ECONNREFUSED';

const getStatus = (sent: Result<HttpResult>): number | null => (sent.ok && sent.value.ok ? sent.value.status : null);

const maxOutageMs = 30_000;
const firstOutageDelayMs = 500;
const maxOutageDelayMs = 4000;
const maxOutageRetries = 10;

/**
 * A server that has answered before and now refuses connections is probably restarting. All requests share one
 * deadline, so that a scan of many releases does not wait again for each. Returns the delay before the next attempt.
 */
export const createOutageTracker = (
	requestTimeout: number,
): ((outcome: HttpResult, attempt: number) => number | null) => {
	const limitMs = requestTimeout > 0 ? Math.min(requestTimeout, maxOutageMs) : maxOutageMs;
	let deadline: number | null = 0;
	return (outcome, attempt) => {
		if (outcome.ok) {
			deadline = null;
			return null;
		}

		if (!isConnectionRefused(outcome)) {
			return null;
		}

		deadline ??= performance.now() + limitMs;
		return performance.now() < deadline && attempt <= maxOutageRetries
			? Math.min(firstOutageDelayMs * 2 ** (attempt - 1), maxOutageDelayMs)
			: null;
	};
};

const readinessIntervalMs = 500;
const maxReadinessChecks = 30;

export const createRestartAwareSender = (
	send: Send,
	readinessPath: string,
	sleep: NonNullable<ConnectOptions['sleep']>,
): Send => {
	let mayBeStarting = false;
	const allowedReads = new Set<string>();

	/**
	 * A starting API server denies every request until it has loaded its RBAC rules (verified on Kubernetes 1.37.2). After
	 * a refused connection or an unexpected 403, requests therefore wait until `/readyz` succeeds.
	 */
	const sendWhenReady: Send = async (request, state) => {
		const {signal} = request;
		for (let count = 1; mayBeStarting; count += 1) {
			const check = await send(
				{method: 'GET', path: readinessPath, accept: '*/*', body: null, signal, onHeaders: null},
				state,
			);
			if (!check.ok || !check.value.ok) {
				return check;
			}

			if ([403, 500].includes(check.value.status) && count < maxReadinessChecks) {
				await sleep(readinessIntervalMs, signal);
			} else {
				mayBeStarting = false;
			}
		}

		const sent = await send(request, state);
		mayBeStarting ||= sent.ok && isConnectionRefused(sent.value);
		return sent;
	};

	/**
	 * Retries a read once if it gets a 403 but was allowed before. kube-apiserver opens its port seconds before it loads
	 * RBAC, so a client can get that 403 after a restart without ever seeing a refused connection.
	 */
	return async (request, state) => {
		let sent = await sendWhenReady(request, state);
		if (isWriteRequest(request)) {
			return sent;
		}

		const read = `${request.method} ${request.path.split('?', 1)[0]!}`;
		if (getStatus(sent) === 403 && (mayBeStarting || allowedReads.has(read))) {
			mayBeStarting = true;
			sent = await sendWhenReady(request, state);
		}

		const status = getStatus(sent);
		if (status === 403) {
			allowedReads.delete(read);
		} else if (status === 200 || status === 404) {
			allowedReads.add(read);
		}

		return sent;
	};
};

/** Helpers that inject API server failures into writes. */
import {loadHistory} from '../../../source/session/load-history.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import type {ApiServer} from '../../support/contracts/api-server.ts';
import type {ApiObject, ApiReply, ApiRequest} from '../../support/contracts/api-types.ts';
import {unwrapResult} from './setup.ts';

const {signal} = new AbortController();

/** Shifts the session's clock forward. Backups are named after the time, so two at the same instant would collide. */
export const withClockOffset = (session: Session, minutes: number): Session => ({
	...session,
	clock: {...session.clock, now: () => session.clock.now() + minutes * 60_000},
});

/** Returns `PAYLOAD_STATUS/LABEL_STATUS` for every revision, newest first. */
export const readRecordStatuses = async (session: Session): Promise<readonly string[]> => {
	const {history} = unwrapResult(
		await drainSteps(loadHistory({...session, cache: new Map()}, {namespace: 'shop', name: 'web'}, signal)),
	);
	return history.revisions.map(({record}) => {
		const {decoded, object} = record;
		return `${decoded?.release?.status ?? 'unread'}/${object.labels['status'] ?? 'none'}`;
	});
};

type RequestHandler = (request: ApiRequest) => ApiReply | null;

/**
 * Uses `reply` from the nth request with this method onward (counting from 1), and `after` for later requests with
 * other methods.
 */
export const atRequest = (
	method: string,
	number: number,
	reply: RequestHandler,
	after: RequestHandler = () => null,
): RequestHandler => {
	let requestCount = 0;
	return request => {
		if (request.method !== method) {
			return requestCount >= number ? after(request) : null;
		}

		requestCount += 1;
		return requestCount < number ? null : reply(request);
	};
};

/** Like `atRequest`, for updates of release records. */
export const atWrite = (number: number, reply: RequestHandler, after?: RequestHandler): RequestHandler =>
	atRequest('PUT', number, reply, after);

/** Applies the first request but responds with a timeout. `asked` returns the number of requests. */
export const loseResponse = (
	applyRequest: (request: ApiRequest) => void,
): {readonly reply: RequestHandler; readonly asked: () => number} => {
	let asked = 0;
	return {
		reply(request) {
			asked += 1;
			if (asked > 1) {
				return null;
			}

			applyRequest(request);
			return failure(504, 'Timeout', 'request timed out');
		},
		asked: () => asked,
	};
};

/** Returns a handler that stores the body of a PUT request on the server. */
export const storeRequestBody =
	(server: ApiServer) =>
	({body}: ApiRequest): void => {
		const {
			metadata: {resourceVersion: _, ...metadata},
			...sent
		} = JSON.parse(body) as ApiObject;
		server.put({...sent, metadata});
	};

/** The response to an expired token. */
export const unauthorized = (): ApiReply => failure(401, 'Unauthorized', 'Unauthorized');

export type InjectedFault = {
	readonly what: string;
	readonly script: (number: number) => (request: ApiRequest) => ApiReply | null;
	/** The expected error code when the first write fails. */
	readonly code: string;
};

/** Failures to inject when a release record is updated. */
export const writeFaults: readonly InjectedFault[] = [
	{
		what: 'a write conflict (409)',
		script: number => atWrite(number, () => failure(409, 'Conflict', 'the object has been modified')),
		code: 'moved',
	},
	{
		what: 'a deleted record (404)',
		script: number => atWrite(number, () => failure(404, 'NotFound', 'secrets "x" not found')),
		code: 'moved',
	},
	{
		what: 'persistent throttling (429)',
		script: number => atWrite(number, () => failure(429, 'TooManyRequests', 'try again later')),
		code: 'server-error',
	},
	{
		what: 'a server error (500)',
		script: number => atWrite(number, () => failure(500, 'InternalError', 'etcdserver: leader changed')),
		code: 'server-error',
	},
	{
		what: 'a permission denial (403)',
		script: number =>
			atWrite(number, () =>
				failure(403, 'Forbidden', 'secrets "x" is forbidden: User "jo" cannot update resource "secrets"'),
			),
		code: 'forbidden',
	},
	{
		what: 'an expired token (401)',
		script: number => atWrite(number, unauthorized, unauthorized),
		code: 'unauthorized',
	},
	{
		what: 'a validation error (422)',
		script: number => atWrite(number, () => failure(422, 'Invalid', 'Secret "x" is invalid')),
		code: 'action-failed',
	},
	{
		what: 'an HTML response',
		script: number =>
			atWrite(number, () => ({status: 200, body: '<html>', headers: {'content-type': 'text/html'}})),
		code: 'server-error',
	},
];

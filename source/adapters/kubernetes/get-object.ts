import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {LiveAnswer} from '../../ports/cluster.ts';
import type {Answer} from './answer.ts';
import type {Connection} from './connection.ts';
import {jsonIn} from './get-json.ts';
import {liveValue} from './live-value.ts';
import {statusOf, type Asked} from './refusal.ts';
import {askedAbout, objectPath, type Resource} from './resource.ts';

export type Answered = Result<LiveAnswer>;

export const absent: Answered = ok({found: 'absent'});

/** Fails on an error status, or with `server-error` if the body is not a Kubernetes resource. */
export const objectIn = (answer: Answer, {resource, verb, name}: {readonly resource: Resource; readonly verb: Asked['verb']; readonly name: string}, server: string): Result<JsonValue> => {
	const parsed = jsonIn(answer, askedAbout(resource, verb, name), server);
	if (!parsed.ok) {
		return parsed;
	}

	const value = liveValue(parsed.value, resource.served);
	return value === null ? fail('server-error', `The server at ${server} returned an unexpected response for ${resource.served.kind} ${name}.`, 'Check the server address in the kubeconfig.') : ok(value);
};

/** Fetches one resource. Returns null if the server no longer serves its kind. */
export const getObject = async (connection: Connection, resource: Resource, name: string, signal: AbortSignal): Promise<Answered | null> => {
	const answered = await connection.get(objectPath(resource, name), 'application/json', signal, null);
	if (!answered.ok) {
		return answered;
	}

	if (answered.value.status === 404) {
		// The 404 Status for a kind that is not served has no resource name (verified on Kubernetes 1.37.2).
		return statusOf(answered.value.text).name === null ? null : absent;
	}

	const object = objectIn(answered.value, {resource, verb: 'get', name}, connection.server);
	return object.ok ? ok({found: 'here', value: object.value}) : object;
};

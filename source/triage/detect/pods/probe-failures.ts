import type {LogEntry} from '../../../health/logs/entries.ts';
import {getProbePort, isConnectionFailure} from '../../../health/probes.ts';
import type {PodProblem, ProbeType} from '../../../health/types.ts';
import {objectAt, textAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {capture} from './placement-failures.ts';
import type {PodFailure} from '../../causes/types.ts';

const listeningPattern =
	/\b(?:listen\w*|serving|(?:running|started) (?:on|at|(?=.*\bport\b)\w+))\b.*?(?:port\W{1,5}|:|\bon )(\d{2,5})(?![\d:]|\.\d)/iu;

/** Completes "fails its readiness probe", as in ` on port 80, path /healthz`. */
function describeTarget(container: ApiObject, type: ProbeType): string {
	const port = getProbePort(container, type)?.port;
	const path = textAt(container, `${type}Probe.httpGet.path`);
	if (port !== undefined) {
		return ` on port ${port}${path === null ? '' : `, path ${path}`}`;
	}

	const command = getStringList(objectAt(container, `${type}Probe.exec`), 'command').join(' ');
	return /^.{1,60}$/u.test(command) ? ` "${command}"` : '';
}

export function suggestPort(
	container: ApiObject,
	type: ProbeType,
	log: readonly LogEntry[],
): Pick<PodFailure, 'fix' | 'valueEdit'> | null {
	const probed = getProbePort(container, type);
	const logged = log.flatMap(({message}) => capture(listeningPattern, message) ?? []);
	const actual = logged[0] ?? probed?.declaredInstead ?? null;
	if (probed === null || probed.isProxied || actual === null || logged.includes(probed.port)) {
		return null;
	}

	const source = logged.length > 0 ? 'application listens on' : 'container declares';
	return {
		fix: `Correct the ${type}Probe: it checks port ${probed.port}, but the ${source} ${actual}`,
		valueEdit: {
			key: /probe.*port$/iu,
			field: `${type}Probe.${probed.handler}.port`,
			from: probed.port,
			to: Number(actual),
		},
	};
}

function suggestFix(field: string, error: string): string {
	const fixes: ReadonlyArray<readonly [RegExp, string]> = [
		[/statuscode: 40[13]/u, `Point the ${field} at a path that needs no authentication`],
		[/statuscode: 404/u, `Point the ${field} at a path that the application serves`],
		[/malformed HTTP/u, `Match the protocol of the ${field} to the port, which may speak TLS, gRPC or plain TCP`],
		[/failed to connect service/u, `Correct the port of the ${field}, or allow more time with a startupProbe`],
		[/statuscode: 400|HTTPS client/u, `Match the scheme and Host header of the ${field} to the application`],
		[/deadline exceeded|timed out/u, `Raise timeoutSeconds of the ${field}, or give the container more CPU`],
		[
			/^(?:Liveness|Startup).*refused/u,
			'Allow more time with a startupProbe, or correct the port and address that the application listens on',
		],
	];
	return fixes.find(([pattern]) => pattern.test(error))?.[1] ?? `Correct the ${field}, or fix what it checks`;
}

export function describeProbeFailure(
	{code, reason, detail = ''}: PodProblem,
	container: ApiObject,
	log: readonly LogEntry[],
): PodFailure {
	const type = code.replace('-probe', '') as ProbeType;
	const result = capture(
		/(statuscode: \d+|connection refused|failed to connect|malformed HTTP response|deadline exceeded|timed out)/u,
		detail,
	);
	const field = `${type}Probe.httpGet.path`;
	const outcome = result === null ? '' : ` (${result.replace('statuscode:', 'HTTP')})`;
	return {
		code,
		reason,
		message: `fails its ${type} probe${describeTarget(container, type)}${outcome}`,
		...(result === null && {detail}),
		fix: suggestFix(`${type}Probe`, detail),
		...((isConnectionFailure(detail) || /strconv|port .*not found/u.test(detail)) &&
			suggestPort(container, type, log)),
		...(result === 'statuscode: 404' && {
			valueEdit: {key: /probe.*path$/iu, field, from: textAt(container, field) ?? '/', to: null},
		}),
		containerFields: [`${type}Probe`, 'startupProbe', 'ports'],
		isApplicationError: true,
	};
}

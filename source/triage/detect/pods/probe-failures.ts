import type {LogEntry} from '../../../health/logs/entries.ts';
import {getProbePort, getProbeTiming, isConnectionFailure} from '../../../health/probes.ts';
import type {ContainerContext, PodProblem, ProbeType} from '../../../health/types.ts';
import {objectAt, textAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {isApiObject, type ApiObject, type Mapping} from '../../../shared/json.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {listeningPattern, wasStillStarting, isCommandTimeout} from '../../evidence/slow-start.ts';
import type {ValueEdit} from '../../options/value-edits.ts';
import {capture} from './placement-failures.ts';
import type {PodFailure, SettingFix} from '../../causes/types.ts';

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
	{name, spec}: ContainerContext,
	type: ProbeType,
	log: readonly LogEntry[],
): SettingFix | undefined {
	const probed = getProbePort(spec, type);
	const logged = log.flatMap(({message}) => capture(listeningPattern, message) ?? []);
	const actual = logged[0] ?? probed?.declaredInstead ?? null;
	if (probed === null || probed.isProxied || actual === null || logged.includes(probed.port)) {
		return undefined;
	}

	const source = logged.length > 0 ? 'application listens on' : 'container declares';
	return {
		title: `Correct the ${type}Probe: it checks port ${probed.port}, but the ${source} ${actual}`,
		edits: [
			{
				key: /probe.*port$/iu,
				container: name,
				field: `${type}Probe.${probed.handler}.port`,
				from: probed.port,
				to: Number(actual),
			},
		],
	};
}

const killDelayMs = 3000;
const minStartupSeconds = 300;
const startupPeriodSeconds = 10;

function suggestStartupTime({name: container, spec}: ContainerContext, type: ProbeType): SettingFix {
	const seconds = Math.max(minStartupSeconds, Math.ceil((2 * getProbeTiming(spec, type).maxBudget) / 1000));
	const threshold = {key: /startup.*failureThreshold$/iu, container, field: 'startupProbe.failureThreshold'};
	const delay = {key: /liveness.*initialDelay/iu, container, field: 'livenessProbe.initialDelaySeconds'};
	const withContent = (edit: typeof delay, to: number): ValueEdit => {
		const from = textAt(spec, edit.field);
		return {...edit, to, ...(from !== null && {from})};
	};

	const period = Number(textAt(spec, 'startupProbe.periodSeconds') ?? startupPeriodSeconds);
	const raised = withContent(threshold, Math.ceil(seconds / period));
	const handler = Object.entries(objectAt(spec, 'livenessProbe')).filter(([, value]) => isApiObject(value));
	const siblings = {...Object.fromEntries(handler), periodSeconds: period} as Mapping;
	return {
		title: `Give the container ${formatShortDuration(seconds, 'sentence')} to start`,
		note: `The ${type}Probe kills it while it is still logging. How long it needs is not known.`,
		edits: type === 'startup' ? [raised] : [{...raised, siblings}, withContent(delay, seconds)],
	};
}

function suggestFix(
	container: ContainerContext,
	type: ProbeType,
	error: string,
	log: readonly LogEntry[],
): SettingFix | undefined {
	const isWrongPort = isConnectionFailure(error) || /strconv|port .*not found/u.test(error);
	const port = isWrongPort ? suggestPort(container, type, log) : undefined;
	const {spec, lastRun, terminationGraceMs} = container;
	// A probe that has passed once, or that the application rejects, does not fail for lack of time.
	const hasNeverPassed =
		(type === 'startup' || (type === 'liveness' && !('startupProbe' in spec))) &&
		(lastRun?.durationMs ?? Infinity) <= getProbeTiming(spec, type).maxBudget + terminationGraceMs + killDelayMs;
	const isSlow =
		hasNeverPassed &&
		!isCommandTimeout(error) &&
		!/statuscode: 4|malformed|HTTPS client/u.test(error) &&
		wasStillStarting(container, type, log);
	return port ?? (isSlow ? suggestStartupTime(container, type) : undefined);
}

export function describeProbeFailure(
	{code, reason, detail = ''}: PodProblem,
	container: ContainerContext,
	log: readonly LogEntry[],
): PodFailure {
	const type = code.replace('-probe', '') as ProbeType;
	const result = capture(
		/(statuscode: \d+|connection refused|failed to connect|malformed HTTP response|deadline exceeded|timed out)/u,
		detail,
	);
	const isTimeout = result === 'timed out' || result === 'deadline exceeded';
	const limit = isTimeout ? `, timeoutSeconds ${textAt(container.spec, `${type}Probe.timeoutSeconds`) ?? 1}` : '';
	const outcome = result === null ? '' : ` (${result.replace('statuscode:', 'HTTP')}${limit})`;
	return {
		code,
		reason,
		message: `fails its ${type} probe${describeTarget(container.spec, type)}${outcome}`,
		...(result === null && {detail}),
		fix: suggestFix(container, type, detail, log),
		containerFields: [`${type}Probe`, 'startupProbe', 'ports'],
		isApplicationError: true,
	};
}

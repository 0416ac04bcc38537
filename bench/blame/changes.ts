/** Describes a deployment of one program, and changes to it. */
import {image} from '../../test/node/harness/applications.ts';
import {resource, type Manifest} from '../../test/support/builders/manifests.ts';

/** A null `from` adds the setting, and a null `to` removes it. */
export type Change =
	| {readonly kind: 'line' | 'argument'; readonly from: string | null; readonly to: string | null}
	| {readonly kind: 'variable' | 'field'; readonly name: string; readonly to: unknown};

export type Program = {
	readonly command: readonly string[];
	/** The name of the configuration file in `/config`. */
	readonly file: string;
	/** The lines of that file. New ones are inserted before the empty line. */
	readonly lines: readonly string[];
	readonly code?: Readonly<Record<string, string>>;
	readonly env?: Readonly<Record<string, string>>;
	readonly harmless: readonly Change[];
	readonly faults: readonly Change[];
};

export const line = (from: string | null, to: string | null): Change => ({kind: 'line', from, to});
export const argument = (from: string | null, to: string | null): Change => ({kind: 'argument', from, to});
export const variable = (name: string, to: string | null): Change => ({kind: 'variable', name, to});
/** `name` is a dotted path in the container. */
export const field = (name: string, to: unknown): Change => ({kind: 'field', name, to});
export const addLines = (...lines: readonly string[]): readonly Change[] => lines.map(text => line(null, text));

/** The text by which a blamed change is recognized as this one. */
export function getLabel(change: Change): string {
	if (!('name' in change)) {
		return (change.to ?? change.from!).trim();
	}

	const key = change.name.split('.').at(-1)!;
	return key === 'mountPath' ? String(change.to) : key;
}

/** All of them reach the failing container, and several resemble common causes. */
export const commonHarmlessChanges: readonly Change[] = [
	field('image', 'registry.test/apps:2'),
	field('resources.limits.memory', '384Mi'),
	field('resources.requests.cpu', '5m'),
	field('securityContext.allowPrivilegeEscalation', false),
	field('securityContext.runAsNonRoot', true),
	field('securityContext.seccompProfile.type', 'RuntimeDefault'),
	field('readinessProbe.periodSeconds', 4),
	field('readinessProbe.timeoutSeconds', 2),
	field('volumeMounts.2.mountPath', '/scratch/cache'),
	variable('LOG_LEVEL', 'debug'),
	variable('TZ', 'UTC'),
	variable('BUILD', '2041'),
	variable('OTEL_EXPORTER_OTLP_ENDPOINT', 'http://collector:4317'),
	variable('METRICS_PORT', '9102'),
	variable('SHUTDOWN_TIMEOUT', '20'),
	variable('TELEMETRY_TOKEN', 'tulip-52-bulb'),
	variable('FEATURE_FLAGS', 'search,export'),
	variable('LEGACY_MODE', null),
];

function setField(root: object, name: string, value: unknown): void {
	const keys = name.split('.');
	let parent = root as Record<string, unknown>;
	for (const key of keys.slice(0, -1)) {
		parent[key] ??= {};
		parent = parent[key] as Record<string, unknown>;
	}

	parent[keys.at(-1)!] = value;
}

/** Returns a ConfigMap called `name`, and the spec of a pod that mounts it. */
export function render(
	name: string,
	program: Program,
	changes: readonly Change[],
): {readonly config: Manifest; readonly spec: object} {
	const lists = {line: [...program.lines], argument: [...program.command, '']};
	const variables: Record<string, unknown> = {LOG_LEVEL: 'info', BUILD: '2038', LEGACY_MODE: 'off', ...program.env};
	const container = {
		name: 'main',
		image,
		resources: {limits: {memory: '512Mi'}, requests: {cpu: '1m', memory: '4Mi'}},
		securityContext: {runAsUser: 999},
		readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3},
		volumeMounts: ['config', 'data', 'scratch'].map(volume => ({name: volume, mountPath: `/${volume}`})),
	};
	for (const change of changes) {
		if ('name' in change) {
			setField(change.kind === 'field' ? container : variables, change.name, change.to);
		} else {
			const list = lists[change.kind];
			list.splice(
				list.indexOf(change.from ?? ''),
				change.from === null ? 0 : 1,
				...(change.to === null ? [] : [change.to]),
			);
		}
	}

	const env = Object.entries(variables).flatMap(([key, value]) => (value === null ? [] : {name: key, value}));
	return {
		config: resource('v1', 'ConfigMap', name, {data: {...program.code, [program.file]: lists.line.join('\n')}}),
		spec: {
			terminationGracePeriodSeconds: 1,
			enableServiceLinks: false,
			containers: [{...container, command: lists.argument.slice(0, -1), env}],
			volumes: [
				{name: 'config', configMap: {name}},
				{name: 'data', emptyDir: {}},
				{name: 'scratch', emptyDir: {}},
			],
		},
	};
}

/** Edits of a recorded cluster that must not change its diagnosis. */
import {gunzipSync, gzipSync} from 'node:zlib';
import {parse, stringify} from 'yaml';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import type {Scenario, ScenarioLog} from '../../../source/offline/scenario.ts';

type Container = {name: string; image?: string; env?: unknown[]};
type Termination = {exitCode: number; startedAt: string; finishedAt: string};
type ContainerState = {waiting?: {reason: string}; running?: {startedAt: string}; terminated?: Termination};
type ContainerStatus = {
	name: string;
	ready: boolean;
	restartCount: number;
	state: ContainerState;
	lastState?: ContainerState;
};
type PodSpec = {containers?: Container[]; restartPolicy?: string};
type Resource = {
	kind: string;
	metadata: {name: string; namespace: string; creationTimestamp: string};
	spec?: PodSpec & {template?: {spec?: PodSpec}};
	status?: {containerStatuses?: ContainerStatus[]};
};
type ReleaseBody = {version: number; manifest: string};

const fromBase64 = (text: string) => Buffer.from(text, 'base64');
const listResources = ({objects}: Scenario) => objects.map(({value}) => value as unknown as Resource);

/** Returns null for a record that is damaged or was not written by Helm 3 or 4. */
function readBody({object, payload}: StoredRecord): ReleaseBody | null {
	try {
		const encoded = object.kind === 'Secret' ? fromBase64(payload!).toString() : payload!;
		return JSON.parse(gunzipSync(fromBase64(encoded)).toString()) as ReleaseBody;
	} catch {
		return null;
	}
}

function withBody(record: StoredRecord, body: ReleaseBody): StoredRecord {
	const encoded = gzipSync(JSON.stringify(body)).toString('base64');
	const payload = record.object.kind === 'Secret' ? Buffer.from(encoded).toString('base64') : encoded;
	return {...record, payload, raw: record.raw.replace(record.payload!, payload)};
}

function mapStrings<T>(value: T, edit: (text: string) => string): T {
	if (Array.isArray(value)) {
		return value.map((item: unknown) => mapStrings(item, edit)) as T;
	}

	if (typeof value === 'object' && value !== null) {
		return Object.fromEntries(Object.entries(value).map(([key, item]) => [edit(key), mapStrings(item, edit)])) as T;
	}

	return typeof value === 'string' ? (edit(value) as T) : value;
}

/** Names that are also fields of Kubernetes objects or release records cannot be replaced as text. */
const fieldNames = new Set(['config', 'data', 'default', 'kubernetes', 'metrics', 'queue', 'server', 'storage']);

/** Returns a function that gives the releases, workloads and Services meaningless names, wherever they are written. */
export function createRenamer({records, objects}: Scenario): <T>(value: T) => T {
	const names = new Set([
		...records.flatMap(({object}) => object.labels['name'] ?? []),
		...objects
			.filter(({kind}) => ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Service'].includes(kind))
			.map(({name}) => name),
	]).difference(fieldNames);
	const pattern = new RegExp(String.raw`(?<![A-Za-z\d])(?:${[...names].join('|')})(?![A-Za-z\d])`, 'gv');
	const rename = (text: string) =>
		text.replaceAll(pattern, name =>
			name.replaceAll(/[a-z]/gv, letter => String.fromCodePoint(((letter.codePointAt(0)! - 84) % 26) + 97)),
		);
	const renameEncoded = (token: string) => {
		const decoded = fromBase64(token).toString();
		return Buffer.from(decoded).toString('base64') === token
			? Buffer.from(rename(decoded)).toString('base64')
			: token;
	};

	return value => mapStrings(value, text => rename(text.replaceAll(/[\d+\/A-Za-z]{8,}={0,2}/gv, renameEncoded)));
}

/** Returns null if a record cannot be decoded, because its contents would keep the old names. */
export function renameEverything(scenario: Scenario): Scenario | null {
	const rename = createRenamer(scenario);
	const bodies = scenario.records.map(record => readBody(record));
	return bodies.includes(null)
		? null
		: {
				...scenario,
				objects: rename(scenario.objects),
				logs: rename(scenario.logs),
				records: scenario.records.map((record, index) =>
					withBody(
						{...record, object: rename(record.object), raw: rename(record.raw)},
						rename(bodies[index]!),
					),
				),
			};
}

/** Whether everything in `part` is also in `whole`. */
function isSubset(part: unknown, whole: unknown): boolean {
	if (Array.isArray(part)) {
		return Array.isArray(whole) && part.every(item => whole.some(other => isSubset(item, other)));
	}

	return typeof part === 'object' && part !== null
		? Object.entries(part).every(([key, item]) =>
				isSubset(item, (whole as Record<string, unknown> | undefined)?.[key]),
			)
		: part === null || part === whole;
}

const getPodSpec = (resource: Resource | null | undefined) =>
	resource?.kind === 'Pod' ? resource.spec : resource?.spec?.template?.spec;

const parseManifest = ({manifest}: ReleaseBody) =>
	manifest.split(/^---$/mv).map(text => ({text, value: parse(text, {uniqueKeys: false}) as Resource | null}));

/**
 * Adds an unused variable to each pod template that the latest revision changed, in its record and in the cluster.
 * Returns null if it changed none.
 */
export function addHarmlessChange(original: Scenario, namespace: string, name: string): Scenario | null {
	const scenario = structuredClone(original);
	const [latest, previous] = scenario.records
		.filter(({object}) => object.namespace === namespace && object.labels['name'] === name)
		.flatMap(record => {
			const body = readBody(record);
			return body === null ? [] : {record, body};
		})
		.toSorted((a, b) => b.body.version - a.body.version);
	if (latest === undefined || previous === undefined) {
		return null;
	}

	const previousSpecs = parseManifest(previous.body).flatMap(({value}) => getPodSpec(value) ?? []);
	const documents = parseManifest(latest.body);
	const changed = documents.filter(({value}) => {
		const spec = getPodSpec(value);
		return spec !== undefined && !previousSpecs.some(other => isSubset(spec, other));
	});
	for (const document of changed) {
		const spec = getPodSpec(document.value)!;
		const liveSpecs = listResources(scenario)
			.filter(({metadata}) => metadata.namespace === namespace)
			.flatMap(resource => getPodSpec(resource) ?? [])
			.filter(live => isSubset(spec, live));
		for (const {containers} of [spec, ...liveSpecs]) {
			containers![0]!.env = [...(containers![0]!.env ?? []), {name: 'BANNER_THEME', value: 'autumn'}];
		}

		document.text = `\n${stringify(document.value, {version: '1.1'})}`;
	}

	const edited = withBody(latest.record, {...latest.body, manifest: documents.map(({text}) => text).join('---')});
	return changed.length === 0
		? null
		: {...scenario, records: scenario.records.map(record => (record === latest.record ? edited : record))};
}

/** Injects a healthy first container into each long-running pod, as a service mesh does. Null without such pods. */
export function injectSidecar(original: Scenario): Scenario | null {
	const scenario = structuredClone(original);
	const logs: ScenarioLog[] = [];
	for (const {kind, metadata, spec, status} of listResources(scenario)) {
		const hasStarted = status?.containerStatuses?.some(({state}) => state.waiting?.reason !== 'PodInitializing');
		if (kind === 'Pod' && spec?.restartPolicy === 'Always' && hasStarted) {
			const {namespace, name: pod, creationTimestamp: startedAt} = metadata;
			spec.containers!.unshift({name: 'mesh-proxy', image: 'mesh.test/proxy:1'});
			status!.containerStatuses!.unshift({
				name: 'mesh-proxy',
				ready: true,
				restartCount: 0,
				state: {running: {startedAt}},
			});
			logs.push({
				namespace,
				pod,
				container: 'mesh-proxy',
				previous: false,
				lines: [`${startedAt} info proxy is ready`],
			});
		}
	}

	return logs.length === 0 ? null : {...scenario, logs: [...scenario.logs, ...logs]};
}

export const crashLoopPhases = ['waiting', 'running', 'terminated'] as const;

/** Moves each crash-looping container to another phase, with the logs that the kubelet serves then. */
export function setCrashLoopPhase(original: Scenario, phase: (typeof crashLoopPhases)[number]): Scenario | null {
	const scenario = structuredClone(original);
	let {logs} = scenario;
	for (const {metadata, spec, status} of listResources(scenario)) {
		for (const container of spec?.restartPolicy === 'Always' ? (status?.containerStatuses ?? []) : []) {
			const {state, lastState, restartCount} = container;
			const isBackingOff = state.waiting?.reason === 'CrashLoopBackOff';
			const terminated = isBackingOff ? lastState?.terminated : state.terminated;
			if (terminated === undefined || restartCount < 2) {
				continue;
			}

			const isOwn = (log: ScenarioLog) => log.pod === metadata.name && log.container === container.name;
			// The other log is empty, repeats this one, or says that the container was removed.
			const [crash] = logs.filter(log => isOwn(log)).toSorted((a, b) => b.lines.length - a.lines.length);
			const states = {
				waiting: {waiting: {reason: 'CrashLoopBackOff'}},
				running: {running: {startedAt: new Date(scenario.serverTime).toISOString()}},
				terminated: {terminated},
			};
			container.state = states[phase];
			container.lastState = phase === 'terminated' ? lastState! : {terminated};
			logs = [
				...logs.filter(log => !isOwn(log)),
				...(crash === undefined
					? []
					: [
							{...crash, previous: true},
							{...crash, previous: false, lines: phase === 'running' ? [] : crash.lines},
						]),
			];
		}
	}

	return logs === scenario.logs ? null : {...scenario, logs};
}

/** Builds situations with the times, writers and logs that the evidence is made of. Times are in seconds. */
import {triage} from '../../../source/triage/evaluate.ts';
import type {Setting, Triage} from '../../../source/triage/types.ts';
import {resource, service, workload, type Manifest, type WorkloadInput} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {collectFacts, now, run, type PodInput, type Situation} from '../causes/situation.ts';

export {now} from '../causes/situation.ts';

export const toTime = (seconds: number): number => Date.parse(at(seconds));

/** Diagnoses as on a cluster, whose time is known. */
export async function observe({outside = [], ...situation}: Situation): Promise<Triage> {
	const clock = resource('v1', 'ConfigMap', 'clock', {metadata: {creationTimestamp: at(now)}});
	const facts = await collectFacts({...situation, outside: [...outside, clock]});
	return triage({...facts, nowIsFloor: false});
}

export async function listSettings(situation: Situation, topic: Setting['topic']): Promise<readonly Setting[]> {
	const {evidence} = await observe(situation);
	return evidence.settings.filter(setting => setting.topic === topic);
}

/** A line every five seconds. */
export const repeat = (text: string, from: number, to = now): readonly string[] =>
	Array.from({length: Math.floor((to - from) / 5) + 1}, (_, index) => `${at(from + 5 * index)} ${text}`);

export const withEnv = (variables: Readonly<Record<string, string>>, input: WorkloadInput = {}): Manifest =>
	workload({...input, container: {env: Object.entries(variables).map(([name, value]) => ({name, value}))}});

/** Returns a workload and its ready pod. */
export function serve(owner: Manifest, {started = 2000, ...pod}: PodInput & {readonly started?: number} = {}) {
	const [live, ready] = run(owner, {...pod, metadata: {creationTimestamp: at(started), ...pod.metadata}});
	const containerStatuses = [{name: 'main', ready: true, started: true, state: {running: {startedAt: at(started)}}}];
	return [live!, {...ready!, status: {...(ready!['status'] as object), containerStatuses}}];
}

/** Returns a workload and its pod, which has crashed since it was created. */
export function crash(owner: Manifest, {started = 2000, ...pod}: PodInput & {readonly started?: number} = {}) {
	const terminated = {exitCode: 1, startedAt: at(now - 20), finishedAt: at(now - 18)};
	const containerStatuses = [
		{
			name: 'main',
			ready: false,
			restartCount: 4 + Math.floor((now - started) / 300),
			state: {waiting: {reason: 'CrashLoopBackOff'}},
			lastState: {terminated},
		},
	];
	return run(owner, {
		...pod,
		metadata: {creationTimestamp: at(started), ...pod.metadata},
		status: {containerStatuses, conditions: [{type: 'Ready', status: 'False', lastTransitionTime: at(started)}]},
	});
}

export const apiService = (spec: object = {}): Manifest => service({selector: {app: 'api'}, ...spec}, 'api');

/** Deployment `web` calls Service `api`. */
export const client = withEnv({API_URL: 'http://api:80'});

export const timeout = 'ERROR GET http://api:80/items failed: timed out';

type Write = {readonly manager: string; readonly time: number; readonly fields: object};

/** Records field managers. `fields` is in the format of `fieldsV1`. */
export const writtenBy = (manifest: Manifest, ...writes: readonly Write[]): Manifest => ({
	...manifest,
	metadata: {
		...manifest.metadata,
		managedFields: writes.map(({manager, time, fields}) => ({
			manager,
			operation: 'Update',
			apiVersion: manifest.apiVersion,
			time: at(time),
			fieldsType: 'FieldsV1',
			fieldsV1: fields,
		})),
	},
});

export const dataFields = (...keys: readonly string[]): object => ({
	'f:data': Object.fromEntries(keys.map(key => [`f:${key}`, {}])),
});

export const envFields = (name: string): object => ({
	'f:spec': {
		'f:template': {
			'f:spec': {'f:containers': {'k:{"name":"main"}': {'f:env': {[`k:{"name":"${name}"}`]: {'f:value': {}}}}}},
		},
	},
});

export const denyAll = (app: string, direction = 'Ingress', rules: object = {}): Manifest =>
	resource('networking.k8s.io/v1', 'NetworkPolicy', `isolate-${app}`, {
		spec: {podSelector: {matchLabels: {app}}, policyTypes: [direction], ...rules},
	});

export const webhook = (name: string, app: string, created = 0): Manifest =>
	resource('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', name, {
		metadata: {creationTimestamp: at(created)},
		webhooks: [
			{
				name: `${name}.example.test`,
				objectSelector: {matchLabels: {app}},
				rules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods']}],
			},
		],
	});

/** Builds charts that run real programs, and observes them. */
import {mkdir, mkdtemp, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {stringify} from 'yaml';
import {until, type Trial} from '../../cluster/harness/trial.ts';

/** Has nginx, HAProxy, Redis, PostgreSQL, MariaDB, Prometheus, Python and Node.js, but no entrypoint. Tag 2 exists too. */
export const image = 'registry.test/apps:1';

type WorkloadOptions = {
	readonly kind?: 'Deployment' | 'StatefulSet';
	/** Adds a Service with the workload's name. */
	readonly port?: number;
	readonly container: object;
	readonly pod?: object;
	readonly spec?: object;
};

export const workload = (
	name: string,
	{kind = 'Deployment', port, container, pod, spec}: WorkloadOptions,
): object[] => [
	{
		apiVersion: 'apps/v1',
		kind,
		metadata: {name},
		spec: {
			...(kind === 'StatefulSet' && {serviceName: name}),
			selector: {matchLabels: {app: name}},
			template: {
				metadata: {labels: {app: name}},
				spec: {terminationGracePeriodSeconds: 1, containers: [{name, image, ...container}], ...pod},
			},
			...spec,
		},
	},
	...(port === undefined
		? []
		: [{apiVersion: 'v1', kind: 'Service', metadata: {name}, spec: {selector: {app: name}, ports: [{port}]}}]),
];

/** Returns the path of a new chart. Resources are objects or template text; their strings may contain template actions. */
export const writeChart = async (
	{home}: Pick<Trial, 'home'>,
	resources: ReadonlyArray<object | string>,
	{values = {}, version = '1.0.0'}: {readonly values?: object; readonly version?: string} = {},
): Promise<string> => {
	const print = (value: object | string): string =>
		typeof value === 'string'
			? value
			: stringify(value, {version: '1.1', lineWidth: 0, aliasDuplicateObjects: false});
	const folder = await mkdtemp(path.join(home, 'chart-'));
	await mkdir(path.join(folder, 'templates'));
	await writeFile(path.join(folder, 'Chart.yaml'), print({apiVersion: 'v2', name: 'shop', version}));
	await writeFile(path.join(folder, 'values.yaml'), print(values));
	await writeFile(
		path.join(folder, 'templates/all.yaml'),
		resources.map(resource => print(resource)).join('\n---\n'),
	);
	return folder;
};

/** Sends a GET request to a Service such as `web:8080`. Returns null if it fails. */
export const request = async (trial: Trial, service: string, urlPath = '/'): Promise<string | null> => {
	const url = `/api/v1/namespaces/${trial.namespace}/services/${service}/proxy${urlPath}`;
	const {exitCode, stdout} = await trial.kubectl(['get', '--request-timeout=8s', '--raw', url], {mayFail: true});
	return exitCode === 0 ? stdout : null;
};

/** Like `until`, but at the pace of real containers. */
export const eventually = async (what: string, condition: () => Promise<boolean>): Promise<void> =>
	until(what, condition, 240, 2000);

export const waitForRestarts = async (trial: Trial, name: string, count = 2): Promise<void> =>
	eventually(`${count} restarts of ${name}`, async () => {
		const {stdout} = await trial.kubectl(['get', 'pods', `--selector=app=${name}`, '-o=jsonpath={..restartCount}']);
		return stdout.split(' ').some(restarts => Number(restarts) >= count);
	});

import {listOf, oneOf, type Mutation} from './mutations.ts';
import type {Fields} from './objects.ts';

const httpProbe = {httpGet: {path: '/healthz', port: 8080}};
const probes = [
	httpProbe,
	{tcpSocket: {port: 8080}},
	{exec: {command: ['true']}, periodSeconds: 5},
	{grpc: {port: 9090}},
];

const variables = [
	{name: 'MODE', value: 'live'},
	{name: 'REGION', valueFrom: {configMapKeyRef: {name: 'web', key: 'region', optional: true}}},
	{name: 'LEVEL', value: 'info'},
	{name: 'MODE', value: 'debug'},
	{name: 'MODE', valueFrom: {fieldRef: {fieldPath: 'metadata.name'}}},
	{name: 'REGION', value: 'north'},
	{name: 'REGION', valueFrom: {secretKeyRef: {name: 'web', key: 'user', optional: true}}},
	{name: 'GREETING', value: 'hello $(MODE)'},
];

const volumes = [
	{name: 'files', configMap: {name: 'web', optional: true}},
	{name: 'scratch', emptyDir: {}},
	{name: 'files', secret: {secretName: 'web', optional: true}},
	{name: 'files', emptyDir: {medium: 'Memory'}},
	{name: 'scratch', hostPath: {path: '/var/scratch'}},
	{name: 'facts', downwardAPI: {items: [{path: 'name', fieldRef: {fieldPath: 'metadata.name'}}]}},
];

const tolerations = ['spot', 'gpu', 'edge', 'batch'].map(key => ({key, operator: 'Exists', effect: 'NoSchedule'}));
const flags = ['--port=8080', '--workers=2', '--verbose', '--cache', '--trace'];

const ports = [
	{name: 'http', containerPort: 8080},
	{name: 'metrics', containerPort: 9090},
	{name: 'metrics', containerPort: 9091},
	{name: 'dns', containerPort: 5353, protocol: 'UDP'},
];

const initContainers = ['wait', 'migrate', 'warm'].map(name => ({name, image: `registry.test/${name}:1`}));

export const createPodTemplate = (app: string, spec: Fields = {}): Fields =>
	structuredClone({
		metadata: {labels: {app, part: 'shop'}},
		spec: {
			containers: [
				{
					name: 'app',
					image: 'registry.test/app:1',
					args: flags.slice(0, 3),
					env: variables.slice(0, 3),
					ports: ports.slice(0, 2),
					readinessProbe: httpProbe,
					volumeMounts: [{name: 'files', mountPath: '/etc/app'}],
				},
			],
			volumes: volumes.slice(0, 2),
			tolerations: tolerations.slice(0, 2),
			...spec,
		},
	});

export function listPodMutations(template: string): readonly Mutation[] {
	const pod = `${template}.spec`;
	const container = `${pod}.containers.0`;
	return [
		...listOf(`${container}.args`, flags),
		...listOf(`${container}.env`, variables),
		...listOf(`${container}.ports`, ports),
		...listOf(`${pod}.volumes`, volumes, ['files']),
		...listOf(`${pod}.tolerations`, tolerations),
		...listOf(`${pod}.initContainers`, initContainers),
		oneOf(`${container}.readinessProbe`, ...probes, undefined),
		oneOf(`${container}.readinessProbe`, ...probes),
		oneOf(`${container}.livenessProbe`, ...probes, undefined),
		oneOf(`${container}.image`, 'registry.test/app:1', 'registry.test/app:2'),
		oneOf(`${container}.imagePullPolicy`, 'Always', 'Never', undefined),
		oneOf(`${container}.resources.limits.memory`, '64Mi', '128Mi', undefined),
		oneOf(`${container}.securityContext`, {runAsUser: 1000}, {readOnlyRootFilesystem: true}, undefined),
		oneOf(`${pod}.terminationGracePeriodSeconds`, 5, 10, undefined),
		oneOf(`${pod}.nodeSelector`, {'kubernetes.io/os': 'linux'}, undefined),
		oneOf(`${template}.metadata.annotations.owner`, 'team-a', 'team-b', undefined),
	];
}

/** Drift cases for Deployments, StatefulSets, DaemonSets, Jobs and CronJobs. */
import type {JsonValue} from '../../../source/shared/json.ts';
import {until, type Trial} from '../harness/trial.ts';
import {commandCase, difference, editCase, named, resource, type Document, type DriftCase} from './case.ts';

type Parts = Readonly<Record<string, JsonValue>>;

const image = 'registry.example.test/web:1.8.0';
const podSpecPath = ['spec', 'template', 'spec'] as const;
const container = [...podSpecPath, 'containers', named('web')] as const;

const pod = (name: string, web: Parts = {}, spec: Parts = {}): Parts => ({
	metadata: {labels: {app: name}},
	spec: {containers: [{name: 'web', image, ...web}], ...spec},
});

const workload = (kind: string, name: string, spec: Parts, template: Parts = pod(name)): Document =>
	resource('apps/v1', kind, name, {spec: {selector: {matchLabels: {app: name}}, template, ...spec}});

const deployment = (name: string, web: Parts = {}, podSpec: Parts = {}, spec: Parts = {}): Document =>
	workload('Deployment', name, spec, pod(name, web, podSpec));

const detailedDeployment = (name: string, tag = '1.8.0'): Document =>
	deployment(
		name,
		{
			image: `registry.example.test/web:${tag}`,
			args: ['--a', '--b'],
			command: ['/web'],
			env: [
				{name: 'MODE', value: 'blue'},
				{name: 'LEVEL', value: 'info'},
			],
			envFrom: [{configMapRef: {name: 'cm-shared'}}],
			imagePullPolicy: 'IfNotPresent',
			ports: [{name: 'http', containerPort: 8080}],
			readinessProbe: {httpGet: {path: '/ready', port: 'http'}, periodSeconds: 5},
			resources: {limits: {memory: '64Mi'}, requests: {cpu: '50m', memory: '32Mi'}},
			securityContext: {runAsNonRoot: true, capabilities: {drop: ['ALL']}},
			volumeMounts: [{name: 'config', mountPath: '/etc/web'}],
		},
		{
			nodeSelector: {disk: 'ssd'},
			serviceAccountName: 'default',
			terminationGracePeriodSeconds: 20,
			tolerations: [{key: 'dedicated', operator: 'Exists'}],
			volumes: [{name: 'config', configMap: {name: 'cm-shared'}}],
		},
		{
			replicas: 2,
			minReadySeconds: 3,
			revisionHistoryLimit: 4,
			strategy: {type: 'RollingUpdate', rollingUpdate: {maxSurge: 1, maxUnavailable: 1}},
		},
	);

export const workloadCases: readonly DriftCase[] = [
	editCase(
		detailedDeployment('every-field'),
		[
			[['spec', 'replicas'], 1],
			[['spec', 'minReadySeconds'], 4],
			[['spec', 'revisionHistoryLimit'], 5],
			[['spec', 'strategy', 'rollingUpdate', 'maxSurge'], 2],
			[['spec', 'template', 'metadata', 'labels', 'extra'], 'yes'],
			[[...podSpecPath, 'nodeSelector', 'disk'], 'hdd'],
			[[...podSpecPath, 'terminationGracePeriodSeconds'], 25],
			[[...podSpecPath, 'tolerations', 0, 'key'], 'other'],
			[[...podSpecPath, 'volumes', named('config'), 'configMap', 'name'], 'another'],
			[[...container, 'image'], 'registry.example.test/web:hotfix'],
			[[...container, 'imagePullPolicy'], 'Always'],
			[[...container, 'args', 1], '--c'],
			[[...container, 'command', 0], '/other'],
			[[...container, 'env', named('MODE'), 'value'], 'green'],
			[[...container, 'env', named('LEVEL')]],
			[[...container, 'envFrom', 0, 'configMapRef', 'name'], 'another'],
			[[...container, 'ports', {keys: [['containerPort', 8080]]}, 'name'], 'web'],
			[[...container, 'readinessProbe', 'httpGet', 'port'], 'web'],
			[[...container, 'readinessProbe', 'httpGet', 'path'], '/'],
			[[...container, 'readinessProbe', 'periodSeconds'], 7],
			[[...container, 'resources', 'limits', 'memory'], '128Mi'],
			[[...container, 'resources', 'requests', 'cpu'], '60m'],
			[[...container, 'securityContext', 'runAsNonRoot'], false],
			[[...container, 'securityContext', 'capabilities', 'drop', 0], 'NET_RAW'],
			[[...container, 'volumeMounts', {keys: [['mountPath', '/etc/web']]}, 'readOnly'], true],
		],
		{
			first: detailedDeployment('every-field', '1.7.0'),
			differences: [
				difference('changed', 'kubectl-edit', 'spec', 'replicas'),
				difference('changed', 'kubectl-edit', 'spec', 'minReadySeconds'),
				difference('changed', 'kubectl-edit', 'spec', 'revisionHistoryLimit'),
				difference('changed', 'kubectl-edit', 'spec', 'strategy', 'rollingUpdate', 'maxSurge'),
				difference('added', 'kubectl-edit', 'spec', 'template', 'metadata', 'labels', 'extra'),
				difference('changed', 'kubectl-edit', ...podSpecPath, 'nodeSelector', 'disk'),
				difference('changed', 'kubectl-edit', ...podSpecPath, 'terminationGracePeriodSeconds'),
				difference('changed', 'kubectl-edit', ...podSpecPath, 'tolerations', 0, 'key'),
				difference('changed', 'kubectl-edit', ...podSpecPath, 'volumes', named('config'), 'configMap', 'name'),
				difference('changed', 'kubectl-edit', ...container, 'image'),
				difference('changed', 'kubectl-edit', ...container, 'imagePullPolicy'),
				difference('changed', 'kubectl-edit', ...container, 'args', 1),
				difference('changed', 'kubectl-edit', ...container, 'command', 0),
				difference('changed', 'kubectl-edit', ...container, 'env', named('MODE'), 'value'),
				difference('removed', 'kubectl-edit', ...container, 'env', named('LEVEL')),
				difference('changed', 'kubectl-edit', ...container, 'envFrom', 0, 'configMapRef', 'name'),
				difference(
					'changed',
					'kubectl-edit',
					...container,
					'ports',
					{
						keys: [
							['containerPort', 8080],
							['protocol', 'TCP'],
						],
					},
					'name',
				),
				difference('changed', 'kubectl-edit', ...container, 'readinessProbe', 'httpGet', 'path'),
				difference('changed', 'kubectl-edit', ...container, 'readinessProbe', 'periodSeconds'),
				difference('changed', 'kubectl-edit', ...container, 'resources', 'limits', 'memory'),
				difference('changed', 'kubectl-edit', ...container, 'resources', 'requests', 'cpu'),
				difference('changed', 'kubectl-edit', ...container, 'securityContext', 'runAsNonRoot'),
				difference('changed', 'kubectl-edit', ...container, 'securityContext', 'capabilities', 'drop', 0),
				difference(
					'added',
					'kubectl-edit',
					...container,
					'volumeMounts',
					{keys: [['mountPath', '/etc/web']]},
					'readOnly',
				),
			],
		},
	),
	editCase(
		deployment('limits-deleted', {resources: {limits: {memory: '64Mi'}}}),
		[[[...container, 'resources', 'limits']], [[...container, 'resources', 'requests']]],
		{differences: [difference('removed', null, ...container, 'resources', 'limits', 'memory')]},
	),
	editCase(deployment('argument-added', {args: ['--a']}), [[[...container, 'args', 1], '--b']]),
	editCase(deployment('selector-added', {}, {nodeSelector: {disk: 'ssd'}}), [
		[[...podSpecPath, 'nodeSelector', 'zone'], 'a'],
	]),
	// A null in the manifest means that the field must be absent.
	editCase(deployment('null-piece', {}, {nodeSelector: null}), [[[...podSpecPath, 'nodeSelector'], {disk: 'ssd'}]], {
		differences: [difference('added', 'kubectl-edit', ...podSpecPath, 'nodeSelector', 'disk')],
	}),
	editCase(deployment('null-parts', {resources: null}), [[[...container, 'resources'], {limits: {memory: '64Mi'}}]], {
		differences: [difference('added', 'kubectl-edit', ...container, 'resources', 'limits', 'memory')],
	}),
	editCase(deployment('null-value', {workingDir: null}), [[[...container, 'workingDir'], '/tmp']]),
	editCase(deployment('container-renamed', {ports: [{containerPort: 8080}]}), [[[...container, 'name'], 'other']], {
		differences: [
			difference('removed', '*', ...container),
			difference('added', 'kubectl-edit', ...podSpecPath, 'containers', named('other')),
		],
	}),
	// Depending on the apply method, reverting these changes produces a resource that the API server rejects.
	editCase(
		deployment('strategy-swapped', {}, {}, {strategy: {type: 'Recreate'}}),
		[[['spec', 'strategy'], {type: 'RollingUpdate'}]],
		{differences: [difference('changed', 'kubectl-edit', 'spec', 'strategy', 'type')]},
	),
	editCase(
		deployment('volume-swapped', {}, {volumes: [{name: 'v', configMap: {name: 'cm-shared'}}]}),
		[[[...podSpecPath, 'volumes', named('v')], {name: 'v', emptyDir: {}}]],
		{differences: [difference('removed', 'kubectl-edit', ...podSpecPath, 'volumes', named('v'), 'configMap')]},
	),
	editCase(
		deployment('env-swapped', {env: [{name: 'A', value: 'b'}]}),
		[[[...container, 'env', named('A')], {name: 'A', valueFrom: {fieldRef: {fieldPath: 'metadata.name'}}}]],
		{differences: [difference('removed', 'kubectl-edit', ...container, 'env', named('A'), 'value')]},
	),
	editCase(
		deployment('probe-swapped', {livenessProbe: {httpGet: {path: '/', port: 80}}}),
		[[[...container, 'livenessProbe', 'httpGet']], [[...container, 'livenessProbe', 'tcpSocket'], {port: 80}]],
		{differences: [difference('removed', 'kubectl-edit', ...container, 'livenessProbe', 'httpGet')]},
	),
	editCase(
		deployment('standstill', {}, {}, {strategy: {type: 'RollingUpdate', rollingUpdate: {maxUnavailable: 0}}}),
		[
			[['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'], 1],
			[['spec', 'strategy', 'rollingUpdate', 'maxSurge'], 0],
		],
		{differences: [difference('changed', 'kubectl-edit', 'spec', 'strategy', 'rollingUpdate', 'maxUnavailable')]},
	),
	editCase(
		deployment('request-above-limit', {resources: {limits: {memory: '64Mi'}}}),
		[[[...container, 'resources'], {limits: {memory: '128Mi'}, requests: {memory: '100Mi'}}]],
		{differences: [difference('changed', 'kubectl-edit', ...container, 'resources', 'limits', 'memory')]},
	),
	commandCase(
		deployment('made-anew'),
		async trial => {
			await trial.kubectl(['delete', 'deployment', 'made-anew', '--wait']);
			await trial.kubectl(['create', '-f', '-'], {
				input: JSON.stringify(
					resource('apps/v1', 'Deployment', 'made-anew', {
						spec: {selector: {matchLabels: {app: 'else'}}, template: pod('else')},
						metadata: {
							labels: {'app.kubernetes.io/managed-by': 'Helm'},
							annotations: {
								'meta.helm.sh/release-name': 'api',
								'meta.helm.sh/release-namespace': trial.namespace,
							},
						},
					}),
				),
			});
		},
		[difference('changed', 'kubectl-create', 'spec', 'selector', 'matchLabels', 'app')],
	),

	commandCase(
		deployment('scaled', {}, {}, {replicas: 1}),
		async trial => {
			await trial.kubectl(['scale', 'deployment', 'scaled', '--replicas=2']);
		},
		[difference('changed', 'kubectl', 'spec', 'replicas')],
	),
	commandCase(
		deployment('autoscaled', {}, {}, {replicas: 1}),
		async trial => {
			await autoscale(trial, 'autoscaled');
		},
		[difference('changed', 'kube-controller-manager', 'spec', 'replicas')],
	),
	commandCase(
		deployment('image-set', {env: [{name: 'A', value: 'b'}]}),
		async trial => {
			await trial.kubectl(['set', 'image', 'deployment/image-set', 'web=registry.example.test/web:hotfix']);
			await trial.kubectl(['set', 'env', 'deployment/image-set', 'A=c', 'B=d']);
		},
		[
			difference('changed', 'kubectl-set', ...container, 'image'),
			difference('changed', 'kubectl-set', ...container, 'env', named('A'), 'value'),
			difference('added', 'kubectl-set', ...container, 'env', named('B')),
		],
	),
	commandCase(
		deployment('restarted'),
		async trial => {
			await trial.kubectl(['rollout', 'restart', 'deployment/restarted']);
		},
		[
			difference(
				'added',
				'kubectl-rollout',
				'spec',
				'template',
				'metadata',
				'annotations',
				'kubectl.kubernetes.io/restartedAt',
			),
		],
	),
	// Equal quantities in different notations still cause a conflict.
	commandCase(
		deployment('quantity', {args: ['--a'], resources: {limits: {cpu: '0.1'}}}),
		async trial => {
			const mine = deployment('quantity', {resources: {limits: {cpu: '100m'}}});
			await trial.kubectl(['apply', '--server-side', '--field-manager=ops', '-f', '-'], {
				input: JSON.stringify(mine),
			});
			await trial.kubectl([
				'patch',
				'deployment',
				'quantity',
				'--type=json',
				'-p',
				'[{"op":"remove","path":"/spec/template/spec/containers/0/args"}]',
			]);
		},
		[difference('removed', '*', ...container, 'args')],
	),

	commandCase(
		workload('StatefulSet', 'set', {replicas: 1, serviceName: 'set', podManagementPolicy: 'Parallel'}),
		async trial => {
			await trial.kubectl(['scale', 'statefulset', 'set', '--replicas=2']);
		},
		[difference('changed', 'kubectl', 'spec', 'replicas')],
	),
	editCase(
		workload('StatefulSet', 'set-edited', {
			replicas: 1,
			serviceName: 'set',
			minReadySeconds: 1,
			updateStrategy: {type: 'RollingUpdate', rollingUpdate: {partition: 0}},
		}),
		[
			[['spec', 'updateStrategy', 'rollingUpdate', 'partition'], 1],
			[['spec', 'minReadySeconds'], 2],
			[[...container, 'image'], 'registry.example.test/web:hotfix'],
		],
	),
	editCase(
		workload('StatefulSet', 'set-swapped', {serviceName: 'set', updateStrategy: {type: 'OnDelete'}}),
		[[['spec', 'updateStrategy'], {type: 'RollingUpdate'}]],
		{differences: [difference('changed', 'kubectl-edit', 'spec', 'updateStrategy', 'type')]},
	),
	editCase(workload('DaemonSet', 'daemon', {minReadySeconds: 1}), [
		[[...container, 'image'], 'registry.example.test/web:hotfix'],
		[['spec', 'minReadySeconds'], 2],
	]),
	editCase(
		resource('batch/v1', 'Job', 'once', {
			metadata: {labels: {tier: 'batch'}},
			spec: {
				suspend: true,
				backoffLimit: 2,
				parallelism: 1,
				template: {spec: {restartPolicy: 'Never', containers: [{name: 'job', image}]}},
			},
		}),
		[
			[['metadata', 'labels', 'tier'], 'other'],
			[['spec', 'backoffLimit'], 3],
			[['spec', 'parallelism'], 2],
		],
	),
	editCase(
		resource('batch/v1', 'CronJob', 'nightly', {
			spec: {
				schedule: '0 3 * * *',
				suspend: true,
				concurrencyPolicy: 'Forbid',
				jobTemplate: {
					spec: {
						backoffLimit: 2,
						template: {spec: {restartPolicy: 'Never', containers: [{name: 'job', image}]}},
					},
				},
			},
		}),
		[
			[['spec', 'schedule'], '0 4 * * *'],
			[['spec', 'concurrencyPolicy'], 'Replace'],
			[['spec', 'jobTemplate', 'spec', 'backoffLimit'], 3],
			[
				['spec', 'jobTemplate', 'spec', 'template', 'spec', 'containers', named('job'), 'image'],
				'registry.example.test/job:hotfix',
			],
		],
	),
	commandCase(
		resource('batch/v1', 'CronJob', 'weekly', {
			spec: {
				schedule: '0 3 * * 0',
				suspend: true,
				jobTemplate: {spec: {template: {spec: {restartPolicy: 'Never', containers: [{name: 'job', image}]}}}},
			},
		}),
		async trial => {
			await trial.kubectl(['patch', 'cronjob', 'weekly', '-p', '{"spec":{"suspend":false}}']);
		},
		[difference('changed', 'kubectl-patch', 'spec', 'suspend')],
	),
];

/** Lets an HPA scale the Deployment to its minimum, which needs no metrics, then deletes the HPA. */
const autoscale = async (trial: Trial, name: string): Promise<void> => {
	await trial.kubectl(['create', '-f', '-'], {
		input: JSON.stringify(
			resource('autoscaling/v2', 'HorizontalPodAutoscaler', name, {
				spec: {
					scaleTargetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name},
					minReplicas: 3,
					maxReplicas: 5,
				},
			}),
		),
	});
	await until('the autoscaler to scale', async () => {
		const {stdout} = await trial.kubectl(['get', 'deployment', name, '-o', 'jsonpath={.spec.replicas}']);
		return stdout === '3';
	});
	await trial.kubectl(['delete', 'hpa', name]);
};

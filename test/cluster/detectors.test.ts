/** Each incident is built with the real Helm, diagnosed, and repaired by running the recommended command. */
import {describe, expect, it} from 'vitest';
import {
	claim,
	claimSpec,
	claimUser,
	ingress,
	networkPolicy,
	resource,
	service,
	widgetCrd,
	workload,
	type Manifest,
} from '../support/builders/manifests.ts';
import {controllerIncidents} from './causes/controllers.ts';
import {badUpgrade, claimForVolume, openRelease, rollback, volume, type Incident} from './causes/release.ts';
import {workloadIncidents} from './causes/workloads.ts';
import {inTrial, sample} from './harness/start-trial.ts';
import {majors, until} from './harness/trial.ts';

const badInstall =
	(code: string, ...manifests: readonly Manifest[]): Incident =>
	async ({deploy, follow}) => {
		await deploy(manifests);
		await follow(code, /^kubectl patch/v);
	};

const manualChange =
	(code: string, command: RegExp, manifests: readonly Manifest[], change: string): Incident =>
	async ({deployHealthy, trial, follow}) => {
		await deployHealthy(manifests);
		await trial.kubectl(change.split(' '));
		await follow(code, command);
	};

const web = workload();
const statefulSet = (tag: string, spec: object = {}) => workload({kind: 'StatefulSet', tag, spec});
const onDelete = {updateStrategy: {type: 'OnDelete'}};
const partitioned = {updateStrategy: {rollingUpdate: {partition: 1}}};
const configured = (mode: string) => [
	workload({container: {envFrom: [{configMapRef: {name: 'settings'}}]}}),
	resource('v1', 'ConfigMap', 'settings', {data: {mode}}),
];
const withEnv = (...entries: string[]) => [
	workload({container: {env: entries.map(entry => ({name: entry.split('=')[0], value: entry.split('=')[1]}))}}),
];

const incidents: Readonly<Record<string, Incident>> = {
	'a changed Service selector': badUpgrade(
		'service-selects-no-pods',
		rollback,
		[web, service()],
		[web, service({selector: {app: 'site'}})],
	),
	'a Service selector that never matched': badInstall(
		'service-selects-no-pods',
		web,
		service({selector: {app: 'site'}}),
	),
	'a wrong targetPort': badInstall('service-target-port', web, service({ports: [{port: 80}]})),
	'a renamed container port': badUpgrade(
		'service-target-port',
		rollback,
		[web, service()],
		[workload({container: {ports: [{name: 'web', containerPort: 8080}]}}), service()],
	),
	'a Service that also selects a worker': badUpgrade(
		'service-selects-other-pods',
		rollback,
		[workload({labels: {part: 'shop'}}), service({selector: {part: 'shop'}, ports: [{port: 8080}]})],
		[
			workload({labels: {part: 'shop'}}),
			service({selector: {part: 'shop'}, ports: [{port: 8080}]}),
			workload({name: 'worker', labels: {part: 'shop'}, container: {ports: []}}),
		],
	),
	'a NetworkPolicy for the Service port': badUpgrade(
		'network-policy-blocks-service',
		rollback,
		[web, service(), networkPolicy(8080)],
		[web, service(), networkPolicy(80)],
	),
	'a wrong Ingress backend': badInstall('backend-service-missing', web, service(), ingress('site')),
	'a wrong Ingress port': badInstall('backend-port-missing', web, service(), ingress('web', {name: 'www'})),
	'a deleted Ingress backend': manualChange(
		'backend-service-missing',
		rollback,
		[web, service(), ingress()],
		'delete service web',
	),
	'a missing TLS Secret': badUpgrade(
		'tls-secret-missing',
		rollback,
		[web, service(), ingress()],
		[web, service(), ingress('web', {number: 80}, {tls: [{secretName: 'cert'}]})],
	),
	'a missing IngressClass': badUpgrade(
		'ingress-class-missing',
		rollback,
		[web, service(), ingress()],
		[web, service(), ingress('web', {number: 80}, {ingressClassName: 'gone'})],
	),
	'an OnDelete StatefulSet': badUpgrade(
		'on-delete-pods-outdated',
		/delete-pod shop web-0/v,
		[statefulSet('1', onDelete)],
		[statefulSet('2', onDelete)],
	),
	'a partition': badUpgrade(
		'partition-holds-pods',
		/^kubectl patch/v,
		[statefulSet('1', partitioned)],
		[statefulSet('2', partitioned)],
	),
	'a paused Deployment': badUpgrade(
		'deployment-paused',
		/rollout resume/v,
		[web],
		[workload({tag: '2', spec: {paused: true}})],
	),
	'a DaemonSet without nodes': badUpgrade(
		'daemonset-no-nodes',
		rollback,
		[workload({kind: 'DaemonSet'})],
		[workload({kind: 'DaemonSet', pod: {nodeSelector: {pool: 'gone'}}})],
	),
	'a Deployment scaled to zero': manualChange(
		'scaled-to-zero',
		/^helm-triage repair shop --fix=drift/v,
		[workload({spec: {replicas: 1}})],
		'scale deployment/web --replicas=0',
	),
	'a suspended CronJob': manualChange(
		'cronjob-suspended',
		/^kubectl patch/v,
		[
			resource('batch/v1', 'CronJob', 'backup', {
				spec: {
					schedule: '@yearly',
					jobTemplate: {
						spec: {
							template: {spec: {restartPolicy: 'Never', containers: [{name: 'main', image: 'backup'}]}},
						},
					},
				},
			}),
		],
		'patch cronjob/backup --patch={"spec":{"suspend":true}}',
	),
	'a removed headless Service': badUpgrade(
		'governing-service-missing',
		rollback,
		[statefulSet('1', {serviceName: 'web'}), service({clusterIP: 'None'})],
		[statefulSet('1', {serviceName: 'web'})],
	),
	'a ConfigMap change without a restart': badUpgrade(
		'config-not-reloaded',
		/restart shop Deployment\/web/v,
		configured('blue'),
		configured('green'),
	),
	async 'a StatefulSet pod left by a rollback'({deployHealthy, deploy, trial, major, follow}) {
		await deployHealthy([statefulSet('1')]);
		await deploy([workload({kind: 'StatefulSet', tag: 'typo', fate: 'pull'})]);
		await until('the broken pod', async () => {
			const {stdout} = await trial.kubectl(['get', 'pods']);
			return stdout.includes('ImagePull');
		});
		await trial.helm(major, ['rollback', 'shop', '1']);
		await follow('pod-stuck-on-old-revision', /delete-pod shop web-0/v);
	},
	async 'a regenerated password'({deployHealthy, deploy, follow, trial}) {
		const container = {envFrom: [{secretRef: {name: 'login'}}]};
		const database = [
			resource('v1', 'Secret', 'login', {data: {password: '{{ randAlphaNum 16 | b64enc }}'}}),
			workload({name: 'db', container}),
		];
		const readPassword = async () => trial.kubectl(['get', 'secret/login', '--output=jsonpath={.data}']);
		await deployHealthy([...database, workload({container})]);
		const original = await readPassword();
		await deploy([...database, workload({container, tag: '2', fate: 'crash'})]);
		await follow('secret-regenerated', /^helm-triage rollback shop 1 /v);
		expect(await readPassword()).toEqual(original);
	},
	async 'an outdated CRD'({deployHealthy, deploy, writeCrd, follow, trial, major}) {
		const group = `${trial.namespace}.example.test`;
		const widget = (spec: object) => [resource(`${group}/v1`, 'Widget', 'one', {spec})];
		trial.atEnd(async () => trial.kubectl(['delete', `crd/widgets.${group}`, '--wait=false']));
		await writeCrd(widgetCrd(group, 'size'));
		await deployHealthy(widget({size: 1}));
		await writeCrd(widgetCrd(group, 'size', 'shards'));
		await deploy(widget({size: 1, shards: 3}));
		// Helm 4 fails on the unknown field. With Helm 3, the API server drops it and the upgrade succeeds.
		await follow(
			'crd-outdated',
			major === 4 ? /upgrade shop --apply-crds /v : /show shop crds .*\| kubectl apply/v,
		);
		expect(await trial.kubectl(['get', `widgets.${group}/one`, '--output=jsonpath={.spec.shards}'])).toMatchObject({
			stdout: '3',
		});
	},
	async 'a duplicate env name'({deployHealthy, deploy, follow, expectCause, clientSide}) {
		await deployHealthy(withEnv('REGION=a', 'CACHE=1', 'REGION=b'), ...clientSide);
		await deploy(withEnv('REGION=c', 'CACHE=2', 'REGION=d'), ...clientSide);
		await expectCause('duplicate-env');
		await deploy(withEnv('REGION=a', 'CACHE=1'), ...clientSide);
		await follow('duplicate-env-erased', /helm rollback shop 3 /v);
	},
	async 'an automatic rollback'({deployHealthy, deploy, expectCause, major}) {
		await deployHealthy([resource('v1', 'ConfigMap', 'settings')]);
		await deploy(
			[workload({pod: {serviceAccountName: 'gone'}})],
			major === 3 ? '--atomic' : '--rollback-on-failure',
			'--timeout=6s',
		);
		const {findings, recommended} = await expectCause('upgrade-rolled-back');
		expect(findings[0]?.title).toContain('serviceaccount "gone" not found');
		expect(recommended?.id).not.toBe('rollback');
		await deploy([resource('v1', 'ConfigMap', 'settings'), web]);
	},
	async 'a missing StorageClass'({deploy, follow, createClusterResources, trial}) {
		const withClass = (storageClassName: string) => [
			statefulSet('1', {
				volumeClaimTemplates: [{metadata: {name: 'data'}, spec: {...claimSpec, storageClassName}}],
			}),
		];
		await createClusterResources(volume(trial.namespace, {}));
		await deploy(withClass('gone'));
		await follow('storage-class-missing', /^kubectl delete statefulset\/web persistentvolumeclaim\/data-web-0/v);
		await deploy(withClass(trial.namespace));
	},
	async 'a claim without a class'({deploy, expectCause, createClusterResources, trial}) {
		const labels = {trial: trial.namespace};
		await deploy([claimUser, claim({selector: {matchLabels: labels}})]);
		await expectCause('storage-class-unset');
		await createClusterResources({
			...volume('', {claimRef: {namespace: trial.namespace, name: 'data'}}),
			metadata: {name: trial.namespace, labels},
		});
	},
	async 'a manual edit that the next upgrade overwrites'({deployHealthy, deploy, follow, trial, major}) {
		await deployHealthy([resource('v1', 'ConfigMap', 'settings', {data: {mode: 'blue'}})]);
		await trial.kubectl(['patch', 'configmap/settings', '--patch={"data":{"mode":"red"}}']);
		await deploy([resource('v1', 'ConfigMap', 'settings', {data: {mode: 'green'}})]);
		// Only server-side apply conflicts.
		if (major === 4) {
			await follow('apply-conflict', /^helm-triage upgrade shop --force-conflicts /v);
		}
	},
	async 'a volume retained from an earlier install'({deploy, follow, createClusterResources, trial: {namespace}}) {
		await createClusterResources(volume(namespace, {claimRef: {namespace, name: 'data', uid: 'deleted'}}));
		await deploy([claimUser, claimForVolume(namespace)]);
		await follow('volume-unavailable', /^kubectl patch persistentvolume\//v);
	},
};

const cases = [
	...majors.flatMap(major => Object.entries(incidents).map(([title, run]) => ({major, title, run}))),
	// These alternate between the majors, because some need a cluster-wide name or port.
	...Object.entries({...controllerIncidents, ...workloadIncidents}).map(([title, run], index) => ({
		major: majors[index % majors.length]!,
		title,
		run,
	})),
];

describe.concurrent('resource causes', () => {
	for (const {major, title, run} of sample(cases)) {
		it(
			`Helm ${major} recovers from ${title}`,
			inTrial(async trial => {
				const release = await openRelease(trial, major);
				await run(release);
				await release.expectHealthy();
			}),
		);
	}
});

import {describe, expect, it} from 'vitest';
import {describeEntry} from '../../../source/triage/blame/entries.ts';
import {getTimeline} from '../../../source/triage/evidence/timeline.ts';
import type {Facts} from '../../../source/triage/types.ts';
import {resource, type Manifest} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, condition, diagnose, listCodes, run, waiting} from './situation.ts';

const deployment = (container: object = {}, pod: object = {}): Manifest =>
	resource('apps/v1', 'Deployment', 'web', {
		spec: {
			replicas: 1,
			selector: {matchLabels: {app: 'web'}},
			template: {
				metadata: {labels: {app: 'web'}},
				spec: {containers: [{name: 'main', image: 'web:1', ...container}], ...pod},
			},
		},
	});

const service = (name: string, ...ports: object[]): Manifest =>
	resource('v1', 'Service', name, {spec: {selector: {app: 'web'}, ports}});

const node = (name: string, fields: object, pool = 'a'): Manifest =>
	resource('v1', 'Node', name, {metadata: {labels: {pool}}, ...fields});

describe('nodes', () => {
	const onDeadNode = [
		...run(deployment(), {status: {}}),
		node('a', {status: condition('Ready', 'Unknown', 'NodeStatusUnknown', 'Kubelet stopped posting node status.')}),
	];

	it('names the NotReady node of an unready pod', async () => {
		const {findings} = await diagnose({live: onDeadNode});
		expect(findings[0]).toMatchObject({
			cause: {code: 'node-not-ready', resource: {kind: 'Node', name: 'a'}},
			severity: 'critical',
		});
	});

	it('reports the workload if its node cannot be read', async () => {
		const {findings, unknown} = await diagnose({live: onDeadNode, denied: 'Node'});
		expect(findings[0]?.cause?.resource.kind).toBe('Deployment');
		expect(unknown.map(({verb}) => verb)).toContain('get nodes');
	});

	it('names the cordon when the selected pool has no other node', async () => {
		const message =
			"0/2 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) were unschedulable.";
		const {findings, recommended} = await diagnose({
			live: [
				...run(deployment({}, {nodeSelector: {pool: 'a'}}), {
					spec: {nodeName: undefined},
					status: {
						phase: 'Pending',
						containerStatuses: [],
						...condition('PodScheduled', 'False', 'Unschedulable', message),
					},
				}),
				node('a', {spec: {unschedulable: true}}),
				node('b', {}, 'b'),
			],
		});
		expect(findings[0]?.title).toMatchInlineSnapshot(`"Deployment/web cannot be scheduled: node a is cordoned."`);
		expect(recommended).toBeNull();
		expect(findings[0]?.options).toMatchObject([{id: 'inspect'}]);
	});
});

describe('volumes', () => {
	const spec = {storageClassName: '', accessModes: ['ReadWriteOnce']};
	const claim = (phase: string, fields: object = {}): Manifest =>
		resource('v1', 'PersistentVolumeClaim', 'data', {
			spec: {...spec, resources: {requests: {storage: '1Gi'}}, ...fields},
			status: {phase},
		});

	it.each([
		[{resources: {requests: {storage: '3Gi'}}}, ['2Gi', '3Gi']],
		[{accessModes: ['ReadWriteMany']}, ['ReadWriteMany']],
		[{selector: {matchLabels: {disk: 'ssd'}}}, ['selector']],
	])('says why no volume fits %j', async (fields, facts) => {
		const volume = resource('v1', 'PersistentVolume', 'disk', {spec: {...spec, capacity: {storage: '2Gi'}}});
		const {findings} = await diagnose({live: [claim('Pending', fields), volume]});
		expect(findings[0]?.title).toEqual(wording('PersistentVolume/disk', ...facts));
	});

	const mounting = (claimName: string): Manifest =>
		deployment(
			{volumeMounts: [{name: 'data', mountPath: '/data'}]},
			{volumes: [{name: 'data', persistentVolumeClaim: {claimName}}]},
		);

	it('reports a claim that the upgrade no longer mounts, and recommends the rollback', async () => {
		const {findings} = await diagnose({
			before: [mounting('data'), claim('Bound')],
			live: [...run(deployment()), claim('Bound')],
		});
		expect(findings[0]).toMatchObject({cause: {code: 'claim-unmounted'}, recommended: 'rollback'});
		expect(findings[0]?.changes?.[0]?.path).toContain('volume');
	});

	it('accepts another claim at the same path', async () => {
		expect(await listCodes({before: [mounting('old')], live: [...run(mounting('data')), claim('Bound')]})).toEqual(
			[],
		);
	});
});

describe('configuration', () => {
	it('names the ExternalSecret behind a missing Secret', async () => {
		const {findings} = await diagnose({
			live: [
				...run(
					deployment({envFrom: [{secretRef: {name: 'login'}}]}),
					waiting('CreateContainerConfigError', 'secret "login" not found'),
				),
				resource('external-secrets.io/v1', 'ExternalSecret', 'vault', {
					spec: {target: {name: 'login'}},
					status: condition('Ready', 'False', 'SecretSyncedError', 'the provider is sealed'),
				}),
			],
		});
		expect(findings.map(({cause}) => cause?.code)).toEqual(['secret-not-produced']);
		expect(findings[0]?.title).toEqual(wording('ExternalSecret/vault', 'sealed'));
	});

	const needsLogin = deployment({envFrom: [{secretRef: {name: 'login'}}]});
	const withoutLogin = run(needsLogin, waiting('CreateContainerConfigError', 'secret "login" not found'));

	it('names a SealedSecret that cannot be decrypted', async () => {
		const status = condition('Synced', 'False', '', 'no key could decrypt secret (password)');
		const {findings} = await diagnose({
			live: [...withoutLogin, resource('bitnami.com/v1alpha1', 'SealedSecret', 'login', {status})],
		});
		expect(findings.map(({cause}) => cause?.code)).toEqual(['secret-not-produced']);
		expect(findings[0]?.title).toEqual(wording('SealedSecret/login', 'no key could decrypt'));
	});

	it('does not wait for an ExternalSecret that only merges into a Secret', async () => {
		const spec = {target: {creationPolicy: 'Merge'}};
		const {findings} = await diagnose({
			live: [...withoutLogin, resource('external-secrets.io/v1', 'ExternalSecret', 'login', {spec})],
		});
		expect(findings.map(({cause}) => cause?.code)).toEqual(['missing-secret']);
		expect(JSON.stringify(findings[0]?.evidence)).toContain('Merge');
	});

	it.each([
		['secrets-store.csi.k8s.io', false],
		['disk.csi.example.test', true],
	])('reports a missing Secret unless a volume may create it: %s', async (driver, isReported) => {
		const web = deployment({envFrom: [{secretRef: {name: 'login'}}]}, {volumes: [{name: 'keys', csi: {driver}}]});
		const codes = await listCodes({
			before: [web, resource('v1', 'Secret', 'login', {})],
			live: [...run(web), resource('v1', 'Secret', 'other', {})],
		});
		expect(codes.includes('missing-secret')).toBe(isReported);
	});

	const reader = deployment({envFrom: [{configMapRef: {name: 'settings'}}]});
	const deletion = {
		before: [reader, resource('v1', 'ConfigMap', 'settings', {}), resource('v1', 'ConfigMap', 'other', {})],
		live: [...run(reader), resource('v1', 'ConfigMap', 'other', {})],
	};

	it('blames the deletion of a ConfigMap that running pods will need again', async () => {
		const {findings} = await diagnose(deletion);
		expect(findings[0]).toMatchObject({
			cause: {code: 'missing-configmap'},
			changes: [{resource: {name: 'settings'}, path: ''}],
		});
	});

	it('does not call a ConfigMap missing if it cannot be read', async () => {
		expect(await listCodes({...deletion, denied: 'ConfigMap'})).not.toContain('missing-configmap');
	});
});

describe('Services', () => {
	const udp = service('web', {port: 80, protocol: 'UDP'});

	it('reports UDP for a port that is probed over TCP', async () => {
		const web = deployment({ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}});
		const {findings} = await diagnose({live: [...run(web), udp]});
		expect(findings[0]?.title).toEqual(wording());
	});

	it('accepts UDP for a port that only omits its protocol', async () => {
		const web = deployment({ports: [{containerPort: 80}], args: ['--listen=udp:80']});
		expect(await listCodes({live: [...run(web), udp]})).toEqual([]);
	});

	it.each([
		['route.openshift.io/v1', 'Route', (name: string) => ({to: {kind: 'Service', name}})],
		['networking.istio.io/v1', 'VirtualService', (host: string) => ({http: [{route: [{destination: {host}}]}]})],
	])('reports a misspelled destination in a %s %s', async (apiVersion, kind, buildSpec) => {
		const routeTo = (name: string) => ({
			live: [
				...run(deployment()),
				service('web', {port: 80}),
				resource(apiVersion, kind, 'web', {spec: buildSpec(name)}),
			],
		});
		expect(await listCodes(routeTo('wbe'))).toEqual(['backend-service-missing']);
		expect(await listCodes(routeTo('web'))).toEqual([]);
	});

	it('accepts a missing TLS Secret if the load balancer has the certificate', async () => {
		const ingress = resource('networking.k8s.io/v1', 'Ingress', 'web', {
			spec: {ingressClassName: 'alb', tls: [{secretName: 'absent'}]},
			status: {loadBalancer: {ingress: [{hostname: 'lb.example.test'}]}},
		});
		expect(await listCodes({live: [ingress]})).toEqual([]);
	});
});

describe('risky changes', () => {
	const web = (image: string, level: string, host = 'cache'): Manifest =>
		deployment({
			image,
			ports: [{containerPort: 53}, {containerPort: 53, protocol: 'UDP'}],
			env: [
				{name: 'LOG_LEVEL', value: level},
				{name: 'CACHE_URL', value: `redis://${host}:53`},
			],
		});
	const listRiskyChanges = (facts: Facts) =>
		describeEntry(
			facts,
			getTimeline(facts).find(({source}) => source === 'revision')!,
		).changes;
	const udp = {name: 'udp', port: 53, protocol: 'UDP'};
	const tcp = {name: 'tcp', port: 53};

	it('ranks a dropped port above an image, and that above a log level', async () => {
		const changes = listRiskyChanges(
			await collectFacts({
				before: [web('web:1', 'info'), service('dns', udp, tcp)],
				live: [...run(web('web:2', 'debug')), service('dns', udp)],
			}),
		);
		expect(changes.map(({reason}) => reason)).toMatchInlineSnapshot(`
			[
			  "Service/dns no longer has port 53/TCP",
			  "it changes the program",
			  "it changes logging",
			]
		`);
	});

	it('finds the change that broke an address', async () => {
		const [first] = listRiskyChanges(
			await collectFacts({
				before: [web('web:1', 'info'), service('cache', tcp)],
				live: [...run(web('web:2', 'debug', 'store')), service('cache', tcp)],
			}),
		);
		expect(first?.path).toContain('CACHE_URL');
		expect(first?.reason).toMatchInlineSnapshot(`"Deployment/web no longer connects to Service/cache"`);
	});
});

import {describe, expect, it} from 'vitest';
import {claim, resource, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {container, run, type Situation} from '../causes/situation.ts';
import {crash, dataFields, listSettings, now, observe, repeat, serve, webhook, writtenBy} from './scene.ts';

const logged = (message: string): Situation['logs'] => ({'web-0': repeat(`ERROR ${message}`, 9900)});

const mountingData = (pod: object = {}, fields: object = {}): Manifest =>
	workload({
		container: {volumeMounts: [{name: 'data', mountPath: '/data'}], ...fields},
		pod: {volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'data'}}], ...pod},
	});

it('gives the budget of a probe that kills a container', async () => {
	const livenessProbe = {httpGet: {port: 8080}, periodSeconds: 10, failureThreshold: 3};
	const terminated = {exitCode: 137, startedAt: at(now - 40), finishedAt: at(now - 11)};
	const pod = container({waiting: {reason: 'CrashLoopBackOff'}}, {restartCount: 3, lastState: {terminated}});
	const live = run(workload({container: {livenessProbe}}), pod);
	expect(await listSettings({live}, 'probe')).toMatchObject([{summary: wording('30s', '29s', 'startupProbe')}]);
});

describe('permission denied', () => {
	const live = [claim(), ...crash(mountingData({securityContext: {runAsUser: 1000}}))];

	it('gives the user and the mount that holds the path', async () => {
		expect(await listSettings({live, logs: logged('open /data/db: permission denied')}, 'user')).toMatchObject([
			{summary: wording('1000', 'fsGroup', 'PersistentVolumeClaim/data')},
		]);
	});

	it('gives neither for the privileges of a database', async () => {
		expect(await listSettings({live, logs: logged('permission denied for table items')}, 'user')).toEqual([]);
	});
});

describe('a request that the API server forbids', () => {
	const rbac = 'rbac.authorization.k8s.io/v1';
	const bind = (kind: string, roleKind: string, name: string): Manifest =>
		resource(rbac, kind, name, {
			roleRef: {kind: roleKind, name},
			subjects: [{kind: 'ServiceAccount', name: 'web', namespace: 'shop'}],
		});
	const rules = [{apiGroups: ['extensions'], resources: ['deployments'], verbs: ['list']}];
	const pods = serve(workload({pod: {serviceAccountName: 'web'}}));
	const logs = logged('deployments.apps is forbidden: User "system:serviceaccount:shop:web" cannot list them');
	const own = [...pods, bind('RoleBinding', 'Role', 'web'), resource(rbac, 'Role', 'web', {rules})];
	const nodeRules = [{apiGroups: [''], resources: ['nodes'], verbs: ['get'], resourceNames: ['a']}];
	const outside = [
		bind('ClusterRoleBinding', 'ClusterRole', 'platform'),
		resource(rbac, 'ClusterRole', 'platform', {rules: nodeRules}),
	];

	it('gives the rules of the ServiceAccount, whoever granted them', async () => {
		expect(await listSettings({live: own, outside, logs}, 'permissions')).toMatchObject([
			{summary: wording('deployments.extensions', 'ClusterRole/platform', 'nodes named a')},
		]);
	});

	it('says what it could not read', async () => {
		const live = [...pods, bind('RoleBinding', 'ClusterRole', 'view')];
		expect(await listSettings({live, logs}, 'permissions')).toMatchObject([
			{summary: wording('ClusterRole/view', 'not read')},
		]);
	});

	it('blames a write to a role outside the release just before the errors', async () => {
		const write = {manager: 'kubectl-patch', time: 9890, fields: {'f:rules': {}}};
		const {findings} = await observe({live: own, outside: [outside[0]!, writtenBy(outside[1]!, write)], logs});
		expect(findings[0]?.changes).toMatchObject([{resource: {name: 'platform'}, confidence: 'cannot-tell'}]);
	});
});

it('says where a missing resource is declared, and spares another kind of that name', async () => {
	const envFrom = [{secretRef: {name: 'web'}}, {configMapRef: {name: 'web'}}];
	const pod = container({waiting: {reason: 'CreateContainerConfigError', message: 'secret "web" not found'}});
	const situation = {
		live: [resource('v1', 'ConfigMap', 'web'), ...run(workload({container: {envFrom}}), pod)],
		revisions: [{}, {hooks: [{name: 'web', kind: 'Secret', events: ['pre-install']}]}],
	};
	expect(await listSettings(situation, 'declaration')).toMatchObject([
		{summary: wording('Secret/web', 'pre-install'), isMismatch: true},
	]);
});

describe('a pod that differs from its template', () => {
	const limitTo = (memory: string): object => ({resources: {limits: {memory}}});
	const owner = resource('apps/v1', 'ReplicaSet', 'web-5f7', {
		metadata: {ownerReferences: [{apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', controller: true}]},
		spec: workload({container: limitTo('256Mi')})['spec'],
	});
	const killedAt = (memory: string): readonly Manifest[] =>
		run(workload({container: limitTo('256Mi')}), {
			...container(
				{waiting: {reason: 'CrashLoopBackOff'}},
				{restartCount: 3, lastState: {terminated: {exitCode: 137, reason: 'OOMKilled'}}},
			),
			metadata: {
				ownerReferences: [{apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-5f7', controller: true}],
			},
			spec: {containers: [{name: 'main', image: 'example.test/web:1', ...limitTo(memory)}]},
		});

	it('names only what can have changed it', async () => {
		const limits = resource('v1', 'LimitRange', 'defaults', {metadata: {creationTimestamp: at(0)}});
		const outside = [owner, limits, webhook('guardrails', 'web'), webhook('newer', 'web', 5000)];
		const {findings} = await observe({live: killedAt('16Mi'), outside});
		expect(findings[0]).toMatchObject({title: wording('256Mi', 'guardrails'), setting: 'pod-differs', options: []});
		expect(findings[0]?.title).not.toMatch(/newer|defaults/v);
	});

	it('is reported even if no webhook is known', async () => {
		const {findings} = await observe({live: killedAt('16Mi'), outside: [owner]});
		expect(findings[0]?.setting).toBe('pod-differs');
	});

	it('does not differ by the spelling of a quantity', async () => {
		expect(await listSettings({live: killedAt('0.25Gi'), outside: [owner]}, 'pod-differs')).toEqual([]);
	});
});

describe('a container that is older than its configuration', () => {
	const reader = workload({container: {env: [{name: 'A', valueFrom: {secretKeyRef: {name: 'db', key: 'login'}}}]}});
	const secret = resource('v1', 'Secret', 'db', {data: {login: 'YQ==', other: 'Yg=='}});

	it.each([
		['is a mismatch', 'login', 2000, [true]],
		['is not for a key that it does not read', 'other', 2000, []],
		['is not once it has restarted', 'login', 6000, []],
	])('%s', async (_title, key, started, mismatches) => {
		const outside = [writtenBy(secret, {manager: 'vault', time: 5000, fields: dataFields(key)})];
		const settings = await listSettings({live: serve(reader, {started}), outside}, 'stale-config');
		expect(settings.map(({isMismatch}) => isMismatch)).toEqual(mismatches);
	});
});

it('gives the lifecycle hooks and the age of the claim of a pod that was replaced', async () => {
	const lifecycle = {preStop: {exec: {command: ['rm', '-r', '/data/index']}}};
	const live = [claim(), ...crash(mountingData({}, {lifecycle}), {started: 9800})];
	expect(await listSettings({live}, 'replacement')).toMatchObject([
		{summary: wording('preStop', '/data/index')},
		{summary: wording('PersistentVolumeClaim/data', '2h')},
	]);
});

it.each([
	[[], 1],
	[[{name: 'data', mountPath: '/tmp'}], 0],
])('names a read-only root after an error about /tmp, with the mounts %j', async (volumeMounts, count) => {
	const live = crash(mountingData({}, {volumeMounts, securityContext: {readOnlyRootFilesystem: true}}));
	expect(await listSettings({live, logs: logged('no usable directory in /tmp')}, 'user')).toHaveLength(count);
});

it('names a variable that refers to a later one', async () => {
	const env = [
		{name: 'FILE', value: '/db/$(POD).db'},
		{name: 'POD', value: 'a'},
	];
	const list = async (variables: object[]) =>
		listSettings({live: crash(workload({container: {env: variables}}))}, 'variable');
	expect(await list(env)).toMatchObject([{summary: wording('$(POD)', 'FILE')}]);
	expect(await list(env.toReversed())).toEqual([]);
});

it('counts recurring warnings instead of saying that the log has no errors', async () => {
	const lines = repeat('WARN unable to verify token: token is unauthorized', 9900);
	const {checked} = await observe({
		live: serve(workload()),
		logs: {'web-0': [...repeat('INFO done', 9700, 9895), ...lines]},
	});
	expect(checked).toContainEqual(wording(`${lines.length} `, 'warnings'));
});

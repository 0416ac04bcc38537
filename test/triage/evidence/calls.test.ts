import {describe, expect, it} from 'vitest';
import {networkPolicy, workload, type Manifest} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import type {Situation} from '../causes/situation.ts';
import {
	apiService,
	client,
	crash,
	dataFields,
	denyAll,
	listSettings,
	observe,
	repeat,
	serve,
	timeout,
	writtenBy,
} from './scene.ts';

const api = serve(workload({name: 'api'}));
const live = [...serve(client), apiService(), ...api];
const logs = {'web-0': repeat(timeout, 9900)};

async function listCodes(situation: Situation): Promise<readonly string[]> {
	const {findings} = await observe(situation);
	return findings.flatMap(({cause}) => cause?.code ?? []);
}

it('describes the Service of a failed call, and says nothing of one that works', async () => {
	expect(await listSettings({live, logs}, 'call')).toMatchObject([
		{summary: wording('Service/api'), isMismatch: false},
	]);
	expect(await listSettings({live}, 'call')).toEqual([]);
});

it('lists a port that the Service lacks, even without an error', async () => {
	const moved = [...serve(client), apiService({ports: [{port: 81, targetPort: 'http'}]}), ...api];
	expect(await listSettings({live: moved}, 'call')).toMatchObject([{summary: wording('80', '81'), isMismatch: true}]);
});

it('gives a resolver other than the default after a failed lookup', async () => {
	const lookup = {'web-0': repeat('ERROR lookup api: no such host', 9900)};
	const spec = {dnsPolicy: 'None', dnsConfig: {nameservers: ['192.0.2.1']}};
	expect(await listSettings({live: serve(client, {spec}), logs: lookup}, 'resolver')).toMatchObject([
		{summary: wording('None', '192.0.2.1')},
	]);
	expect(await listSettings({live: serve(client, {spec}), logs}, 'resolver')).toEqual([]);
	expect(await listSettings({live, logs: lookup}, 'resolver')).toEqual([]);
});

it('names the variable that Kubernetes sets for a Service, if a crash quotes its value', async () => {
	const crashLog = {'web-0': repeat('FATAL invalid port tcp://10.96.0.9:80', 9980, 9980)};
	const situation = (spec: object): Situation => ({
		live: [...crash(workload(), {spec}), apiService({clusterIP: '10.96.0.9'}), ...api],
		logs: crashLog,
	});
	expect(await listSettings(situation({}), 'service-link')).toMatchObject([{summary: wording('API_PORT')}]);
	expect(await listSettings(situation({enableServiceLinks: false}), 'service-link')).toEqual([]);
});

it('does not take an overridden variable for an address', async () => {
	const env = ['http://api:80', 'localhost'].map(value => ({name: 'API_URL', value}));
	const refused = {'web-0': repeat('ERROR connection refused', 9900)};
	const situation = {live: [...serve(workload({container: {env}})), apiService(), ...api], logs: refused};
	expect(await listSettings(situation, 'call')).toEqual([]);
	expect(await listSettings({live, logs: refused}, 'call')).toHaveLength(1);
});

it.each([
	['kubectl-edit', true],
	['an-operator', false],
])('reports a server that %s scaled to zero, if the chart sets no replicas: %s', async (manager, isReported) => {
	const declared = workload({name: 'api'});
	const withReplicas = (replicas?: number): Manifest => ({
		...declared,
		spec: {...(declared['spec'] as object), replicas},
	});
	const scaled = writtenBy(withReplicas(0), {manager, time: 9890, fields: {'f:spec': {'f:replicas': {}}}});
	const others = [...serve(client), apiService()];
	const codes = await listCodes({stored: [...others, withReplicas()], live: [...others, scaled], logs});
	expect(codes.includes('scaled-to-zero')).toBe(isReported);
});

describe('a NetworkPolicy', () => {
	const code = 'network-policy-denies-call';
	const recently = (policy: Manifest): Manifest =>
		writtenBy(policy, {manager: 'kubectl-create', time: 9890, fields: {'f:spec': dataFields()}});

	it('is blamed for a call that it does not allow', async () => {
		const {findings} = await observe({live, logs, outside: [recently(denyAll('api'))]});
		expect(findings[0]).toMatchObject({cause: {code}, changes: [{resource: {name: 'isolate-api'}}]});
	});

	it('is not blamed if another allows the call', async () => {
		const outside = [recently(denyAll('api')), networkPolicy(8080, 'api')];
		expect(await listCodes({live, logs, outside})).not.toContain(code);
	});

	it('raises no alarm while the call works', async () => {
		expect(await listCodes({live, outside: [denyAll('api')]})).toEqual([]);
	});

	it('is not evaluated if the others could not be listed', async () => {
		const facts = {live: [...live, denyAll('api')], logs};
		expect(await listSettings(facts, 'call')).toMatchObject([{isMismatch: true}]);
		expect(await listSettings({...facts, denied: 'NetworkPolicy'}, 'call')).toMatchObject([{isMismatch: false}]);
	});

	it('that forgets DNS is blamed only for a failed lookup', async () => {
		const outside = [recently(denyAll('web', 'Egress', {egress: [{ports: [{port: 8080}]}]}))];
		const lookup = {'web-0': repeat('ERROR GET http://api:80/items failed: no such host', 9900)};
		const {findings} = await observe({live, logs: lookup, outside});
		expect(findings[0]).toMatchObject({cause: {code}, title: wording('DNS')});
		expect(await listCodes({live, logs, outside})).not.toContain(code);
	});
});

describe('a Service that keeps traffic on its node', () => {
	const code = 'service-not-on-node';
	const local = apiService({internalTrafficPolicy: 'Local'});
	const elsewhere = {spec: {nodeName: 'b'}};

	it('is reported with the edit if a client runs on another node', async () => {
		const fields = {'f:spec': {'f:internalTrafficPolicy': {}}};
		const others = [...serve(client, elsewhere), ...api];
		const {findings, observed} = await observe({
			stored: [...others, apiService()],
			live: [...others, writtenBy(local, {manager: 'kubectl-patch', time: 9000, fields})],
		});
		expect(findings[0]).toMatchObject({cause: {code}, changes: [{path: 'spec.internalTrafficPolicy'}]});
		expect(observed.status).toBe('failing');
	});

	it('is not reported for a client on the same node', async () => {
		expect(await listCodes({live: [...serve(client), local, ...api]})).toEqual([]);
	});

	it('does not hide an unrelated crash of the client', async () => {
		const crashLog = {'web-0': repeat('FATAL unknown option', 9980, 9980)};
		const {findings} = await observe({live: [...crash(client, elsewhere), local, ...api], logs: crashLog});
		expect(findings[0]?.cause?.resource.name).toBe('web');
	});

	it('is reported for an agent on each node only if its client complains', async () => {
		const metadata = {ownerReferences: [{apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'api', controller: true}]};
		const outside = [local, ...serve(workload({kind: 'DaemonSet', name: 'api'}), {metadata})];
		expect(await listCodes({live: serve(client, elsewhere), outside})).toEqual([]);
		expect(await listCodes({live: serve(client, elsewhere), outside, logs})).toContain(code);
	});
});

import {describe, expect, it} from 'vitest';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {getName, objectAt} from '../../source/kubernetes/fields.ts';
import {isMapping, type JsonValue} from '../../source/shared/json.ts';
import {ok} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {findRoutes, parseHost} from '../../source/triage/target/match.ts';
import type {Triage} from '../../source/triage/types.ts';
import {runCli} from '../cli/host.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';

it.each([
	['config-turned-into-hook-is-deleted', 'missing-configmap', 'ConfigMap/shop-config removed'],
	['database-volume-no-longer-mounted', 'claim-unmounted', 'StatefulSet/db volume'],
	['role-bound-to-unused-account', 'service-account-forbidden', 'RoleBinding/job-reader subjects'],
])('names the cause and the change of %s, and recommends the rollback', async (name, code, change) => {
	const {stdout} = await runCli(['triage', 'shop', `--from=fixtures/graph/${name}.tar.gz`, '-o=json']);
	const {findings, recommended} = JSON.parse(stdout) as Triage;
	expect(findings[0]?.cause?.code).toBe(code);
	expect(findings[0]?.changes?.[0]?.summary).toContain(change);
	expect(recommended?.id).toBe('rollback');
});

it.each([
	['peers-hidden-by-headless-service', 'peers-not-published'],
	['webhook-keeps-old-certificate', 'webhook-certificate-stale'],
])('names the cause of %s', async (name, code) => {
	const {stdout} = await runCli(['triage', 'shop', `--from=fixtures/graph/${name}.tar.gz`, '-o=json']);
	expect((JSON.parse(stdout) as Triage).findings[0]?.cause?.code).toBe(code);
});

it('recommends rolling back the release whose renamed port broke this one', async () => {
	const from = '--from=fixtures/graph/shared-proxy-port-name-mismatch.tar.gz';
	const {stdout} = await runCli(['triage', 'shop', from, '-o=json']);
	const {findings, recommended} = JSON.parse(stdout) as Triage;
	expect(findings[0]?.title).toContain('targetPort orders-main');
	expect(findings[0]?.changes?.[0]?.after).toBe('order-k3x9q');
	expect(recommended?.title).toEqual(wording('revision 1'));
});

it('reports what the diagnosis of another release finds', async () => {
	const session = await createRealSession({from: 'fixtures/real/dependency-port-moved'});
	const breakTargetPort = (item: JsonValue): JsonValue =>
		isMapping(item) && getName(item) === 'cache'
			? {...item, spec: {...objectAt(item, 'spec'), ports: [{port: 6379, targetPort: 'gone'}]}}
			: item;
	const list: Cluster['list'] = async (query, signal) => {
		const result = await session.cluster!.list(query, signal);
		return result.ok && query.kind === 'Service' ? ok(result.value.map(item => breakTargetPort(item))) : result;
	};

	const {triage} = await valueOf(
		triageRelease(
			{...session, cluster: {...session.cluster!, list}},
			{namespace: 'payments', name: 'shop', live: true},
			new AbortController().signal,
		),
	);
	expect(triage.findings[0]?.upstream?.name).toBe('cache');
	expect(triage.findings[0]?.title).toContain('targetPort gone');
});

describe('the names in alerts', () => {
	it.each(['web', 'web:8080', 'web.payments:8080', 'http://web.payments.svc/'])('resolves %s', async name => {
		const {stdout} = await runCli(['triage', name, '--from=fixtures/real/dependency-down', '-o=json']);
		expect(JSON.parse(stdout)).toMatchObject({resolved: {release: {name: 'shop'}}});
	});

	const apiVersion = 'gateway.networking.k8s.io/v1';
	const route = (name: string, spec: Record<string, JsonValue>) => ({
		apiVersion,
		kind: 'GRPCRoute',
		metadata: {name},
		spec: {...spec, rules: [{backendRefs: [{name}]}]},
	});
	const objects = [
		{apiVersion, kind: 'Gateway', metadata: {name: 'edge'}, spec: {listeners: [{hostname: 'edge.example.test'}]}},
		route('inherited', {parentRefs: [{name: 'edge'}]}),
		route('any', {hostnames: ['*.example.test']}),
		route('tenants', {hostnames: ['*.tenants.example.test']}),
	];

	it.each([
		['edge.example.test', 'inherited'],
		['a.eu.tenants.example.test', 'tenants'],
		['a.b.example.test', 'any'],
	])('routes %s to %s', (host, backend) => {
		expect(findRoutes(objects, parseHost(host)!).map(({service}) => service?.name)).toEqual([backend]);
	});
});

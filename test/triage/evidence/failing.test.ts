import {describe, expect, it} from 'vitest';
import {ingress, resource, service, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {container, run} from '../causes/situation.ts';
import {apiService, client, crash, denyAll, now, observe, repeat, serve, timeout, webhook, withEnv} from './scene.ts';

const warnAbout = ({apiVersion, kind, metadata: {name}}: Manifest, time = now): Manifest =>
	resource('v1', 'Event', `${name}-${time}`, {
		type: 'Warning',
		reason: 'SyncFailed',
		message: 'quota exceeded',
		lastTimestamp: at(time),
		involvedObject: {apiVersion, kind, name, namespace: 'shop'},
	});

it('follows the path from the entry point to the failing workload', async () => {
	const {evidence} = await observe({live: [ingress(), service(), ...crash(workload())]});
	expect(evidence.failing[0]).toMatchObject({type: 'unready', path: [{kind: 'Ingress'}, {kind: 'Deployment'}]});
});

it('continues the path to a called Service that has no pods, from the client that names it', async () => {
	const {evidence} = await observe({
		live: [...serve(withEnv({API_URL: 'http://api:80'}, {name: 'mailer'})), ...serve(client)],
		outside: [apiService()],
		logs: {'web-0': repeat(timeout, 9900), 'mailer-0': repeat('ERROR cannot send', 9900)},
	});
	expect(evidence.failing.filter(({path}) => path.at(-1)?.name === 'api')).toMatchObject([
		{path: [{name: 'web'}, {kind: 'Service'}]},
	]);
});

describe('warning events', () => {
	const [deployment, pod] = serve(workload());

	it.each([
		['lists those of any resource', warnAbout(service()), ['Service']],
		['lists those of a ready workload', warnAbout(deployment!), ['Deployment']],
		['leaves out those of a pod that works now', warnAbout(pod!), []],
		['leaves out old ones', warnAbout(service(), now - 3600), []],
	])('%s', async (_title, event, kinds) => {
		const {evidence} = await observe({live: [service(), deployment!, pod!, event]});
		expect(evidence.failing.map(({type, path}) => type === 'event' && path[0]?.kind)).toEqual(kinds);
	});
});

describe('beside a release that works', () => {
	const reports = workload({name: 'reports'});

	it('names a failing workload, without failing the release', async () => {
		const metadata = {
			ownerReferences: [{apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'reports-5f7', controller: true}],
		};
		const outside = crash(reports, {metadata, labels: {'pod-template-hash': '5f7'}});
		const {evidence, findings} = await observe({live: serve(workload()), outside});
		expect(evidence.failing).toMatchObject([{type: 'neighbor', path: [{kind: 'Deployment', name: 'reports'}]}]);
		expect(findings).toEqual([]);
	});

	it('says which container keeps a finished pod running', async () => {
		const containerStatuses = [
			{name: 'export', ready: false, state: {terminated: {exitCode: 0, reason: 'Completed'}}},
			{name: 'shipper', ready: true, state: {running: {}}},
		];
		const spec = {restartPolicy: 'Never', containers: containerStatuses.map(({name}) => ({name}))};
		const outside = run(reports, {spec, status: {containerStatuses}});
		const {evidence} = await observe({live: serve(workload()), outside});
		expect(evidence.failing).toMatchObject([{status: wording('export', 'shipper')}]);
	});

	it('ignores a pod that is only starting', async () => {
		const starting = container({waiting: {reason: 'ContainerCreating'}});
		const outside = run(reports, {...starting, metadata: {creationTimestamp: at(now - 5)}});
		const {evidence} = await observe({live: serve(workload()), outside});
		expect(evidence.failing).toEqual([]);
	});

	it('names what applies to its pods, and nothing else', async () => {
		const outside = [
			denyAll('web'),
			denyAll('other'),
			resource('v1', 'LimitRange', 'defaults'),
			resource('v1', 'ResourceQuota', 'team'),
			webhook('guardrails', 'web'),
			webhook('mesh', 'other'),
		];
		const {evidence} = await observe({live: serve(workload()), outside});
		expect(evidence.settings.map(({topic, resource: {name}}) => topic === 'outside' && name)).toEqual([
			'isolate-web',
			'defaults',
			'team',
			'guardrails',
		]);
	});
});

it.each([
	['NetworkPolicy', 'list networkpolicies.networking.k8s.io'],
	['LimitRange', 'list limitranges'],
	['ResourceQuota', 'list resourcequotas'],
	['ConfigMap', 'get configmaps'],
])('says once that it may not read %s resources', async (denied, verb) => {
	const live = serve(workload({container: {envFrom: [{configMapRef: {name: 'shared'}}]}}));
	const {unknown} = await observe({live, denied});
	expect(unknown.filter(item => item.verb?.startsWith(verb))).toHaveLength(1);
});

import {describe, expect, it} from 'vitest';
import type {Finding} from '../../../source/triage/types.ts';
import {
	autoscaler,
	claim,
	resource,
	service,
	toManifestText,
	workload,
	type Manifest,
} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {condition, container, diagnose, listCodes, now, run, waiting, type Situation} from '../causes/situation.ts';
import {wording} from '../../support/wording.ts';

const crash = (owner: Manifest, message: string): readonly Manifest[] =>
	run(owner, container({waiting: {reason: 'CrashLoopBackOff'}}, {lastState: {terminated: {exitCode: 1, message}}}));

const withEnv = (variables: Readonly<Record<string, string>>, tag = '1'): Manifest =>
	workload({tag, container: {env: Object.entries(variables).map(([name, value]) => ({name, value}))}});

async function findFirst(situation: Situation): Promise<Finding | undefined> {
	const {findings} = await diagnose(situation);
	return findings[0];
}

describe('ranking changes', () => {
	it('lists the candidates that are not routine, and stays certain of the symptom, if the error points at no change', async () => {
		const finding = await findFirst({
			before: [withEnv({LOG_LEVEL: 'info'})],
			live: crash(withEnv({LOG_LEVEL: 'debug'}, '2'), 'Segmentation fault'),
		});
		expect(finding).toMatchObject({
			confidence: 'certain',
			changes: [{after: 'example.test/web:2', confidence: 'cannot-tell'}],
		});
	});

	it('looks past a harmless revision for the change that the error names', async () => {
		const finding = await findFirst({
			revisions: [{manifest: toManifestText([withEnv({BATCH: '10'})])}, {}, {}],
			before: [withEnv({BATCH: '10k'})],
			live: crash(withEnv({BATCH: '10k'}, '2'), "ValueError: invalid literal for int(): '10k'").map(item => ({
				...item,
				metadata: {...item.metadata, creationTimestamp: at(3001)},
			})),
		});
		expect(finding?.changes).toMatchObject([{revision: 2, after: '10k', reason: wording('10k')}]);
		expect(finding?.options[0]).toMatchObject({id: 'rollback', revision: 1});
	});

	it('does not take arguments that an insertion has shifted for changes', async () => {
		const finding = await findFirst({
			before: [workload({container: {args: ['--cache=on', '--workers=2']}})],
			live: crash(
				workload({container: {args: ['--quiet', '--cache=on', '--workers=200']}}),
				'fatal: cannot start 200 workers',
			),
		});
		expect(finding?.changes).toMatchObject([{before: '--workers=2', after: '--workers=200'}]);
	});

	it('ignores a ConfigMap key that the container does not read', async () => {
		const web = workload({
			container: {env: [{name: 'MODE', valueFrom: {configMapKeyRef: {name: 'web', key: 'mode'}}}]},
		});
		const config = (theme: string): Manifest => resource('v1', 'ConfigMap', 'web', {data: {mode: 'a', theme}});
		const finding = await findFirst({
			before: [web, config('light')],
			live: [...crash(web, 'Segmentation fault'), config('dark')],
		});
		expect(finding).toMatchObject({cause: {code: 'crash-loop'}, changes: []});
	});

	it('does not print a changed line of a file in a Secret', async () => {
		const web = workload({container: {envFrom: [{secretRef: {name: 'web'}}]}});
		const secret = (pin: string): Manifest =>
			resource('v1', 'Secret', 'web', {stringData: {'app.conf': `mode a\ndoor ${pin}\n`}});
		const finding = await findFirst({
			before: [web, secret('kiwi7')],
			live: [...crash(web, 'error in app.conf:2'), secret('plum8')],
		});
		expect(finding?.changes).toMatchObject([{resource: {kind: 'Secret'}, confidence: 'likely'}]);
		expect(JSON.stringify(finding)).not.toMatch(/kiwi7|plum8/v);
	});
});

describe('following dependencies', () => {
	const web = withEnv({DB_HOST: 'db'});
	const database = workload({name: 'db'});
	const databaseService = service({selector: {app: 'db'}, clusterIP: '10.0.0.7'}, 'db');
	const foreignService = {
		...databaseService,
		metadata: {
			name: 'db',
			annotations: {'meta.helm.sh/release-name': 'db', 'meta.helm.sh/release-namespace': 'shop'},
		},
	};

	it.each([
		['dial tcp 10.0.0.7:80: connect: connection refused', ['image-pull']],
		['fatal: timeout connecting to server', ['image-pull']],
		['dial tcp 192.0.2.1:443: connect: connection refused', ['image-pull', 'crash-loop']],
		['panic: index out of range', ['image-pull', 'crash-loop']],
	])('beside a server that cannot start, reports "%s" as %j', async (error, codes) => {
		expect(
			await listCodes({
				live: [...crash(web, error), ...run(database, waiting('ImagePullBackOff')), databaseService],
			}),
		).toEqual(codes);
	});

	it('names a port that the Service does not have', async () => {
		const finding = await findFirst({
			live: [...crash(web, 'dial tcp db:8080: i/o timeout'), ...run(database), databaseService],
		});
		expect(finding?.title).toMatchInlineSnapshot(
			`"Deployment/web fails because Service/db has no port 8080, only 80."`,
		);
	});

	it('does not pick one of several configured hosts for an error that names none', async () => {
		const client = withEnv({TRACING_HOST: 'jaeger', API_URL: 'https://api.example.com'});
		expect(
			await listCodes({live: [...crash(client, 'socket.gaierror: Name or service not known'), service()]}),
		).toEqual(['crash-loop']);
	});

	it('does not recommend a rollback if the Service was deleted', async () => {
		const finding = await findFirst({
			before: [withEnv({DB_HOST: 'db'}, '0'), service()],
			live: [...crash(web, 'Error: getaddrinfo ENOTFOUND db'), service()],
		});
		expect(finding).toMatchObject({cause: {code: 'dependency-missing'}, changes: [], options: []});
	});

	it.each([
		[
			'db',
			{
				cause: {code: 'dependency-down'},
				upstream: {namespace: 'shop', name: 'db'},
				recommended: null,
				options: [{id: 'inspect'}],
			},
		],
		['postgres', {cause: {code: 'crash-loop'}, recommended: 'rollback'}],
	])(
		'blames a server without endpoints only if the client did not just switch to it (from %s)',
		async (host, expected) => {
			const live = [...crash(web, 'dial tcp db:80: connection refused'), foreignService];
			expect(await findFirst({before: [withEnv({DB_HOST: host}, '0')], stored: [web], live})).toMatchObject(
				expected,
			);
		},
	);

	it('does not take a Service that it may not read for a missing one', async () => {
		const {findings, unknown} = await diagnose({
			live: crash(web, 'Error: getaddrinfo ENOTFOUND db'),
			denied: 'Service',
		});
		expect(findings[0]?.cause?.code).toBe('crash-loop');
		expect(unknown.map(({verb}) => verb)).toContain('list services');
	});

	it.each([
		['write /data/wal: no space left on device', 'volume-data-unusable', null],
		['write /tmp/wal: no space left on device', 'crash-loop', 'rollback'],
		['FATAL: database files are incompatible with server', 'crash-loop', 'rollback'],
	])('with a claim at /data, reports "%s" as %s', async (error, code, recommended) => {
		const store = (tag: string): Manifest =>
			workload({
				tag,
				container: {volumeMounts: [{name: 'data', mountPath: '/data'}]},
				pod: {volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'data'}}]},
			});
		const live = [...crash(store('2'), error), {...claim(), status: {phase: 'Bound'}}];
		expect(await findFirst({before: [store('1'), claim()], live})).toMatchObject({cause: {code}, recommended});
	});
});

describe('conditions', () => {
	const bucket = (...conditions: readonly object[]): Manifest =>
		resource('example.test/v1', 'Bucket', 'web', {status: {conditions}});
	const syncError = {type: 'Synced', status: 'False', reason: 'ReconcileError', message: 'region is required'};

	it('leads with the error of a custom resource, and keeps its other failing conditions', async () => {
		const others = ['Ready', 'PolicyReady', 'Degraded', 'Paused'].map(type => ({type, status: 'False'}));
		const finding = await findFirst({live: [bucket(...others, syncError)]});
		expect(finding?.title).toContain('region is required');
		expect(finding?.evidence.map(({what}) => what).filter(what => what.endsWith('False'))).toEqual([
			'Bucket/web: PolicyReady is False',
			'Bucket/web: Ready is False',
		]);
	});

	it('reports an error although the resource is still ready', async () => {
		expect(await listCodes({live: [bucket({type: 'Ready', status: 'True'}, syncError)]})).toEqual([
			'resource-not-ready',
		]);
	});

	it('names the missing request of a new autoscaler at once', async () => {
		const scaler = {
			...autoscaler('web'),
			metadata: {name: 'web', creationTimestamp: at(now)},
			status: condition('ScalingActive', 'False', 'FailedGetResourceMetric'),
		};
		expect(await listCodes({live: [...run(workload()), scaler]})).toEqual(['autoscaler-request-missing']);
	});
});

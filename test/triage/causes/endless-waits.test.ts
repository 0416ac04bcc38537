import {expect, it} from 'vitest';
import {isMissingSetup} from '../../../source/triage/detect/rollouts/setup-tasks.ts';
import {claim, resource, service, workload} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, diagnose, listCodes, run, waiting} from './situation.ts';

const timedOut = {status: 'failed', description: 'Upgrade "web" failed: context deadline exceeded'};

const initializing = (script: string) => [
	...run(
		workload({
			pod: {initContainers: [{name: 'wait', command: ['sh', '-c', script], env: [{name: 'DB', value: 'gone'}]}]},
		}),
		{
			status: {
				phase: 'Pending',
				containerStatuses: [],
				initContainerStatuses: [{name: 'wait', state: {running: {}}}],
			},
		},
	),
	service({selector: {}}, 'db'),
];

it.each([
	['nc -z -w 2 gone 5432', 'awaited-service-missing'],
	['pg_isready -h $(DB)', 'awaited-service-missing'],
	['probe gone.shop.svc.cluster.local', 'awaited-service-missing'],
	['redis-cli -u redis://gone:6379 ping', 'awaited-service-missing'],
	['mysqladmin ping -h gone', 'awaited-service-missing'],
	['aws s3 sync s3://models/ /data', 'init-waiting'],
	['nc -z db 5432', 'init-waiting'],
	['curl https://example.test/ http://localhost:15021', 'init-waiting'],
])('diagnoses an init container that runs %s as %s', async (script, code) => {
	expect(await listCodes({live: initializing(script)})).toEqual([code]);
});

it.each([
	['migrate', 'post-upgrade', 'hook-deadlock'],
	['migrate', 'pre-upgrade', 'init-waiting'],
	['notify', 'post-upgrade', 'init-waiting'],
])('diagnoses a wait for migrations with hook %s (%s) as %s', async (name, event, code) => {
	const revisions = [{status: 'deployed'}, {...timedOut, hooks: [{name, events: [event]}]}];
	expect(await listCodes({live: initializing('check-migrations'), revisions})).toEqual([code]);
});

it.each([
	['until test -f /shared/fixtures; do sleep 1; done', 'load-fixtures-job', 'hook-deadlock'],
	['until test -f /shared/fixtures; do sleep 1; done', 'fixtures-report', 'init-waiting'],
	['nc -z db 5432', 'backup-db', 'init-waiting'],
])('diagnoses an init container that runs %s with hook %s as %s', async (script, name, code) => {
	const revisions = [{status: 'deployed'}, {...timedOut, hooks: [{name, events: ['post-upgrade']}]}];
	expect(await listCodes({live: initializing(script), revisions})).toEqual([code]);
});

it.each([
	['prepare', 'shop:2', true],
	['prepare', 'curl:8', false],
	['migrate', 'curl:8', true],
])('decides whether Job/%s with image %s prepares the schema of shop:2: %s', async (name, image, expected) => {
	const template = {spec: {containers: [{name: 'main', image}]}};
	const facts = await collectFacts({
		live: [workload({container: {image: 'shop:2'}}), resource('batch/v1', 'Job', name, {spec: {template}})],
	});
	const client = {kind: 'Deployment', namespace: 'shop', name: 'web'};
	const task = {kind: 'Job', namespace: 'shop', name};
	expect(isMissingSetup(facts, 'relation "items" does not exist', client, task)).toBe(expected);
	expect(isMissingSetup(facts, 'connection refused', client, task)).toBe(false);
});

it('reports an unmounted claim only once it has made Helm time out', async () => {
	const live = [
		{...claim({storageClassName: 'disk'}), status: {phase: 'Pending'}},
		resource('storage.k8s.io/v1', 'StorageClass', 'disk', {
			provisioner: 'example.test',
			volumeBindingMode: 'WaitForFirstConsumer',
		}),
	];
	expect(await listCodes({live})).toEqual([]);
	expect(await listCodes({live, revisions: [{status: 'deployed'}, timedOut]})).toEqual(['claim-not-mounted']);
});

it.each([
	[['post-install', 'post-upgrade'], [{request: {action: 'upgrade', wait: 'hookOnly'}}]],
	[['post-install'], []],
])('says that --wait kept a hook for %j from running while pods crash', async (events, advice) => {
	const {findings} = await diagnose({
		live: run(workload(), waiting('CrashLoopBackOff')),
		revisions: [
			{
				status: 'failed',
				description: 'Release "web" failed: context deadline exceeded',
				hooks: [{name: 'setup', events}],
			},
		],
	});
	expect(JSON.stringify(findings[0]?.evidence)).toEqual(wording('Job/setup'));
	expect(findings[0]?.options).toMatchObject(advice);
});

it('warns about data loss when it offers to reinstall after a failed install hook', async () => {
	const {findings} = await diagnose({
		live: [{...claim({}), status: {phase: 'Bound'}}],
		revisions: [
			{
				status: 'failed',
				description: 'Release "web" failed: failed post-install: job setup failed: BackoffLimitExceeded',
				hooks: [{name: 'setup', events: ['post-install'], phase: 'Failed'}],
			},
		],
	});
	expect(findings[0]?.options.find(({id}) => id === 'uninstall')).toMatchObject({
		title: wording(),
		risk: 'high',
		effect: expect.stringContaining('PersistentVolumeClaim') as string,
	});
});

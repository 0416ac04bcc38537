/** Starts triage from what an alert names, on edited copies of the demo. */
import {cpSync, globSync, readFileSync, writeFileSync} from 'node:fs';
import {describe, expect, it, onTestFinished} from 'vitest';
import {runWithAllCommands} from '../../source/cli/registry.ts';
import {getAnnotations} from '../../source/kubernetes/fields.ts';
import {fail} from '../../source/shared/result.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {wording} from '../support/wording.ts';
import {cli} from './command-line.ts';
import {createFolder} from './folder.ts';
import {createHost, runCli} from './host.ts';
import {createSessionFactories} from './session-factories.ts';

const demo = 'fixtures/demo/recording';

type Resource = {kind: string; metadata: {name: string} & Record<string, unknown>};

const readItems = (file: string) => (JSON.parse(readFileSync(file, 'utf8')) as {items: Resource[]}).items;

const fraudPod = readItems(`${demo}/payments/fraud.json`).find(({kind}) => kind === 'Pod')!.metadata.name;

const editDemo = (edit: (resource: Resource) => Resource[]): string => {
	const {folder, remove} = createFolder();
	onTestFinished(remove);
	cpSync(demo, folder, {recursive: true});
	for (const file of globSync(`${folder}/payments/*.json`)) {
		writeFileSync(
			file,
			JSON.stringify({apiVersion: 'v1', kind: 'List', items: readItems(file).flatMap(item => edit(item))}),
		);
	}

	return folder;
};

/** Removes the release `fraud` but keeps its resources, and sets the metadata of its Deployment. */
const detachFraud = (metadata: Record<string, unknown>): string =>
	editDemo(resource => {
		const {name} = resource.metadata;
		const {'meta.helm.sh/release-name': _release, ...annotations} = getAnnotations(resource);
		const changes = name.startsWith('fraud') ? {annotations, ...(resource.kind === 'Deployment' && metadata)} : {};
		return name.startsWith('sh.helm.release.v1.fraud.')
			? []
			: [{...resource, metadata: {...resource.metadata, ...changes}}];
	});

const triage = async (line: string, folder = demo) =>
	runCli(['triage', ...line.split(' '), '--demo'], {environment: {HELM_TRIAGE_DEMO_DIR: folder}});

describe('resources of a release', () => {
	it.each([
		[fraudPod, 'payments/fraud'],
		[`payments/${fraudPod}`, 'payments/fraud'],
		['po/fraud-7d9c5b6f4-x2k4b', 'payments/fraud'],
		['deploy/fraud -n payments', 'payments/fraud'],
		['deployments.apps/payments/fraud', 'payments/fraud'],
		['payments/svc/fraud', 'payments/fraud'],
		['fraud.payments.svc.cluster.local', 'payments/fraud'],
		['postgres-0', 'data/postgres'],
		['job/ledger-migrate -n payments', 'payments/ledger'],
		['ledger-migrate -n payments', 'payments/ledger'],
		['https://pay.example.com/charge', 'payments/api'],
	])('resolves %s to %s', async (line, release) => {
		const {code, stdout, stderr} = await triage(line);
		expect(stdout, stderr).toContain(`\n\n${release}`);
		expect(stdout.split('\n')[0]).toEqual(wording(release));
		expect(code).toBe(3);
	});

	it('finds the pod of a deleted Deployment in the release records', async () => {
		const folder = editDemo(resource => (resource.metadata.name.startsWith('fraud') ? [] : [resource]));
		const {stdout} = await triage(`${fraudPod} -n payments -o json`, folder);
		expect(JSON.parse(stdout)).toMatchObject({
			release: {name: 'fraud'},
			resolved: {inferred: true, manager: 'Helm'},
		});
	});

	it('prefers a release to a pod of the same name', async () => {
		const folder = editDemo(resource => [
			resource.metadata.name === fraudPod
				? {...resource, metadata: {...resource.metadata, name: 'invoices'}}
				: resource,
		]);
		const {stdout} = await triage('payments/invoices -o json', folder);
		expect(JSON.parse(stdout)).toMatchObject({release: {name: 'invoices'}, resolved: null});
	});

	it('lists the choices if several namespaces have the name', async () => {
		const folder = editDemo(resource =>
			resource.kind === 'Service' && resource.metadata.name === 'fraud'
				? [resource, {...resource, metadata: {name: 'fraud', namespace: 'search'}}]
				: [resource],
		);
		const {code, stderr} = await triage('svc/fraud -A', folder);
		expect(code).toBe(2);
		expect(stderr).toContain('payments/fraud (Service/payments/fraud)');
		expect(stderr).toEqual(wording('Service/search/fraud'));
	});

	it.each(['deploy/nothing', 'deploy/fraud -n shop', 'nothing.example.com', 'nothing-0'])(
		'does not find %s',
		async line => {
			expect(await triage(line)).toMatchObject({code: 4, stdout: ''});
		},
	);

	it('does not report a denied read as a missing resource', async () => {
		const session = await createRealSession({demo: true, environment: {HELM_TRIAGE_DEMO_DIR: demo}});
		const cluster = {...session.cluster!, list: async () => fail('forbidden', 'Cannot list ingresses.')};
		const {code, stderr} = await cli(['triage', 'pay.example.com'], {session: {...session, cluster}});
		expect(code).toBe(5);
		expect(stderr).toContain('Cannot list ingresses.');
	});

	it('opens the UI on the owning release', async () => {
		const session = await createRealSession({demo: true, environment: {HELM_TRIAGE_DEMO_DIR: demo}});
		let opened: unknown;
		await runWithAllCommands(['deploy/fraud', '-n', 'payments'], createHost({terminal: true}).host, {
			...createSessionFactories(() => session),
			async startInterface(_, {release}) {
				opened = release;
				return 0;
			},
		});
		expect(opened).toMatchObject({namespace: 'payments', name: 'fraud', revision: null});
	});
});

describe('workloads outside a release', () => {
	it.each([
		['Argo CD (risk)', {annotations: {'argocd.argoproj.io/tracking-id': 'risk:apps/Deployment:payments/fraud'}}],
		['kubectl', {managedFields: [{manager: 'kubectl-client-side-apply', operation: 'Update'}]}],
		['Model/scoring', {ownerReferences: [{apiVersion: 'example.test/v1', kind: 'Model', name: 'scoring'}]}],
	])('diagnoses a workload managed by %s without Helm advice', async (manager, metadata) => {
		const {code, stdout} = await triage(`${fraudPod} --full`, detachFraud(metadata));
		expect(stdout).toEqual(wording());
		expect(stdout).toContain('OOMKilled');
		expect(stdout).not.toMatch(/revision \d|helm-triage |upgrade/iv);
		expect(code).toBe(3);
	});

	it('does not answer with a healthy release for a failing workload that it no longer lists', async () => {
		const annotations = {'meta.helm.sh/release-name': 'grafana', 'meta.helm.sh/release-namespace': 'monitoring'};
		const {code, stdout} = await triage(fraudPod, detachFraud({annotations}));
		expect(stdout).toEqual(wording());
		expect(code).toBe(3);
	});
});

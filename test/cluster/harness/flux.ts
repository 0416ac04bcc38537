/** Runs the real helm-controller for one namespace. In place of source-controller, charts are served on loopback. */
import {createHash} from 'node:crypto';
import {once} from 'node:events';
import {readFile} from 'node:fs/promises';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {listAt, textAt} from '../../../source/kubernetes/fields.ts';
import type {Mapping} from '../../../source/shared/json.ts';
import {modulesFolder} from './build-tool.ts';
import {registerClient} from './clients.ts';
import {waitForCrds} from './crds.ts';
import {helmController} from './tool-list.ts';
import {ensureTool, findTool} from './tools.ts';
import {until, type Trial} from './trial.ts';

type Sandbox = Pick<Trial, 'kubeconfig' | 'namespace' | 'home' | 'kubectl'>;

const buildSourceCrd = (kind: string, plural: string): string =>
	JSON.stringify({
		apiVersion: 'apiextensions.k8s.io/v1',
		kind: 'CustomResourceDefinition',
		metadata: {name: `${plural}.source.toolkit.fluxcd.io`},
		spec: {
			group: 'source.toolkit.fluxcd.io',
			scope: 'Namespaced',
			names: {kind, plural},
			versions: [
				{
					name: 'v1',
					served: true,
					storage: true,
					subresources: {status: {}},
					schema: {openAPIV3Schema: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}},
				},
			],
		},
	});

/** Builds the controller if necessary, and installs its CRDs. */
export async function installFlux({kubectl}: Pick<Sandbox, 'kubectl'>): Promise<void> {
	await ensureTool(helmController);
	const {stdout} = await execa('go', ['mod', 'download', '-json', helmController.package], {
		cwd: path.join(modulesFolder, helmController.module),
		env: {GOTOOLCHAIN: process.env['GOTOOLCHAIN'] ?? 'auto'},
	});
	const files = ['-f', path.join((JSON.parse(stdout) as {Dir: string}).Dir, 'config/crd/bases'), '-f', '-'];
	const input = buildSourceCrd('HelmChart', 'helmcharts') + buildSourceCrd('OCIRepository', 'ocirepositories');
	await kubectl(['apply', '--server-side', ...files], {input});
	await waitForCrds(kubectl, files, input);
}

export type Flux = Awaited<ReturnType<typeof startFlux>>;

export async function startFlux({kubeconfig, namespace, home, kubectl}: Sandbox) {
	const program = await findTool(helmController);
	const archives = new Map<string, Uint8Array>();
	const server = http.createServer(({url = ''}, response) => {
		response.end(archives.get(url));
	});
	await once(server.listen(0, '127.0.0.1'), 'listening');

	const spawn = () => {
		const flags = ['--metrics-addr=0', '--health-addr=0', '--requeue-dependency=2s', '--max-retry-delay=5s'];
		const child = execa(program!, ['--watch-all-namespaces=false', ...flags], {
			env: {HOME: home, KUBECONFIG: kubeconfig, RUNTIME_NAMESPACE: namespace},
			extendEnv: false,
			reject: false,
			stdio: 'ignore',
		});
		void child.then(registerClient(kubeconfig, child.pid));
		return async () => {
			child.kill('SIGKILL');
			await child;
		};
	};

	let kill = spawn();
	let requests = 0;

	const get = async (resource: string): Promise<Mapping> => {
		const {stdout} = await kubectl(['get', resource, '--ignore-not-found', '-o=json']);
		return JSON.parse(stdout || '{}') as Mapping;
	};

	const setChartStatus = async (name: string, conditions: readonly Mapping[], artifact: Mapping | null) => {
		const resource = `helmchart/${namespace}-${name}`;
		const version = textAt(await get(`helmrelease/${name}`), 'spec.chart.spec.version');
		await until(resource, async () => textAt(await get(resource), 'spec.version') === version);
		const observedGeneration = Number(textAt(await get(resource), 'metadata.generation'));
		const time = new Date().toISOString();
		const status = {
			observedGeneration,
			artifact: artifact && {...artifact, revision: version, lastUpdateTime: time},
			conditions: conditions.map(condition => ({...condition, observedGeneration, lastTransitionTime: time})),
		};
		await kubectl(['patch', resource, '--subresource=status', '--type=merge', '-p', JSON.stringify({status})]);
	};

	return {
		get,
		kill: async () => kill(),
		restart() {
			kill = spawn();
		},
		/** Applies a HelmRelease the way a Kustomization does. */
		async commit(name: string, spec: Mapping, {chart = 'tagged', version = '1.0.0'} = {}) {
			const labels = {
				'kustomize.toolkit.fluxcd.io/name': 'apps',
				'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
			};
			const source = {spec: {chart, version, sourceRef: {kind: 'HelmRepository', name: 'charts'}}};
			const input = JSON.stringify({
				apiVersion: 'helm.toolkit.fluxcd.io/v2',
				kind: 'HelmRelease',
				metadata: {name, labels},
				spec: {interval: '10m', chart: source, ...spec},
			});
			await kubectl(
				['apply', '--server-side', '--force-conflicts', '--field-manager=kustomize-controller', '-f', '-'],
				{input},
			);
		},
		async publishChart(name: string, file: string) {
			const archive = await readFile(file);
			const hash = createHash('sha256').update(archive).digest('hex');
			archives.set(`/${hash}`, archive);
			const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/${hash}`;
			const ready = {type: 'Ready', status: 'True', reason: 'ChartPullSucceeded', message: 'pulled the chart'};
			await setChartStatus(name, [ready], {path: path.basename(file), url, digest: `sha256:${hash}`});
		},
		async failChart(name: string, message: string) {
			const ready = {type: 'Ready', status: 'False', reason: 'InvalidChartReference', message};
			await setChartStatus(name, [ready, {...ready, type: 'Stalled', status: 'True'}], null);
		},
		/** Waits for a condition of the current spec that matches, as `TYPE=STATUS REASON: MESSAGE`. */
		async waitFor(name: string, pattern: RegExp) {
			const matches = async () => {
				const live = await get(`helmrelease/${name}`);
				return listAt(live, 'status.conditions')
					.filter(
						condition => textAt(condition, 'observedGeneration') === textAt(live, 'metadata.generation'),
					)
					.map(condition => condition as Record<string, string>)
					.some(({type, status, reason, message}) => pattern.test(`${type}=${status} ${reason}: ${message}`));
			};

			await until(`HelmRelease ${name} to reach ${pattern}`, matches, 150);
		},
		/** The controller acknowledges the request even if the HelmRelease is suspended. */
		async reconcile(name: string) {
			const [resource, token] = [`helmrelease/${name}`, `request-${++requests}`];
			await kubectl(['annotate', '--overwrite', resource, `reconcile.fluxcd.io/requestedAt=${token}`]);
			await kubectl([
				'wait',
				resource,
				`--for=jsonpath={.status.lastHandledReconcileAt}=${token}`,
				'--timeout=2m',
			]);
		},
		async stop() {
			await kill();
			server.close();
			const {stdout} = await kubectl(['get', 'helmreleases', '-o=name']);
			for (const resource of stdout.split('\n').filter(Boolean)) {
				await kubectl(['patch', resource, '--type=merge', '-p', '{"metadata":{"finalizers":null}}']);
			}
		},
	};
}

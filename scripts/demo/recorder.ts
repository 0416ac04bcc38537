/** Plays a release's story with the real Helm, and notes which demo time each step stands for. */
import {cp, readFile, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {gunzipSync, gzipSync} from 'node:zlib';
import {execa} from 'execa';
import {parse, stringify} from 'yaml';
import {getObjectList, getTimestampField} from '../../source/kubernetes/object-fields.ts';
import type {RecordedRender, RunningUpgrade} from '../../source/offline/memory/simulation.ts';
import {getChildMapping, type JsonValue, type Mapping} from '../../source/shared/json.ts';
import {parseDuration} from '../../source/shared/time.ts';
import type {Flux} from '../../test/cluster/harness/flux.ts';
import {until} from '../../test/cluster/harness/trial.ts';
import type {DemoCluster, Resource} from './cluster.ts';

export const demoFolder = path.join(import.meta.dirname, '../../fixtures/demo');
export const demoNow = Date.parse('2026-11-02T15:14:09Z');

/** Keys of values are dotted paths, as for `--set`. */
export type Story = {
	/** The chart's name and version. */
	readonly chart: string;
	/** A folder in `fixtures/demo/charts`. The default is `service`. */
	readonly templates?: string;
	readonly defaults?: Mapping;
	readonly values?: Mapping;
	readonly client?: 'helm3' | 'flux';
	readonly driver?: 'configmap';
	readonly record: (release: Recorder) => Promise<void>;
};

/** How a Helm command ends. A `running` one is killed too, and the demo finishes it. */
type Ending = 'success' | 'no-wait' | 'error' | 'timeout' | 'killed' | 'running';

type Body = Mapping & {readonly info: Mapping; readonly manifest: string; readonly config: Mapping};

export const readBody = (record: Resource): string => {
	const data = getChildMapping(record, 'data')['release'] as string;
	return gunzipSync(Buffer.from(record.kind === 'Secret' ? atob(data) : data, 'base64')).toString();
};

export const encodeBody = (kind: string, body: string, maxBytes?: number): Mapping => {
	const data = gzipSync(body, {level: 9}).subarray(0, maxBytes).toString('base64');
	return {release: kind === 'Secret' ? btoa(data) : data};
};

const setValue = (values: Mapping, [key, ...rest]: readonly string[], value: JsonValue): Mapping => ({
	...values,
	[key!]: rest.length === 0 ? value : setValue(getChildMapping(values, key!), rest, value),
});

const setValues = (values: Mapping, changes: Mapping): Mapping => {
	let result = values;
	for (const [key, value] of Object.entries(changes)) {
		result = setValue(result, key.split('.'), value);
	}

	return result;
};

export class Recorder {
	readonly namespace: string;
	readonly name: string;
	readonly renders: RecordedRender[] = [];
	readonly runningUpgrades: RunningUpgrade[] = [];
	readonly truncatedRecords = new Set<string>();
	readonly #steps: Array<{readonly real: number; readonly demo: number}> = [];
	readonly #cluster: DemoCluster;
	readonly #story: Story;
	readonly #flux: Flux | undefined;
	#chart: string;
	#values: Mapping;
	#revision = 0;

	constructor(cluster: DemoCluster, id: string, story: Story, flux?: Flux) {
		this.namespace = path.dirname(id);
		this.name = path.basename(id);
		this.#cluster = cluster;
		this.#story = story;
		this.#flux = flux;
		this.#chart = story.chart;
		this.#values = setValues({replicaCount: 2}, story.values ?? {});
	}

	toDemoTime(time: number): number {
		const {real, demo} = this.#steps.findLast(step => step.real <= time) ?? this.#steps[0]!;
		return Math.min(demo + time - real, demoNow);
	}

	useChart(chart: string): void {
		this.#chart = chart;
	}

	forgetValues(): void {
		this.#values = {};
	}

	async deploy(age: string, changes: Mapping, ending: Ending = 'success'): Promise<void> {
		this.#values = setValues(this.#values, changes);
		this.#revision++;
		const chart = await this.#writeChart(this.#values);
		await (this.#story.client === 'flux'
			? this.#commit(age, ending)
			: this.helm(age, `upgrade --install --history-max=0 ${chart}`, ending));
		if (ending === 'running') {
			this.runningUpgrades.push({namespace: this.namespace, name: this.name, revision: this.#revision});
		} else if (ending === 'timeout') {
			// The short wait stands for Helm's default timeout.
			const {metadata} = await this.#cluster.request('GET', this.#getRecordUrl(this.#revision));
			const demo = this.toDemoTime(Date.parse(metadata.creationTimestamp)) + 301_000;
			this.#steps.push({real: getTimestampField(getObjectList(metadata, 'managedFields')[0]!, 'time')!, demo});
		}
	}

	async helm(age: string, command: string, ending: Ending = 'success'): Promise<void> {
		await this.#startStep(age);
		const isKilled = ending === 'killed' || ending === 'running';
		const before = isKilled ? await this.#listGenerations() : '';
		const wait = ending === 'no-wait' ? '' : ` --wait --timeout=${ending === 'timeout' ? '10s' : '3m'}`;
		const helm = this.#run('helm', command + wait);
		if (isKilled) {
			await until(`${command} to apply`, async () => (await this.#listGenerations()) !== before);
			helm.kill('SIGKILL');
		}

		const {failed, stderr} = await helm;
		if (failed === (ending === 'success' || ending === 'no-wait')) {
			throw new Error(`Expected "${ending}" from helm ${command}\n${stderr}`);
		}
	}

	async kubectl(age: string, command: string): Promise<void> {
		await this.#startStep(age);
		await this.#run('kubectl', command, true);
	}

	async dryRun(changes: Mapping): Promise<Body> {
		const chart = await this.#writeChart(setValues(this.#values, changes));
		const {stdout} = await this.#run('helm', `upgrade ${chart} --dry-run=client --output=json`, true);
		return JSON.parse(stdout) as Body;
	}

	/** Records a render, so that the demo can upgrade with these changes to the current values. */
	async render(
		changes: Readonly<Record<string, string | number>>,
		flags = Object.entries(changes)
			.map(([key, value]) => `--set=${key}=${value}`)
			.join(' '),
	): Promise<void> {
		const {config, manifest, hooks = []} = await this.dryRun(changes);
		this.renders.push({
			namespace: this.namespace,
			name: this.name,
			revision: this.#revision,
			flags,
			config,
			manifest,
			hooks,
		});
	}

	/** Rewrites a record as if Helm had written it that way. */
	async editRecord(revision: number, edit: (body: Body) => Body): Promise<void> {
		const url = this.#getRecordUrl(revision);
		const body = edit(JSON.parse(readBody(await this.#cluster.request('GET', url))) as Body);
		await this.#cluster.request('PATCH', `${url}?fieldManager=Helm`, {
			metadata: {labels: {status: body.info['status']}},
			data: encodeBody('Secret', JSON.stringify(body)),
		});
	}

	/** The record is cut when it is saved, because the times in its body have to be shifted first. */
	truncateRecord(revision: number): void {
		this.truncatedRecords.add(path.basename(this.#getRecordUrl(revision)));
	}

	/** Waits until the controllers have stopped changing the release's pods. */
	async settle(): Promise<void> {
		const url = `/api/v1/namespaces/${this.namespace}/pods?labelSelector=app.kubernetes.io/instance=${this.name}`;
		const readPods = async (): Promise<string> => JSON.stringify(await this.#cluster.list(url));
		await until(`the pods of ${this.name} to settle`, async () => {
			const before = await readPods();
			await setTimeout(4000);
			return before === (await readPods()) && !before.includes('Unschedulable');
		});
	}

	/** Has helm-controller deploy the current chart and values. */
	async #commit(age: string, ending: Ending): Promise<void> {
		const [chart = '', version = ''] = this.#chart.split('-');
		await this.#run('helm', `package ./charts/${this.name}`, true);
		await this.#startStep(age);
		await this.#flux!.commit(this.name, {values: this.#values, upgrade: {timeout: '10s'}}, {chart, version});
		if (this.#revision === 1) {
			await this.#flux!.publishChart(this.name, path.join(this.#cluster.folder, `${this.#chart}.tgz`));
		}

		await this.#flux!.waitFor(this.name, ending === 'success' ? /^Ready=True/v : /^Stalled=True/v);
	}

	/** Server timestamps have whole seconds, so each step starts in a new one. */
	async #startStep(age: string): Promise<void> {
		const real = Math.ceil(Date.now() / 1000) * 1000;
		await setTimeout(real - Date.now());
		const [, days = 0, rest] = /^(?:(\d+)d)?(.+)$/v.exec(age)!;
		this.#steps.push({real, demo: demoNow - Number(days) * 86_400_000 - parseDuration(rest!)! * 1000});
	}

	#getRecordUrl(revision: number): string {
		return `/api/v1/namespaces/${this.namespace}/secrets/sh.helm.release.v1.${this.name}.v${revision}`;
	}

	async #listGenerations(): Promise<string> {
		const lists = await Promise.all(
			['apps/v1/deployments', 'apps/v1/statefulsets', 'batch/v1/jobs'].map(async resource =>
				this.#cluster.list(`/apis/${resource}?labelSelector=app.kubernetes.io/instance=${this.name}`),
			),
		);
		return lists
			.flat()
			.map(({metadata}) => metadata.generation)
			.join(',');
	}

	/** Returns the Helm arguments that name the release, the chart and the values. */
	async #writeChart(values: Mapping): Promise<string> {
		const [name, version] = this.#chart.split('-');
		const folder = path.join(this.#cluster.folder, 'charts', this.name);
		await cp(path.join(demoFolder, 'charts', this.#story.templates ?? 'service'), folder, {recursive: true});
		await cp(path.join(demoFolder, 'charts/_helpers.tpl'), path.join(folder, 'templates/_helpers.tpl'));
		const defaults = setValues(parse(await readFile(path.join(folder, 'values.yaml'), 'utf8')) as Mapping, {
			image: {repository: `registry.example.com/${this.namespace}/${name}`, tag: ''},
			...this.#story.defaults,
		});
		// As a pipeline does with `helm package --app-version`.
		const appVersion = getChildMapping(values, 'image')['tag'];
		await writeFile(path.join(folder, 'Chart.yaml'), stringify({apiVersion: 'v2', name, version, appVersion}));
		await writeFile(path.join(folder, 'values.yaml'), stringify(defaults));
		await writeFile(`${folder}.json`, JSON.stringify(values));
		return `${this.name} ./charts/${this.name} --values=charts/${this.name}.json --disable-openapi-validation`;
	}

	// eslint-disable-next-line typescript/promise-function-async -- callers need the subprocess, to kill it
	#run(program: 'helm' | 'kubectl', command: string, reject = false) {
		const {programs, folder, kubeconfigs} = this.#cluster;
		const {client, driver = 'secret'} = this.#story;
		const helm = client === 'helm3' ? programs.helm3 : programs.helm4;
		return execa(
			program === 'helm' ? helm : programs.kubectl,
			[...command.split(' '), `--namespace=${this.namespace}`],
			{
				cwd: folder,
				env: {HOME: folder, KUBECONFIG: kubeconfigs.admin, HELM_DRIVER: driver, TZ: 'UTC', GOGC: '400'},
				extendEnv: false,
				reject,
			},
		);
	}
}

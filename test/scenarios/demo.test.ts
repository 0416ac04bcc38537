/** The shipped demo: every incident has a clear diagnosis, and following the advice heals it. */
import {setImmediate} from 'node:timers/promises';
import {describe, expect, it} from 'vitest';
import {isPodReady} from '../../source/kubernetes/fields.ts';
import {getObjectList} from '../../source/kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../source/kubernetes/resource-name.ts';
import {decodeRecord} from '../../source/release/record/decode-record.ts';
import {getObjectField, isMapping, parseJson} from '../../source/shared/json.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Triage} from '../../source/triage/types.ts';
import {cli, previewPlan} from '../cli/command-line.ts';
import type {CliResult} from '../cli/host.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const {signal} = new AbortController();

/** The demo has no Helm binary, so a suggested `helm rollback` runs as the guided action, as it does in the UI. */
const toArguments = (command: string): readonly string[] =>
	command
		.replaceAll("'", '')
		.split(' ')
		.slice(1)
		.filter(argument => !command.startsWith('helm ') || !/^--(?!namespace|acknowledge)/v.test(argument));

const openRelease = async (id: string) => {
	const [namespace = '', name = ''] = id.split('/');
	const demo = await demoSession({watchFor: 15}, undefined, '../demo/recording');
	const {clock, memory} = demo;
	const session = {...demo.session, location: {...demo.session.location, namespace}};
	const passTimeUntil = async <T>(task: Promise<T>): Promise<T> => {
		while (await Promise.race([task.then(() => false), setImmediate(true)])) {
			await clock.pass(250);
		}

		return task;
	};

	const list = async (apiVersion: string, kind: string, label: string) => {
		const query = {
			apiVersion,
			kind,
			namespace,
			labelSelector: `${label}=${name}`,
			fieldSelector: null,
			limit: null,
		};
		const result = await memory.cluster.list(query, signal);
		return result.ok ? result.value.filter(isMapping) : [];
	};

	const listPods = async () => list('v1', 'Pod', 'app.kubernetes.io/instance');
	return {
		clock,
		memory,
		listPods,
		async listPodNames() {
			const pods = await listPods();
			return pods.map(pod => getLiveObjectName(pod).name);
		},
		async listReadyEndpoints() {
			const slices = await list('discovery.k8s.io/v1', 'EndpointSlice', 'kubernetes.io/service-name');
			return slices
				.flatMap(slice => getObjectList(slice, 'endpoints'))
				.filter(endpoint => getObjectField(endpoint, 'conditions')['ready'] === true)
				.map(endpoint => String(getObjectField(endpoint, 'targetRef')['name']))
				.toSorted();
		},
		async triage(): Promise<Triage> {
			const {triage} = await valueOf(
				triageRelease({...session, watchFor: 0}, {namespace, name, live: true}, signal),
			);
			return triage;
		},
		preview: async (command: string): Promise<CliResult> =>
			passTimeUntil(cli([...toArguments(command), '--dry-run'], {session})),
		async run(command: string): Promise<CliResult> {
			// Backups are named after the time.
			await clock.pass(1000);
			const argv = toArguments(command);
			const {digest} = await passTimeUntil(previewPlan(argv, {session}));
			return passTimeUntil(cli([...argv, `--confirm=${name}`, `--digest=${digest}`], {session}));
		},
	};
};

type DemoRelease = Awaited<ReturnType<typeof openRelease>>;

const listProblems = ({findings}: Triage): readonly string[] =>
	findings.filter(({severity}) => severity !== 'info').map(({title}) => title);

const expectHealthy = async (release: DemoRelease, pods: number): Promise<void> => {
	const triage = await release.triage();
	expect(listProblems(triage), `Next: ${triage.recommended?.command}`).toEqual([]);
	const running = await release.listPods();
	expect(running.map(isPodReady)).toEqual(Array.from({length: pods}, () => true));
};

const incidents: ReadonlyArray<[id: string, headline: string, actions: string[], pods: number]> = [
	['payments/fraud', 'OOMKilled at its 64Mi', ['rollback'], 3],
	['payments/api', 'was interrupted', ['rollback'], 3],
	['payments/ledger', 'lock timeout', ['upgrade'], 2],
	['search/indexer', 'ImagePullBackOff', ['rollback'], 2],
	['search/suggest', 'ConfigMap/suggest-config', ['restart'], 2],
	['search/gateway', 'missing from revision 3', ['upgrade'], 3],
	['shop/checkout', 'marked deployed', ['repair'], 2],
	['shop/orders', 'drifted', ['upgrade'], 4],
	['shop/recommend', "No module named 'faiss'", ['rollback'], 2],
	['shop/reviews', 'shop/reviews-canary', ['adopt'], 2],
	['data/postgres', 'stuck on pod postgres-2', ['rollback'], 3],
	['data/redis', 'stuck on pod redis-1', ['delete-pod'], 2],
	['data/kafka', 'Install was interrupted', ['unlock', 'upgrade'], 3],
	['data/archive', 'policy/v1beta1', ['unlock', 'repair', 'upgrade'], 2],
	['analytics/insights', 'timescaledb', ['rollback'], 3],
	['legacy/crm', 'cannot be decoded', ['unlock', 'upgrade'], 2],
	['legacy/billing', 'Labels and body disagree', ['repair'], 2],
	['preview/web-pr-1482', 'uninstall did not finish', ['uninstall'], 1],
];

const acknowledgements: Readonly<Record<string, string>> = {'analytics/insights': ' --acknowledge=helm-drops-sequence'};

describe('following the recommendation', () => {
	it.each(incidents)('heals %s (%s)', async (id, headline, actions, pods) => {
		const release = await openRelease(id);
		expect(listProblems(await release.triage())[0]).toContain(headline);
		for (const action of actions) {
			const {recommended} = await release.triage();
			const command = recommended?.command ?? '';
			expect(toArguments(command)[0], command).toBe(action);
			const {code, stdout, stderr} = await release.run(command + (acknowledgements[id] ?? ''));
			expect(code, stdout + stderr).toBe(0);
		}

		await expectHealthy(release, pods);
	});

	it('finishes the running upgrade of shop/cart after a wait', async () => {
		const release = await openRelease('shop/cart');
		const {findings} = await release.triage();
		expect(findings[0]?.row).toBe('operation-in-progress');
		await release.clock.pass(70_000);
		for (let poll = 0; poll < 5; poll++) {
			await release.listPods();
			await release.clock.pass(1000);
		}

		expect(await release.triage()).toMatchObject({findings: []});
		await expectHealthy(release, 2);
	});

	it('heals the Flux release by suspending it and rolling back', async () => {
		const release = await openRelease('monitoring/prometheus');
		const {recommended} = await release.triage();
		expect(recommended?.title).toMatchInlineSnapshot(`"Suspend Flux and roll back to revision 1"`);
		const {stdout} = await release.run(recommended!.command!);
		expect(stdout).toEqual(wording('env.RETENTION', '15d'));
		await expectHealthy(release, 1);
	});
});

describe('rollouts', () => {
	it.each(['rollback fraud 3', 'upgrade fraud --set=resources.limits.memory=1Gi'])(
		'%s replaces the pods and restores the endpoints',
		async command => {
			const release = await openRelease('payments/fraud');
			const before = await release.listPodNames();
			expect(await release.listReadyEndpoints()).toEqual([]);
			const {stdout} = await release.run(`helm-triage ${command}`);
			expect(stdout).toEqual(wording());
			const after = await release.listPodNames();
			expect(new Set([...before, ...after]).size).toBe(6);
			expect(await release.listReadyEndpoints()).toEqual(after);
		},
	);

	it('does not heal an OOMKilled release with a restart', async () => {
		const release = await openRelease('payments/fraud');
		const before = await release.listPodNames();
		await release.run('helm-triage restart fraud Deployment/fraud');
		expect(await release.listPodNames()).not.toContain(before[0]);
		expect(listProblems(await release.triage())[0]).toContain('OOMKilled');
	});

	it('fails a rollback to a broken revision while the old pods keep serving', async () => {
		const release = await openRelease('shop/recommend');
		const before = await release.listReadyEndpoints();
		const {stdout, stderr} = await release.run(
			'helm-triage rollback recommend 3 --acknowledge=target-not-completed',
		);
		expect(stdout + stderr).toEqual(wording());
		expect(before).toHaveLength(2);
		expect(await release.listReadyEndpoints()).toEqual(before);
	});

	it('recreates an uninstalled release', async () => {
		const release = await openRelease('batch/reports');
		await release.run('helm-triage rollback reports 2');
		await expectHealthy(release, 2);
		expect(await release.listReadyEndpoints()).toHaveLength(2);
	});
});

describe('upgrades', () => {
	it('has a render for every upgrade that triage suggests', async () => {
		const previews: string[] = [];
		for (const [id] of incidents) {
			const release = await openRelease(id);
			const {findings} = await release.triage();
			for (const {command} of findings.flatMap(({options}) => options)) {
				if (command?.startsWith('helm-triage upgrade') === true) {
					const {stdout, stderr} = await release.preview(command);
					expect(stdout + stderr, command).not.toContain('recorded renders');
					previews.push(command);
				}
			}
		}

		expect(previews.length).toBeGreaterThan(3);
	});

	it.each([
		['a field without a value', '/readyz', '/healthz', wording('spec.template.spec.containers')],
		['a change by a controller', 'kubectl-set', 'image-updater', wording('spec.template')],
	])('does not recommend keeping a hotfix that includes %s', async (_, from, to, advice) => {
		const {memory, triage} = await openRelease('shop/orders');
		const target = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'orders'};
		memory.live.write(target, parseJson(JSON.stringify(memory.live.get(target)).replace(from, to)));
		const {findings} = await triage();
		const {options, recommended} = findings.find(({row}) => row === 'drift')!;
		expect(recommended).toBeNull();
		expect(options[0]).toMatchObject({title: wording('Deployment/orders'), command: null});
		expect(options[0].effect).toContain('Set replicaCount=4');
		expect(options[0].effect).toEqual(advice);
	});

	it('offers to keep a hotfix from another image repository', async () => {
		const {memory, triage} = await openRelease('shop/orders');
		const target = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'orders'};
		const edited = JSON.stringify(memory.live.get(target)).replace('shop/orders:2.8.1', 'shop/other:2.8.1');
		memory.live.write(target, parseJson(edited));
		const {findings} = await triage();
		const {options, recommended} = findings.find(({row}) => row === 'drift')!;
		expect(recommended).toBeNull();
		expect(options[0].command).toContain("--set='image.repository=registry.example.com/shop/other'");
	});

	it('names the recorded values when asked for others', async () => {
		const release = await openRelease('payments/fraud');
		const {stderr} = await release.preview('helm-triage upgrade fraud --set=replicaCount=7');
		expect(stderr).toEqual(wording());
		expect(stderr).toContain('--set=resources.limits.memory=1Gi');
	});
});

describe('the recording', () => {
	it.each([
		['payments/invoices', 2],
		['shop/catalog', 3],
		['shop/web', 4],
		['legacy/wiki', 1],
		['monitoring/grafana', 1],
	])('has nothing wrong with %s', async (id, pods) => {
		await expectHealthy(await openRelease(id), pods);
	});

	it('has the log of a crashed container', async () => {
		const {memory, listPodNames} = await openRelease('payments/fraud');
		const [pod = ''] = await listPodNames();
		const query = {namespace: 'payments', pod, container: 'fraud', previous: true, lines: 1, bytes: 1000};
		expect(await memory.cluster.log(query, signal)).toEqual({ok: true, value: [expect.stringContaining('412 MB')]});
	});

	it('has no trace of the test cluster and no time in the future', async () => {
		const {memory} = await openRelease('payments/api');
		const bodies = memory.records.all().map(record => decodeRecord(record, {maxBytes: 1e6}).release?.json);
		const text = JSON.stringify([memory.live.all(), bodies]);
		expect(text.match(/\bfate\b|\bkwok\b|\btrial\b|example\.test|\/tmp\/helm|127\.0\.0\.1/gv)).toBeNull();
		const times = text.match(/\d{4}-\d\d-\d\dT[\d:]{8}/gv)!;
		expect(times.filter(time => Date.parse(`${time}Z`) > memory.clock.now())).toEqual([]);
	});
});

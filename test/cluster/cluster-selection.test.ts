/** An action must write to the cluster it read from, however that cluster is selected. */
import {mkdir} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {executeRollback} from '../../source/actions/rollback/action.ts';
import {planRollback} from '../../source/actions/rollback/collect.ts';
import {runBundle} from '../cli/bundle.ts';
import {drain} from '../scenarios/drain.ts';
import {createRealSession, sessionOptions} from '../support/builders/session-options.ts';
import {anyPlan, finishedRun, planVerdict, question} from '../support/ui/conditions.ts';
import {openInTest} from '../support/ui/open-in-test.ts';
import {getBundle} from './harness/built.ts';
import {sample} from './harness/start-trial.ts';
import {chart, majors, until} from './harness/trial.ts';
import {
	getAuditLogOffsets,
	getLatestRevision,
	listRequestsSince,
	openTwoClusters,
	type ClusterName,
	type TwoClusters,
} from './harness/two-clusters.ts';

/** A way to select a cluster, and the expected target. `helmFlags` is the Helm equivalent of `flags`. */
type ClusterSelection = {
	readonly environment: Readonly<Record<string, string>>;
	readonly flags: readonly string[];
	readonly helmFlags: readonly string[];
	readonly cluster: ClusterName;
	readonly secondNamespace: boolean;
};

type CreateSelection = (
	clusters: TwoClusters,
	kubeconfigs: {readonly one: string; readonly two: string},
) => Promise<Partial<ClusterSelection>>;

/** Both kubeconfigs have both contexts. Each is named after its current context. */
const selections: ReadonlyArray<readonly [string, CreateSelection]> = [
	[
		'KUBECONFIG and its current context',
		async (_, kubeconfigs) => ({environment: {KUBECONFIG: kubeconfigs.two}, cluster: 'two'}),
	],
	[
		'the first current context among several KUBECONFIG files',
		async (clusters, kubeconfigs) => {
			const withoutCurrentContext = await clusters.kubeconfig('silent', null, {contexts: ['one']});
			return {
				environment: {
					KUBECONFIG: [withoutCurrentContext, kubeconfigs.two, kubeconfigs.one].join(path.delimiter),
				},
				cluster: 'two',
			};
		},
	],
	['~/.kube/config', async () => ({environment: {}, cluster: 'two'})],
	[
		'--kubeconfig over KUBECONFIG',
		async (_, kubeconfigs) => ({
			environment: {KUBECONFIG: kubeconfigs.one},
			flags: [`--kubeconfig=${kubeconfigs.two}`],
			helmFlags: [`--kubeconfig=${kubeconfigs.two}`],
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBECONTEXT over the current context',
		async (_, kubeconfigs) => ({
			environment: {KUBECONFIG: kubeconfigs.one, HELM_KUBECONTEXT: 'two'},
			cluster: 'two',
		}),
	],
	[
		'--context over HELM_KUBECONTEXT',
		async (_, kubeconfigs) => ({
			environment: {KUBECONFIG: kubeconfigs.two, HELM_KUBECONTEXT: 'two'},
			flags: ['--context=one'],
			helmFlags: ['--kube-context=one'],
			cluster: 'one',
		}),
	],
	[
		'HELM_KUBEAPISERVER, HELM_KUBECAFILE and HELM_KUBETOKEN over the context',
		async ({sides: {two}}, kubeconfigs) => ({
			environment: {
				KUBECONFIG: kubeconfigs.one,
				HELM_KUBEAPISERVER: two.server,
				HELM_KUBECAFILE: two.authority,
				HELM_KUBETOKEN: two.token,
			},
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEAPISERVER over --context',
		async ({sides: {two}}, kubeconfigs) => ({
			environment: {
				KUBECONFIG: kubeconfigs.one,
				HELM_KUBEAPISERVER: two.server,
				HELM_KUBECAFILE: two.authority,
				HELM_KUBETOKEN: two.token,
			},
			flags: ['--context=one'],
			helmFlags: ['--kube-context=one'],
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEAPISERVER without TLS verification',
		async ({sides: {two}}, kubeconfigs) => ({
			environment: {
				KUBECONFIG: kubeconfigs.one,
				HELM_KUBEAPISERVER: two.server,
				HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'true',
				HELM_KUBETOKEN: two.token,
			},
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEAPISERVER with HELM_KUBETLS_SERVER_NAME',
		async ({sides: {two}}, kubeconfigs) => ({
			environment: {
				KUBECONFIG: kubeconfigs.one,
				HELM_KUBEAPISERVER: two.server.replace('127.0.0.1', 'localhost'),
				HELM_KUBECAFILE: two.authority,
				HELM_KUBETOKEN: two.token,
				HELM_KUBETLS_SERVER_NAME: '127.0.0.1',
			},
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEASUSER and HELM_KUBEASGROUPS with a context',
		async (_, kubeconfigs) => ({
			environment: {
				KUBECONFIG: kubeconfigs.two,
				HELM_KUBEASUSER: 'somebody',
				HELM_KUBEASGROUPS: 'system:masters',
			},
			cluster: 'two',
		}),
	],
	[
		'the namespace of the context',
		async clusters => {
			const file = await clusters.kubeconfig('elsewhere', 'two', {namespace: clusters.secondNamespace});
			return {environment: {KUBECONFIG: file}, cluster: 'two', secondNamespace: true};
		},
	],
	[
		'HELM_NAMESPACE over the namespace of the context',
		async ({secondNamespace}, kubeconfigs) => ({
			environment: {KUBECONFIG: kubeconfigs.two, HELM_NAMESPACE: secondNamespace},
			cluster: 'two',
			secondNamespace: true,
		}),
	],
	[
		'-n over HELM_NAMESPACE',
		async ({namespace, secondNamespace}, kubeconfigs) => ({
			environment: {KUBECONFIG: kubeconfigs.two, HELM_NAMESPACE: secondNamespace},
			flags: ['-n', namespace],
			helmFlags: ['-n', namespace],
			cluster: 'two',
		}),
	],
];

const bundle = getBundle();

describe.each(majors)('with Helm %i and the same release in two clusters', major => {
	let clusters: TwoClusters;
	let kubeconfigs: {readonly one: string; readonly two: string};
	let home: string;

	beforeAll(async () => {
		clusters = await openTwoClusters();
		home = clusters.sides.one.trial.home;
		kubeconfigs = {
			one: await clusters.kubeconfig('one.json', 'one'),
			two: await clusters.kubeconfig('two.json', 'two'),
		};
		await mkdir(path.join(home, '.kube'), {recursive: true});
		await clusters.kubeconfig('.kube/config', 'two');
		await clusters.install(major);
	});

	afterAll(async () => {
		await clusters.end();
	});

	const revisions = async (): Promise<Readonly<Record<string, number>>> => {
		const {
			sides: {one, two},
			namespace,
			secondNamespace,
		} = clusters;
		return {
			one: await getLatestRevision(one, namespace),
			'one secondNamespace': await getLatestRevision(one, secondNamespace),
			two: await getLatestRevision(two, namespace),
			'two secondNamespace': await getLatestRevision(two, secondNamespace),
		};
	};

	it.each(sample(selections))('selects the same cluster and namespace as Helm: %s', async (_name, make) => {
		const {
			environment = {},
			flags = [],
			helmFlags = [],
			cluster = 'one',
			secondNamespace = false,
		} = await make(clusters, kubeconfigs);
		const other = cluster === 'one' ? 'two' : 'one';
		const program = clusters.sides.one.trial.program(major);
		const own = {HOME: home, XDG_STATE_HOME: home, ...environment};
		const run = async (...more: string[]) =>
			runBundle(bundle.cli, ['rollback', 'web', '1', `--helm=${program}`, ...flags, ...more], {environment: own});

		const beforeHelm = await getAuditLogOffsets(clusters);
		await execa(program, ['history', 'web', ...helmFlags], {
			env: {PATH: process.env['PATH'], HOME: home, ...environment},
			extendEnv: false,
		});
		// The API server writes the audit event after it responds.
		await until('the request in the audit log', async () => {
			const requests = await listRequestsSince(clusters, cluster, beforeHelm[cluster]);
			return requests.length > 0;
		});
		expect(await listRequestsSince(clusters, other, beforeHelm[other])).toEqual([]);

		const before = await revisions();
		const start = await getAuditLogOffsets(clusters);
		const planned = await run('--dry-run', '-o', 'json');
		expect([0, 3], planned.stderr).toContain(planned.code);
		const {plan} = JSON.parse(planned.stdout) as {
			plan: {
				digest: string;
				cluster: {server: string; namespace: string};
				reasons: ReadonlyArray<{acknowledge: string | null}>;
			};
		};
		expect(plan.cluster.namespace).toBe(secondNamespace ? clusters.secondNamespace : clusters.namespace);

		const acknowledged = plan.reasons.flatMap(({acknowledge}) =>
			acknowledge === null ? [] : [`--acknowledge=${acknowledge}`],
		);
		const done = await run(...acknowledged, '--confirm=web', `--digest=${plan.digest}`);
		expect(done.code, done.stderr).toBe(0);
		const changed = secondNamespace ? `${cluster} secondNamespace` : cluster;
		expect(await revisions()).toEqual({...before, [changed]: before[changed]! + 1});
		expect(await listRequestsSince(clusters, other, start[other])).toEqual([]);
	});

	it('rolls back only the second cluster after the UI switches to its context', async () => {
		const namespace = clusters.secondNamespace;
		// Earlier tests may have rolled back already, which would leave nothing to change.
		const marker = JSON.stringify([{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'before-switch'}}]);
		await clusters.sides.two.trial.helm(major, ['upgrade', 'web', chart('raw'), `--set-json=objects=${marker}`], {
			namespace,
		});
		const before = await revisions();
		const options = sessionOptions({
			namespace,
			watchFor: 0,
			helm: clusters.sides.one.trial.program(major),
			environment: {
				PATH: process.env['PATH'],
				HOME: home,
				XDG_STATE_HOME: home,
				KUBECONFIG: kubeconfigs.one,
				HELM_KUBECONTEXT: 'one',
			},
		});
		const ui = openInTest(await createRealSession(options), {options, timeoutMs: 60_000});
		await ui.see(' one ›', '/web');
		ui.press('rollback');
		await ui.see(anyPlan);
		ui.type(':ctx\rtwo\r');
		await ui.see(' two › all namespaces', '/web');
		ui.type(`/ns:${namespace}\r`);
		await ui.see('1 of 2');
		ui.press('rollback');
		await ui.see(planVerdict('go'), 'r run');
		ui.press('run');
		await ui.see(question);
		ui.type('web\r');
		await ui.see(finishedRun);
		expect(await revisions()).toEqual({...before, 'two secondNamespace': before['two secondNamespace']! + 1});
	});

	/** Plans a rollback in a new session and returns a function that executes it. */
	const prepareRollback = async (file: string) => {
		const session = await createRealSession({
			helm: clusters.sides.one.trial.program(major),
			environment: {PATH: process.env['PATH'], HOME: home, XDG_STATE_HOME: home, KUBECONFIG: file},
		});
		const {signal} = new AbortController();
		const planned = await drain(
			planRollback(
				session,
				{namespace: clusters.namespace, name: 'web', to: 1, acknowledge: ['same-manifest'], flags: {}},
				signal,
			),
		);
		if (!planned.ok) {
			throw new Error(planned.problem.message);
		}

		expect(planned.value).toMatchObject({
			verdict: 'go',
			cluster: {context: 'one', server: clusters.sides.one.server},
		});
		return async () => drain(executeRollback(session, {plan: planned.value}, signal));
	};

	it('runs on the planned cluster when the current context changes after planning', async () => {
		const file = await clusters.kubeconfig('changing', 'one');
		const execute = await prepareRollback(file);
		await clusters.kubeconfig('changing', 'two');
		const before = await revisions();
		const start = await getAuditLogOffsets(clusters);
		expect(await execute()).toMatchObject({ok: true});
		expect(await revisions()).toEqual({...before, one: before['one']! + 1});
		expect(await listRequestsSince(clusters, 'two', start.two)).toEqual([]);
	});

	it('rejects the plan when its context now points to another cluster', async () => {
		const file = await clusters.kubeconfig('redirected', 'one');
		const execute = await prepareRollback(file);
		await clusters.kubeconfig('redirected', 'one', {redirects: {one: 'two'}});
		const before = await revisions();
		const start = await getAuditLogOffsets(clusters);
		expect(await execute()).toMatchObject({
			ok: false,
			problem: {code: 'moved', message: expect.stringContaining(clusters.sides.two.server) as string},
		});
		expect(await revisions()).toEqual(before);
		expect(await listRequestsSince(clusters, 'two', start.two)).toEqual([]);
	});

	it('rejects the plan when its context has been deleted', async () => {
		const file = await clusters.kubeconfig('gone', 'one');
		const execute = await prepareRollback(file);
		await clusters.kubeconfig('gone', 'two', {contexts: ['two']});
		const before = await revisions();
		const start = await getAuditLogOffsets(clusters);
		expect(await execute()).toMatchObject({
			ok: false,
			problem: {code: 'kubeconfig-invalid', message: expect.stringContaining('one') as string},
		});
		expect(await revisions()).toEqual(before);
		expect(await listRequestsSince(clusters, 'two', start.two)).toEqual([]);
	});
});

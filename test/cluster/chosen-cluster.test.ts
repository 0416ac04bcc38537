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
import {composed} from '../support/builders/session-options.ts';
import {askedSince, ends, newestRevision, openTwoClusters, type Name, type TwoClusters} from './chosen/two-clusters.ts';
import {built} from './harness/built.ts';
import {sample} from './harness/start-trial.ts';
import {majors, until} from './harness/trial.ts';

/** A way to select a cluster, and the expected target. `helmFlags` is the Helm equivalent of `flags`. */
type Way = {
	readonly environment: Readonly<Record<string, string>>;
	readonly flags: readonly string[];
	readonly helmFlags: readonly string[];
	readonly cluster: Name;
	readonly secondNamespace: boolean;
};

type MakeWay = (clusters: TwoClusters, both: {readonly one: string; readonly two: string}) => Promise<Partial<Way>>;

/** Both kubeconfigs have both contexts. Each is named after its current context. */
const ways: ReadonlyArray<readonly [string, MakeWay]> = [
	['KUBECONFIG and its current context', async (_, both) => ({environment: {KUBECONFIG: both.two}, cluster: 'two'})],
	[
		'the first current context among several KUBECONFIG files',
		async (clusters, both) => {
			const silent = await clusters.kubeconfig('silent', null, {contexts: ['one']});
			return {environment: {KUBECONFIG: [silent, both.two, both.one].join(path.delimiter)}, cluster: 'two'};
		},
	],
	['~/.kube/config', async () => ({environment: {}, cluster: 'two'})],
	[
		'--kubeconfig over KUBECONFIG',
		async (_, both) => ({
			environment: {KUBECONFIG: both.one},
			flags: [`--kubeconfig=${both.two}`],
			helmFlags: [`--kubeconfig=${both.two}`],
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBECONTEXT over the current context',
		async (_, both) => ({environment: {KUBECONFIG: both.one, HELM_KUBECONTEXT: 'two'}, cluster: 'two'}),
	],
	[
		'--context over HELM_KUBECONTEXT',
		async (_, both) => ({
			environment: {KUBECONFIG: both.two, HELM_KUBECONTEXT: 'two'},
			flags: ['--context=one'],
			helmFlags: ['--kube-context=one'],
			cluster: 'one',
		}),
	],
	[
		'HELM_KUBEAPISERVER, HELM_KUBECAFILE and HELM_KUBETOKEN over the context',
		async ({sides: {two}}, both) => ({
			environment: {
				KUBECONFIG: both.one,
				HELM_KUBEAPISERVER: two.server,
				HELM_KUBECAFILE: two.authority,
				HELM_KUBETOKEN: two.token,
			},
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEAPISERVER over --context',
		async ({sides: {two}}, both) => ({
			environment: {
				KUBECONFIG: both.one,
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
		async ({sides: {two}}, both) => ({
			environment: {
				KUBECONFIG: both.one,
				HELM_KUBEAPISERVER: two.server,
				HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'true',
				HELM_KUBETOKEN: two.token,
			},
			cluster: 'two',
		}),
	],
	[
		'HELM_KUBEAPISERVER with HELM_KUBETLS_SERVER_NAME',
		async ({sides: {two}}, both) => ({
			environment: {
				KUBECONFIG: both.one,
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
		async (_, both) => ({
			environment: {KUBECONFIG: both.two, HELM_KUBEASUSER: 'somebody', HELM_KUBEASGROUPS: 'system:masters'},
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
		async ({secondNamespace}, both) => ({
			environment: {KUBECONFIG: both.two, HELM_NAMESPACE: secondNamespace},
			cluster: 'two',
			secondNamespace: true,
		}),
	],
	[
		'-n over HELM_NAMESPACE',
		async ({namespace, secondNamespace}, both) => ({
			environment: {KUBECONFIG: both.two, HELM_NAMESPACE: secondNamespace},
			flags: ['-n', namespace],
			helmFlags: ['-n', namespace],
			cluster: 'two',
		}),
	],
];

const bundle = built();

describe.each(majors)('with Helm %i and the same release in two clusters', major => {
	let clusters: TwoClusters;
	let both: {readonly one: string; readonly two: string};
	let home: string;

	beforeAll(async () => {
		clusters = await openTwoClusters();
		home = clusters.sides.one.trial.home;
		both = {one: await clusters.kubeconfig('one.json', 'one'), two: await clusters.kubeconfig('two.json', 'two')};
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
			one: await newestRevision(one, namespace),
			'one secondNamespace': await newestRevision(one, secondNamespace),
			two: await newestRevision(two, namespace),
			'two secondNamespace': await newestRevision(two, secondNamespace),
		};
	};

	it.each(sample(ways))('selects the same cluster and namespace as Helm: %s', async (_name, make) => {
		const {
			environment = {},
			flags = [],
			helmFlags = [],
			cluster = 'one',
			secondNamespace = false,
		} = await make(clusters, both);
		const other = cluster === 'one' ? 'two' : 'one';
		const program = clusters.sides.one.trial.program(major);
		const own = {HOME: home, XDG_STATE_HOME: home, ...environment};
		const run = async (...more: string[]) =>
			runBundle(bundle.cli, ['rollback', 'web', '1', `--helm=${program}`, ...flags, ...more], {environment: own});

		const beforeHelm = await ends(clusters);
		await execa(program, ['history', 'web', ...helmFlags], {
			env: {PATH: process.env['PATH'], HOME: home, ...environment},
			extendEnv: false,
		});
		// The API server writes the audit event after it responds.
		await until('the request in the audit log', async () => {
			const asked = await askedSince(clusters, cluster, beforeHelm[cluster]);
			return asked.length > 0;
		});
		expect(await askedSince(clusters, other, beforeHelm[other])).toEqual([]);

		const before = await revisions();
		const start = await ends(clusters);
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
		expect(await askedSince(clusters, other, start[other])).toEqual([]);
	});

	/** Plans a rollback in a new session and returns a function that executes it. */
	const plannedOn = async (file: string) => {
		const session = await composed({
			helm: clusters.sides.one.trial.program(major),
			environment: {PATH: process.env['PATH'], HOME: home, XDG_STATE_HOME: home, KUBECONFIG: file},
		});
		const {signal} = new AbortController();
		const rehearsed = await drain(
			planRollback(
				session,
				{namespace: clusters.namespace, name: 'web', to: 1, acknowledge: ['same-manifest'], flags: {}},
				signal,
			),
		);
		if (!rehearsed.ok) {
			throw new Error(rehearsed.problem.message);
		}

		expect(rehearsed.value).toMatchObject({
			verdict: 'go',
			cluster: {context: 'one', server: clusters.sides.one.server},
		});
		return async () => drain(executeRollback(session, {plan: rehearsed.value}, signal));
	};

	it('runs on the planned cluster when the current context changes after planning', async () => {
		const file = await clusters.kubeconfig('changing', 'one');
		const execute = await plannedOn(file);
		await clusters.kubeconfig('changing', 'two');
		const before = await revisions();
		const start = await ends(clusters);
		expect(await execute()).toMatchObject({ok: true});
		expect(await revisions()).toEqual({...before, one: before['one']! + 1});
		expect(await askedSince(clusters, 'two', start.two)).toEqual([]);
	});

	it('rejects the plan when its context now points to another cluster', async () => {
		const file = await clusters.kubeconfig('redirected', 'one');
		const execute = await plannedOn(file);
		await clusters.kubeconfig('redirected', 'one', {redirects: {one: 'two'}});
		const before = await revisions();
		const start = await ends(clusters);
		expect(await execute()).toMatchObject({
			ok: false,
			problem: {code: 'moved', message: expect.stringContaining(clusters.sides.two.server) as string},
		});
		expect(await revisions()).toEqual(before);
		expect(await askedSince(clusters, 'two', start.two)).toEqual([]);
	});

	it('rejects the plan when its context has been deleted', async () => {
		const file = await clusters.kubeconfig('gone', 'one');
		const execute = await plannedOn(file);
		await clusters.kubeconfig('gone', 'two', {contexts: ['two']});
		const before = await revisions();
		const start = await ends(clusters);
		expect(await execute()).toMatchObject({
			ok: false,
			problem: {code: 'kubeconfig-invalid', message: expect.stringContaining('one') as string},
		});
		expect(await revisions()).toEqual(before);
		expect(await askedSince(clusters, 'two', start.two)).toEqual([]);
	});
});

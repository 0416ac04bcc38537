/** Helm must use the planned cluster and the session's credentials, even if the kubeconfig is replaced. */
import {copyFile, readdir, readFile, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {executeRollback} from '../../source/actions/rollback/action.ts';
import {planRollback} from '../../source/actions/rollback/collect.ts';
import {executeUninstall} from '../../source/actions/uninstall/action.ts';
import {planUninstall} from '../../source/actions/uninstall/collect.ts';
import type {Session} from '../../source/session/types.ts';
import type {Result} from '../../source/shared/result.ts';
import {temporaryFolder} from '../kubernetes/auth/temporary-folder.ts';
import {drain} from '../scenarios/drain.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {chart, majors} from './harness/trial.ts';
import {
	getAuditLogOffsets,
	getLatestRevision,
	listRequestsSince,
	openTwoClusters,
	type TwoClusters,
} from './harness/two-clusters.ts';

const {signal} = new AbortController();
const folder = temporaryFolder();
const apiVersion = 'client.authentication.k8s.io/v1beta1';
let clusters: TwoClusters;
let replacement: string;

beforeAll(async () => {
	clusters = await openTwoClusters();
	replacement = await clusters.kubeconfig('replacement', 'one', {redirects: {one: 'two'}});
});

afterAll(async () => {
	folder.remove();
	await clusters.end();
});

/** Plans an action, calls `afterPlan`, and executes the plan. */
type Action = (session: Session, afterPlan?: () => Promise<void>) => Promise<Result<unknown>>;

const rollback: Action = async (session, afterPlan) => {
	const plan = await drain(
		planRollback(
			session,
			{namespace: clusters.namespace, name: 'web', to: 1, acknowledge: ['same-manifest'], flags: {}},
			signal,
		),
	);
	await afterPlan?.();
	return plan.ok ? drain(executeRollback(session, {plan: plan.value}, signal)) : plan;
};

const uninstall: Action = async (session, afterPlan) => {
	const plan = await drain(
		planUninstall(
			session,
			{namespace: clusters.namespace, name: 'web', keepHistory: false, acknowledge: [], flags: {}},
			signal,
		),
	);
	await afterPlan?.();
	return plan.ok ? drain(executeUninstall(session, {plan: plan.value}, signal)) : plan;
};

const revisions = async (): Promise<{one: number; two: number}> => ({
	one: await getLatestRevision(clusters.sides.one, clusters.namespace),
	two: await getLatestRevision(clusters.sides.two, clusters.namespace),
});

describe.each(majors)('with Helm %i and the same release in two clusters', major => {
	beforeAll(async () => {
		const {
			sides: {one, two},
			namespace,
		} = clusters;
		for (const {trial} of [one, one, two, two]) {
			await trial.helm(major, ['upgrade', '--install', 'web', chart('raw')], {namespace});
		}
	});

	/** `beforeHelm` is a shell command that runs after all preflight checks, just before the real Helm. */
	const open = async (kubeconfig: string, beforeHelm = 'true'): Promise<Session> =>
		createRealSession({
			kubeconfig,
			helm: folder.script(
				'helm',
				`case " $* " in " version "*|*" --dry-run"*) ;; *) ${beforeHelm};; esac\nexec '${clusters.sides.one.trial.program(major)}' "$@"`,
			),
			environment: {PATH: process.env['PATH'], HOME: folder.path, XDG_STATE_HOME: folder.path},
		});

	it.each([
		{title: 'reuses a login without an expiry', expirationTimestamp: undefined, beforeHelm: 'true', logins: 1},
		{
			title: 'reuses a login that is still valid',
			expirationTimestamp: '2999-01-01T00:00:00Z',
			beforeHelm: 'true',
			logins: 1,
		},
		{
			title: 'runs the plugin once the login has expired',
			expirationTimestamp: '2999-01-01T00:00:00Z',
			beforeHelm: 'text=$(sed s/2999-01/2001-01/ "$KUBECONFIG"); printf %s "$text" > "$KUBECONFIG"',
			logins: 2,
		},
	])('Helm $title', async ({expirationTimestamp, beforeHelm, logins}) => {
		const calls = folder.write('calls', '');
		const credential = folder.write(
			'credential',
			JSON.stringify({
				apiVersion,
				kind: 'ExecCredential',
				status: {token: clusters.sides.one.token, expirationTimestamp},
			}),
		);
		const exec = {
			apiVersion,
			command: folder.script('plugin', `printf x >> '${calls}'; cat "$2"`),
			args: ['--file', credential],
		};
		const file = await clusters.kubeconfig('config', 'one');
		await writeFile(
			file,
			JSON.stringify({...JSON.parse(await readFile(file, 'utf8')), users: [{name: 'one', user: {exec}}]}),
		);
		const before = await revisions();
		expect(await rollback(await open(file, beforeHelm))).toMatchObject({ok: true});
		expect(await revisions()).toEqual({...before, one: before.one + 1});
		expect(await readFile(calls, 'utf8')).toHaveLength(logins);
	});

	describe.each([
		['rollback', rollback],
		['uninstall', uninstall],
	])('%s', (name, act) => {
		it.each(['before', 'after'])('is rejected when the kubeconfig is replaced %s planning', async when => {
			const file = await clusters.kubeconfig('config', 'one');
			const session = await open(file);
			const replace = async (): Promise<void> => copyFile(replacement, file);
			const [before, start] = await Promise.all([revisions(), getAuditLogOffsets(clusters)]);
			if (when === 'before') {
				await replace();
			}

			expect(await act(session, replace)).toMatchObject({
				problem: {code: 'moved', message: expect.stringContaining(clusters.sides.two.server) as string},
			});
			expect(await revisions()).toEqual(before);
			expect(await listRequestsSince(clusters, 'two', start.two)).toEqual([]);
		});

		it('runs on the planned cluster when the kubeconfig is replaced just before Helm starts', async () => {
			const file = await clusters.kubeconfig('config', 'one');
			const [before, start] = await Promise.all([revisions(), getAuditLogOffsets(clusters)]);
			expect(await act(await open(file, `cp '${replacement}' '${file}'`))).toMatchObject({ok: true});
			expect(await readFile(file, 'utf8')).toBe(await readFile(replacement, 'utf8'));
			expect(await revisions()).toEqual({...before, one: name === 'uninstall' ? 0 : before.one + 1});
			expect(await listRequestsSince(clusters, 'two', start.two)).toEqual([]);
			expect(await readdir(path.join(folder.path, 'helm-triage', 'helm'))).not.toContainEqual(
				expect.stringContaining('kubeconfig'),
			);
		});
	});
});

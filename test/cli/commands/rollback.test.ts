import {describe, expect, it} from 'vitest';
import {runWithAllCommands} from '../../../source/cli/registry.ts';
import type {Session} from '../../../source/session/types.ts';
import {ok} from '../../../source/shared/result.ts';
import {
	buildManifestDocument,
	configMaps,
	ownershipAnnotations,
	type RevisionSpec,
} from '../../actions/plan/release.ts';
import {createActionFixture, listRevisionStatuses, type ActionFixture} from '../../actions/rollback/setup.ts';
import {getRecordingPath} from '../../support/builders/recording.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {cli as cliOn} from '../command-line.ts';
import {createHost, type HostOptions} from '../host.ts';
import {createSessionFactories} from '../session-factories.ts';
import {wording} from '../../support/wording.ts';

const stuck: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'deployed'},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'new')},
];
const recentlyPending: readonly RevisionSpec[] = [stuck[0]!, stuck[1]!, {...stuck[2]!, at: 3590}];
const failed: readonly RevisionSpec[] = [stuck[0]!, stuck[1]!, {...stuck[2]!, status: 'failed'}];

type RunOptions = HostOptions & {readonly backend?: ActionFixture; readonly session?: Partial<Session>};

const cli = async (
	line: readonly string[],
	{backend = createActionFixture(stuck), session = {}, ...options}: RunOptions = {},
) => cliOn(['rollback', ...line], {session: {...backend.session, ...session}}, options);

const previewPlan = async (line: readonly string[], call?: RunOptions): Promise<Record<string, unknown>> => {
	const {stdout} = await cli([...line, '--dry-run', '-o', 'json'], call);
	return (JSON.parse(stdout) as {plan: Record<string, unknown>}).plan;
};

const getDigest = async (line: readonly string[], call?: RunOptions): Promise<string> => {
	const {digest} = await previewPlan(line, call);
	return digest as string;
};

const untouched = {fields: [], refusal: null, owner: null, uid: null};

const done = ['1 superseded', '2 superseded', '3 pending-upgrade', '4 deployed'];

describe('--dry-run', () => {
	it('prints the plan and exits 0 when nothing blocks it', async () => {
		const backend = createActionFixture(stuck);
		const {code, stdout} = await cli(['web', '--dry-run'], {backend});
		expect(code).toBe(0);
		expect(stdout).toMatch(/--confirm web --digest [0-9a-f]{16}$/mv);
		expect(stdout).toEqual(
			wording(
				'helm rollback web 2 --kube-context=kind --namespace=shop --history-max=0 --wait=watcher --timeout=5m0s',
				'kind › shop › web',
				'ConfigMap/web',
			),
		);
		expect(listRevisionStatuses(backend)).toHaveLength(3);
		expect(backend.memory.files.journalled).toEqual([]);
	});

	it('exits 3 and lists each blocker with the flag to acknowledge it', async () => {
		const {code, stdout} = await cli(['web', '3', '--dry-run']);
		expect(code).toBe(3);
		expect(stdout).toContain('Blockers\n  target-not-completed\n');
		expect(stdout).toEqual(wording('--acknowledge'));
		const acknowledged = await cli(['web', '3', '--dry-run', '--acknowledge', 'target-not-completed']);
		expect(acknowledged.code).toBe(0);
		expect(acknowledged.stdout).toContain('Acknowledged\n  target-not-completed (acknowledged)\n');
	});

	// The interrupted rollback was to revision 1, whose pods fail. The records alone would suggest retrying it.
	it.each(['helm3', 'helm4'])('defaults to the revision that triage recommends (%s)', async major => {
		const session = await createRealSession({from: getRecordingPath(`rollback-killed-${major}`)});
		const triage = await cliOn(['triage', 'payments/api', '-o', 'json'], {session});
		expect(JSON.parse(triage.stdout)).toMatchObject({target: {revision: 2}});
		expect(await previewPlan(['payments/api'], {session})).toMatchObject({from: 3, to: 2});
		expect(await previewPlan(['payments/api', '1'], {session})).toMatchObject({from: 3, to: 1});
	});

	it('prints the documented JSON', async () => {
		const plan = await previewPlan(['shop/web']);
		expect(plan).toEqual({
			action: 'rollback',
			chart: {from: 'web 1.0.3', to: 'web 1.0.2'},
			risk: {level: 'low', reasons: []},
			rollouts: [],
			warnings: [],
			release: {namespace: 'shop', name: 'web', revision: 3, driver: 'secret'},
			from: 3,
			to: 2,
			cluster: {context: 'kind', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'},
			digest: expect.stringMatching(/^[0-9a-f]{64}$/v) as string,
			verdict: 'go',
			reasons: [],
			unavailable: null,
			steps: expect.any(Array) as unknown[],
			objects: [
				{...untouched, address: 'ConfigMap/shop/web', change: 'create', why: wording()},
				{...untouched, address: 'ConfigMap/shop/new', change: 'same', why: wording('revision 2')},
			],
			hooks: [],
			prunes: [],
			method: 'csa',
			images: [],
			policy: {
				timeout: {value: 300, source: 'built-in', from: null},
				wait: {value: 'watcher', source: 'built-in', from: null},
				readinessTimeout: {value: 60, source: 'built-in', from: null},
				waitForJobs: {value: false, source: 'built-in', from: null},
				noHooks: {value: false, source: 'built-in', from: null},
				historyMax: {value: 0, source: 'built-in', from: null},
				cleanupOnFail: {value: false, source: 'built-in', from: null},
				forceConflicts: {value: false, source: 'built-in', from: null},
			},
			notes: expect.any(Array) as unknown[],
			protectedContext: false,
			consequences: [],
		});
		expect(plan['steps']).toMatchObject([
			{id: 'backup', command: null, patch: null},
			{
				id: 'run',
				command:
					'helm rollback web 2 --kube-context=kind --namespace=shop --history-max=0 --wait=watcher --timeout=5m0s',
			},
			{id: 'check'},
			{id: 'watch'},
		]);
	});

	it('lists each changed field with its manager and redacts Secret values', async () => {
		const secret = buildManifestDocument('v1', 'Secret', 'keys', 'data:\n  password: bmV3LXBhc3N3b3Jk\n');
		const backend = createActionFixture(
			[
				{revision: 1, status: 'superseded', manifest: secret},
				{revision: 2, status: 'failed', manifest: secret},
			],
			{
				live: [
					{
						apiVersion: 'v1',
						kind: 'Secret',
						name: 'keys',
						metadata: {
							uid: 'uid-keys',
							labels: {'app.kubernetes.io/managed-by': 'Helm'},
							annotations: ownershipAnnotations,
							managedFields: [
								{
									manager: 'kubectl-edit',
									operation: 'Update',
									apiVersion: 'v1',
									time: '2026-11-02T03:05:00Z',
									fieldsType: 'FieldsV1',
									fieldsV1: {'f:data': {'f:password': {}}},
								},
							],
						},
						rest: {data: {password: 'b2xkLXBhc3N3b3Jk'}},
					},
				],
			},
		);
		const plan = await previewPlan(['web', '1'], {backend});
		const [object] = plan['objects'] as ReadonlyArray<{readonly fields: ReadonlyArray<Record<string, unknown>>}>;
		expect(object).toMatchObject({
			address: 'Secret/shop/keys',
			change: 'patch',
			owner: 'shop/web',
			uid: 'uid-keys',
			refusal: null,
		});
		const [field] = object!.fields;
		expect(field).toMatchObject({
			path: 'data.password',
			outcome: 'restored',
			manager: 'kubectl-edit',
			operation: 'Update',
			subresource: null,
			time: '2026-11-02T03:05:00Z',
			writer: 'kubectl edit',
			taken: false,
		});
		expect(field!['live']).not.toBe(field!['wanted']);
		const {stdout} = await cli(['web', '1', '--dry-run', '--full'], {backend});
		expect(stdout).toEqual(wording());
		expect(JSON.stringify(plan) + stdout).not.toMatch(
			/bmV3LXBhc3N3b3Jk|b2xkLXBhc3N3b3Jk|new-password|old-password/v,
		);
	});

	it("accepts Helm's flags and shows the source of each setting", async () => {
		const line = [
			'web',
			'--timeout=90s',
			'--wait=hookOnly',
			'--history-max=2',
			'--no-hooks',
			'--cleanup-on-fail',
			'--wait-for-jobs=false',
		];
		const plan = await previewPlan(line);
		expect(plan).toMatchObject({
			prunes: [
				{name: 'sh.helm.release.v1.web.v1', revision: 1, status: 'superseded'},
				{name: 'sh.helm.release.v1.web.v3', revision: 3, status: 'pending-upgrade'},
			],
			policy: {
				timeout: {value: 90, source: 'flag', from: 'flag --timeout'},
				wait: {value: 'hookOnly', source: 'flag'},
				waitForJobs: {value: false, source: 'flag'},
				forceConflicts: {value: false, source: 'built-in'},
			},
		});
		expect(plan['steps']).toMatchObject([
			{},
			{
				command:
					'helm rollback web 2 --kube-context=kind --namespace=shop --history-max=2 --timeout=1m30s --no-hooks --cleanup-on-fail',
			},
			{},
			{},
		]);
		const wrong = await cli(['web', '--dry-run', '--history-max=-1']);
		expect(wrong).toMatchObject({code: 2, stderr: wording()});
	});

	it('blocks on a recent pending revision unless --client-dead is given', async () => {
		const {code, stdout} = await cli(['web', '--dry-run'], {backend: createActionFixture(recentlyPending)});
		expect(code).toBe(3);
		expect(stdout).toContain('lock-not-stale');
		const lifted = await cli(['web', '--dry-run', '--client-dead', 'it was me'], {
			backend: createActionFixture(recentlyPending),
		});
		expect(lifted.code).toBe(0);
	});
});

describe('on a terminal', () => {
	it("asks for the release's name, runs Helm, and shows history before and after", async () => {
		const backend = createActionFixture(stuck);
		const {code, stdout, stderr} = await cli(['web'], {backend, terminal: true, typed: ['web']});
		expect(code).toBe(0);
		expect(stderr).toEqual(wording('revision 2'));
		expect(stdout).toMatch(
			/helm \| Rollback was a success! Happy Helming!\n\nBefore\n[\s\S]*pending-upgrade[\s\S]*\nAfter\n[\s\S]*Rollback to 2/v,
		);
		expect(stdout.split('\n')).toContainEqual(wording('revision 4 (deployed)'));
		expect(listRevisionStatuses(backend)).toEqual(done);
	});

	it.each([[['wrong']], [['']], [[]]])('cancels when %j is typed as the confirmation', async typed => {
		const backend = createActionFixture(stuck);
		const {code, stderr} = await cli(['web'], {backend, terminal: true, typed});
		expect(code).toBe(130);
		expect(stderr).toEqual(wording());
		expect(listRevisionStatuses(backend)).toHaveLength(3);
	});

	it('asks for the context name first in a production context', async () => {
		const backend = createActionFixture(stuck);
		const {cluster, location} = backend.session;
		const production = {
			location: {...location, context: 'prod-eu'},
			cluster: {
				...cluster!,
				identity: async () =>
					ok({context: 'prod-eu', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'}),
			},
		};
		const declined = await cli(['web'], {backend, session: production, terminal: true, typed: ['web']});
		expect(declined.code).toBe(130);
		expect(declined.stderr).toEqual(wording());
	});

	it('warns on Ctrl-C and interrupts Helm only after confirmation', async () => {
		const backend = createActionFixture(stuck);
		const seen: string[] = [];
		const slow: Partial<Session> = {
			helm: {
				...backend.session.helm!,
				async *run(_, signal) {
					yield 'working';
					await new Promise<void>(resolve => {
						signal.addEventListener('abort', () => {
							seen.push('interrupted');
							resolve();
						});
					});
					return ok({exitCode: null, signal: 'SIGINT', output: '', outputFile: null});
				},
			},
		};
		const host = createHost({terminal: true, typed: ['web', 'interrupt']});
		const stopping = {
			...host.host,
			stdout: {
				...host.host.stdout,
				write(text: string) {
					host.host.stdout.write(text);
					if (text.includes('helm | working')) {
						host.stop('interrupted');
					}
				},
			},
		};
		const code = await runWithAllCommands(
			['rollback', 'web'],
			stopping,
			createSessionFactories(() => ({...backend.session, ...slow})),
		);
		expect(code).toBe(130);
		expect(seen).toEqual(['interrupted']);
		expect(host.written.stderr).toEqual(wording('pending-rollback'));
	});
});

describe('in a script', () => {
	it('requires --confirm and --digest', async () => {
		const {code, stdout, stderr} = await cli(['web']);
		expect(code).toBe(2);
		expect(stdout).toBe('');
		expect(stderr).toContain('--confirm web --digest DIGEST');
	});

	it('runs a plan confirmed with a digest prefix', async () => {
		const backend = createActionFixture(stuck);
		const digest = await getDigest(['web'], {backend});
		const {code, stdout} = await cli(['web', '--confirm', 'web', '--digest', digest.slice(0, 16), '-o', 'json'], {
			backend,
		});
		expect(code).toBe(0);
		expect(JSON.parse(stdout)).toMatchObject({
			plan: {verdict: 'go', digest},
			outcome: {
				revision: 4,
				exitCode: 0,
				output: [wording()],
				before: {believed: {last: 3}},
				after: {believed: {last: 4, deployed: 4}},
				watched: {seconds: 60, skipped: false},
			},
		});
		expect(listRevisionStatuses(backend)).toEqual(done);
	});

	it('rejects a stale digest', async () => {
		const backend = createActionFixture(stuck);
		const {code, stderr} = await cli(['web', '--confirm', 'web', '--digest', '0123456789abcdef'], {backend});
		expect(code).toBe(7);
		expect(stderr).toEqual(wording());
		expect(listRevisionStatuses(backend)).toHaveLength(3);
	});

	it('exits 7 when the same confirmed plan is run twice', async () => {
		const backend = createActionFixture(stuck);
		const planned = await cli(['web', '2', '--dry-run', '-o', 'json'], {backend});
		const {
			plan: {digest},
		} = JSON.parse(planned.stdout) as {plan: {digest: string}};
		const confirmed = ['web', '2', '--confirm', 'web', '--digest', digest];
		expect(await cli(confirmed, {backend})).toMatchObject({code: 0});
		expect(await cli(confirmed, {backend})).toMatchObject({code: 7});
		expect(listRevisionStatuses(backend)).toHaveLength(4);
	});

	it.each([
		[['--confirm', 'web']],
		[['--digest', '0123456789abcdef']],
		[['--confirm-context', 'kind']],
		[['--confirm', 'web', '--digest', '0123456789abcde']],
		[['--confirm', 'web', '--digest', 'not-hexadecimal-at-all']],
	])('rejects %j with a usage error', async flags => {
		const {code, stdout} = await cli(['web', ...flags]);
		expect(code).toBe(2);
		expect(stdout).toBe('');
	});

	it('rejects --confirm with the wrong release name', async () => {
		const backend = createActionFixture(stuck);
		const digest = await getDigest(['web'], {backend});
		const {code} = await cli(['web', '--confirm', 'wep', '--digest', digest], {backend});
		expect(code).toBe(2);
		expect(listRevisionStatuses(backend)).toHaveLength(3);
	});

	it('requires --confirm-context in a production context', async () => {
		const backend = createActionFixture(stuck);
		const session = {
			cluster: {
				...backend.session.cluster!,
				identity: async () =>
					ok({context: 'prod-eu', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'}),
			},
		};
		const digest = await getDigest(['web'], {backend, session});
		const confirmation = ['web', '--confirm', 'web', '--digest', digest];
		const without = await cli(confirmation, {backend, session});
		expect(without.code).toBe(2);
		expect(without.stderr).toContain('--confirm-context prod-eu');
		const wrong = await cli([...confirmation, '--confirm-context', 'prod-us'], {backend, session});
		expect(wrong.code).toBe(2);
		const right = await cli([...confirmation, '--confirm-context', 'prod-eu'], {backend, session});
		expect(right.stderr).not.toContain('--confirm-context');
	});

	it('exits 9 with a redacted error when Helm fails', async () => {
		const backend = createActionFixture(failed);
		const session: Partial<Session> = {
			helm: {
				...backend.session.helm!,
				async *run() {
					yield 'Error: cannot reach postgres://admin:hunter2secret@db:5432/x';
					return ok({exitCode: 1, signal: null, output: '', outputFile: null});
				},
			},
		};
		const digest = await getDigest(['web'], {backend, session});
		const {code, stdout, stderr} = await cli(['web', '--confirm', 'web', '--digest', digest], {backend, session});
		expect(code).toBe(9);
		expect(stderr).toEqual(wording('revision 2'));
		expect(stderr).toContain('helm-triage triage shop/web');
		expect(stdout).toContain('helm | Error: cannot reach');
		expect(stdout + stderr).not.toContain('hunter2secret');
	});

	it('refuses to run a blocked plan', async () => {
		const backend = createActionFixture(recentlyPending);
		const digest = await getDigest(['web'], {backend});
		const {code, stderr} = await cli(['web', '--confirm', 'web', '--digest', digest], {backend});
		expect(code).toBe(3);
		expect(stderr).toContain('lock-not-stale');
		expect(listRevisionStatuses(backend)).toHaveLength(3);
	});

	it('records the --client-dead reason in the journal', async () => {
		const backend = createActionFixture(recentlyPending);
		const line = ['web', '--client-dead', 'the runner was evicted'];
		const digest = await getDigest(line, {backend});
		const {code} = await cli([...line, '--confirm', 'web', '--digest', digest], {backend});
		expect(code).toBe(0);
		expect(backend.memory.files.journalled[0]).toMatchObject({
			action: 'client-dead',
			reason: 'the runner was evicted',
		});
	});
});

describe('when the plan cannot be run', () => {
	it('prints the plan and exits 5 with --read-only or --from', async () => {
		for (const flags of [['--read-only'], ['--from', 'dump']]) {
			const {code, stdout} = await cli(['web', ...flags]);
			expect(code).toBe(5);
			expect(stdout).toEqual(wording('revision 3', 'revision 2'));
		}
	});

	it('still exits 0 or 3 with --dry-run', async () => {
		const go = await cli(['web', '--read-only', '--dry-run']);
		const stop = await cli(['web', '3', '--from', 'dump', '--dry-run']);
		expect([go.code, stop.code]).toEqual([0, 3]);
	});

	it('exits 2 when Helm is not installed', async () => {
		const backend = createActionFixture(stuck, {helmVersion: null});
		const {code, stdout, stderr} = await cli(['web', '--confirm', 'web', '--digest', '0123456789abcdef'], {
			backend,
		});
		expect(code).toBe(2);
		expect(stderr).toEqual(wording());
		expect(stdout).toContain('helm rollback web 2 ');
	});
});

describe('invalid arguments', () => {
	it.each([
		[[], 2],
		[['web', '0'], 2],
		[['web', 'two'], 2],
		[['web', '1', '2'], 2],
		[['a/b/c'], 2],
		[['web', '--acknowledge', 'lock-not-stale', '--dry-run'], 2],
		[['web', '--acknowledge', 'anything', '--dry-run'], 2],
		[['nope', '--dry-run'], 4],
	])('%j exits %i', async (argv, expectedCode) => {
		const {code} = await cli(argv);
		expect(code).toBe(expectedCode);
	});
});

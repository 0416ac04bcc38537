import {describe, expect, it} from 'vitest';
import {runWithAllCommands} from '../../../source/cli/registry.ts';
import type {Session} from '../../../source/session/types.ts';
import {ok} from '../../../source/shared/result.ts';
import {createGroupFixture, getLatestStatus, type GroupFixture} from '../../actions/group/setup.ts';
import {applySessionOptions} from '../command-line.ts';
import {createHost, type HostOptions} from '../host.ts';
import {createSessionFactories} from '../session-factories.ts';
import {wording} from '../../support/wording.ts';

const shop = ['web', 'jobs', 'api', 'cache', 'db'];
const confirmation = '5 releases in shop';

/** Lets a test press Ctrl-C during a run. */
type Key = {press: () => void};

type RunOptions = HostOptions & {
	readonly backend?: GroupFixture;
	readonly session?: Partial<Session>;
	readonly key?: Key;
};

const cli = async (
	line: readonly string[],
	{backend = createGroupFixture(), session = {}, key, ...options}: RunOptions = {},
) => {
	const {host, written, stop} = createHost(options);
	if (key !== undefined) {
		key.press = () => {
			stop('interrupted');
		};
	}

	const code = await runWithAllCommands(
		['group', ...line],
		host,
		createSessionFactories(asked => applySessionOptions({...backend.session, ...session}, asked)),
	);
	return {code, ...written};
};

type PrintedGroupPlan = {
	readonly digest: string;
	readonly confirm: string;
	readonly verdict: string;
	readonly releases: ReadonlyArray<Record<string, unknown>>;
};

const previewPlan = async (line: readonly string[], call?: RunOptions): Promise<PrintedGroupPlan> => {
	const {stdout} = await cli([...line, '--dry-run', '-o', 'json'], call);
	return (JSON.parse(stdout) as {plan: PrintedGroupPlan}).plan;
};

/** Creates a backend that presses Ctrl-C while Helm runs for the given release. */
const interruptAt = (release: string): {readonly backend: GroupFixture; readonly key: Key} => {
	const key: Key = {press: () => undefined};
	const backend = createGroupFixture({
		before(name) {
			if (name === release) {
				key.press();
			}
		},
	});
	return {backend, key};
};

const getLatestRevisions = (backend: GroupFixture): readonly string[] =>
	shop.map(name => getLatestStatus(backend, name));
const untouched = shop.map(() => '3 failed');
const rolledBack = shop.map(() => '4 deployed');

describe('--dry-run', () => {
	it('prints each plan and the execution order, and exits 0', async () => {
		const backend = createGroupFixture();
		const {code, stdout} = await cli(['rollback', ...shop, '--dry-run'], {backend});
		expect(code).toBe(0);
		expect(stdout).toMatch(/^-- 1 of 5: shop\/cache --\s+kind › shop › cache: /v);
		expect(stdout).toContain(`--confirm '${confirmation}' --digest `);
		expect(
			stdout
				.slice(stdout.indexOf('#  RELEASE'), stdout.indexOf('Use --full'))
				.trimEnd()
				.split('\n')
				.map(line => line.trimEnd()),
		).toEqual([
			'#  RELEASE     PLAN    VERDICT  AFTER',
			'1  shop/cache  3 to 2  go       ·',
			'2  shop/db     3 to 2  go       ·',
			'3  shop/jobs   3 to 2  go       shop/db',
			'4  shop/api    3 to 2  go       shop/cache, shop/db',
			'5  shop/web    3 to 2  go       shop/api, shop/cache, shop/db',
		]);
		expect(getLatestRevisions(backend)).toEqual(untouched);
		expect(backend.memory.files.journalled).toEqual([]);
	});

	it("exits 3 and lists each release's blockers with the flag to acknowledge them", async () => {
		const line = ['rollback', 'web', 'api@3', 'db'];
		const {code, stdout} = await cli([...line, '--dry-run']);
		expect(code).toBe(3);
		expect(stdout).toContain('Blockers\n  shop/api target-not-completed\n');
		expect(stdout).toContain(' --acknowledge shop/api:target-not-completed\n');
		expect(stdout).toMatch(/2 {2}shop\/api {2}3 to 3 {2}blocked/v);
		const accepted = await cli([...line, '--dry-run', '--acknowledge', 'api:target-not-completed']);
		expect(accepted.code).toBe(0);
		expect(accepted.stdout).toContain('Acknowledged\n  shop/api target-not-completed (acknowledged)\n');
	});

	it('prints the documented JSON', async () => {
		const plan = await previewPlan(['rollback', 'web', 'shop/db@1', '--with-dependents']);
		expect(plan).toEqual({
			action: 'rollback',
			digest: expect.stringMatching(/^[0-9a-f]{64}$/v) as string,
			verdict: 'go',
			confirm: '4 releases in shop',
			confirmContext: null,
			confirmOwners: [],
			unavailable: null,
			resumes: null,
			notes: expect.any(Array) as unknown[],
			releases: [
				['db', [], true, 1],
				['api', ['shop/db'], false, 2],
				['web', ['shop/db', 'shop/api'], true, 2],
				['jobs', ['shop/db'], false, 2],
			].map(([name, after, named, to]) => ({
				release: {namespace: 'shop', name, revision: 3, driver: 'secret'},
				after,
				named,
				from: 3,
				to,
				skip: null,
				reasons: [],
				plan: expect.objectContaining({action: 'rollback', verdict: 'go', to}) as unknown,
			})),
		});
	});

	it('exits 5 with --from or --read-only', async () => {
		const folder = await cli(['rollback', ...shop, '--from', 'somewhere']);
		expect(folder.code).toBe(5);
		const reading = await cli(['rollback', ...shop, '--read-only']);
		expect(reading.code).toBe(5);
		expect(reading.stdout).toContain(`Roll back ${confirmation}`);
	});
});

describe('on a terminal', () => {
	it('asks for confirmation, rolls back in order and reports each result', async () => {
		const backend = createGroupFixture();
		const {code, stdout, stderr} = await cli(['rollback', ...shop], {
			backend,
			terminal: true,
			typed: [confirmation],
		});
		expect(code).toBe(0);
		expect(stderr).toEqual(wording());
		expect(stdout).toContain(
			'\n-- 3 of 5: shop/jobs --\nhelm | Rollback was a success! Happy Helming!\nshop/jobs was rolled back, creating revision 4. Recovered. The problem is gone. Triage also reports: ',
		);
		expect(getLatestRevisions(backend)).toEqual(rolledBack);
	});

	it.each([['web'], ['4 releases in shop'], ['5'], ['']])(
		'cancels when %j is typed as the confirmation',
		async typed => {
			const backend = createGroupFixture();
			const {code, stderr} = await cli(['rollback', ...shop], {backend, terminal: true, typed: [typed]});
			expect(code).toBe(130);
			expect(stderr).toEqual(wording());
			expect(getLatestRevisions(backend)).toEqual(untouched);
		},
	);

	it('asks for the context name first in a production context', async () => {
		const backend = createGroupFixture();
		const {cluster, location} = backend.session;
		const session = {
			location: {...location, context: 'prod-eu'},
			cluster: {
				...cluster!,
				identity: async () =>
					ok({context: 'prod-eu', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'}),
			},
		};
		const declined = await cli(['rollback', ...shop], {backend, session, terminal: true, typed: [confirmation]});
		expect(declined.code).toBe(130);
		expect(declined.stderr).toEqual(wording());
		expect(getLatestRevisions(backend)).toEqual(untouched);
	});

	it('stops after the current release on Ctrl-C and resumes on the next run', async () => {
		const {backend, key} = interruptAt('db');
		const stopped = await cli(['rollback', ...shop], {backend, key, terminal: true, typed: [confirmation, 'stop']});
		expect(stopped.code).toBe(130);
		expect(stopped.stderr).toEqual(wording('shop/db'));
		expect(getLatestRevisions(backend)).toEqual(['3 failed', '3 failed', '3 failed', '4 deployed', '4 deployed']);
		const again = await cli(['rollback', ...shop], {backend, terminal: true, typed: ['3 releases in shop']});
		expect(again.code).toBe(0);
		expect(again.stdout.split('\n')).toContainEqual(wording('shop/cache', 'revision 4', 'revision 2'));
		expect(again.stdout).toMatch(/resum/iv);
		expect(getLatestRevisions(backend)).toEqual(rolledBack);
	});

	it('continues after Ctrl-C if the user presses Enter', async () => {
		const {backend, key} = interruptAt('db');
		const {code, stderr} = await cli(['rollback', ...shop], {
			backend,
			key,
			terminal: true,
			typed: [confirmation, ''],
		});
		expect(code).toBe(0);
		expect(stderr).toContain('Continuing.');
		expect(getLatestRevisions(backend)).toEqual(rolledBack);
	});
});

describe('in a script', () => {
	it('requires --confirm and --digest', async () => {
		const {code, stdout, stderr} = await cli(['rollback', ...shop]);
		expect(code).toBe(2);
		expect(stdout).toBe('');
		expect(stderr).toContain('--confirm PHRASE --digest DIGEST');
	});

	it("runs a confirmed plan and prints each release's outcome", async () => {
		const backend = createGroupFixture();
		const {digest, confirm} = await previewPlan(['rollback', ...shop], {backend});
		const {code, stdout} = await cli(
			['rollback', ...shop, '--confirm', confirm, '--digest', digest.slice(0, 16), '-o', 'json'],
			{backend},
		);
		expect(code).toBe(0);
		expect(JSON.parse(stdout)).toMatchObject({
			plan: {digest, verdict: 'go'},
			outcome: {
				stopped: false,
				releases: ['cache', 'db', 'jobs', 'api', 'web'].map(name => ({
					release: {namespace: 'shop', name},
					state: 'done',
					why: null,
					problem: null,
					outcome: {revision: 4, exitCode: 0},
				})),
			},
		});
		expect(getLatestRevisions(backend)).toEqual(rolledBack);
	});

	it('exits 9 and skips dependents when a release fails, then succeeds on retry', async () => {
		const broken = new Set(['api']);
		const backend = createGroupFixture({broken});
		const {digest} = await previewPlan(['rollback', ...shop], {backend});
		const failed = await cli(['rollback', ...shop, '--confirm', confirmation, '--digest', digest, '-o', 'json'], {
			backend,
		});
		expect(failed.code).toBe(9);
		expect(failed.stderr).toEqual(wording('revision 2', 'shop/api'));
		expect(JSON.parse(failed.stdout)).toMatchObject({
			outcome: {
				releases: [
					{state: 'done'},
					{state: 'done'},
					{state: 'done'},
					{state: 'failed', problem: {code: 'action-failed'}},
					{state: 'blocked', why: wording('shop/api'), outcome: null},
				],
			},
		});
		broken.delete('api');
		const left = await previewPlan(['rollback', ...shop], {backend});
		expect(left).toMatchObject({
			confirm: wording(),
			releases: [{skip: expect.any(String) as string, plan: null}, {}, {}, {skip: null}, {skip: null}],
		});
		const again = await cli(['rollback', ...shop, '--confirm', left.confirm, '--digest', left.digest], {backend});
		expect(again.code).toBe(0);
		expect(getLatestStatus(backend, 'api')).toBe('5 deployed');
		expect(getLatestStatus(backend, 'web')).toBe('4 deployed');
		const nothing = await cli(
			['rollback', ...shop.map(name => `${name}@2`), '--confirm', confirmation, '--digest', digest],
			{backend},
		);
		expect(nothing).toMatchObject({code: 0, stdout: wording()});
	});

	it('exits 7 for a stale digest and 2 for a wrong confirmation', async () => {
		const backend = createGroupFixture();
		const {digest} = await previewPlan(['rollback', ...shop], {backend});
		expect(
			await cli(['rollback', ...shop, '--confirm', confirmation, '--digest', '0123456789abcdef'], {backend}),
		).toMatchObject({code: 7});
		expect(
			await cli(['rollback', ...shop.slice(1), '--confirm', confirmation, '--digest', digest], {backend}),
		).toMatchObject({code: 7});
		expect(
			await cli(['rollback', ...shop, '--confirm', '5 releases', '--digest', digest], {backend}),
		).toMatchObject({code: 2});
		expect(getLatestRevisions(backend)).toEqual(untouched);
	});

	it('requires --confirm-context in a production context', async () => {
		const backend = createGroupFixture();
		const session = {
			cluster: {
				...backend.session.cluster!,
				identity: async () =>
					ok({context: 'prod-eu', server: 'https://127.0.0.1:6443', namespace: 'shop', uid: 'cluster-uid'}),
			},
		};
		const {digest} = await previewPlan(['rollback', ...shop], {backend, session});
		const confirmed = ['rollback', ...shop, '--confirm', confirmation, '--digest', digest];
		const without = await cli(confirmed, {backend, session});
		expect(without).toMatchObject({
			code: 2,
			stderr: expect.stringContaining('--confirm-context prod-eu') as string,
		});
		expect(await cli([...confirmed, '--confirm-context', 'prod-us'], {backend, session})).toMatchObject({code: 2});
		expect(getLatestRevisions(backend)).toEqual(untouched);
		const right = await cli([...confirmed, '--confirm-context', 'prod-eu'], {backend, session});
		expect(right.stderr).not.toContain('--confirm-context');
	});

	it('passes --keep-history to every uninstall', async () => {
		const {releases} = await previewPlan(['uninstall', 'web', 'jobs', '--keep-history']);
		const commands = releases.map(({plan}) => JSON.stringify((plan as {steps: unknown}).steps));
		expect(commands.every(text => text.includes('--keep-history'))).toBe(true);
	});

	it('refuses to run a blocked plan', async () => {
		const line = ['rollback', 'web', 'api@3', 'db'];
		const {digest, confirm} = await previewPlan(line);
		const {code, stderr} = await cli([...line, '--confirm', confirm, '--digest', digest]);
		expect(code).toBe(3);
		expect(stderr).toEqual(wording('shop/api:target-not-completed'));
		expect(stderr).toContain('--acknowledge shop/api:target-not-completed');
	});

	it('stops after the current release when interrupted', async () => {
		const {backend, key} = interruptAt('db');
		const {digest} = await previewPlan(['rollback', ...shop], {backend});
		const {code, stderr} = await cli(['rollback', ...shop, '--confirm', confirmation, '--digest', digest], {
			backend,
			key,
		});
		expect(code).toBe(130);
		expect(stderr).toEqual(wording());
		expect(getLatestStatus(backend, 'db')).toBe('4 deployed');
		expect(getLatestStatus(backend, 'jobs')).toBe('3 failed');
	});

	it.each([
		[[], wording()],
		[['unlock', 'web'], wording()],
		[['rollback'], wording()],
		[['uninstall'], wording()],
		[['rollback', 'web@0'], wording()],
		[['rollback', 'a/b/c'], wording('a/b/c')],
		[['rollback', 'web', '-n', 'shop', 'pay/web'], wording('pay/web', '--namespace')],
		[['uninstall', 'web@2'], wording()],
		[['uninstall', 'web', '--history-max=3'], wording('--history-max')],
		[['rollback', 'web', '--keep-history'], wording('--keep-history')],
		[['rollback', 'web', '--acknowledge', 'conflict'], wording()],
		[['rollback', 'web', '--acknowledge', 'web:conflict'], wording()],
		[['rollback', 'web', 'shop/web', '--dry-run'], wording('shop/web')],
		[['rollback', 'web', '--dry-run', '--acknowledge', 'db:same-manifest'], wording('--acknowledge', 'shop/db')],
	])('rejects %j with a usage error', async (line, message) => {
		const {code, stdout, stderr} = await cli(line);
		expect(stderr).toEqual(message);
		expect(code).toBe(2);
		expect(stdout).toBe('');
	});

	it('exits 4 for an unknown release', async () => {
		expect(await cli(['rollback', 'web', 'wep', '--dry-run'])).toMatchObject({code: 4, stderr: wording('wep')});
	});
});

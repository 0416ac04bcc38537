import {describe, expect, it} from 'vitest';
import {ok} from '../../../source/shared/result.ts';
import {configMaps} from '../../actions/plan/release.ts';
import {createActionFixture, type ActionFixture} from '../../actions/rollback/setup.ts';
import {confirmUnlock, createUnlockFixture, stuckRevisions, unwrapResult} from '../../actions/writes/setup.ts';
import {cli} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

const {signal} = new AbortController();

const json = async (line: readonly string[], backend: ActionFixture): Promise<Readonly<Record<string, unknown>>> => {
	const {stdout} = await cli([...line, '-o', 'json'], backend);
	return JSON.parse(stdout) as Record<string, unknown>;
};

/** Creates a backend in which an authenticated user has marked a pending revision failed. */
const createUnlockedBackend = async (): Promise<ActionFixture> => {
	const backend = createUnlockFixture('failed');
	const session = {
		...backend.session,
		clientDead: 'the runner was | evicted',
		cluster: {...backend.session.cluster!, whoAmI: async () => ok('oidc:jo@example.test')},
	};
	const unlock = await confirmUnlock(session, 'failed');
	unwrapResult(await unlock.run(session));
	return {...backend, session};
};

describe('report', () => {
	it('prints findings, actions, history and remaining work as Markdown', async () => {
		const {code, stdout, stderr} = await cli(['report', 'shop/web'], await createUnlockedBackend());
		expect({code, stderr}).toEqual({code: 0, stderr: ''});
		const headings = stdout.split('\n').filter(line => line.startsWith('#'));
		expect(headings).toEqual(wording('# shop/web is blocked', '### Unlock'));
		expect(stdout).toContain('oidc:jo@example.test');
		expect(stdout).toContain(String.raw`the runner was \| evicted.`);
		expect(stdout).toContain('| 3 | pending-upgrade | Preparing upgrade |');
		expect(stdout).toContain('| 3 | failed | Marked failed by helm-triage, was pending-upgrade |');
		expect(stdout.split('\n')).toContainEqual(wording('recommended', 'revision 2'));
		expect(stdout).toMatch(/- write Secret\/shop\/sh\.helm\.release\.v1\.web\.v3: done/v);
	});

	it('prints the documented JSON', async () => {
		const report = await json(['report', 'shop/web'], await createUnlockedBackend());
		expect(Object.keys(report)).toEqual([
			'format',
			'release',
			'cluster',
			'acts',
			'olderActs',
			'now',
			'after',
			'left',
			'state',
			'summary',
			'timeline',
			'evidence',
			'earlierEvidence',
			'comparison',
		]);
		const [entry] = report['acts'] as ReadonlyArray<Readonly<Record<string, unknown>>>;
		expect(Object.keys(entry!)).toEqual([
			'began',
			'ended',
			'person',
			'action',
			'about',
			'clientDead',
			'digest',
			'result',
			'why',
			'details',
			'backup',
			'commands',
			'steps',
			'seen',
			'before',
			'recheck',
		]);
		expect(report).toMatchObject({
			format: 'helm-triage/report/v1',
			acts: [{person: 'oidc:jo@example.test', action: 'unlock', seen: {target: {revision: 2, passedOver: []}}}],
			after: [{revision: 3, status: 'failed'}, {}, {}],
		});
	});

	it('reports that no actions were run', async () => {
		const {stdout} = await cli(['report', 'shop/web'], createUnlockFixture('failed'));
		expect(stdout).toEqual(wording('revision 2'));
	});

	it('escapes Markdown in descriptions and redacts Secret values', async () => {
		const secret =
			'apiVersion: v1\nkind: Secret\nmetadata:\n  name: web\nstringData:\n  password: hunter2-hunter2\n';
		const backend = createActionFixture([
			{...stuckRevisions[1]!, manifest: `${configMaps('web')}\n---\n${secret}`},
			{
				...stuckRevisions[2]!,
				status: 'failed',
				manifest: secret,
				description: 'Upgrade "web" failed: <img src=x> | ## *no* hunter2-hunter2',
			},
		]);
		const {stdout} = await cli(['report', 'shop/web'], backend);
		expect(stdout).not.toContain('hunter2-hunter2');
		expect(stdout).toContain(String.raw`\<img src=x\> \| \#\# \*no\*`);
	});

	it('exits 2 without a release name and 4 for an unknown release', async () => {
		expect(await cli(['report'], createUnlockFixture('failed'))).toMatchObject({code: 2});
		expect(await cli(['report', 'shop/other'], createUnlockFixture('failed'))).toMatchObject({code: 4});
	});
});

describe('history', () => {
	it('lists helm-triage actions below the revisions', async () => {
		const backend = await createUnlockedBackend();
		await backend.session.clock.sleep(60_000, signal);
		const {stdout} = await cli(['history', 'shop/web'], backend);
		const below = stdout.split('\n\n').at(-1)!;
		expect(below).toMatch(
			/^RUN BY HELM-TRIAGE +USER +ACTION +RESULT +BACKUP *\n2026-11-02T\S+Z +oidc:jo@example\.test +unlock +completed +20261102T\S+-shop-web *\n$/v,
		);
	});

	it('includes journal entries in JSON', async () => {
		const {journal} = await json(['history', 'shop/web'], await createUnlockedBackend());
		expect(
			(journal as ReadonlyArray<Readonly<Record<string, unknown>>>).map(({action, step, result}) => [
				action,
				step,
				result,
			]),
		).toEqual([
			['client-dead', null, 'declared'],
			['unlock', null, 'started'],
			['unlock', 'backup', 'done'],
			['unlock', 'write Secret/shop/sh.helm.release.v1.web.v3', 'started'],
			['unlock', 'write Secret/shop/sh.helm.release.v1.web.v3', 'done'],
			['unlock', null, 'succeeded'],
		]);
	});

	it('omits an empty journal and warns about an unreadable one', async () => {
		const backend = createUnlockFixture('failed');
		const plain = await cli(['history', 'shop/web'], backend);
		expect(plain.stdout).not.toContain('HELM-TRIAGE');
		const files = {
			...backend.session.files,
			readJournal: async () => ({
				ok: false as const,
				problem: {
					code: 'input-unreadable' as const,
					message: 'Cannot read journal.jsonl: it is a folder.',
					hint: null,
				},
			}),
		};
		const {code, stdout, stderr} = await cli(['history', 'shop/web'], {
			...backend,
			session: {...backend.session, files},
		});
		expect({code, stderr}).toEqual({code: 0, stderr: wording('journal.jsonl')});
		expect(stdout).toBe(plain.stdout);
	});
});

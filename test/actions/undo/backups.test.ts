import {describe, expect, it} from 'vitest';
import {listLocalBackups} from '../../../source/actions/undo/backups.ts';
import type {JournalEntry} from '../../../source/audit/journal-format.ts';
import {createMemoryFileSystem} from '../../../source/offline/memory/backend.ts';
import {backupPlanFileName} from '../../../source/session/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';

const location: Session['location'] = {
	context: 'kind',
	server: 'https://127.0.0.1:6443',
	namespace: 'shop',
	allNamespaces: false,
	mark: null,
	helmFlags: [],
};

const buildPlanFile = (
	name: string,
	changes: Readonly<Record<string, unknown>> = {},
): {readonly name: string; readonly content: string} => ({
	name: backupPlanFileName,
	content: JSON.stringify({
		action: 'unlock',
		digest: 'd',
		release: {namespace: 'shop', name, driver: 'secret'},
		cluster: {context: 'kind', server: location.server, uid: null},
		writes: [],
		...changes,
	}),
});

const entry = (overrides: Partial<JournalEntry>): JournalEntry => ({
	time: '2026-11-02T03:00:00.000Z',
	context: 'kind',
	server: location.server,
	person: null,
	release: 'shop/web',
	action: 'unlock',
	digest: 'd',
	step: null,
	result: 'started',
	reason: null,
	...overrides,
});

const createStateFiles = async () => {
	const files = createMemoryFileSystem();
	await files.backup('20261102T030000-000-shop-web', [buildPlanFile('web')]);
	await files.backup('20261102T030100-000-shop-api', [buildPlanFile('api')]);
	await files.backup('20261102T030200-000-shop-web', [
		buildPlanFile('web', {cluster: {context: 'other', server: 'https://10.0.0.1', uid: null}}),
	]);
	await files.backup('20261102T030300-000-other-web', [
		buildPlanFile('web', {release: {namespace: 'other', name: 'web', driver: 'secret'}}),
	]);
	await files.backup('20261102T030400-000-shop-web', [{name: backupPlanFileName, content: 'no JSON'}]);
	await files.journal(entry({}));
	await files.journal(entry({step: 'backup', result: 'done', reason: '/state/backups/20261102T030000-000-shop-web'}));
	await files.journal(entry({result: 'succeeded'}));
	return files;
};

const listBackupIds = async (
	session: Pick<Session, 'files' | 'location'>,
	release: {readonly namespace: string | null; readonly name: string} | null,
): Promise<readonly string[]> => {
	const read = await listLocalBackups(session, release);
	return read.ok
		? read.value.map(({id, act}) => `${id}${act === null ? '' : ` ${act.result ?? 'no end'}`}`)
		: [read.problem.code];
};

describe('listLocalBackups', () => {
	it('lists the backups of one release with their journal results, including unreadable backups', async () => {
		const expected = ['20261102T030400-000-shop-web', '20261102T030000-000-shop-web succeeded'];
		expect(
			await listBackupIds({files: await createStateFiles(), location}, {namespace: 'shop', name: 'web'}),
		).toEqual(expected);
		expect(
			await listBackupIds({files: await createStateFiles(), location}, {namespace: null, name: 'web'}),
		).toEqual(expected);
	});

	it('lists all backups of this cluster when no release is given', async () => {
		expect(await listBackupIds({files: await createStateFiles(), location}, null)).toEqual([
			'20261102T030400-000-shop-web',
			'20261102T030300-000-other-web',
			'20261102T030100-000-shop-api',
			'20261102T030000-000-shop-web succeeded',
		]);
	});

	it('tolerates an unreadable journal but reports an unreadable backup directory', async () => {
		const files = await createStateFiles();
		const broken = {...files, readJournal: async () => fail('input-unreadable', 'The journal is a directory.')};
		expect(await listBackupIds({files: broken, location}, {namespace: 'shop', name: 'web'})).toEqual([
			'20261102T030400-000-shop-web',
			'20261102T030000-000-shop-web',
		]);
		expect(
			await listBackupIds(
				{
					files: {...files, listBackups: async () => fail('input-unreadable', 'The folder is a file.')},
					location,
				},
				null,
			),
		).toEqual(['input-unreadable']);
	});
});

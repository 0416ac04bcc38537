import {chmod, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {JournalEntry} from '../../source/audit/journal-format.ts';
import {getStateDirectory} from '../../source/shared/directories.ts';
import {createFileSystem} from '../../source/startup/local.ts';
import {getFileMode} from '../support/file-mode.ts';
import {wording} from '../support/wording.ts';

let home: string;
beforeEach(async () => {
	home = await mkdtemp(path.join(os.tmpdir(), 'state-'));
});

afterEach(async () => {
	await rm(home, {recursive: true, force: true});
});

const writer = {host: os.hostname(), pid: process.pid};
const stored = (written: JournalEntry) => ({format: 'helm-triage/journal/v1', ...written, ...writer});

const entry: JournalEntry = {
	time: '2026-11-02T03:14:09Z',
	context: 'prod-eu',
	server: 'https://prod-eu.example:6443',
	person: 'kim',
	release: 'payments/api',
	action: 'rollback',
	digest: '8f31c2a0b4d95e17',
	step: 'run',
	result: 'started',
	reason: null,
};

const readLines = async (file: string): Promise<string[]> => {
	const text = await readFile(file, 'utf8');
	return text.split('\n');
};

const listDirectory = async (folder: string): Promise<string[]> => {
	const names = await readdir(folder);
	return names.toSorted();
};

describe('the state directory', () => {
	it('follows XDG_STATE_HOME when it is absolute', () => {
		expect(getStateDirectory({XDG_STATE_HOME: '/var/state', HOME: '/home/kim'})).toBe('/var/state/helm-triage');
	});

	it.each([undefined, '', 'state', './state'])(
		'defaults to ~/.local/state when XDG_STATE_HOME is %j',
		XDG_STATE_HOME => {
			expect(getStateDirectory({XDG_STATE_HOME, HOME: '/home/kim'})).toBe('/home/kim/.local/state/helm-triage');
		},
	);

	it('creates no directory until the first write', async () => {
		createFileSystem({HOME: home});
		expect(await readdir(home)).toEqual([]);
	});
});

describe('the journal', () => {
	it('appends one line per entry to a file with mode 0600', async () => {
		const files = createFileSystem({HOME: home});
		expect(await files.journal(entry)).toEqual({ok: true, value: null});
		expect(await files.journal({...entry, result: 'ended'})).toEqual({ok: true, value: null});
		const file = path.join(getStateDirectory({HOME: home}), 'journal.jsonl');
		const lines = await readLines(file);
		expect(lines.slice(0, 2).map(line => JSON.parse(line) as unknown)).toEqual([
			stored(entry),
			stored({...entry, result: 'ended'}),
		]);
		expect(lines.slice(2)).toEqual(['']);
		expect(getFileMode(file)).toBe('600');
		expect(getFileMode(path.dirname(file))).toBe('700');
	});

	it('defaults to the operating system username', async () => {
		const files = createFileSystem({HOME: home});
		await files.journal({...entry, person: null});
		const text = await readFile(path.join(getStateDirectory({HOME: home}), 'journal.jsonl'), 'utf8');
		expect((JSON.parse(text) as JournalEntry).person).toBe(os.userInfo().username);
	});

	it('starts a new line after one truncated by a crash', async () => {
		const files = createFileSystem({HOME: home});
		const folder = getStateDirectory({HOME: home});
		await mkdir(folder, {recursive: true});
		await writeFile(path.join(folder, 'journal.jsonl'), '{"time":"2026-', {mode: 0o644});
		await files.journal(entry);
		const lines = await readLines(path.join(folder, 'journal.jsonl'));
		expect(lines).toEqual(['{"time":"2026-', JSON.stringify(stored(entry)), '']);
		expect(getFileMode(path.join(folder, 'journal.jsonl'))).toBe('600');
	});
});

describe('a backup', () => {
	it('writes each file byte for byte to a new private directory', async () => {
		const files = createFileSystem({HOME: home});
		const content = '{"kind":"Secret","data":{"release":"SDRz"}}\u{FEFF}ä\n';
		const written = await files.backup('20261102T031409Z-payments-api', [
			{name: 'sh.helm.release.v1.api.v14.json', content},
			{name: 'sh.helm.release.v1.api.v13.json', content: ''},
		]);
		const folder = path.join(getStateDirectory({HOME: home}), 'backups', '20261102T031409Z-payments-api');
		expect(written).toEqual({ok: true, value: folder});
		expect(await readFile(path.join(folder, 'sh.helm.release.v1.api.v14.json'), 'utf8')).toBe(content);
		expect(getFileMode(path.join(folder, 'sh.helm.release.v1.api.v14.json'))).toBe('600');
		expect(getFileMode(folder)).toBe('700');
		expect(await listDirectory(folder)).toEqual([
			'sh.helm.release.v1.api.v13.json',
			'sh.helm.release.v1.api.v14.json',
		]);
	});

	it('does not overwrite an existing backup', async () => {
		const files = createFileSystem({HOME: home});
		const first = await files.backup('one', [{name: 'a.json', content: 'first'}]);
		const second = await files.backup('one', [{name: 'a.json', content: 'second'}]);
		expect(second).toMatchObject({ok: false, problem: {code: 'state-unwritable', message: wording()}});
		expect(await readFile(path.join(first.ok ? first.value : '', 'a.json'), 'utf8')).toBe('first');
	});

	it('removes a partial backup after a failure', async () => {
		const files = createFileSystem({HOME: home});
		const twice = await files.backup('one', [
			{name: 'a.json', content: 'a'},
			{name: 'a.json', content: 'b'},
		]);
		expect(twice).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		const backups = path.join(getStateDirectory({HOME: home}), 'backups');
		expect(await listDirectory(backups)).toEqual([]);
	});

	it.each([
		'',
		'.',
		'..',
		'../other',
		'a/b',
		'objects/',
		'objects/..',
		'objects/a/b',
		'/objects/a',
		String.raw`a\b`,
		'a\0b',
	])('rejects the unsafe name %j', async name => {
		const files = createFileSystem({HOME: home});
		expect(await files.backup('one', [{name, content: ''}])).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable'},
		});
		expect(await files.backup(name, [])).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(await readdir(home)).toEqual([]);
	});
});

describe('resources in a backup', () => {
	it('stores resources in a private subdirectory and reads them back', async () => {
		const files = createFileSystem({HOME: home});
		const saved = await files.backup('one', [
			{name: 'objects/Deployment.apps%shop%web.json', content: '{}'},
			{name: 'a.json', content: 'a'},
		]);
		expect(saved).toMatchObject({ok: true});
		const folder = path.join(getStateDirectory({HOME: home}), 'backups', 'one');
		expect(await listDirectory(folder)).toEqual(['a.json', 'objects']);
		expect(getFileMode(path.join(folder, 'objects'))).toBe('700');
		expect(getFileMode(path.join(folder, 'objects', 'Deployment.apps%shop%web.json'))).toBe('600');
		expect(await files.readBackup('one')).toEqual({
			ok: true,
			value: [
				{name: 'a.json', content: 'a'},
				{name: 'objects/Deployment.apps%shop%web.json', content: '{}'},
			],
		});
	});
});

describe('reading stored state', () => {
	it('lists backups newest first and reads their files in name order', async () => {
		const files = createFileSystem({HOME: home});
		await files.backup('20261102T031409-000-payments-api', [
			{name: 'b.json', content: 'ä\n'},
			{name: '_plan.json', content: '{}'},
		]);
		await files.backup('20261103T031409-000-payments-api', [{name: 'a.json', content: ''}]);
		expect(await files.listBackups()).toEqual({
			ok: true,
			value: ['20261103T031409-000-payments-api', '20261102T031409-000-payments-api'],
		});
		expect(await files.readBackup('20261102T031409-000-payments-api')).toEqual({
			ok: true,
			value: [
				{name: '_plan.json', content: '{}'},
				{name: 'b.json', content: 'ä\n'},
			],
		});
	});

	it('returns empty results without creating the state directory', async () => {
		const files = createFileSystem({HOME: home});
		expect(await files.listBackups()).toEqual({ok: true, value: []});
		expect(await files.readJournal()).toEqual({ok: true, value: {entries: [], unreadable: 0}});
		expect(await listDirectory(home)).toEqual([]);
	});

	it.each(['nobody', '..', '../../etc', ''])('returns not-found for backup ID %j', async id => {
		const files = createFileSystem({HOME: home});
		await files.backup('one', []);
		expect(await files.readBackup(id)).toMatchObject({ok: false, problem: {code: 'not-found'}});
	});

	it('reads the journal and counts malformed lines', async () => {
		const files = createFileSystem({HOME: home});
		await files.journal(entry);
		await writeFile(
			path.join(getStateDirectory({HOME: home}), 'journal.jsonl'),
			'{"time":"2026-\n{"a":1}\n[]\n\n',
			{flag: 'a'},
		);
		await files.journal({...entry, action: 'undo'});
		expect(await files.readJournal()).toEqual({
			ok: true,
			value: {
				entries: [
					{...entry, ...writer},
					{...entry, ...writer, action: 'undo'},
				],
				unreadable: 3,
			},
		});
	});

	it('reports why the journal cannot be read', async () => {
		const files = createFileSystem({HOME: home});
		await mkdir(path.join(getStateDirectory({HOME: home}), 'journal.jsonl'), {recursive: true});
		expect(await files.readJournal()).toMatchObject({
			ok: false,
			problem: {code: 'input-unreadable', message: wording()},
		});
	});
});

describe('an unwritable state directory', () => {
	it('reports a path component that is not a directory', async () => {
		await writeFile(path.join(home, 'file'), '');
		const files = createFileSystem({XDG_STATE_HOME: path.join(home, 'file')});
		const problem = {
			code: 'state-unwritable',
			message: `Cannot write ${path.join(home, 'file', 'helm-triage')}: part of the path is not a directory.`,
			hint: expect.stringContaining('XDG_STATE_HOME') as string,
		};
		expect(await files.journal(entry)).toEqual({ok: false, problem});
		expect(await files.backup('one', [])).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
	});

	// Directory permissions do not apply to root.
	it.skipIf(process.getuid?.() === 0)('reports a read-only home directory', async () => {
		await chmod(home, 0o500);
		expect(await createFileSystem({HOME: home}).journal(entry)).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable', message: expect.stringContaining('permission denied') as string},
		});
		await chmod(home, 0o700);
	});

	it.skipIf(process.platform !== 'linux')('reports a full disk', async () => {
		const folder = getStateDirectory({HOME: home});
		await mkdir(folder, {recursive: true});
		await symlink('/dev/full', path.join(folder, 'journal.jsonl'));
		expect(await createFileSystem({HOME: home}).journal(entry)).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable', message: wording()},
		});
	});
});

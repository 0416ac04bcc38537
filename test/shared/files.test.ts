import {chmod, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {saveFile} from '../../source/shared/files.ts';
import {getFileMode} from '../support/file-mode.ts';
import {wording} from '../support/wording.ts';

let folder: string;
beforeEach(async () => {
	folder = await mkdtemp(path.join(os.tmpdir(), 'save-'));
});

afterEach(async () => {
	await rm(folder, {recursive: true, force: true});
});

describe('saveFile', () => {
	it('creates a file with mode 0600', async () => {
		const file = path.join(folder, 'values.yaml');
		expect(await saveFile(file, 'a: é\n', false)).toEqual({ok: true, value: file});
		expect(await readFile(file, 'utf8')).toBe('a: é\n');
		expect(getFileMode(file)).toBe('600');
		expect(await readdir(folder)).toEqual(['values.yaml']);
	});

	it('does not overwrite a file or symlink by default', async () => {
		const file = path.join(folder, 'values.yaml');
		await writeFile(file, 'mine');
		expect(await saveFile(file, 'a: 1\n', false)).toMatchObject({
			ok: false,
			problem: {code: 'usage', message: wording(file)},
		});
		await symlink(path.join(folder, 'nowhere'), path.join(folder, 'link'));
		expect(await saveFile(path.join(folder, 'link'), 'a: 1\n', false)).toMatchObject({
			ok: false,
			problem: {code: 'usage'},
		});
		expect(await readFile(file, 'utf8')).toBe('mine');
		expect(await readdir(folder)).toEqual(['link', 'values.yaml']);
	});

	it('replaces a file or symlink on request and resets the mode to 0600', async () => {
		const file = path.join(folder, 'values.yaml');
		await writeFile(file, 'mine');
		await chmod(file, 0o644);
		await symlink(file, path.join(folder, 'link'));
		expect(await saveFile(path.join(folder, 'link'), 'a: 1\n', true)).toMatchObject({ok: true});
		expect(await readFile(file, 'utf8')).toBe('mine');
		expect(await saveFile(file, 'a: 2\n', true)).toMatchObject({ok: true});
		expect(await readFile(file, 'utf8')).toBe('a: 2\n');
		expect(getFileMode(file)).toBe('600');
		expect(getFileMode(path.join(folder, 'link'))).toBe('600');
		expect(await readdir(folder)).toEqual(['link', 'values.yaml']);
	});

	it('explains a failure and leaves no temporary file', async () => {
		await mkdir(path.join(folder, 'sub'));
		expect(await saveFile(path.join(folder, 'sub'), 'a', true)).toMatchObject({
			ok: false,
			problem: {code: 'usage', message: wording()},
		});
		expect(await saveFile(path.join(folder, 'none', 'values.yaml'), 'a', false)).toMatchObject({
			ok: false,
			problem: {code: 'usage', message: wording()},
		});
		expect(await saveFile(path.join(folder, 'none', 'values.yaml'), 'a', true)).toMatchObject({
			ok: false,
			problem: {code: 'usage'},
		});
		expect(await readdir(folder)).toEqual(['sub']);
	});
});

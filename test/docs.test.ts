import {execFileSync} from 'node:child_process';
import {existsSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {describe, expect, inject, it} from 'vitest';

const root = path.join(import.meta.dirname, '..');
const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const manualPages = globSync('*/*.md', {cwd: path.join(root, 'docs')});
const pages = ['readme.md', 'security.md', 'docs/readme.md', ...manualPages.map(page => `docs/${page}`)];

describe('documentation', () => {
	it('has up-to-date generated tables and examples', () => {
		expect(() =>
			execFileSync(process.execPath, ['scripts/docs.ts', '--check', '--cli', inject('bundle').cli], {
				cwd: root,
				stdio: 'pipe',
			}),
		).not.toThrow();
	});

	it('has up-to-date screenshots', () => {
		const folder = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-pictures-'));
		try {
			execFileSync(process.execPath, ['scripts/pictures.ts', folder], {cwd: root, stdio: 'pipe'});
			const drawn = readdirSync(folder);
			expect(drawn.length).toBeGreaterThan(2);
			for (const name of drawn) {
				expect(
					readFileSync(path.join(folder, name), 'utf8') ===
						readFileSync(path.join(root, 'media', name), 'utf8'),
					`media/${name} is out of date: run npm run pictures`,
				).toBe(true);
			}
		} finally {
			rmSync(folder, {recursive: true});
		}
	});

	it.each(pages)('%s links only to files that exist', page => {
		const links = Array.from(read(page).matchAll(/\]\((?!http)([^\)#]+)/gv), ([, target]) => target!);
		expect(links.filter(target => !existsSync(path.join(root, path.dirname(page), target)))).toEqual([]);
	});

	it.each(pages)('%s links only to headings that exist', page => {
		const listAnchors = (file: string) =>
			Array.from(read(file).matchAll(/^#+ (.+)/gmv), ([, title]) =>
				title!
					.toLowerCase()
					.replaceAll(/[^\w \-]/gv, '')
					.replaceAll(' ', '-'),
			);
		const broken = [...read(page).matchAll(/\]\((?!http)([^\)#]*)#([^\)]+)/gv)].filter(
			([, file, anchor]) => !listAnchors(file ? path.join(path.dirname(page), file) : page).includes(anchor!),
		);
		expect(broken.map(([link]) => link)).toEqual([]);
	});

	it('lists every page in the manual', () => {
		expect(manualPages.filter(page => !read('docs/readme.md').includes(`(${page})`))).toEqual([]);
	});

	it('names only npm scripts that exist', () => {
		const {scripts} = JSON.parse(read('package.json')) as {scripts: Record<string, string>};
		const named = pages.flatMap(page =>
			Array.from(read(page).matchAll(/npm run ([a-z][:a-z\-]+)/gv), ([, name]) => name!),
		);
		expect(named.filter(name => !Object.hasOwn(scripts, name))).toEqual([]);
		expect(named).toContain('demo');
	});
});

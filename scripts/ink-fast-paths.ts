/* eslint-disable require-unicode-regexp -- esbuild compiles filters as Go regular expressions, which have no `v` flag */
import {readFile} from 'node:fs/promises';
import path from 'node:path';
import type {Plugin} from 'esbuild';
import {replaceRequired} from './patches.ts';

const fastPaths = JSON.stringify(path.join(import.meta.dirname, '../source/tui/runtime/ink-fast-paths.ts'));

/** An esbuild plugin that lets Ink skip its cell-by-cell work for plain rows of text. */
export const inkFastPaths: Plugin = {
	name: 'ink-fast-paths',
	setup({onResolve, onLoad}) {
		onLoad({filter: /[\\/]ink[\\/]build[\\/]output\.js$/}, async ({path: file}) => ({
			contents: `import {joinRows} from ${fastPaths};
				${replaceRequired(
					await readFile(file, 'utf8'),
					'    get() {',
					'get() { return joinRows(this) ?? this.composeCells(); } composeCells() {',
				)}`,
		}));

		onLoad({filter: /[\\/]ink[\\/]build[\\/]sanitize-ansi\.js$/}, async ({path: file}) => {
			const source = await readFile(file, 'utf8');
			return {
				contents: `${replaceRequired(source, 'export default sanitizeAnsi;', '')}
					import {hasOnlyColors} from ${fastPaths};
					export default text => hasOnlyColors(text) ? text : sanitizeAnsi(text);`,
			};
		});

		// Redraws a changed line whole. Finding the part that changed costs more than the bytes that it saves.
		onLoad({filter: /[\\/]ink[\\/]build[\\/]line-update\.js$/}, () => ({
			contents: `import escapes from 'ansi-escapes';
				export default (previous, next) => escapes.cursorTo(0) + escapes.eraseEndLine + next;`,
		}));

		onResolve({filter: /^string-width$/}, ({path: name, importer}) =>
			/node_modules[\\/](?:ink|widest-line|cli-truncate|slice-ansi)[\\/]/.test(importer)
				? {path: name, namespace: 'ink-width'}
				: undefined,
		);
		onLoad({filter: /./, namespace: 'ink-width'}, () => ({
			contents: `export {measureStyledText as default} from ${fastPaths};`,
			resolveDir: import.meta.dirname,
		}));
	},
};

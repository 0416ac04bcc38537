/* eslint-disable require-unicode-regexp -- esbuild compiles filters as Go regular expressions, which have no `v` flag */
import {readFile} from 'node:fs/promises';
import type {Plugin} from 'esbuild';
import {replaceRequired} from './patches.ts';

/**
 * An esbuild plugin that keeps expensive modules from being evaluated at start-up. It saves about 100 ms of CPU time, a
 * quarter of a short command. Dependencies import these modules too, so it cannot be done in our source alone.
 */
export const lazyImports: Plugin = {
	name: 'lazy-imports',
	setup({onResolve, onLoad}) {
		// Importing a built-in reads all of its lazy exports, which loads undici for `node:http`. `require` does not.
		onResolve({filter: /^(?:node:)?(?:http|tls|crypto|util)$/}, ({path, kind}) =>
			kind === 'import-statement' ? {path, namespace: 'required', sideEffects: false} : undefined,
		);
		onLoad({filter: /./, namespace: 'required'}, ({path}) => ({contents: `module.exports = require('${path}');`}));

		// meow builds tables of licence names for its `pkg` property, which we never read.
		onLoad({filter: /[\\/]meow[\\/]build[\\/]dependencies\.js$/}, async ({path}) => {
			const source = await readFile(path, 'utf8');
			return {
				contents: replaceRequired(
					source,
					'= requireNormalize();',
					'= (...args) => requireNormalize()(...args);',
				),
			};
		});

		// Each exports one function and is slow to load.
		onResolve({filter: /^(?:meow|string-width|wrap-ansi)$/}, ({path, importer, kind, resolveDir}) =>
			kind === 'import-statement' && !importer.includes('node_modules')
				? {path, namespace: 'on-first-call', sideEffects: false, pluginData: resolveDir}
				: undefined,
		);
		onLoad({filter: /./, namespace: 'on-first-call'}, ({path, pluginData}) => ({
			contents: `let loaded; export default (...args) => (loaded ??= require('${path}').default)(...args);`,
			resolveDir: pluginData as string,
		}));
	},
};

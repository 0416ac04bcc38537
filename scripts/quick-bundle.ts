/* eslint-disable require-unicode-regexp -- esbuild compiles filters as Go regular expressions, which have no `v` flag */
/** In the split build, `list` loads about 90 chunks and `triage` 150. Node starts faster from one file. */
import path from 'node:path';
import type {BuildOptions, Plugin} from 'esbuild';
import {quickCommandFiles} from '../source/cli/quick-commands.ts';
import {bundleOptions} from './bundle-options.ts';
import {requireEveryHook} from './patches.ts';

/** Makes the split build load the single files. */
export const linkQuickBundle: Plugin = {
	name: 'link-quick-bundle',
	setup({onLoad}) {
		onLoad({filter: /[\\/](?:quick|triage)-main\.ts$/}, ({path: file}) => ({
			contents: `import {loadBundle} from './load-bundle.ts';
				export const {main} = loadBundle(new URL('${path.parse(file).name}.cjs', import.meta.url), process.env);`,
		}));
	},
};

/** Leaves out the lazy imports of `cli/` that a command line starting with one of these commands never reaches. */
const omitOtherCommands = (files: readonly string[]): Plugin => ({
	name: 'omit-other-commands',
	setup({onResolve}) {
		onResolve({filter: /^\.\/(?:commands\/|registry\.|target\.)|\/tui\//}, ({path: file, kind, resolveDir}) => {
			const isQuick = files.includes(path.parse(file).name);
			return kind === 'dynamic-import' && path.basename(resolveDir) === 'cli' && !isQuick
				? {external: true}
				: undefined;
		});

		// In one file, every imported built-in would load at once, including those of code that never runs.
		onResolve({filter: /^node:/}, ({path: name, kind}) =>
			kind === 'import-statement' ? {path: name, namespace: 'required', sideEffects: false} : undefined,
		);
	},
});

export const quickBundles = Object.entries({
	'quick-main': Object.values(quickCommandFiles),
	'triage-main': ['triage'],
}).map(
	([name, files]) =>
		({
			...bundleOptions,
			splitting: false,
			entryPoints: [`source/cli/${name}.ts`],
			outdir: 'distribution/chunks',
			// `vm.Script`, which gives access to the code cache, cannot run an ES module.
			format: 'cjs',
			outExtension: {'.js': '.cjs'},
			supported: {...bundleOptions.supported, 'dynamic-import': false},
			define: {...bundleOptions.define, 'import.meta': '$importMeta'},
			banner: {
				js: '"use strict";const $importMeta={url:require("node:url").pathToFileURL(__filename).href,dirname:__dirname};',
			},
			plugins: [requireEveryHook(omitOtherCommands(files)), ...bundleOptions.plugins],
			metafile: true,
		}) satisfies BuildOptions,
);

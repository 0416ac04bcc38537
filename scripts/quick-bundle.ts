/* eslint-disable require-unicode-regexp -- esbuild compiles filters as Go regular expressions, which have no `v` flag */
/** In the split build, `list` or `history` loads about 90 chunks. Node starts faster from one file. */
import path from 'node:path';
import type {BuildOptions, Plugin} from 'esbuild';
import {quickCommandFiles} from '../source/cli/quick-commands.ts';
import {bundleOptions} from './bundle-options.ts';
import {requireEveryHook} from './patches.ts';

/** Makes the split build load the single file. */
export const linkQuickBundle: Plugin = {
	name: 'link-quick-bundle',
	setup({onResolve}) {
		onResolve({filter: /\/quick-main\.ts$/}, () => ({path: './chunks/quick.js', external: true}));
	},
};

/** Leaves out the lazy imports of `cli/` that a command line starting with a quick command never reaches. */
const omitOtherCommands: Plugin = {
	name: 'omit-other-commands',
	setup({onResolve}) {
		onResolve({filter: /^\.\/(?:commands\/|registry\.|target\.)|\/tui\//}, ({path: file, kind, resolveDir}) => {
			const isQuick = Object.values(quickCommandFiles).includes(path.parse(file).name);
			return kind === 'dynamic-import' && path.basename(resolveDir) === 'cli' && !isQuick
				? {external: true}
				: undefined;
		});

		// In one file, every imported built-in would load at once, including those of code that never runs.
		onResolve({filter: /^node:/}, ({path: name, kind}) =>
			kind === 'import-statement' ? {path: name, namespace: 'required', sideEffects: false} : undefined,
		);
	},
};

export const quickBundleOptions = {
	...bundleOptions,
	splitting: false,
	entryPoints: ['source/cli/quick-main.ts'],
	outfile: 'distribution/chunks/quick.js',
	plugins: [requireEveryHook(omitOtherCommands), ...bundleOptions.plugins],
	metafile: true,
} satisfies BuildOptions;

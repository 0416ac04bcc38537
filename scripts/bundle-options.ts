import type {BuildOptions} from 'esbuild';
import {inkFastPaths} from './ink-fast-paths.ts';
import {lazyImports} from './lazy-imports.ts';
import {slimKubernetesClient} from './slim-kubernetes-client.ts';

/** The esbuild options shared by the build and the benchmarks. */
export const bundleOptions = {
	bundle: true,
	splitting: true,
	format: 'esm',
	platform: 'node',
	target: 'node20',
	// Dependencies use the `v` flag. Node 20 has it, but esbuild would turn each such literal into a `new RegExp` call.
	supported: {'regexp-set-notation': true},
	minify: true,
	// Node reads the maps only with `--enable-source-maps`.
	sourcemap: true,
	sourcesContent: false,
	jsx: 'automatic',
	external: ['react-devtools-core', 'pg-native'],
	legalComments: 'none',
	// React's development build doubles the cost of each frame.
	define: {'process.env.NODE_ENV': '"production"'},
	// Bundled CommonJS modules call `require`, which ES modules lack.
	banner: {
		js: 'import {createRequire as $createRequire} from "node:module";const require=$createRequire(import.meta.url);',
	},
	plugins: [inkFastPaths, slimKubernetesClient, lazyImports],
} satisfies BuildOptions;

/**
 * `npm run pictures [FOLDER]` renders the readme's screenshots by running the terminal UI on the demo. The default
 * folder is `media/`.
 */
import {execFileSync} from 'node:child_process';
import {rm} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {build} from 'esbuild';

// Node cannot run TSX, so the script is bundled first, without its dependencies.
const bundle = path.join('node_modules', '.cache', `pictures-${process.pid}.mjs`);
await build({
	entryPoints: [path.join(import.meta.dirname, 'pictures/draw.ts')],
	outfile: bundle,
	bundle: true,
	packages: 'external',
	format: 'esm',
	platform: 'node',
	jsx: 'automatic',
	logLevel: 'error',
	define: {
		'process.env.NODE_ENV': '"production"',
		'import.meta.url': JSON.stringify(new URL('../test/support/ui/drive.ts', import.meta.url).href),
	},
});
try {
	execFileSync(process.execPath, [bundle, process.argv[2] ?? 'media'], {
		stdio: 'inherit',
		env: {...process.env, FORCE_COLOR: '3', NO_COLOR: undefined},
	});
} finally {
	await rm(bundle);
}

/**
 * Measures the wall and CPU time from a key press to the end of the frame, with 10,000 releases in the list. `npm
 * run bench keys [RELEASES [COLUMNSxROWS…]]` changes that and the terminal sizes.
 */
import {execFileSync} from 'node:child_process';
import {rmSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {build} from 'esbuild';
import {bundleOptions} from '../scripts/bundle-options.ts';

const [releases = '10000', ...sizes] = process.argv.slice(2);

// Node cannot run TSX, so the UI is bundled first with the production options.
const folder = path.join('node_modules', '.cache', `keys-${process.pid}`);
await build({
	...bundleOptions,
	entryPoints: [path.join(import.meta.dirname, 'keys/press.ts')],
	outdir: folder,
	outExtension: {'.js': '.mjs'},
	logLevel: 'error',
	define: {
		...bundleOptions.define,
		'import.meta.url': JSON.stringify(new URL('../test/support/ui/drive.ts', import.meta.url).href),
	},
});
try {
	// Each size gets its own process, so that it does not pay for collecting the previous session.
	for (const size of sizes.length > 0 ? sizes : ['80x24', '160x50']) {
		execFileSync(
			process.execPath,
			[...process.execArgv, path.join(folder, 'press.mjs'), releases, ...size.split('x')],
			{stdio: 'inherit', env: {...process.env, FORCE_COLOR: '3', NODE_ENV: 'production', NO_COLOR: undefined}},
		);
	}
} finally {
	rmSync(folder, {recursive: true});
}

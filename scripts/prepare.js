/** Builds the program for `npm ci`, `npm pack` and git installs. Plain JavaScript, because it may run on Node 20. */
import {execSync} from 'node:child_process';
import {existsSync} from 'node:fs';
import process from 'node:process';

// Standard output belongs to npm: scripts read the name of the tarball from it.
const run = command => execSync(command, {stdio: ['ignore', process.stderr, process.stderr]});

if (existsSync('node_modules/esbuild')) {
	run('npm run --silent build --global=false --location=project --prefix=.');
} else {
	// A fresh clone and a global git install have no dev dependencies. Installing them runs this script again. The flags
	// override settings that the outer npm passes down in the environment.
	run('npm ci --include=dev --include=optional --global=false --location=project --prefix=. --dry-run=false');
}

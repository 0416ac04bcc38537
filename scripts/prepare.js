/** Builds the program for `npm ci`, `npm pack` and git installs. Plain JavaScript, because it may run on Node 20. */
import {execSync} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import process from 'node:process';

// Standard output belongs to npm: scripts read the name of the tarball from it. The flags override settings that the
// outer npm passes down in the environment.
const npm = command =>
	execSync(`npm ${command} --global=false --location=project --prefix=. --install-links=false`, {
		stdio: ['ignore', process.stderr, process.stderr],
	});

if (existsSync('node_modules/esbuild')) {
	// When npm 10 skips the Node builds of other platforms, it also removes the `node` command that they share.
	if (!existsSync('node_modules/.bin/node')) {
		const {optionalDependencies} = JSON.parse(readFileSync('scripts/runtime/package.json', 'utf8'));
		npm(`rebuild ${Object.keys(optionalDependencies).join(' ')}`);
	}

	npm('run --silent build');
} else {
	// A fresh clone and a global git install have no dev dependencies. Installing them runs this script again.
	npm('ci --include=dev --include=optional --dry-run=false');
}

#!/usr/bin/env node
/** Checks the Node version before importing anything that an older Node cannot parse. */
import module from 'node:module';
import process from 'node:process';

async function importMain(command: string) {
	if (command === 'triage' || command === 'status') {
		return import('./cli/triage-main.ts');
	}

	const {quickCommandFiles} = await import('./cli/quick-commands.ts');
	return Object.hasOwn(quickCommandFiles, command) ? import('./cli/quick-main.ts') : import('./cli/main.ts');
}

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

if (major < 20 || (major === 20 && minor < 18)) {
	process.stderr.write(
		`helm-triage needs Node 20.18 or newer; this is Node ${process.versions.node}. Install a newer Node and start it again.\n`,
	);
	process.exitCode = 2;
} else {
	// The newest built-in that we use, `tls.getCACertificates`, came with Node 22.15 and 23.10.
	if (major < 22 || (major < 24 && minor < 15)) {
		await import('./polyfills.ts');
	}

	// The cache holds only compiled code. Node's default location is shared between users, and Node 20 has no cache.
	if ('enableCompileCache' in module && process.env['HOME']?.startsWith('/') === true) {
		const {getXdgDirectory} = await import('./shared/directories.ts');
		module.enableCompileCache(getXdgDirectory(process.env, 'XDG_CACHE_HOME', '.cache'));
	}

	// Stack traces for bug reports then name source files and lines.
	if ((process.env['HELM_TRIAGE_DEBUG'] ?? '') !== '') {
		process.setSourceMapsEnabled(true);
	}

	const {main} = await importMain(process.argv[2] ?? '');
	process.exitCode = await main(process.argv.slice(2));
}

/** `npm run bench [NAME [ARGS…]]` runs the named benchmark with the given arguments, or all benchmarks in sequence. */
import {spawnSync} from 'node:child_process';
import {readdirSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';

const names = readdirSync(import.meta.dirname)
	.filter(name => name.endsWith('.ts') && name !== 'run.ts')
	.map(name => path.parse(name).name);
const [requestedName, ...benchmarkArguments] = process.argv.slice(2);
const selectedNames = requestedName === undefined ? names : names.filter(name => name === requestedName);
if (selectedNames.length === 0) {
	process.stderr.write(`Unknown benchmark "${requestedName ?? ''}". Choose from: ${names.join(', ')}.\n`);
	process.exitCode = 2;
}

for (const name of selectedNames) {
	process.stdout.write(`\n# ${name}\n`);
	const {status} = spawnSync(
		process.execPath,
		[path.join(import.meta.dirname, `${name}.ts`), ...benchmarkArguments],
		{stdio: 'inherit'},
	);
	if (status !== 0) {
		process.exitCode = 1;
	}
}

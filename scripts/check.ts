/**
 * `npm run check [COMMIT]` checks the changes since `main`, or since COMMIT, committed or not: all types, the format and
 * lint rules of the changed files, and the unit tests closest to them.
 */
import {existsSync} from 'node:fs';
import process from 'node:process';
import {execa} from 'execa';
import {findClosestTests} from './closest-tests.ts';

async function listChangedFiles(base: string): Promise<string[]> {
	const tracked = await execa('git', ['diff', '--name-only', '-z', base, '--']);
	const untracked = await execa('git', ['ls-files', '--others', '--exclude-standard', '-z']);
	return [tracked, untracked].flatMap(({stdout}) => stdout.split('\0')).filter(file => file !== '');
}

async function runStep(command: string, argv: readonly string[]): Promise<void> {
	const {failed, shortMessage} = await execa(command, argv, {stdio: 'inherit', preferLocal: true, reject: false});
	if (failed) {
		process.stderr.write(`${shortMessage}\n`);
		process.exitCode = 1;
	}
}

const base = process.argv[2] ?? 'main';
const commonCommit = await execa('git', ['merge-base', 'HEAD', base], {reject: false});
if (commonCommit.failed) {
	process.stderr.write(`Cannot compare with ${base}. Name a branch or commit: npm run check origin/main\n`);
	process.exitCode = 2;
} else {
	const changed = await listChangedFiles(commonCommit.stdout);
	const code = changed.filter(file => /^(?!fixtures\/).*\.(?:tsx?|js)$/v.test(file) && existsSync(file));
	await runStep('tsc', ['--noEmit']);
	if (code.length > 0) {
		await runStep('oxfmt', ['--check', ...code]);
		await runStep('oxlint', ['--type-aware', '--deny-warnings', ...code]);
	}

	const tests = findClosestTests(['test/architecture.test.ts', ...changed], existsSync);
	process.stdout.write(`Unit tests in: ${tests.join(' ')}\n`);
	await runStep('vitest', ['run', '--project=unit', ...tests]);
}

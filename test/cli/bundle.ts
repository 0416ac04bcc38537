import {execFileSync, spawn, type ChildProcessWithoutNullStreams} from 'node:child_process';
import {mkdtempSync, rmSync, symlinkSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import process from 'node:process';

const root = path.join(import.meta.dirname, '../..');

/** A fresh build in a temporary directory, so that tests neither need nor overwrite an existing one. */
export type Bundle = {readonly folder: string; readonly cli: string; readonly remove: () => void};

/** Runs the build script in a temporary directory that links to the sources. */
export const buildBundle = (): Bundle => {
	const folder = mkdtempSync(path.join(tmpdir(), 'helm-triage-bundle-'));
	symlinkSync(path.join(root, 'source'), path.join(folder, 'source'));
	symlinkSync(path.join(root, 'fixtures'), path.join(folder, 'fixtures'));
	symlinkSync(path.join(root, 'package.json'), path.join(folder, 'package.json'));
	execFileSync(process.execPath, [path.join(root, 'scripts', 'build.ts')], {cwd: folder, stdio: 'pipe'});
	return {
		folder: path.join(folder, 'distribution'),
		cli: path.join(folder, 'distribution', 'cli.js'),
		remove() {
			rmSync(folder, {recursive: true});
		},
	};
};

export type ProcessResult = {
	readonly code: number | null;
	readonly signal: string | null;
	readonly stdout: string;
	readonly stderr: string;
};

export type ProcessOptions = {
	/** Standard input. Null leaves it open. */
	readonly input?: Uint8Array | string | null;
	readonly environment?: Readonly<Record<string, string>>;
	/** The Node binary to use. Defaults to the one running the tests. */
	readonly node?: string;
	/** Called once the process runs, to signal it or to close its output. */
	readonly onStart?: (child: ChildProcessWithoutNullStreams) => void;
};

/** Runs the bundle in a child process that inherits only PATH. */
export const runBundle = async (
	cli: string,
	argv: readonly string[],
	{input = '', environment = {}, node = process.execPath, onStart}: ProcessOptions = {},
): Promise<ProcessResult> => {
	const {promise, resolve, reject} = Promise.withResolvers<ProcessResult>();
	const child = spawn(node, [cli, ...argv], {
		env: {
			PATH: process.env['PATH'] ?? '',
			HOME: path.dirname(cli),
			NODE_COMPILE_CACHE: path.join(path.dirname(cli), 'compile-cache'),
			...environment,
		},
	});
	const written = {stdout: '', stderr: ''};

	for (const name of ['stdout', 'stderr'] as const) {
		child[name].setEncoding('utf8');
		child[name].on('data', (chunk: string) => {
			written[name] += chunk;
		});
	}

	child.once('error', reject);
	child.once('close', (code, signal) => {
		resolve({code, signal, ...written});
	});
	// The process may exit before it has read all its input.
	child.stdin.on('error', () => undefined);

	if (input !== null) {
		child.stdin.end(input);
	}

	onStart?.(child);
	return promise;
};

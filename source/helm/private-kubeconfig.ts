/** The kubeconfig file of one Helm run. It holds credentials, so it exists only as long as that Helm does. */
import {spawn} from 'node:child_process';
import {randomUUID} from 'node:crypto';
import {readdir, readFile, rm, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import type {Writable} from 'node:stream';
import {describeFileError} from '../shared/files.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {HelmKubeconfig} from './types.ts';

type PrivateKubeconfig = {
	readonly file: string;
	/**
	 * A pipe for Helm to inherit. The file is removed once both Helm and we have closed it. Null without a POSIX shell.
	 */
	readonly lease: Writable | null;
	/** Removes the file now; call it when Helm has exited. */
	readonly remove: () => Promise<void>;
};

const kubeconfigExtension = '.kubeconfig';

/** The part of the name that a run's output file and kubeconfig share. */
const getRunPrefix = (file: string): string => file.slice(0, file.lastIndexOf('-') + 1);

/** Starts a process that removes a file or directory when its stdin closes, which also happens if we are killed. */
export const startCleaner = (file: string): Writable | null => {
	if (process.platform === 'win32') {
		return null;
	}

	// Execa cannot be used here: it owns the pipe, and ending it would close Helm's copy too.
	const cleaner = spawn(
		'/bin/sh',
		['-c', 'trap "" HUP INT TERM; read -r _; command -p rm -rf -- "$1"', 'helm-triage-cleanup', file],
		{detached: true, stdio: ['pipe', 'ignore', 'ignore']},
	);
	// Without a shell, `sweepKubeconfigs` cleans up after a crash.
	cleaner.on('error', () => undefined);
	cleaner.unref();
	return cleaner.pid === undefined ? null : cleaner.stdin;
};

/** Writes the kubeconfig (mode 0600) next to the run's output file. Errors: `state-unwritable`. */
export const writePrivateKubeconfig = async (
	outputFile: string,
	{text, onRewritten}: HelmKubeconfig,
): Promise<Result<PrivateKubeconfig>> => {
	const file = `${getRunPrefix(outputFile)}${randomUUID().replaceAll('-', '')}${kubeconfigExtension}`;
	const lease = startCleaner(file);
	try {
		await writeFile(file, text, {flag: 'wx', mode: 0o600});
	} catch (error) {
		lease?.destroy();
		return fail(
			'state-unwritable',
			`Cannot write Helm's kubeconfig in ${path.dirname(file)}: ${describeFileError(error)}.`,
			'Set XDG_STATE_HOME to a writable directory. Helm was not started.',
		);
	}

	return ok({
		file,
		lease,
		async remove() {
			const final = await readFile(file, 'utf8').catch(() => text);
			await rm(file, {force: true});
			if (final !== text) {
				onRewritten?.(final);
			}
		},
	});
};

/**
 * Replaces the flags that choose a connection with `--kubeconfig`. Unlike `KUBECONFIG`, the flag makes Helm fail if the
 * file is missing.
 */
export const withKubeconfig = (arguments_: readonly string[], file: string): readonly string[] => {
	const end = arguments_.includes('--') ? arguments_.indexOf('--') : arguments_.length;
	const kept = arguments_
		.slice(0, end)
		.filter(argument => !argument.startsWith('--kube') || argument.startsWith('--kube-context='));
	return [...kept, `--kubeconfig=${file}`, ...arguments_.slice(end)];
};

/**
 * Removes the kubeconfigs of finished runs, as left by a power failure. A run has a `.raw` output file until it is
 * finished.
 */
export const sweepKubeconfigs = async (folder: string): Promise<void> => {
	const names = await readdir(folder).catch(() => []);
	const active = new Set(names.filter(name => name.endsWith('.raw')).map(name => getRunPrefix(name)));
	const stale = names.filter(name => name.endsWith(kubeconfigExtension) && !active.has(getRunPrefix(name)));
	await Promise.all(stale.map(async name => rm(path.join(folder, name), {force: true})));
};

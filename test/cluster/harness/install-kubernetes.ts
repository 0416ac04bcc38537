import {mkdir, rename, rm} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {MissingInstallerError} from './build-tool.ts';

/** Throws unless micromamba is installed. */
export const requireMicromamba = async (missing: readonly string[]): Promise<void> => {
	const {failed} = await execa('micromamba', ['--version'], {reject: false});
	if (failed) {
		throw new MissingInstallerError(
			`The cluster tests lack ${missing.join(', ')}. They come from conda-forge, and there is no \`micromamba\` on PATH: install it, or set HELM_TRIAGE_TEST_KUBERNETES=newest to build them with Go.`,
		);
	}
};

/** Installs the control plane and kubectl from conda-forge, and atomically moves them to `target`. */
export const installKubernetes = async (version: string, target: string): Promise<void> => {
	await mkdir(path.dirname(target), {recursive: true});
	const partial = `${target}.${process.pid}.partial`;
	const packages = ['kubernetes-server', 'kubernetes-client'].map(name => `${name}=${version.slice(1)}`);
	try {
		await execa(
			'micromamba',
			['create', '--quiet', '--yes', '--prefix', partial, '-c', 'conda-forge', ...packages],
			{stdin: 'ignore'},
		);
		await rename(path.join(partial, 'bin'), target).catch((error: unknown) => {
			// A concurrent run has installed the same version.
			if ((error as NodeJS.ErrnoException).code !== 'ENOTEMPTY') {
				throw error;
			}
		});
	} finally {
		await rm(partial, {recursive: true, force: true});
	}
};

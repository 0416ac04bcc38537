/** Writes the contents of a release record to a directory, for `decode --extract`. */

import {mkdir, readdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import type {Release} from '../helm/types.ts';
import {compact} from '../shared/compact.ts';
import {describeFileError, getFileErrorCode} from '../shared/files.ts';
import {printYaml} from '../shared/print-yaml.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {listChartFiles, type ExtractedFile} from './record/chart-files.ts';
import {isSafeFileName} from '../helm/workspace.ts';

/** `skipped` are chart files whose names are unsafe or collide with another file. */
type Extraction = {readonly written: readonly string[]; readonly skipped: readonly string[]};

const listFilesToExtract = (release: Release): readonly ExtractedFile[] =>
	compact<ExtractedFile>([
		['values.yaml', printYaml(release.config)],
		['manifest.yaml', release.manifest],
		release.hooks.length > 0 && [
			'hooks.yaml',
			release.hooks.map(hook => `---\n# Source: ${hook.path}\n${hook.manifest}\n`).join(''),
		],
		release.notes !== null && ['NOTES.txt', release.notes],
		...listChartFiles(release).map(([name, content]) => [`chart/${name}`, content] as const),
	]);

/** Returns false if the name collides with a file that was already written, or is too long. */
const writeNewFile = async (target: string, content: string | Uint8Array): Promise<boolean> => {
	try {
		await mkdir(path.dirname(target), {recursive: true, mode: 0o700});
		await writeFile(target, content, {flag: 'wx', mode: 0o600});
		return true;
	} catch (error) {
		if (['EEXIST', 'ENOTDIR', 'ENAMETOOLONG'].includes(getFileErrorCode(error) ?? '')) {
			return false;
		}

		throw error;
	}
};

/** The directory must be new or empty, so that nothing is overwritten and no symbolic link leads out of it. */
export const extractReleaseToDirectory = async (release: Release, directory: string): Promise<Result<Extraction>> => {
	const written: string[] = [];
	const skipped: string[] = [];
	try {
		await mkdir(directory, {recursive: true, mode: 0o700});
		const existing = await readdir(directory);
		if (existing.length > 0) {
			return fail(
				'usage',
				`Cannot extract to ${directory}: it is not empty.`,
				'Choose a new or empty directory.',
			);
		}

		for (const [name, content] of listFilesToExtract(release)) {
			const isWritten = isSafeFileName(name) && (await writeNewFile(path.join(directory, name), content));
			(isWritten ? written : skipped).push(name);
		}
	} catch (error) {
		return fail(
			'usage',
			`Cannot extract to ${directory}: ${describeFileError(error)}.`,
			'Choose a new or empty directory that you can write to.',
		);
	}

	return ok({written, skipped});
};

import type {Dirent, Stats} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import path from 'node:path';
import {describeFileError} from '../../core/problem/file-error.ts';
import {fail, type AppError} from '../../core/problem/problem.ts';

/** A file that may contain resources. */
export type DumpFile = {
	readonly path: string;
	/** The path relative to the opened folder. Used in messages and as the prefix of record origins. */
	readonly name: string;
	readonly size: number;
	/** A cache key that changes whenever the file does. */
	readonly stamp: string;
	/** Whether the extension indicates YAML or JSON. Other files may fail to parse without an error. */
	readonly expectsObjects: boolean;
};

export type WalkEntry = {readonly kind: 'file'; readonly file: DumpFile} | {readonly kind: 'problem'; readonly problem: AppError};

/** Sorts identically on every machine, with revision 9 before revision 10. */
const collator = new Intl.Collator('en', {numeric: true});

const dumpExtensions = new Set(['.yaml', '.yml', '.json']);

const isCompressedDump = (name: string): boolean => /\.(?:ya?ml|json)\.gz$/iv.test(name);

const hasDumpExtension = (name: string): boolean => dumpExtensions.has(path.extname(name).toLowerCase()) || isCompressedDump(name);

/** The data files of a scenario folder. Its other files are prose and logs, which may quote objects. */
const isScenarioData = (name: string): boolean => hasDumpExtension(name) || path.extname(name) === '' || /\.v\d+$/v.test(name);

/** Velero writes a second copy of each resource under `VERSION-preferredversion`, next to `namespaces` or `cluster`. */
const isVeleroDuplicate = (entry: Dirent, siblings: readonly Dirent[]): boolean => /^v\d\w*(?:-preferredversion)?$/v.test(entry.name) && siblings.some(({name}) => name === 'namespaces' || name === 'cluster');

export const describeFile = (file: string, name: string, stats: Stats): DumpFile => ({
	path: file,
	name,
	size: stats.size,
	stamp: `${stats.ino} ${stats.size} ${stats.mtimeMs}`,
	expectsObjects: hasDumpExtension(name),
});

const createWalkError = (entryType: string, name: string, error: unknown): WalkEntry => ({
	kind: 'problem',
	problem: fail('input-unreadable', `Cannot read the ${entryType} ${name}: ${describeFileError(error)}.`).problem,
});

/** Sequential stat calls would each wait for the disk and the event loop. */
const statConcurrency = 32;

type StatResult = {readonly target: string; readonly stats: Stats | null; readonly error: unknown};

const tryStat = async (target: string): Promise<StatResult> => {
	try {
		return {target, stats: await stat(target), error: null};
	} catch (error) {
		return {target, stats: null, error};
	}
};

/**
 * Recursively yields the files in a folder in name order, regardless of extension.
 * Skips `scenario.json` and hidden folders such as `.git`. Follows symbolic links but visits each target only once, so
 * cycles are safe. An unreadable entry is yielded as an error and the walk continues.
 */
export async function * walkFolder(root: string, signal: AbortSignal): AsyncGenerator<WalkEntry, void, void> {
	const seen = new Set<string>();
	const scenario = await tryStat(path.join(root, 'scenario.json'));
	const shouldReadFile = (name: string): boolean => scenario.stats === null || (isScenarioData(name) && path.basename(name) !== 'expected.json' && !path.basename(name).startsWith('.'));

	async function * visitFolder(folder: string): AsyncGenerator<WalkEntry, void, void> {
		const name = path.relative(root, folder);
		let entries: Dirent[];
		try {
			entries = await readdir(folder, {withFileTypes: true});
		} catch (error) {
			yield createWalkError('folder', name === '' ? root : name, error);
			return;
		}

		const paths = entries
			.filter(entry => (entry.isFile() || !entry.name.startsWith('.')) && entry.name !== 'scenario.json' && !isVeleroDuplicate(entry, entries) && (!entry.isFile() || shouldReadFile(entry.name)))
			.map(({name: baseName}) => path.join(folder, baseName))
			.toSorted(collator.compare);
		for (let offset = 0; offset < paths.length; offset += statConcurrency) {
			const statResults = await Promise.all(paths.slice(offset, offset + statConcurrency).map(tryStat));
			for (const {target, stats, error} of statResults) {
				if (signal.aborted) {
					return;
				}

				yield * visitEntry(target, stats, error);
			}
		}
	}

	async function * visitEntry(target: string, stats: Stats | null, error: unknown): AsyncGenerator<WalkEntry, void, void> {
		const name = path.relative(root, target);
		if (stats === null) {
			yield createWalkError('file', name, error);
			return;
		}

		const identity = `${stats.dev}:${stats.ino}`;
		if (seen.has(identity)) {
			return;
		}

		if (stats.isDirectory()) {
			seen.add(identity);
			yield * visitFolder(target);
		} else if (stats.isFile() && shouldReadFile(target)) {
			seen.add(identity);
			yield {kind: 'file', file: describeFile(target, name, stats)};
		}
	}

	const {dev, ino} = await stat(root);
	seen.add(`${dev}:${ino}`);
	yield * visitFolder(root);
}

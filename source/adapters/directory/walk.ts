import type {Dirent, Stats} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import path from 'node:path';
import {fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, type Problem} from '../../core/problem/problem.ts';

/** A file that may contain resources. */
export type FoundFile = {
	readonly path: string;
	/** The path relative to the opened folder. Used in messages and as the prefix of record origins. */
	readonly name: string;
	readonly size: number;
	/** A cache key that changes whenever the file does. */
	readonly stamp: string;
	/** Whether the extension indicates YAML or JSON. Other files may fail to parse without an error. */
	readonly promised: boolean;
};

export type Walked = {readonly kind: 'file'; readonly file: FoundFile} | {readonly kind: 'problem'; readonly problem: Problem};

/** Sorts identically on every machine, with revision 9 before revision 10. */
const collator = new Intl.Collator('en', {numeric: true});

const promising = new Set(['.yaml', '.yml', '.json']);

const isPackedDump = (name: string): boolean => /\.(?:ya?ml|json)\.gz$/iv.test(name);

const promises = (name: string): boolean => promising.has(path.extname(name).toLowerCase()) || isPackedDump(name);

/** The data files of a scenario folder. Its other files are prose and logs, which may quote objects. */
const isScenarioData = (name: string): boolean => promises(name) || path.extname(name) === '' || /\.v\d+$/v.test(name);

/** Velero writes a second copy of each resource under `VERSION-preferredversion`, next to `namespaces` or `cluster`. */
const isSecondCopy = (entry: Dirent, siblings: readonly Dirent[]): boolean => /^v\d\w*(?:-preferredversion)?$/v.test(entry.name) && siblings.some(({name}) => name === 'namespaces' || name === 'cluster');

export const describeFile = (file: string, name: string, stats: Stats): FoundFile => ({
	path: file,
	name,
	size: stats.size,
	stamp: `${stats.ino} ${stats.size} ${stats.mtimeMs}`,
	promised: promises(name),
});

const problemAt = (what: string, name: string, error: unknown): Walked => ({
	kind: 'problem',
	problem: fail('input-unreadable', `Cannot read the ${what} ${name}: ${fileErrorWords(error)}.`).problem,
});

/** Sequential stat calls would each wait for the disk and the event loop. */
const atOnce = 32;

type Looked = {readonly target: string; readonly stats: Stats | null; readonly error: unknown};

const look = async (target: string): Promise<Looked> => {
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
export async function * walk(root: string, signal: AbortSignal): AsyncGenerator<Walked, void, void> {
	const seen = new Set<string>();
	const scenario = await look(path.join(root, 'scenario.json'));
	const mayHold = (name: string): boolean => scenario.stats === null || (isScenarioData(name) && path.basename(name) !== 'expected.json' && !path.basename(name).startsWith('.'));

	async function * enter(folder: string): AsyncGenerator<Walked, void, void> {
		const name = path.relative(root, folder);
		let entries: Dirent[];
		try {
			entries = await readdir(folder, {withFileTypes: true});
		} catch (error) {
			yield problemAt('folder', name === '' ? root : name, error);
			return;
		}

		const named = entries
			.filter(entry => (entry.isFile() || !entry.name.startsWith('.')) && entry.name !== 'scenario.json' && !isSecondCopy(entry, entries) && (!entry.isFile() || mayHold(entry.name)))
			.map(({name: last}) => path.join(folder, last))
			.toSorted(collator.compare);
		for (let first = 0; first < named.length; first += atOnce) {
			const looked = await Promise.all(named.slice(first, first + atOnce).map(look));
			for (const {target, stats, error} of looked) {
				if (signal.aborted) {
					return;
				}

				yield * found(target, stats, error);
			}
		}
	}

	async function * found(target: string, stats: Stats | null, error: unknown): AsyncGenerator<Walked, void, void> {
		const name = path.relative(root, target);
		if (stats === null) {
			yield problemAt('file', name, error);
			return;
		}

		const identity = `${stats.dev}:${stats.ino}`;
		if (seen.has(identity)) {
			return;
		}

		if (stats.isDirectory()) {
			seen.add(identity);
			yield * enter(target);
		} else if (stats.isFile() && mayHold(target)) {
			seen.add(identity);
			yield {kind: 'file', file: describeFile(target, name, stats)};
		}
	}

	const {dev, ino} = await stat(root);
	seen.add(`${dev}:${ino}`);
	yield * enter(root);
}

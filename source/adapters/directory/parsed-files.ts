import {ok, type Result} from '../../core/problem/problem.ts';
import type {Parsed} from './parse-file.ts';
import type {Source} from './source.ts';
import type {FoundFile} from './walk.ts';

/** Listing retains only metadata, so without a cache every record read would parse its whole file again. */
const budget = 64 * 1024 * 1024;

/** Smaller files are not cached, because they parse quickly and a backup contains many of them. */
const worthKeeping = 64 * 1024;

/** Parses files through a size-limited LRU cache. A file that has changed is parsed again. */
export const createParsedFiles = (source: Source): {readonly parse: (file: FoundFile, signal: AbortSignal) => Promise<Result<Parsed>>} => {
	let total = 0;
	const kept = new Map<string, {readonly stamp: string; readonly size: number; readonly parsed: Parsed}>();

	return {
		async parse(file, signal) {
			const found = kept.get(file.path);
			if (found?.stamp === file.stamp) {
				// Reinsert the entry so that the map stays ordered from least to most recently used.
				kept.delete(file.path);
				kept.set(file.path, found);
				return ok(found.parsed);
			}

			const parsed = await source.parse(file, signal);
			// A compressed file takes more memory than disk space.
			const size = Math.max(file.size, parsed.ok ? parsed.value.records.reduce((sum, {raw}) => sum + raw.length, 0) : 0);
			if (parsed.ok && size >= worthKeeping) {
				total += size - (kept.get(file.path)?.size ?? 0);
				kept.delete(file.path);
				kept.set(file.path, {stamp: file.stamp, size, parsed: parsed.value});
				for (const [path, oldest] of kept) {
					if (total <= budget || kept.size === 1) {
						break;
					}

					kept.delete(path);
					total -= oldest.size;
				}
			}

			return parsed;
		},
	};
};

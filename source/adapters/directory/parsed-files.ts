import {ok, type Result} from '../../core/problem/problem.ts';
import type {ParsedFile} from './parse-file.ts';
import type {DumpSource} from './source.ts';
import type {DumpFile} from './walk.ts';

/** Listing retains only metadata, so without a cache every record read would parse its whole file again. */
const maxCacheBytes = 64 * 1024 * 1024;

/** Smaller files are not cached, because they parse quickly and a backup contains many of them. */
const minCachedFileBytes = 64 * 1024;

/** Parses files through a size-limited LRU cache. A file that has changed is parsed again. */
export const createParsedFileCache = (source: DumpSource): {readonly parse: (file: DumpFile, signal: AbortSignal) => Promise<Result<ParsedFile>>} => {
	let totalBytes = 0;
	const cache = new Map<string, {readonly stamp: string; readonly size: number; readonly parsed: ParsedFile}>();

	return {
		async parse(file, signal) {
			const cached = cache.get(file.path);
			if (cached?.stamp === file.stamp) {
				// Reinsert the entry so that the map stays ordered from least to most recently used.
				cache.delete(file.path);
				cache.set(file.path, cached);
				return ok(cached.parsed);
			}

			const parsed = await source.parse(file, signal);
			// A compressed file takes more memory than disk space.
			const size = Math.max(file.size, parsed.ok ? parsed.value.records.reduce((sum, {raw}) => sum + raw.length, 0) : 0);
			if (parsed.ok && size >= minCachedFileBytes) {
				totalBytes += size - (cache.get(file.path)?.size ?? 0);
				cache.delete(file.path);
				cache.set(file.path, {stamp: file.stamp, size, parsed: parsed.value});
				for (const [path, oldest] of cache) {
					if (totalBytes <= maxCacheBytes || cache.size === 1) {
						break;
					}

					cache.delete(path);
					totalBytes -= oldest.size;
				}
			}

			return parsed;
		},
	};
};

/** Runs a single-file build with V8's code cache. Node 20 has none of its own, and that of later versions saves less. */
import {Buffer} from 'node:buffer';
import {mkdirSync, readFileSync, renameSync, statSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import process from 'node:process';
import {fileURLToPath} from 'node:url';
import {Script} from 'node:vm';
import {crc32} from 'node:zlib';
import {getXdgDirectory} from '../shared/directories.ts';

const checksumBytes = 4;

/** A run caches only the functions that it used, so later runs add theirs. */
const refreshAfterMs = 60_000;

/** V8 checks only its version, its flags and the length of the source, and can crash on other data. */
const computeChecksum = (source: Buffer, code: Buffer): number => crc32(code, crc32(source));

function readCache(file: string, source: Buffer): Buffer | undefined {
	try {
		const content = readFileSync(file);
		const code = content.subarray(checksumBytes);
		return content.readUInt32BE() === computeChecksum(source, code) ? code : undefined;
	} catch {
		return undefined;
	}
}

function writeCache(file: string, source: Buffer, script: Script): void {
	try {
		mkdirSync(path.dirname(file), {recursive: true, mode: 0o700});
		const code = script.createCachedData();
		const checksum = Buffer.alloc(checksumBytes);
		checksum.writeUInt32BE(computeChecksum(source, code));
		writeFileSync(`${file}.${process.pid}`, Buffer.concat([checksum, code]), {mode: 0o600});
		renameSync(`${file}.${process.pid}`, file);
	} catch {
		// The next run is only slower.
	}
}

/** Returns the exports of a CommonJS file. The cache holds only compiled code, and is written when the process exits. */
export function loadBundle(url: URL, environment: NodeJS.ProcessEnv): unknown {
	const filename = fileURLToPath(url);
	const require = createRequire(filename);
	// Node applies source maps only to the files that it loads itself.
	if (
		process.sourceMapsEnabled ||
		environment['HOME']?.startsWith('/') !== true ||
		'NODE_DISABLE_COMPILE_CACHE' in environment
	) {
		return require(filename);
	}

	const cacheName = `${path.parse(filename).name}-${process.version}-${process.arch}`;
	const cacheFile = path.join(getXdgDirectory(environment, 'XDG_CACHE_HOME', '.cache'), cacheName);
	const source = readFileSync(filename);
	const cachedData = readCache(cacheFile, source);
	const script = new Script(`(function(module,require,__filename,__dirname){${source.toString()}\n})`, {
		filename,
		cachedData,
	});
	const written = cachedData && statSync(cacheFile, {throwIfNoEntry: false})?.mtimeMs;
	if (script.cachedDataRejected === true || Date.now() - (written ?? 0) > refreshAfterMs) {
		process.once('exit', () => {
			writeCache(cacheFile, source, script);
		});
	}

	const module = {exports: {}};
	const run = script.runInThisContext() as (...parameters: readonly unknown[]) => void;
	run(module, require, filename, path.dirname(filename));
	return module.exports;
}

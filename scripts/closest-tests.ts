import path from 'node:path';

/** Returns the test file or folder for a changed file, or null. `test/` mirrors the folders of `source/`. */
function findClosestTest(file: string, exists: (path: string) => boolean): string | null {
	if (!/^(?:source|test)\//v.test(file)) {
		return null;
	}

	if (/\.test\.tsx?$/v.test(file)) {
		return exists(file) ? file : null;
	}

	let folder = path.posix.dirname(file.replace(/^source\//v, 'test/'));
	while (folder !== 'test' && !exists(folder)) {
		folder = path.posix.dirname(folder);
	}

	return folder === 'test' ? null : `${folder}/`;
}

/** Selects by folder, not by import: nearly every test imports a registry, and through it most of `source/`. */
export function findClosestTests(files: readonly string[], exists: (path: string) => boolean): string[] {
	return [...new Set(files.map(file => findClosestTest(file, exists)))].filter(test => test !== null);
}

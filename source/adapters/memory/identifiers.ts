import {createHash} from 'node:crypto';

/**
 * Generates deterministic uids and resourceVersions, so that screenshots and tests are reproducible.
 *
 * Uids are formatted as version 4 UUIDs, like the API server's. The resourceVersion is one counter that increases with
 * every write.
 */
export const createIdentifierGenerator = (seed: string, highestResourceVersion: number): {readonly uid: () => string; readonly resourceVersion: () => string} => {
	let uidCount = 0;
	let version = highestResourceVersion;
	return {
		uid() {
			uidCount += 1;
			const hex = createHash('sha256').update(`${seed} ${uidCount}`).digest('hex');
			return [hex.slice(0, 8), hex.slice(8, 12), `4${hex.slice(13, 16)}`, `a${hex.slice(17, 20)}`, hex.slice(20, 32)].join('-');
		},
		resourceVersion() {
			version += 1;
			return String(version);
		},
	};
};

/** Formats a time as the API server does: RFC 3339 in UTC, whole seconds. */
export const formatServerTimestamp = (milliseconds: number): string => new Date(milliseconds).toISOString().replace(/\.\d+Z$/v, 'Z');

/** Returns the highest numeric resourceVersion, from which the in-memory cluster continues counting. */
export const highestResourceVersion = (objects: Iterable<{readonly resourceVersion: string | null}>): number => {
	let newest = 1000;
	for (const {resourceVersion} of objects) {
		const version = Number(resourceVersion ?? 0);
		newest = Number.isSafeInteger(version) && version > newest ? version : newest;
	}

	return newest;
};

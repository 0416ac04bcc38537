import {createHash} from 'node:crypto';

/** Maps recorded UIDs and resourceVersions to deterministic values that are unique across recordings. */
export type IdentifierMapper = {
	readonly uid: (recorded: string) => string;
	readonly resourceVersion: (recorded: string) => string;
};

/**
 * Every recording numbers UIDs from 1 and resourceVersions from 1000. Offsetting resourceVersions by `order` avoids
 * collisions and preserves the write order within a recording.
 */
export const createIdentifierMapper = (recording: string, order: number): IdentifierMapper => ({
	uid(recorded) {
		const hex = createHash('sha256').update(`${recording} ${recorded}`).digest('hex');
		return [
			hex.slice(0, 8),
			hex.slice(8, 12),
			`4${hex.slice(13, 16)}`,
			`8${hex.slice(17, 20)}`,
			hex.slice(20, 32),
		].join('-');
	},
	resourceVersion: recorded => String(80_000_000 + order * 10_000 + Number(recorded)),
});

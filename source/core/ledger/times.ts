/**
 * Parses RFC 3339 to epoch milliseconds. Returns null for a missing or invalid time, and for Go's zero time, which Helm
 * 4 writes as `0001-01-01T00:00:00Z` and Helm 3 as an empty string.
 */
export const millisecondsOf = (time: string | null): number | null => {
	if (time === null || time.startsWith('0001-')) {
		return null;
	}

	const milliseconds = Date.parse(time);
	return Number.isNaN(milliseconds) ? null : milliseconds;
};

/** Formats a time as the API server does: RFC 3339 in UTC, without fractional seconds. */
export const utcOf = (milliseconds: number | null): string | null => milliseconds === null ? null : new Date(milliseconds).toISOString().replace(/\.\d+Z$/v, 'Z');

/** Returns the largest non-null value, or null if there is none. */
export const latest = (times: ReadonlyArray<number | null>): number | null => {
	let late: number | null = null;
	for (const time of times) {
		if (time !== null && (late === null || time > late)) {
			late = time;
		}
	}

	return late;
};

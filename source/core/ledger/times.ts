/**
 * Parses RFC 3339 to epoch milliseconds. Returns null for a missing or invalid time, and for Go's zero time, which Helm
 * 4 writes as `0001-01-01T00:00:00Z` and Helm 3 as an empty string.
 */
export const parseTimestamp = (value: string | null): number | null => {
	if (value === null || value.startsWith('0001-')) {
		return null;
	}

	const milliseconds = Date.parse(value);
	return Number.isNaN(milliseconds) ? null : milliseconds;
};

/** Formats a time as the API server does: RFC 3339 in UTC, without fractional seconds. */
export const formatApiTimestamp = (milliseconds: number | null): string | null => milliseconds === null ? null : new Date(milliseconds).toISOString().replace(/\.\d+Z$/v, 'Z');

/** Returns the largest non-null value, or null if there is none. */
export const findMaxOrNull = (values: ReadonlyArray<number | null>): number | null => {
	let max: number | null = null;
	for (const value of values) {
		if (value !== null && (max === null || value > max)) {
			max = value;
		}
	}

	return max;
};

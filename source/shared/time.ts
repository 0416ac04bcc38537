import {safeLiteral, type SafeText} from './safe-text.ts';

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
export const formatApiTimestamp = (milliseconds: number | null): string | null =>
	milliseconds === null ? null : new Date(milliseconds).toISOString().replace(/\.\d+Z$/u, 'Z');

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

/**
 * Formats seconds as a Go duration such as `5m0s` or `0m0.25s`. A positive value is at least 1 ms, because zero has a
 * special meaning in Helm.
 */
export const formatGoDuration = (seconds: number): string => {
	const milliseconds = seconds > 0 ? Math.max(1, Math.round(seconds * 1000)) : 0;
	const minutes = Math.floor(milliseconds / 60_000);
	return `${minutes}m${(milliseconds - minutes * 60_000) / 1000}s`;
};

const secondsPerUnit: Readonly<Record<string, number>> = {h: 3600, m: 60, s: 1, ms: 0.001};

/** Matches one amount and its unit. The sticky flag keeps parsing linear. */
const durationPartPattern = /(?<amount>\d+(?:\.\d+)?)(?<unit>h|ms|[ms])/guy;

/** The limit of Go's 64-bit nanosecond duration, about 292 years. */
const maxGoDurationSeconds = 9_223_372_036;

/**
 * Parses a Go duration such as `15m`, `1h30m` or `1.5h` into seconds. As in Go, only `0` may omit the unit. Returns
 * null if the duration is invalid, negative or too large for Helm.
 */
export const parseDuration = (text: string): number | null => {
	const parts = [...text.matchAll(durationPartPattern)];
	const seconds = parts.reduce((sum, [, amount, unit]) => sum + Number(amount) * secondsPerUnit[unit!]!, 0);
	const isValid = text === '0' || (text !== '' && parts.map(([part]) => part).join('') === text);
	return isValid && seconds <= maxGoDurationSeconds ? seconds : null;
};

const secondsPerMinute = 60;
const secondsPerHour = 60 * secondsPerMinute;
const secondsPerDay = 24 * secondsPerHour;

const durationUnits = [
	{size: secondsPerDay, table: 'd', sentence: ' d'},
	{size: secondsPerHour, table: 'h', sentence: ' h'},
	{size: secondsPerMinute, table: 'm', sentence: ' min'},
	{size: 1, table: 's', sentence: ' s'},
] as const;

const unknownTimePlaceholder = safeLiteral('·');

/** Formats a duration in its largest unit, rounded down: `41m` in a table or `41 min` in a sentence. */
export const formatShortDuration = (seconds: number | null, form: 'table' | 'sentence' = 'table'): SafeText => {
	if (seconds === null || !Number.isFinite(seconds)) {
		return unknownTimePlaceholder;
	}

	const wholeSeconds = Math.max(0, Math.floor(seconds));
	const unit = durationUnits.find(({size}) => wholeSeconds >= size) ?? durationUnits[3];
	return `${Math.floor(wholeSeconds / unit.size)}${unit[form]}` as SafeText;
};

/** Takes epoch milliseconds and returns `41m` or `41 min ago`. Future times count as now, to allow for clock skew. */
export const formatAge = (from: number | null, now: number, form: 'table' | 'sentence' = 'table'): SafeText => {
	if (from === null) {
		return unknownTimePlaceholder;
	}

	const age = formatShortDuration((now - from) / 1000, form);
	return form === 'table' ? age : (`${age} ago` as SafeText);
};

/** Formats a duration in its two largest units, rounded down: `48s`, `5m 0s`, `2h 3m` or `4d 1h`. */
export const formatDuration = (seconds: number | null): SafeText => {
	if (seconds === null || !Number.isFinite(seconds)) {
		return unknownTimePlaceholder;
	}

	const wholeSeconds = Math.max(0, Math.floor(seconds));
	const index = durationUnits.findIndex(({size}) => wholeSeconds >= size);
	const first = durationUnits[index];
	const second = durationUnits[index + 1];
	return first === undefined || second === undefined
		? formatShortDuration(wholeSeconds)
		: ((`${Math.floor(wholeSeconds / first.size)}${first.table} ` +
				`${Math.floor((wholeSeconds % first.size) / second.size)}${second.table}`) as SafeText);
};

/** Formats a time as RFC 3339 in UTC, such as `2026-11-30T02:38:00Z`. Milliseconds are omitted if zero. */
export const formatUtcTime = (milliseconds: number): SafeText => {
	const date = new Date(milliseconds);
	return (
		Number.isNaN(date.valueOf()) ? unknownTimePlaceholder : date.toISOString().replace('.000Z', 'Z')
	) as SafeText;
};

/** Formats a local time as `03:12 +0100`. The offset is in minutes east of UTC. */
export const formatLocalTime = (milliseconds: number, offsetMinutes: number): SafeText => {
	const date = new Date(milliseconds + offsetMinutes * 60_000);
	if (Number.isNaN(date.valueOf())) {
		return unknownTimePlaceholder;
	}

	const padTwoDigits = (value: number): string => String(Math.trunc(Math.abs(value))).padStart(2, '0');
	return (`${date.toISOString().slice(11, 16)} ${offsetMinutes < 0 ? '-' : '+'}${padTwoDigits(offsetMinutes / 60)}` +
		padTwoDigits(offsetMinutes % 60)) as SafeText;
};

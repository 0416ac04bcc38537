import {safeLiteral, type SafeText} from './shown.ts';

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
	return form === 'table' ? age : `${age} ago` as SafeText;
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
	return first === undefined || second === undefined ? formatShortDuration(wholeSeconds) : (`${Math.floor(wholeSeconds / first.size)}${first.table} ${Math.floor((wholeSeconds % first.size) / second.size)}${second.table}` as SafeText);
};

/** Formats a time as RFC 3339 in UTC, such as `2026-11-30T02:38:00Z`. Milliseconds are omitted if zero. */
export const formatUtcTime = (milliseconds: number): SafeText => {
	const date = new Date(milliseconds);
	return (Number.isNaN(date.valueOf()) ? unknownTimePlaceholder : date.toISOString().replace('.000Z', 'Z')) as SafeText;
};

/** Formats a local time as `03:12 +0100`. The offset is in minutes east of UTC. */
export const formatLocalTime = (milliseconds: number, offsetMinutes: number): SafeText => {
	const date = new Date(milliseconds + (offsetMinutes * 60_000));
	if (Number.isNaN(date.valueOf())) {
		return unknownTimePlaceholder;
	}

	const padTwoDigits = (value: number): string => String(Math.trunc(Math.abs(value))).padStart(2, '0');
	return `${date.toISOString().slice(11, 16)} ${offsetMinutes < 0 ? '-' : '+'}${padTwoDigits(offsetMinutes / 60)}${padTwoDigits(offsetMinutes % 60)}` as SafeText;
};

/** Formats a local date and time as `2026-11-02 03:12 +0100`. */
export const formatLocalDateTime = (milliseconds: number, offsetMinutes: number): SafeText => {
	const time = formatLocalTime(milliseconds, offsetMinutes);
	return time === unknownTimePlaceholder ? unknownTimePlaceholder : `${new Date(milliseconds + (offsetMinutes * 60_000)).toISOString().slice(0, 10)} ${time}` as SafeText;
};

import {safeLiteral, safeText, type SafeText} from './safe-text.ts';

/**
 * Joins a controller message into one line and drops the final period. It is never truncated, because the redactor
 * would miss a partial secret.
 */
export const normalizeStatusMessage = (text: string | null): string =>
	(text ?? '')
		.split('\n')
		.map(line => line.trim())
		.filter(line => line !== '')
		.join(' ')
		.replace(/(?<!\.)\.$/u, '');

/** Returns the first non-zero comparison result, for sorting by several keys. */
export const chainComparisons = (...differences: readonly number[]): number =>
	differences.find(difference => difference !== 0) ?? 0;

/** Compares by UTF-16 code units, so the order does not depend on the locale. */
export const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Formats numbers as `2, 3 and 5`, collapsing runs of three or more into `2 to 5`. */
export const formatNumberRanges = (numbers: readonly number[]): string => {
	const sorted = [...new Set(numbers)].toSorted((a, b) => a - b);
	const parts: string[] = [];
	for (let index = 0; index < sorted.length;) {
		let end = index;
		while (sorted[end + 1] === sorted[end]! + 1) {
			end++;
		}

		if (end - index >= 2) {
			parts.push(`${sorted[index]} to ${sorted[end]}`);
		} else {
			parts.push(...sorted.slice(index, end + 1).map(String));
		}

		index = end + 1;
	}

	return joinWithAnd(parts);
};

/** Returns `revision 2` or `revisions 2 and 3`. */
export const formatRevisionList = (numbers: readonly number[]): string =>
	`${new Set(numbers).size === 1 ? 'revision' : 'revisions'} ${formatNumberRanges(numbers)}`;

/** Returns `revision 2`, or the object name if the revision is unknown. */
export const formatRecordLabel = (revision: number | null, name: string): string =>
	revision === null ? name : `revision ${revision}`;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const getRevisionNumbers = (records: ReadonlyArray<{readonly revision: number | null}>): readonly number[] =>
	records.map(({revision}) => revision).filter(revision => revision !== null);

const utf8Encoder = new TextEncoder();
const utf8Decoder = new TextDecoder();

/**
 * Returns the last lines that fit in `maxBytes`, counting line breaks. If the last line alone is too long, returns its
 * end.
 */
export const takeLastLinesByBytes = (lines: readonly string[], maxBytes: number): readonly string[] => {
	let size = 0;
	const overflowIndex = lines.findLastIndex(line => {
		size += utf8Encoder.encode(line).length + 1;
		return size > maxBytes + 1;
	});
	return maxBytes > 0 && overflowIndex !== -1 && overflowIndex === lines.length - 1
		? [utf8Decoder.decode(utf8Encoder.encode(lines.at(-1)).subarray(-maxBytes))]
		: lines.slice(overflowIndex + 1);
};

/**
 * Formats an integer as `1,048,576` in every locale. Avoids `Intl`, whose first use adds about half of Node's startup
 * time.
 */
export const formatInteger = (value: number): SafeText =>
	String(Math.round(value)).replaceAll(/\B(?=(?:\d{3})+$)/gu, ',') as SafeText;

const byteUnits = ['KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Formats a size as `812 B`, `34.2 KiB` or `1.0 MiB`. The unit is chosen after rounding, to avoid `1024.0 KiB`. */
export const formatBytes = (count: number): SafeText => {
	if (count < 1024) {
		return `${count} B` as SafeText;
	}

	let value = count / 1024;
	let unit = 0;
	while (value >= 1023.95 && unit < byteUnits.length - 1) {
		value /= 1024;
		unit++;
	}

	return `${value.toFixed(1)} ${byteUnits[unit] ?? ''}` as SafeText;
};

/** Rounds down, so that an incomplete total is never shown as 100 percent. */
export const formatPercent = (part: number, total: number): SafeText => {
	const percentage = total === 0 ? 100 : (part / total) * 100;
	return `${Math.floor(Math.min(100, Math.max(0, percentage)))} %` as SafeText;
};

type StringLiteral<T extends string> = string extends T ? never : T;

/** Returns a plain string such as `1 pod` or `0 pods`, for messages that are redacted later. */
export const formatCount = (count: number, singular: string, pluralForm = `${singular}s`): string =>
	`${count} ${count === 1 ? singular : pluralForm}`;

/** Returns only the noun: `record` or `records`. */
export const pluralize = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	singular: StringLiteral<T>,
	pluralForm?: StringLiteral<U>,
): SafeText => (count === 1 ? singular : (pluralForm ?? `${singular as string}s`)) as SafeText;

/** Returns `1 record`, `2 records` or `no records`. Pass the plural form if it is irregular. */
export const formatSafeCount = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	singular: StringLiteral<T>,
	pluralForm?: StringLiteral<U>,
): SafeText =>
	safeText`${count === 0 ? safeLiteral('no') : formatInteger(count)} ${pluralize(count, singular, pluralForm)}`;

export const countLineBreaks = (text: string, end = text.length, start = 0): number => {
	let count = 0;
	for (let at = text.indexOf('\n', start); at !== -1 && at < end; at = text.indexOf('\n', at + 1)) {
		count++;
	}

	return count;
};

/** Example: `a, b and c`, or with a limit of two, `a, b and 1 more`. */
export const joinWithAnd = (items: readonly string[], limit = Infinity): string => {
	const parts = items.length > limit ? [...items.slice(0, limit), `${items.length - limit} more`] : items;
	return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
};

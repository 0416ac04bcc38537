import {formatInteger} from './numbers.ts';
import {safeText, safeLiteral, type SafeText} from './shown.ts';

type StringLiteral<T extends string> = string extends T ? never : T;

/** Returns a plain string such as `1 pod` or `0 pods`, for messages that are redacted later. */
export const formatCount = (count: number, singular: string, pluralForm = `${singular}s`): string => `${count} ${count === 1 ? singular : pluralForm}`;

/** Returns only the noun: `record` or `records`. */
export const pluralize = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	singular: StringLiteral<T>,
	pluralForm?: StringLiteral<U>,
): SafeText =>
	(count === 1 ? singular : pluralForm ?? `${singular as string}s`) as SafeText;

/** Returns `1 record`, `2 records` or `no records`. Pass the plural form if it is irregular. */
export const formatSafeCount = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	singular: StringLiteral<T>,
	pluralForm?: StringLiteral<U>,
): SafeText =>
	safeText`${count === 0 ? safeLiteral('no') : formatInteger(count)} ${pluralize(count, singular, pluralForm)}`;

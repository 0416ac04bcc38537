import {thousands} from './numbers.ts';
import {shown, words, type Shown} from './shown.ts';

type Literal<T extends string> = string extends T ? never : T;

/** Returns a plain string such as `1 pod` or `0 pods`, for messages that are redacted later. */
export const counted = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

/** Returns only the noun: `record` or `records`. */
export const noun = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	one: Literal<T>,
	many?: Literal<U>,
): Shown =>
	(count === 1 ? one : many ?? `${one as string}s`) as Shown;

/** Returns `1 record`, `2 records` or `no records`. Pass the plural form if it is irregular. */
export const plural = <const T extends string, const U extends string = `${T}s`>(
	count: number,
	one: Literal<T>,
	many?: Literal<U>,
): Shown =>
	shown`${count === 0 ? words('no') : thousands(count)} ${noun(count, one, many)}`;

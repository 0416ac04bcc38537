declare const safeTextBrand: unique symbol;

/**
 * Text that is safe to output: redacted and free of control characters. Only the redactor creates it from data, and
 * output functions accept nothing else, so a missed redaction is a compile error.
 */
export type SafeText = string & {readonly [safeTextBrand]: true};

/**
 * Marks a string literal as safe. Values of type `string` are rejected at compile time, since they may contain data.
 */
export const safeLiteral = <const T extends string>(text: string extends T ? never : T): SafeText => text as string as SafeText;

export const joinSafeText = (parts: readonly SafeText[], separator: SafeText = safeLiteral('')): SafeText => parts.join(separator) as SafeText;

/** Template tag that interpolates only `SafeText` and numbers, so unredacted data is a compile error. */
export const safeText = (literals: TemplateStringsArray, ...values: ReadonlyArray<SafeText | number>): SafeText => {
	let text = literals[0] ?? '';
	for (const [index, value] of values.entries()) {
		text += `${value}${literals[index + 1] ?? ''}`;
	}

	return text as SafeText;
};

export const formatSafeNumber = (value: number): SafeText => String(value) as SafeText;

export const splitSafeLines = (text: SafeText): SafeText[] => text.split('\n') as SafeText[];

/** Offsets are in UTF-16 code units. A substring of redacted text is still redacted. */
export const sliceSafeText = (text: SafeText, from: number, to?: number): SafeText => text.slice(from, to) as SafeText;

/** Returns an empty string if `count` is zero or negative. */
export const repeatSafeText = (text: SafeText, count: number): SafeText => text.repeat(Math.max(0, count)) as SafeText;

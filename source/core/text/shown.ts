declare const brand: unique symbol;

/**
 * Text that is safe to output: redacted and free of control characters. Only the redactor creates it from data, and
 * output functions accept nothing else, so a missed redaction is a compile error.
 */
export type Shown = string & {readonly [brand]: true};

/**
 * Marks a string literal as safe. Values of type `string` are rejected at compile time, since they may contain data.
 */
export const words = <const T extends string>(text: string extends T ? never : T): Shown => text as string as Shown;

export const joinShown = (parts: readonly Shown[], separator: Shown = words('')): Shown => parts.join(separator) as Shown;

/** Template tag that interpolates only `SafeText` and numbers, so unredacted data is a compile error. */
export const shown = (literals: TemplateStringsArray, ...values: ReadonlyArray<Shown | number>): Shown => {
	let text = literals[0] ?? '';
	for (const [index, value] of values.entries()) {
		text += `${value}${literals[index + 1] ?? ''}`;
	}

	return text as Shown;
};

export const shownNumber = (value: number): Shown => String(value) as Shown;

export const shownLines = (text: Shown): Shown[] => text.split('\n') as Shown[];

/** Offsets are in UTF-16 code units. A substring of redacted text is still redacted. */
export const sliceShown = (text: Shown, from: number, to?: number): Shown => text.slice(from, to) as Shown;

/** Returns an empty string if `count` is zero or negative. */
export const repeatShown = (text: Shown, count: number): Shown => text.repeat(Math.max(0, count)) as Shown;

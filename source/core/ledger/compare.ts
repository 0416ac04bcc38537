/** Returns the first non-zero comparison result, for sorting by several keys. */
export const chainComparisons = (...differences: readonly number[]): number => differences.find(difference => difference !== 0) ?? 0;

/** Compares by UTF-16 code units, so the order does not depend on the locale. */
export const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

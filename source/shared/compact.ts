/** A list whose items may be conditional. */
export type Sparse<T> = ReadonlyArray<T | null | undefined | false>;

export const compact = <T>(items: Sparse<T> = []): T[] => items.filter(Boolean) as T[];

/** Keeps the position of the first item with each key, and the last such item. */
export const uniqueBy = <T>(items: readonly T[], getKey: (item: T) => unknown): readonly T[] => [
	...new Map(items.map(item => [getKey(item), item])).values(),
];

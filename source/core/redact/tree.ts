export type Leaf = {
	readonly type: 'leaf';
	readonly text: string;
	readonly kind: 'string' | 'number' | 'other';
	/** An index that maps the scalar back to its source. */
	readonly id: number;
};

/** A minimal tree that lets YAML and JSON share the same redaction rules. */
export type Tree =
	| Leaf
	| {readonly type: 'map'; readonly entries: ReadonlyArray<readonly [key: string, value: Tree]>}
	| {readonly type: 'list'; readonly items: readonly Tree[]};

/** Returns the text of the scalar at this key path, or null if there is none. */
export const leafAt = (tree: Tree, ...keys: readonly string[]): string | null => {
	let at: Tree | undefined = tree;
	for (const key of keys) {
		at = at?.type === 'map' ? at.entries.find(([name]) => name === key)?.[1] : undefined;
	}

	return at?.type === 'leaf' ? at.text : null;
};

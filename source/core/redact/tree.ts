export type ScalarNode = {
	readonly type: 'leaf';
	readonly text: string;
	readonly kind: 'string' | 'number' | 'other';
	/** An index that maps the scalar back to its source. */
	readonly id: number;
};

/** A minimal tree that lets YAML and JSON share the same redaction rules. */
export type DocumentNode =
	| ScalarNode
	| {readonly type: 'map'; readonly entries: ReadonlyArray<readonly [key: string, value: DocumentNode]>}
	| {readonly type: 'list'; readonly items: readonly DocumentNode[]};

/** Returns the text of the scalar at this key path, or null if there is none. */
export const getScalarText = (tree: DocumentNode, ...keys: readonly string[]): string | null => {
	let node: DocumentNode | undefined = tree;
	for (const key of keys) {
		node = node?.type === 'map' ? node.entries.find(([name]) => name === key)?.[1] : undefined;
	}

	return node?.type === 'leaf' ? node.text : null;
};

/** The semantic style that determines a line's color. `before` and `after` are the two sides of a diff. */
export type LineStyle = 'good' | 'attention' | 'bad' | 'quiet' | 'strong' | 'before' | 'after' | 'plain';

/** A short value that changed. A side that lacks the field is null. Names are padded to `nameWidth`. */
export type FieldLineDiff<Text = string> = {
	readonly kind: 'field';
	readonly name: Text;
	readonly nameWidth: number;
	readonly before: Text | null;
	readonly after: Text | null;
	readonly note: Text | null;
};

/** A line of a text on both sides. A side that lacks the line is null. */
export type TextLineDiff<Text = string> = {
	readonly kind: 'line';
	readonly before: Text | null;
	readonly after: Text | null;
	readonly isChanged: boolean;
	/** The difference is harmless, so it gets no color. */
	readonly isIgnored: boolean;
	readonly beforeNumber: number | null;
	readonly afterNumber: number | null;
	/** Zero hides the line numbers. */
	readonly numberWidth: number;
};

export type LineDiff<Text = string> = FieldLineDiff<Text> | TextLineDiff<Text>;

/**
 * An unwrapped line of output. Field values are already redacted, but the rest of the text is not sanitized. `change`
 * marks the first line of a difference. A line with a `diff` is drawn from that, and its `text` is for searching.
 */
export type StyledLine = {
	readonly text: string;
	readonly role: LineStyle;
	readonly change: boolean;
	readonly diff?: LineDiff | undefined;
};

export const createStyledLine = (text: string, role: LineStyle = 'plain', change = false): StyledLine => ({
	text,
	role,
	change,
});

/** Joins the blocks that have lines, with a blank line between them. */
export const joinLineBlocks = (blocks: ReadonlyArray<readonly StyledLine[]>): readonly StyledLine[] =>
	blocks
		.filter(block => block.length > 0)
		.flatMap((block, index) => (index === 0 ? block : [createStyledLine(''), ...block]));

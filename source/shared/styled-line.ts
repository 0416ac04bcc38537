import type {JsonValue} from './json.ts';
import {printYaml} from './print-yaml.ts';

/** The semantic style that determines a line's color. `before` and `after` are the two sides of a diff. */
export type LineStyle = 'good' | 'attention' | 'bad' | 'quiet' | 'strong' | 'before' | 'after' | 'plain';

/**
 * An unwrapped line of output. Field values are already redacted, but the rest of the text is not sanitized. `change`
 * marks the first line of a difference.
 */
export type StyledLine = {readonly text: string; readonly role: LineStyle; readonly change: boolean};

export const createStyledLine = (text: string, role: LineStyle = 'plain', change = false): StyledLine => ({
	text,
	role,
	change,
});

/** A redacted value on the old (`-`) or new (`+`) side of a diff. */
type DiffSideValue = {
	readonly name: string;
	readonly value: JsonValue;
	readonly mark: '-' | '+';
	readonly first: boolean;
};

const diffSideStyles = {'-': 'before', '+': 'after'} as const;

/** Formats a value inline, or as a YAML block below its name. An empty name means a whole resource. */
export const formatDiffSide = ({name, value, mark, first}: DiffSideValue): readonly StyledLine[] => {
	const [head = '', ...rest] = printYaml(value).trimEnd().split('\n');
	const role = diffSideStyles[mark];
	const isLeaf = typeof value !== 'object' || value === null || Object.keys(value).length === 0;
	if (rest.length === 0 && isLeaf) {
		return [createStyledLine(`  ${mark} ${name}: ${head}`, role, first)];
	}

	return name === ''
		? [
				createStyledLine(`  ${mark} ${head}`, role, first),
				...rest.map(text => createStyledLine(`  ${mark} ${text}`, role)),
			]
		: [
				createStyledLine(`  ${mark} ${name}:`, role, first),
				...[head, ...rest].map(text => createStyledLine(`  ${mark}   ${text}`, role)),
			];
};

/** Joins blocks of lines, with a blank line between them. */
export const joinLineBlocks = (blocks: ReadonlyArray<readonly StyledLine[]>): readonly StyledLine[] =>
	blocks.flatMap((block, index) => (index === 0 ? block : [createStyledLine(''), ...block]));

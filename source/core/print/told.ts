import type {JsonValue} from '../record/types.ts';
import {printYaml} from './yaml.ts';

/** The semantic style that determines a line's color. `before` and `after` are the two sides of a diff. */
export type ToldRole = 'good' | 'attention' | 'bad' | 'quiet' | 'strong' | 'before' | 'after' | 'plain';

/**
 * An unwrapped line of output. Field values are already redacted, but the rest of the text is not sanitized. `change`
 * marks the first line of a difference.
 */
export type ToldLine = {readonly text: string; readonly role: ToldRole; readonly change: boolean};

export const told = (text: string, role: ToldRole = 'plain', change = false): ToldLine => ({text, role, change});

/** A redacted value on the old (`-`) or new (`+`) side of a diff. */
type ToldSide = {readonly name: string; readonly value: JsonValue; readonly mark: '-' | '+'; readonly first: boolean};

const roles = {'-': 'before', '+': 'after'} as const;

/** Formats a value inline, or as a YAML block below its name. An empty name means a whole resource. */
export const tellSide = ({name, value, mark, first}: ToldSide): readonly ToldLine[] => {
	const [head = '', ...rest] = printYaml(value).trimEnd().split('\n');
	const role = roles[mark];
	const isPlain = typeof value !== 'object' || value === null || Object.keys(value).length === 0;
	if (rest.length === 0 && isPlain) {
		return [told(`  ${mark} ${name}: ${head}`, role, first)];
	}

	return name === ''
		? [told(`  ${mark} ${head}`, role, first), ...rest.map(text => told(`  ${mark} ${text}`, role))]
		: [told(`  ${mark} ${name}:`, role, first), ...[head, ...rest].map(text => told(`  ${mark}   ${text}`, role))];
};

/** Joins blocks of lines, with a blank line between them. */
export const separated = (blocks: ReadonlyArray<readonly ToldLine[]>): readonly ToldLine[] => blocks.flatMap((block, index) => index === 0 ? block : [told(''), ...block]);

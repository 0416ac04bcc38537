import type {Redactor} from '../redact/types.ts';
import type {FieldPath} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import type {JsonValue} from '../shared/json.ts';
import {createStyledLine, type StyledLine} from '../shared/styled-line.ts';

type FieldChange = {readonly path: FieldPath; readonly before: JsonValue; readonly after: JsonValue};

/** A line of the overview above a plan or diff. The label is empty if it continues the previous row. */
export type OverviewRow = {readonly label: string; readonly text: string};

export const overviewLabelWidth = 10;

const minRepetitions = 3;
const maxLineLength = 200;

/** Turns `Deployment.apps/shop/web` into `Deployment/web`. */
export const shortenAddress = (address: string): string => address.replace(/[.\/](?:.*\/)?/u, '/');

export const limitItems = (items: readonly string[], limit: number): readonly string[] =>
	items.length <= limit + 1 ? items : [...items.slice(0, limit), `and ${items.length - limit} more`];

export const toOverviewRows = (label: string, texts: readonly string[]): readonly OverviewRow[] =>
	texts.filter(text => text !== '').map((text, index) => ({label: index === 0 ? label : '', text}));

/** Returns a key that is equal for identical changes to a label or annotation, or null for any other field. */
export const getMetadataChangeKey = ({path, before, after}: FieldChange): string | null =>
	path.at(-3) === 'metadata' && (path.at(-2) === 'labels' || path.at(-2) === 'annotations')
		? JSON.stringify([path.slice(-2), before, after])
		: null;

/** Groups the changes that several resources share, such as a chart version label. `count` counts resources. */
export const findRepeatedChanges = <Resource, Change>(
	resources: readonly Resource[],
	listChanges: (resource: Resource) => readonly Change[],
	getKey: (change: Change) => string | null,
): ReadonlyArray<{readonly resource: Resource; readonly changes: readonly Change[]; readonly count: number}> => {
	const all = resources.flatMap(resource => listChanges(resource).map(change => ({resource, change})));
	return [...Map.groupBy(all, ({change}) => getKey(change))].flatMap(([key, group]) => {
		const count = new Set(group.map(({resource}) => resource)).size;
		return key === null || count < minRepetitions
			? []
			: [{resource: group[0]!.resource, changes: group.map(({change}) => change), count}];
	});
};

export const isCrdSchemaField = (kind: string | null, path: FieldPath): boolean =>
	kind === 'CustomResourceDefinition' && path.includes('openAPIV3Schema');

/**
 * Cuts a text down to the part where it first differs from `other`. Both must be redacted already, because the redactor
 * would not recognize half a secret.
 */
export const excerptDifference = (text: string, other: string, length: number): string => {
	if (text.length <= length) {
		return text;
	}

	let common = 0;
	while (common < text.length && text[common] === other[common]) {
		common++;
	}

	const start = common < length / 2 ? 0 : common - Math.floor(length / 3);
	const excerpt = text.slice(start, start + length).toWellFormed();
	return `${start === 0 ? '' : '…'}${excerpt}${start + length < text.length ? '…' : ''}`;
};

/** Shortens the long lines of one field's diff, keeping the field name and the first difference from the other side. */
export const excerptLongLines = (
	lines: readonly StyledLine[],
	redactor: Pick<Redactor, 'text'>,
): readonly StyledLine[] => {
	const prefixLength = 80;
	const longLines = Map.groupBy(
		lines.filter(({text}) => text.length > maxLineLength),
		({role}) => role,
	);
	return lines.map(line => {
		const index = longLines.get(line.role)?.indexOf(line) ?? -1;
		if (index === -1) {
			return line;
		}

		const text = redactor.text(line.text);
		const other = redactor.text(longLines.get(line.role === 'before' ? 'after' : 'before')?.[index]?.text ?? '');
		const rest = excerptDifference(text.slice(prefixLength), other.slice(prefixLength), 60);
		return {...line, text: `${text.slice(0, prefixLength)}${rest}`};
	});
};

export const limitLines = (lines: readonly StyledLine[], limit: number): readonly StyledLine[] =>
	lines.length <= limit + 1
		? lines
		: [
				...lines.slice(0, limit),
				createStyledLine(`    … ${formatCount(lines.length - limit, 'more line')}`, 'quiet'),
			];

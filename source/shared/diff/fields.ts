/** Formats changed fields. Revision diffs, drift and plans all go through `formatFieldChanges`. */
import {formatFieldPath, type FieldPath} from '../field-path.ts';
import {asList, getOwnField, isJsonEqual, isList, isMapping, type JsonValue} from '../json.ts';
import {printYaml} from '../print-yaml.ts';
import {stripControlCharacters} from '../safe-text.ts';
import {createStyledLine, type StyledLine} from '../styled-line.ts';
import {alignItems} from './align.ts';
import {formatTextDiff, maxLineLength, splitLongLine, type DiffOptions} from './text.ts';

/** The redacted values of a field. A side that lacks the field is undefined. An empty path is a whole resource. */
export type FieldChange = {
	readonly path: FieldPath;
	readonly before: JsonValue | undefined;
	readonly after: JsonValue | undefined;
	/** Shown after the values, such as why the change will be rejected. */
	readonly note?: string | undefined;
};

const maxInlineLength = 60;
const maxAlignedNameLength = 40;

/** Splits a change into the smallest ones that describe it. */
function splitChange({path, before, after}: FieldChange): readonly FieldChange[] {
	if (before !== undefined && after !== undefined && isJsonEqual(before, after)) {
		return [];
	}

	if (isMapping(before) && isMapping(after)) {
		const read = (side: JsonValue, key: string): JsonValue | undefined =>
			Object.hasOwn(side as object, key) ? getOwnField(side, key) : undefined;
		return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap(key =>
			splitChange({path: [...path, key], before: read(before, key), after: read(after, key)}),
		);
	}

	return before !== undefined && after !== undefined && isList(before) && isList(after)
		? alignItems(before, after).flatMap(pair =>
				splitChange({
					path: [...path, pair.after ?? pair.before!],
					before: before[pair.before ?? -1],
					after: after[pair.after ?? -1],
				}),
			)
		: [{path, before, after}];
}

const measureChanges = (changes: readonly FieldChange[]): number =>
	changes.reduce((sum, {before, after}) => sum + JSON.stringify([before, after]).length, 0);

const identifyChange = ({path, before, after}: FieldChange): string =>
	JSON.stringify({keys: path.filter(segment => typeof segment === 'string'), before, after});

/** The fields on one side only that a comparison by index saw but did not report, such as API defaults. */
function findIgnoredFields({path, before, after}: FieldChange, reported: readonly FieldChange[]): ReadonlySet<string> {
	const listKeys = (change: FieldChange): string =>
		`${change.path.filter(segment => typeof segment === 'string').join('\n')}\n`;
	const fields = asList(before)
		.slice(0, asList(after).length)
		.flatMap((item, index) => {
			const covered = reported
				.filter(change => change.path[path.length] === index)
				.map(change => listKeys(change));
			return splitChange({path: [...path, index], before: item, after: asList(after)[index]}).filter(
				change =>
					typeof change.path.at(-1) === 'string' &&
					(change.before === undefined || change.after === undefined) &&
					!covered.some(keys => listKeys(change).startsWith(keys)),
			);
		});
	return new Set(fields.map(change => identifyChange(change))).difference(
		new Set(reported.map(change => identifyChange(change))),
	);
}

/**
 * Kubernetes identifies the items of some lists only by index, so one insertion changes every later item. This compares
 * such a list again by content, and uses the result if it is shorter. `readList` returns both redacted sides.
 */
export function realignLists<Change extends FieldChange>(
	changes: readonly Change[],
	readList: (path: FieldPath, first: Change) => Pick<FieldChange, 'before' | 'after'>,
): readonly Change[] {
	const findIndex = ({path}: Change): number => path.findIndex(segment => typeof segment === 'number');
	const groups = Map.groupBy(changes, change =>
		findIndex(change) === -1 ? change : JSON.stringify([change.path.slice(0, findIndex(change)), change.note]),
	);
	return [...groups].flatMap(([key, group]) => {
		if (typeof key !== 'string') {
			return group;
		}

		const first = group[0]!;
		const path = first.path.slice(0, findIndex(first));
		const lists = readList(path, first);
		const ignored = findIgnoredFields({path, ...lists}, group);
		const aligned = splitChange({path, ...lists}).filter(change => !ignored.has(identifyChange(change)));
		const hidesInsertion =
			asList(lists.before).length !== asList(lists.after).length &&
			group.every(({before, after}) => before !== undefined && after !== undefined);
		const isBetter = aligned.length > 0 && (hidesInsertion || measureChanges(aligned) < measureChanges(group));
		return isBetter ? aligned.map(change => ({...first, ...change})) : group;
	});
}

/** Returns a value on one line, or null if it needs several. */
function formatInline(value: JsonValue): string | null {
	if (typeof value !== 'object' || value === null || Object.keys(value).length === 0) {
		const text = printYaml(value).trimEnd();
		return text.includes('\n') || text.length > maxLineLength || (typeof value === 'string' && value.includes('\n'))
			? null
			: text;
	}

	const items = isList(value) ? value.map(item => (typeof item === 'object' ? null : formatInline(item))) : [null];
	const text = `[${items.join(', ')}]`;
	return items.includes(null) || text.length > maxInlineLength ? null : text;
}

/** Quotes are needed only to show a type, an empty string or whitespace. */
const isPlainText = (value: JsonValue | undefined): value is string =>
	typeof value === 'string' && value !== '' && value === stripControlCharacters(value).trim();

function formatBlock(
	name: string,
	value: JsonValue,
	[mark, role]: readonly ['-', 'before'] | readonly ['+', 'after'],
	options: DiffOptions,
): readonly StyledLine[] {
	const text = typeof value === 'string' ? value : printYaml(value);
	const lines = text
		.replace(/\n$/u, '')
		.split('\n')
		.flatMap(line => splitLongLine(line, options));
	return (name === '' ? lines : [name, ...lines.map(line => `  ${line}`)]).map(line =>
		createStyledLine(`  ${mark} ${line}`, role),
	);
}

function formatField(change: FieldChange, options: FieldDiffOptions): readonly StyledLine[] {
	const {path, before, after, note = null} = change;
	const name = (options.formatPath ?? formatFieldPath)(path);
	const [from, to] = [before, after].map(value => (value === undefined ? undefined : formatInline(value)));
	const suffix = note === null ? '' : ` (${note})`;
	if (from !== null && to !== null) {
		const isPlain = isPlainText(before) && isPlainText(after);
		const sides = isPlain ? {before, after} : {before: from ?? null, after: to ?? null};
		const mark = before === undefined ? '+' : after === undefined ? '-' : ' ';
		const values = [sides.before, sides.after].filter(side => side !== null).join(' → ');
		return [
			{
				...createStyledLine(`  ${mark} ${name}: ${values}${suffix}`),
				diff: {kind: 'field', name, nameWidth: 0, ...sides, note},
			},
		];
	}

	const heading = name === '' ? '' : `${name}:${suffix}`;
	if (typeof before === 'string' && typeof after === 'string') {
		return [createStyledLine(`    ${heading}`), ...formatTextDiff(before, after, options)];
	}

	const parts = splitChange(change);
	return parts.length > 1 || (parts[0] !== undefined && parts[0].path.length > path.length)
		? parts.flatMap(part => formatField({...part, note: change.note}, options))
		: [
				...(before === undefined ? [] : formatBlock(heading, before, ['-', 'before'], options)),
				...(after === undefined ? [] : formatBlock(heading, after, ['+', 'after'], options)),
			];
}

type FieldDiffOptions = DiffOptions & {
	readonly formatPath?: (path: FieldPath) => string;
	/** Shortens the lines of one field. */
	readonly limit?: (lines: readonly StyledLine[]) => readonly StyledLine[];
};

/** Formats short values as `old → new`, texts as changed lines, and added or removed structures as YAML. */
export function formatFieldChanges(changes: readonly FieldChange[], options: FieldDiffOptions): readonly StyledLine[] {
	const lines = changes.flatMap(change => {
		const all = formatField(change, options);
		return (options.limit?.(all) ?? all).map((line, index) => ({...line, change: index === 0}));
	});
	const lengths = new Set(lines.map(({diff}) => (diff?.kind === 'field' ? diff.name.length : 0)));
	const nameWidth = Math.max(0, ...[...lengths].filter(length => length <= maxAlignedNameLength));
	return lines.map(line => (line.diff?.kind === 'field' ? {...line, diff: {...line.diff, nameWidth}} : line));
}

/** Leaves out the part of a path that every pod template shares. */
export const formatShortPath = (path: FieldPath): string =>
	formatFieldPath(path)
		.replace(/^spec\.template\.spec\./u, '')
		.replace(/^spec\.template\.metadata\./u, 'pod ');

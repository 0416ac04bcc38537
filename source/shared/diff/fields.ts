/** Formats changed fields. Revision diffs, drift and plans all go through `formatFieldChanges`. */
import {formatFieldPath, isPathPrefix, isPlainPathKey, type FieldPath} from '../field-path.ts';
import {asList, isList, type JsonValue} from '../json.ts';
import {printYaml} from '../print-yaml.ts';
import {stripControlCharacters} from '../safe-text.ts';
import {createStyledLine, type StyledLine} from '../styled-line.ts';
import {alignByContent} from './align-lists.ts';
import {splitChange, type FieldChange} from './change.ts';
import {formatTextDiff, maxLineLength, splitLongLine, type DiffOptions} from './text.ts';

/** A redacted change. `note` is shown after the values, such as why the change will be rejected. */
type NotedChange = FieldChange & {readonly note?: string | null};

const maxInlineLength = 60;
const maxAlignedNameLength = 40;

const splitByContent = (change: FieldChange): readonly FieldChange[] => [...splitChange(change, alignByContent)];

const measureChanges = (changes: readonly FieldChange[]): number =>
	changes.reduce((sum, {before, after}) => sum + JSON.stringify([before, after]).length, 0);

const identifyChange = ({path, change, before, after}: FieldChange): string =>
	JSON.stringify({keys: path.filter(segment => typeof segment === 'string'), change, before, after});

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
			return splitByContent({
				path: [...path, index],
				change: 'changed',
				before: item,
				after: asList(after)[index]!,
			}).filter(
				change =>
					typeof change.path.at(-1) === 'string' &&
					change.change !== 'changed' &&
					!covered.some(keys => listKeys(change).startsWith(keys)),
			);
		});
	return new Set(fields.map(change => identifyChange(change))).difference(
		new Set(reported.map(change => identifyChange(change))),
	);
}

/**
 * Kubernetes identifies the items of some lists only by index, so one insertion changes every later item. This compares
 * such a list again by content, and uses the result if it is shorter. `readList` returns the whole list, redacted.
 */
export function realignLists(
	changes: readonly NotedChange[],
	readList: (path: FieldPath) => FieldChange,
): readonly NotedChange[] {
	const findIndex = ({path}: FieldChange): number => path.findIndex(segment => typeof segment === 'number');
	const groups = Map.groupBy(changes, change =>
		findIndex(change) === -1 ? change : JSON.stringify([change.path.slice(0, findIndex(change)), change.note]),
	);
	return [...groups].flatMap(([key, group]) => {
		if (typeof key !== 'string') {
			return group;
		}

		const first = group[0]!;
		const lists = readList(first.path.slice(0, findIndex(first)));
		const ignored = findIgnoredFields(lists, group);
		const aligned = splitByContent(lists).filter(change => !ignored.has(identifyChange(change)));
		const hidesInsertion =
			asList(lists.before).length !== asList(lists.after).length &&
			group.every(({change}) => change === 'changed');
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

function formatField(change: NotedChange, options: FieldDiffOptions): readonly StyledLine[] {
	const {path, note = null} = change;
	const before = change.change === 'added' ? undefined : change.before;
	const after = change.change === 'removed' ? undefined : change.after;
	const name = (options.formatPath ?? formatFieldPath)(path);
	const [from, to] = [before, after].map(value => (value === undefined ? undefined : formatInline(value)));
	const suffix = note === null ? '' : ` (${note})`;
	if (from !== null && to !== null) {
		const isPlain = isPlainText(before) && isPlainText(after);
		const sides = isPlain ? {before, after} : {before: from ?? null, after: to ?? null};
		const mark = {added: '+', removed: '-', changed: ' '}[change.change];
		const values = [sides.before, sides.after].filter(side => side !== null).join(' → ');
		return [
			{
				...createStyledLine(`  ${mark} ${name}: ${values}${suffix}`),
				diff: {kind: 'field', name, nameWidth: 0, ...sides, note},
			},
		];
	}

	const heading = name === '' ? '' : `${name}${suffix}:`;
	if (typeof before === 'string' && typeof after === 'string') {
		return [createStyledLine(`    ${heading}`), ...formatTextDiff(before, after, options)];
	}

	const parts = splitByContent(change);
	return parts.length > 1 || (parts[0] !== undefined && parts[0].path.length > path.length)
		? parts.flatMap(part => formatField({...part, note}, options))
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
export function formatFieldChanges(changes: readonly NotedChange[], options: FieldDiffOptions): readonly StyledLine[] {
	const lines = changes.flatMap(change => {
		const all = formatField(change, options);
		return (options.limit?.(all) ?? all).map((line, index) => ({...line, change: index === 0}));
	});
	const lengths = new Set(lines.map(({diff}) => (diff?.kind === 'field' ? diff.name.length : 0)));
	const nameWidth = Math.max(0, ...[...lengths].filter(length => length <= maxAlignedNameLength));
	return lines.map(line => (line.diff?.kind === 'field' ? {...line, diff: {...line.diff, nameWidth}} : line));
}

/** Leaves out the part of a path that every pod template shares. */
export function formatShortPath(path: FieldPath): string {
	const rest = formatFieldPath(path.slice(3));
	// A quoted key cannot start a path.
	if (!isPathPrefix(['spec', 'template'], path) || typeof path[3] !== 'string' || !isPlainPathKey(path[3])) {
		return formatFieldPath(path);
	}

	return path[2] === 'spec' ? rest : path[2] === 'metadata' ? `pod ${rest}` : formatFieldPath(path);
}

import {omitManagedFields} from '../kubernetes/fields.ts';
import type {JsonLookupPath, Redactor} from '../redact/types.ts';
import {alignByContent, alignByListType, type ItemPair} from '../shared/diff/align-lists.ts';
import {alignTexts} from '../shared/diff/align.ts';
import {resolveFieldPath} from '../shared/field-path.ts';
import {asList, asMapping, getOwnField, isJsonEqual, isList, isMapping, type JsonValue} from '../shared/json.ts';
import {printKey, printValueLines} from '../shared/print-yaml.ts';
import {findSidePath} from './location.ts';
import type {ObjectDrift} from './types.ts';

/**
 * A row of the side-by-side YAML view. A side is null if it has no line in this row. `differs` marks drift, and
 * `harmless` marks ignored differences and fields added by others.
 */
export type SideBySideRow = {
	readonly stored: string | null;
	readonly live: string | null;
	readonly mark: 'same' | 'differs' | 'harmless';
};

/** A field's value and path on both sides. A missing value is undefined. */
type SideBySideNode = {
	readonly stored: JsonValue | undefined;
	readonly live: JsonValue | undefined;
	readonly storedPath: JsonLookupPath;
	readonly livePath: JsonLookupPath;
	/** The number of leading spaces. */
	readonly indent: number;
	/** The line prefix: `key:` for a map entry or `-` for a list item. */
	readonly name: string;
	/** Whether this field or an ancestor has drifted. */
	readonly differs: boolean;
};

type DriftedPaths = {readonly stored: ReadonlySet<string>; readonly live: ReadonlySet<string>};

const serializePath = (path: JsonLookupPath): string => JSON.stringify(path);

const formatLeafLines = (value: JsonValue, name: string, indent: number): readonly string[] => {
	const margin = ' '.repeat(indent);
	const [first = '', ...rest] = printValueLines(value);
	return [`${margin}${name} ${first}`, ...rest.map(line => (line === '' ? '' : margin + line))];
};

const hasChildren = (value: JsonValue | undefined): boolean =>
	typeof value === 'object' && value !== null && Object.keys(value).length > 0;

const getNodeType = (value: JsonValue | undefined): 'none' | 'mapping' | 'list' | 'leaf' => {
	if (value === undefined) {
		return 'none';
	}

	return hasChildren(value) ? (isList(value) ? 'list' : 'mapping') : 'leaf';
};

// Common merge keys in Kubernetes lists, in order of preference.
const commonMergeKeys: ReadonlyArray<readonly string[]> = [
	['name'],
	['key'],
	['containerPort', 'protocol'],
	['port', 'protocol'],
	['mountPath'],
	['type'],
	['ip'],
];

/** Pairs the indexes of the items to display side by side. */
const alignListItems = (stored: readonly JsonValue[], live: readonly JsonValue[]): readonly ItemPair[] => {
	for (const keys of commonMergeKeys) {
		const found = alignByListType(stored, live, {by: 'keys', keys});
		if (found !== null) {
			return found.pairs;
		}
	}

	return alignByContent(stored, live).pairs;
};

const alignLines = (
	stored: readonly string[],
	live: readonly string[],
	mark: SideBySideRow['mark'],
): readonly SideBySideRow[] =>
	alignTexts(stored, live).map(({before, after}) => {
		const sides = {stored: stored[before ?? -1] ?? null, live: live[after ?? -1] ?? null};
		return {...sides, mark: sides.stored === sides.live ? 'same' : mark};
	});

/** Adds the YAML list dash to the first line on each side. */
function* addListDash(rows: Iterable<SideBySideRow>, indent: number): Generator<SideBySideRow> {
	const insertDash = (text: string): string => `${text.slice(0, indent)}- ${text.slice(indent + 2)}`;
	let [stored, live] = [false, false];
	for (const row of rows) {
		const [storedSide, liveSide] = [row.stored !== null && !stored, row.live !== null && !live];
		yield storedSide || liveSide
			? {
					...row,
					stored: storedSide ? insertDash(row.stored!) : row.stored,
					live: liveSide ? insertDash(row.live!) : row.live,
				}
			: row;
		stored ||= storedSide;
		live ||= liveSide;
	}
}

function* renderChildRows(node: SideBySideNode, differences: DriftedPaths, indent: number): Generator<SideBySideRow> {
	const inherited = {indent, differs: node.differs};
	if (isList(node.stored ?? node.live ?? null)) {
		const [stored, live] = [asList(node.stored), asList(node.live)];
		for (const pair of alignListItems(stored, live)) {
			yield* renderNodeRows(
				{
					...inherited,
					name: '-',
					stored: pair.before === null ? undefined : stored[pair.before],
					live: pair.after === null ? undefined : live[pair.after],
					storedPath: [...node.storedPath, pair.before ?? -1],
					livePath: [...node.livePath, pair.after ?? -1],
				},
				differences,
			);
		}

		return;
	}

	const [stored, live] = [asMapping(node.stored), asMapping(node.live)];
	for (const key of new Set([...Object.keys(stored), ...Object.keys(live)])) {
		yield* renderNodeRows(
			{
				...inherited,
				name: `${printKey(key)}:`,
				stored: Object.hasOwn(stored, key) ? stored[key] : undefined,
				live: Object.hasOwn(live, key) ? live[key] : undefined,
				storedPath: [...node.storedPath, key],
				livePath: [...node.livePath, key],
			},
			differences,
		);
	}
}

/** `mark` is null if the leaf itself has drifted, which skips the check for equal (possibly redacted) values. */
function* renderLeafRows(
	{stored, live, name, indent}: SideBySideNode,
	mark: SideBySideRow['mark'] | null,
): Generator<SideBySideRow> {
	const [storedSide, liveSide] = [stored, live].map(value =>
		value === undefined ? [] : formatLeafLines(value, name, indent),
	) as [readonly string[], readonly string[]];
	const isSame = mark !== null && stored !== undefined && live !== undefined && isJsonEqual(stored, live);
	yield* isSame
		? storedSide.map((text): SideBySideRow => ({stored: text, live: text, mark: 'same'}))
		: alignLines(storedSide, liveSide, mark ?? 'differs');
}

function* renderNodeRows(input: SideBySideNode, differences: DriftedPaths): Generator<SideBySideRow> {
	const isDrifted =
		differences.stored.has(serializePath(input.storedPath)) || differences.live.has(serializePath(input.livePath));
	const node = {...input, differs: input.differs || isDrifted};
	const {stored, live, indent, name} = node;
	const [storedSide, liveSide] = [getNodeType(stored), getNodeType(live)];
	if (storedSide !== 'none' && liveSide !== 'none' && storedSide !== liveSide) {
		yield* renderNodeRows({...node, live: undefined}, differences);
		yield* renderNodeRows({...node, stored: undefined}, differences);
		return;
	}

	const mark = node.differs ? 'differs' : 'harmless';
	if (storedSide === 'leaf' || liveSide === 'leaf') {
		yield* renderLeafRows(node, isDrifted ? null : mark);
		return;
	}

	if (name === '-' && [storedSide, liveSide].includes('mapping')) {
		yield* addListDash(renderChildRows(node, differences, indent + 2), indent);
		return;
	}

	const head = `${' '.repeat(indent)}${name}`;
	yield {
		stored: stored === undefined ? null : head,
		live: live === undefined ? null : head,
		mark: stored === undefined || live === undefined ? mark : 'same',
	};
	yield* renderChildRows(node, differences, indent + 2);
}

const resolveChangedPaths = (
	whole: JsonValue,
	changes: ObjectDrift['changes'],
	side: 'before' | 'after',
): ReadonlySet<string> =>
	new Set(
		changes
			.map(change => findSidePath(change, side))
			.map(path => path && resolveFieldPath(whole, path))
			.filter(path => path !== null)
			.map(path => serializePath(path)),
	);

/**
 * Yields the stored and live YAML of a resource as aligned rows, redacted and without `managedFields`. List items are
 * aligned by merge key where possible. `managedFields` is long, and the report already names the relevant managers.
 *
 * The live resource must already have been registered with the redactor.
 */
export function* renderSideBySide(
	{document, live, changes}: Pick<ObjectDrift, 'document' | 'live' | 'changes'>,
	redactor: Pick<Redactor, 'json'>,
): Generator<SideBySideRow> {
	const stored = document?.value ?? null;
	const whole = changes.some(({path}) => path.length === 0);
	yield* renderChildRows(
		{
			stored: stored === null ? undefined : redactor.json(stored),
			live:
				live === null
					? undefined
					: redactor.json(isMapping(getOwnField(live, 'metadata')) ? omitManagedFields(live) : live),
			storedPath: [],
			livePath: [],
			indent: 0,
			name: '',
			differs: whole,
		},
		{stored: resolveChangedPaths(stored, changes, 'before'), live: resolveChangedPaths(live, changes, 'after')},
		0,
	);
}

import {printKey, printValueLines} from '../print/yaml.ts';
import {isList, isMapping} from '../record/json-kinds.ts';
import {sameValue} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {Place} from '../redact/redacted-whole.ts';
import type {Redactor} from '../redact/redactor.ts';
import {placeAt} from './fields/steps.ts';
import {matchByKeys} from './match-items.ts';
import type {ObjectDrift} from './types.ts';

/**
 * A row of the side-by-side YAML view. A side is null if it has no line in this row. `differs` marks drift, and
 * `harmless` marks ignored differences and fields added by others.
 */
export type SideRow = {
	readonly stored: string | null;
	readonly live: string | null;
	readonly mark: 'same' | 'differs' | 'harmless';
};

/** A field's value and path on both sides. A missing value is undefined. */
type Spot = {
	readonly stored: JsonValue | undefined;
	readonly live: JsonValue | undefined;
	readonly storedPlace: Place;
	readonly livePlace: Place;
	/** The number of leading spaces. */
	readonly indent: number;
	/** The line prefix: `key:` for a map entry or `-` for a list item. */
	readonly name: string;
	/** Whether this field or an ancestor has drifted. */
	readonly differs: boolean;
};

type Differences = {readonly stored: ReadonlySet<string>; readonly live: ReadonlySet<string>};

const keyOf = (place: Place): string => JSON.stringify(place);

const printLeaf = (value: JsonValue, name: string, indent: number): readonly string[] => {
	const margin = ' '.repeat(indent);
	const [first = '', ...rest] = printValueLines(value);
	return [`${margin}${name} ${first}`, ...rest.map(line => line === '' ? '' : margin + line)];
};

const hasParts = (value: JsonValue | undefined): boolean => typeof value === 'object' && value !== null && Object.keys(value).length > 0;

const kindOf = (value: JsonValue | undefined): 'none' | 'mapping' | 'list' | 'leaf' => {
	if (value === undefined) {
		return 'none';
	}

	return hasParts(value) ? (isList(value) ? 'list' : 'mapping') : 'leaf';
};

// Common merge keys in Kubernetes lists, in order of preference.
const itemKeys: ReadonlyArray<readonly string[]> = [['name'], ['key'], ['containerPort', 'protocol'], ['port', 'protocol'], ['mountPath'], ['type'], ['ip']];

/** Pairs the indexes of the items to display side by side. */
const pairItems = (stored: readonly JsonValue[], live: readonly JsonValue[]): ReadonlyArray<{readonly stored: number | null; readonly live: number | null}> => {
	for (const keys of itemKeys) {
		const found = matchByKeys(stored, live, keys);
		if (found !== null) {
			return found.matches;
		}
	}

	return Array.from({length: Math.max(stored.length, live.length)}, (_, index) => ({stored: index < stored.length ? index : null, live: index < live.length ? index : null}));
};

/** Aligns two multiline values, marking their common leading and trailing lines as unchanged. */
function * leafRows(stored: readonly string[], live: readonly string[], mark: SideRow['mark']): Generator<SideRow> {
	let start = 0;
	while (start < Math.min(stored.length, live.length) && stored[start] === live[start]) {
		start++;
	}

	let end = 0;
	while (end < Math.min(stored.length, live.length) - start && stored.at(-1 - end) === live.at(-1 - end)) {
		end++;
	}

	for (let index = 0; index < start; index++) {
		yield {stored: stored[index]!, live: live[index]!, mark: 'same'};
	}

	const [left, right] = [stored.slice(start, stored.length - end), live.slice(start, live.length - end)];
	for (let index = 0; index < Math.max(left.length, right.length); index++) {
		yield {stored: left[index] ?? null, live: right[index] ?? null, mark};
	}

	for (let index = end; index > 0; index--) {
		yield {stored: stored.at(-index)!, live: live.at(-index)!, mark: 'same'};
	}
}

const childrenOf = (value: JsonValue | undefined): Readonly<Record<string, JsonValue>> => isMapping(value) ? value : {};
const itemsOf = (value: JsonValue | undefined): readonly JsonValue[] => value !== undefined && isList(value) ? value : [];

/** Adds the YAML list dash to the first line on each side. */
function * dashed(rows: Iterable<SideRow>, indent: number): Generator<SideRow> {
	const dash = (text: string): string => `${text.slice(0, indent)}- ${text.slice(indent + 2)}`;
	let [stored, live] = [false, false];
	for (const row of rows) {
		const [own, other] = [row.stored !== null && !stored, row.live !== null && !live];
		yield own || other ? {...row, stored: own ? dash(row.stored!) : row.stored, live: other ? dash(row.live!) : row.live} : row;
		stored ||= own;
		live ||= other;
	}
}

function * rowsBelow(spot: Spot, differences: Differences, indent: number): Generator<SideRow> {
	const below = {indent, differs: spot.differs};
	if (isList(spot.stored ?? spot.live ?? null)) {
		const [stored, live] = [itemsOf(spot.stored), itemsOf(spot.live)];
		for (const pair of pairItems(stored, live)) {
			yield * rowsAt({
				...below,
				name: '-',
				stored: pair.stored === null ? undefined : stored[pair.stored],
				live: pair.live === null ? undefined : live[pair.live],
				storedPlace: [...spot.storedPlace, pair.stored ?? -1],
				livePlace: [...spot.livePlace, pair.live ?? -1],
			}, differences);
		}

		return;
	}

	const [stored, live] = [childrenOf(spot.stored), childrenOf(spot.live)];
	for (const key of new Set([...Object.keys(stored), ...Object.keys(live)])) {
		yield * rowsAt({
			...below,
			name: `${printKey(key)}:`,
			stored: Object.hasOwn(stored, key) ? stored[key] : undefined,
			live: Object.hasOwn(live, key) ? live[key] : undefined,
			storedPlace: [...spot.storedPlace, key],
			livePlace: [...spot.livePlace, key],
		}, differences);
	}
}

/** `mark` is null if the leaf itself has drifted, which skips the check for equal (possibly redacted) values. */
function * leafRowsAt({stored, live, name, indent}: Spot, mark: SideRow['mark'] | null): Generator<SideRow> {
	const [own, other] = [stored, live].map(value => value === undefined ? [] : printLeaf(value, name, indent)) as [readonly string[], readonly string[]];
	if (mark !== null && stored !== undefined && live !== undefined && sameValue(stored, live)) {
		yield * own.map((text): SideRow => ({stored: text, live: text, mark: 'same'}));
	} else {
		yield * leafRows(own, other, mark ?? 'differs');
	}
}

function * rowsAt(given: Spot, differences: Differences): Generator<SideRow> {
	const isFound = differences.stored.has(keyOf(given.storedPlace)) || differences.live.has(keyOf(given.livePlace));
	const spot = {...given, differs: given.differs || isFound};
	const {stored, live, indent, name} = spot;
	const [own, other] = [kindOf(stored), kindOf(live)];
	if (own !== 'none' && other !== 'none' && own !== other) {
		yield * rowsAt({...spot, live: undefined}, differences);
		yield * rowsAt({...spot, stored: undefined}, differences);
		return;
	}

	const mark = spot.differs ? 'differs' : 'harmless';
	if (own === 'leaf' || other === 'leaf') {
		yield * leafRowsAt(spot, isFound ? null : mark);
		return;
	}

	if (name === '-' && [own, other].includes('mapping')) {
		yield * dashed(rowsBelow(spot, differences, indent + 2), indent);
		return;
	}

	const head = `${' '.repeat(indent)}${name}`;
	yield {stored: stored === undefined ? null : head, live: live === undefined ? null : head, mark: stored === undefined || live === undefined ? mark : 'same'};
	yield * rowsBelow(spot, differences, indent + 2);
}

/** `managedFields` is long, and the drift report already names the relevant field managers. */
const withoutManagers = (live: JsonValue): JsonValue => {
	if (!isMapping(live) || !isMapping(live['metadata'])) {
		return live;
	}

	const {managedFields, ...metadata} = live['metadata'];
	return {...live, metadata};
};

const placesIn = (whole: JsonValue, changes: ObjectDrift['changes']): ReadonlySet<string> => new Set(changes.map(({path}) => placeAt(whole, path)).filter(place => place !== null).map(place => keyOf(place)));

/**
 * Yields the stored and live YAML of a resource as aligned rows, redacted and without `managedFields`. List items are
 * aligned by merge key where possible.
 *
 * The live resource must already have been registered with the redactor.
 */
export function * sideBySide({document, live, changes}: Pick<ObjectDrift, 'document' | 'live' | 'changes'>, redactor: Pick<Redactor, 'json'>): Generator<SideRow> {
	const stored = document?.value ?? null;
	const whole = changes.some(({path}) => path.length === 0);
	yield * rowsBelow({
		stored: stored === null ? undefined : redactor.json(stored),
		live: live === null ? undefined : redactor.json(withoutManagers(live)),
		storedPlace: [],
		livePlace: [],
		indent: 0,
		name: '',
		differs: whole,
	}, {stored: placesIn(stored, changes), live: placesIn(live, changes)}, 0);
}

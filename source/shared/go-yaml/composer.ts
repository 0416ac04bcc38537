import {setOwnProperty, type JsonValue} from '../json.ts';
import {resolvePlainScalar, resolveTaggedScalar, type ScalarType} from './resolve.ts';
import {failScan, type ScannerState, type Token} from './scanner.ts';

/**
 * Helm formats a float mapping key with 32-bit precision (`strconv.FormatFloat(f, 'g', -1, 32)`), so `1e3` becomes
 * `1000` and `16777217.0` becomes `1.6777216e+07`.
 */
const formatFloatKey = (value: number): string => {
	if (Number.isNaN(value)) {
		return '.nan';
	}

	const rounded = Math.fround(value);
	if (!Number.isFinite(rounded)) {
		return value < 0 ? '-.inf' : '.inf';
	}

	if (rounded === 0) {
		return Object.is(value, -0) || value < 0 ? '-0' : '0';
	}

	const [mantissa, power] = formatShortestFloat32(rounded).split('e') as [string, string];
	const exponent = Number(power);
	return exponent < -4 || exponent >= 6 ? formatScientific(mantissa, exponent) : formatDecimal(mantissa, exponent);
};

/** The shortest `d.ddde±x` form that round-trips as a 32-bit float. */
const formatShortestFloat32 = (value: number): string => {
	for (let digits = 0; digits < 9; digits++) {
		const text = value.toExponential(digits);
		if (Math.fround(Number(text)) === value) {
			return text;
		}
	}

	return value.toExponential(9);
};

const formatScientific = (mantissa: string, exponent: number): string =>
	`${mantissa}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;

const formatDecimal = (mantissa: string, exponent: number): string => {
	const sign = mantissa.startsWith('-') ? '-' : '';
	const digits = mantissa.replaceAll(/[-.]/gu, '');
	if (exponent < 0) {
		return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
	}

	const paddedDigits = digits.padEnd(exponent + 1, '0');
	const fraction = paddedDigits.slice(exponent + 1);
	return sign + paddedDigits.slice(0, exponent + 1) + (fraction === '' ? '' : `.${fraction}`);
};

/** The original key types of each mapping that has a non-string key. */
type KeyTypes = Map<object, Map<string, ScalarType>>;

export type PartialMapping = Record<string, JsonValue>;

/**
 * Converts a key to its JSON string. Returns null for keys that Helm rejects: null, collections and integers above
 * int64. `digits` is the exact form of an unsafe integer.
 */
export const stringifyMappingKey = (type: string, value: JsonValue, digits: string | null): string | null => {
	switch (type) {
		case 'string': {
			return value as string;
		}

		case 'integer':
		case 'boolean': {
			return digits ?? JSON.stringify(value);
		}

		case 'float': {
			return formatFloatKey(value as number);
		}

		default: {
			return null;
		}
	}
};

/**
 * The last duplicate wins. Returns false if a key of another type has the same string form, such as `1` and `"1"`,
 * because Helm then picks one at random.
 */
export const setMappingKey = (
	types: KeyTypes,
	mapping: PartialMapping,
	key: {readonly text: string; readonly type: ScalarType},
	value: JsonValue,
): boolean => {
	const {text, type} = key;
	const knownTypes = types.get(mapping);
	if (type === 'string' && knownTypes === undefined) {
		setOwnProperty(mapping, text, value);
		return true;
	}

	const previousType = Object.hasOwn(mapping, text) ? (knownTypes?.get(text) ?? 'string') : type;
	types.set(mapping, (knownTypes ?? new Map<string, ScalarType>()).set(text, type));
	setOwnProperty(mapping, text, value);
	return previousType === type;
};

/**
 * As in Helm, merged keys override earlier keys, although the YAML spec lets explicit keys always win. Returns false if
 * a key is ambiguous.
 */
export const mergeMappingKeys = (
	types: KeyTypes,
	mapping: PartialMapping,
	source: Readonly<Record<string, JsonValue>>,
): boolean => {
	const knownTypes = types.get(source);
	return Object.entries(source)
		.map(([text, value]) => setMappingKey(types, mapping, {text, type: knownTypes?.get(text) ?? 'string'}, value))
		.every(Boolean);
};

export type YamlRange = {readonly start: number; readonly end: number};

/** The source ranges of each collection's entries, by key or index. */
export type YamlRangeMap = ReadonlyMap<object, ReadonlyMap<string | number, YamlRange>>;

type NodeType = ScalarType | 'sequence' | 'mapping' | 'merge';

type NodeInfo = {
	type: NodeType;
	/** The number of nodes that Helm's parser decodes, counting every alias expansion. */
	size: number;
	/** The exact digits of an integer that a JavaScript number may round. */
	digits: string | null;
};

export type Anchor = NodeInfo & {value: JsonValue; isOpen: boolean};

/**
 * Which nodes are allowed: `block` adds indented collections, and `indentless` also allows a sequence aligned with its
 * key.
 */
export type NodeContext = 'flow' | 'block' | 'indentless';

export type Composer = {
	/** Parses the next node. Collection parsers recurse through this field to avoid an import cycle. */
	readonly compose: (composer: Composer, context: NodeContext) => JsonValue;
	readonly scan: ScannerState;
	readonly anchors: Map<string, Anchor>;
	readonly handles: Map<string, string>;
	readonly locations: Map<object, Map<string | number, YamlRange>> | null;
	readonly keyTypes: KeyTypes;
	/** The most recently parsed node. */
	readonly node: NodeInfo & {isAlias: boolean; end: number};
	depth: number;
	decoded: number;
	aliased: number;
	/** Offsets of integers that a JavaScript number cannot represent exactly. */
	readonly rounded: number[];
	/** Offsets of keys that convert to the same string as a key of another type. */
	readonly ambiguous: number[];
};

export const createComposer = (scan: ScannerState, trackRanges: boolean, compose: Composer['compose']): Composer => ({
	compose,
	scan,
	anchors: new Map(),
	handles: new Map([
		['!', '!'],
		['!!', 'tag:yaml.org,2002:'],
	]),
	locations: trackRanges ? new Map() : null,
	keyTypes: new Map(),
	node: {type: 'null', size: 1, digits: null, isAlias: false, end: 0},
	depth: 0,
	decoded: 1,
	aliased: 0,
	rounded: [],
	ambiguous: [],
});

export const setLastNode = ({node}: Composer, type: NodeType, size: number, digits: string | null = null): void => {
	node.type = type;
	node.size = size;
	node.digits = digits;
	node.isAlias = false;
};

export const composeEmptyNode = (composer: Composer): null => {
	composer.decoded++;
	setLastNode(composer, 'null', 1);
	return null;
};

export const unclosedBracketMessage = 'unclosed bracket';

export const failParse = (composer: Composer, message: string, offset: number): null => {
	failScan(composer.scan, message, offset);
	return composeEmptyNode(composer);
};

/**
 * The goyaml.v2 limit on the share of decoded nodes that come from aliases: 99% up to 400,000 nodes, falling to 10% at
 * 4,000,000.
 */
const getAllowedAliasRatio = (decoded: number): number =>
	0.99 - 0.89 * Math.min(Math.max((decoded - 400_000) / 3_600_000, 0), 1);

/** Returns the anchored value by reference, without copying it. */
export const readAlias = (composer: Composer, {text, start, end}: Token): JsonValue => {
	const anchor = composer.anchors.get(text);
	if (anchor === undefined || anchor.isOpen) {
		return failParse(
			composer,
			anchor === undefined ? 'an alias refers to an unknown anchor' : 'an anchor contains an alias to itself',
			start,
		);
	}

	composer.decoded += anchor.size + 1;
	composer.aliased += anchor.size;
	if (
		composer.aliased > 100 &&
		composer.decoded > 1000 &&
		composer.aliased / composer.decoded > getAllowedAliasRatio(composer.decoded)
	) {
		return failParse(composer, "alias expansion exceeds Helm's limit", start);
	}

	setLastNode(composer, anchor.type === 'merge' ? 'string' : anchor.type, anchor.size + 1, anchor.digits);
	composer.node.isAlias = true;
	composer.node.end = end;
	return anchor.value;
};

const mergeTag = 'tag:yaml.org,2002:merge';

export const readScalar = (
	composer: Composer,
	{text, plain, start, end}: Pick<Token, 'text' | 'plain' | 'start' | 'end'>,
	tag: string,
): JsonValue => {
	composer.decoded++;
	composer.node.end = end;
	if (text === '<<' && (tag === '' ? plain : tag === '!' || tag === mergeTag)) {
		setLastNode(composer, 'merge', 1);
		return text;
	}

	if (tag === '' && !plain) {
		setLastNode(composer, 'string', 1);
		return text;
	}

	const scalar = tag === '' ? resolvePlainScalar(text) : resolveTaggedScalar(tag, text);
	if (scalar === null) {
		return failParse(composer, 'a value does not match the type of its tag', start);
	}

	setLastNode(composer, scalar.type, 1, scalar.digits);
	return scalar.value;
};

/** Records the source range of a collection entry, from `start` to the end of the last parsed node. */
export const recordEntryRange = (
	{locations: ranges, node}: Composer,
	collection: object,
	key: string | number,
	start: number,
): void => {
	if (ranges === null) {
		return;
	}

	const parts = ranges.get(collection) ?? new Map<string | number, YamlRange>();
	ranges.set(collection, parts.set(key, {start, end: Math.max(node.end, start)}));
};

import type {JsonValue} from '../../record/types.ts';
import {notePlace, nothing, readScalar, refuse, type Composer, type Context} from './composer.ts';
import {keyText, merge, setKey, type Draft} from './mapping.ts';
import type {ScalarType} from './resolve.ts';
import type {TokenKind} from './scan.ts';
import {peek, take} from './tokens.ts';

/** Tokens that indicate an omitted value when they appear in its position. */
export type Stops = ReadonlySet<TokenKind>;

/** Most nodes are simple scalars, so they take a fast path. */
function anyNode(composer: Composer, context: Context): JsonValue {
	const {scan} = composer;
	return peek(scan).kind === 'scalar' ? readScalar(composer, take(scan), '') : composer.compose(composer, context);
}

/** Parses a node as a JSON value: infinity and NaN are rejected, and -0 becomes 0. */
export function valueNode(composer: Composer, context: Context): JsonValue {
	const {start} = peek(composer.scan);
	const value = anyNode(composer, context);
	if (typeof value !== 'number') {
		return value;
	}

	if (!Number.isFinite(value)) {
		return refuse(composer, 'infinity and NaN cannot be converted to JSON', start);
	}

	const {digits} = composer.node;
	if (digits !== null && BigInt(digits) !== BigInt(value)) {
		composer.rounded.push(start);
	}

	return value === 0 ? 0 : value;
}

/** A sequence being parsed, with its size in nodes. */
export type Collected = {readonly items: JsonValue[]; size: number};

/** Returns null if the next token is a terminator. */
export function valueUnless(composer: Composer, stops: Stops, context: Context): JsonValue {
	return stops.has(peek(composer.scan).kind) ? nothing(composer) : valueNode(composer, context);
}

/** Adds an item and returns its size. */
export const addItem = (composer: Composer, {items}: Collected, start: number, value: JsonValue): number => {
	notePlace(composer, items, items.length, start);
	items.push(value);
	return composer.node.size;
};

const isMappingNode = (composer: Composer, value: JsonValue): value is Readonly<Record<string, JsonValue>> => composer.node.type === 'mapping' && value !== null;

/**
 * Applies a `<<` merge key. Its value is a mapping, an alias of one, or a list of those, in which earlier entries win.
 */
const addMerged = (composer: Composer, draft: Draft, value: JsonValue, start: number): void => {
	const add = (source: Readonly<Record<string, JsonValue>>): void => {
		if (!merge(composer.keyTypes, draft, source)) {
			composer.ambiguous.push(start);
		}
	};

	if (isMappingNode(composer, value)) {
		add(value);
		return;
	}

	if (composer.node.type !== 'sequence' || composer.node.isAlias || !Array.isArray(value) || !value.every(item => typeof item === 'object' && item !== null && !Array.isArray(item))) {
		refuse(composer, 'a merge key needs a mapping or a list of mappings', start);
		return;
	}

	for (const item of (value as ReadonlyArray<Readonly<Record<string, JsonValue>>>).toReversed()) {
		add(item);
	}
};

/** Parses a key, calls `readValue` and adds the pair. Returns the size of the pair in nodes. */
export function addPair(composer: Composer, draft: Draft, key: {readonly context: Context; readonly stops: Stops}, readValue: () => JsonValue): number {
	const {scan} = composer;
	const {start} = peek(scan);
	const keyValue = key.stops.has(peek(scan).kind) || peek(scan).kind === 'value' ? nothing(composer) : anyNode(composer, key.context);
	const {type, digits, size} = composer.node;
	if (type === 'merge') {
		composer.decoded--;
		addMerged(composer, draft, readValue(), start);
		return composer.node.size;
	}

	const value = readValue();
	const text = keyText(type, keyValue, digits);
	if (text === null) {
		refuse(composer, 'a mapping key cannot be null, a collection or an integer larger than int64', start);
		return 0;
	}

	notePlace(composer, draft, text, start);
	if (!setKey(composer.keyTypes, draft, {text, type: type as ScalarType}, value)) {
		composer.ambiguous.push(start);
	}

	return size + composer.node.size;
}

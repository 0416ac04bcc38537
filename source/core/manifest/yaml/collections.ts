import type {JsonValue} from '../../record/types.ts';
import {recordEntryRange, composeEmptyNode, readScalar, failParse, type Composer, type NodeContext} from './composer.ts';
import {stringifyMappingKey, mergeMappingKeys, setMappingKey, type PartialMapping} from './mapping.ts';
import type {ScalarType} from './resolve.ts';
import type {TokenKind} from './scan.ts';
import {peekToken, takeToken} from './tokens.ts';

/** Tokens that indicate an omitted value when they appear in its position. */
export type TerminatorTokens = ReadonlySet<TokenKind>;

/** Most nodes are simple scalars, so they take a fast path. */
function parseNode(composer: Composer, context: NodeContext): JsonValue {
	const {scan} = composer;
	return peekToken(scan).kind === 'scalar' ? readScalar(composer, takeToken(scan), '') : composer.compose(composer, context);
}

/** Parses a node as a JSON value: infinity and NaN are rejected, and -0 becomes 0. */
export function parseValueNode(composer: Composer, context: NodeContext): JsonValue {
	const {start} = peekToken(composer.scan);
	const value = parseNode(composer, context);
	if (typeof value !== 'number') {
		return value;
	}

	if (!Number.isFinite(value)) {
		return failParse(composer, 'infinity and NaN cannot be converted to JSON', start);
	}

	const {digits} = composer.node;
	if (digits !== null && BigInt(digits) !== BigInt(value)) {
		composer.rounded.push(start);
	}

	return value === 0 ? 0 : value;
}

/** A sequence being parsed, with its size in nodes. */
export type PartialSequence = {readonly items: JsonValue[]; size: number};

/** Returns null if the next token is a terminator. */
export function parseOptionalValue(composer: Composer, terminators: TerminatorTokens, context: NodeContext): JsonValue {
	return terminators.has(peekToken(composer.scan).kind) ? composeEmptyNode(composer) : parseValueNode(composer, context);
}

/** Adds an item and returns its size. */
export const addSequenceItem = (composer: Composer, {items}: PartialSequence, start: number, value: JsonValue): number => {
	recordEntryRange(composer, items, items.length, start);
	items.push(value);
	return composer.node.size;
};

const isMappingNode = (composer: Composer, value: JsonValue): value is Readonly<Record<string, JsonValue>> => composer.node.type === 'mapping' && value !== null;

/**
 * Applies a `<<` merge key. Its value is a mapping, an alias of one, or a list of those, in which earlier entries win.
 */
const applyMergeKey = (composer: Composer, mapping: PartialMapping, value: JsonValue, start: number): void => {
	const add = (source: Readonly<Record<string, JsonValue>>): void => {
		if (!mergeMappingKeys(composer.keyTypes, mapping, source)) {
			composer.ambiguous.push(start);
		}
	};

	if (isMappingNode(composer, value)) {
		add(value);
		return;
	}

	if (composer.node.type !== 'sequence' || composer.node.isAlias || !Array.isArray(value) || !value.every(item => typeof item === 'object' && item !== null && !Array.isArray(item))) {
		failParse(composer, 'a merge key needs a mapping or a list of mappings', start);
		return;
	}

	for (const item of (value as ReadonlyArray<Readonly<Record<string, JsonValue>>>).toReversed()) {
		add(item);
	}
};

/** Parses a key, calls `readValue` and adds the pair. Returns the size of the pair in nodes. */
export function addMappingPair(composer: Composer, mapping: PartialMapping, key: {readonly context: NodeContext; readonly terminators: TerminatorTokens}, readValue: () => JsonValue): number {
	const {scan} = composer;
	const {start} = peekToken(scan);
	const keyValue = key.terminators.has(peekToken(scan).kind) || peekToken(scan).kind === 'value' ? composeEmptyNode(composer) : parseNode(composer, key.context);
	const {type, digits, size} = composer.node;
	if (type === 'merge') {
		composer.decoded--;
		applyMergeKey(composer, mapping, readValue(), start);
		return composer.node.size;
	}

	const value = readValue();
	const text = stringifyMappingKey(type, keyValue, digits);
	if (text === null) {
		failParse(composer, 'a mapping key cannot be null, a collection or an integer larger than int64', start);
		return 0;
	}

	recordEntryRange(composer, mapping, text, start);
	if (!setMappingKey(composer.keyTypes, mapping, {text, type: type as ScalarType}, value)) {
		composer.ambiguous.push(start);
	}

	return size + composer.node.size;
}

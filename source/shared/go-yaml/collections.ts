import type {JsonValue} from '../json.ts';
import {
	composeEmptyNode,
	failParse,
	mergeMappingKeys,
	readScalar,
	recordEntryRange,
	setLastNode,
	setMappingKey,
	stringifyMappingKey,
	unclosedBracketMessage,
	type Composer,
	type NodeContext,
	type PartialMapping,
} from './composer.ts';
import type {ScalarType} from './resolve.ts';
import type {TokenKind} from './scanner.ts';
import {peekToken, takeToken} from './tokens.ts';

/** Tokens that indicate an omitted value when they appear in its position. */
export type TerminatorTokens = ReadonlySet<TokenKind>;

/** Most nodes are simple scalars, so they take a fast path. */
function parseNode(composer: Composer, context: NodeContext): JsonValue {
	const {scan} = composer;
	return peekToken(scan).kind === 'scalar'
		? readScalar(composer, takeToken(scan), '')
		: composer.compose(composer, context);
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
type PartialSequence = {readonly items: JsonValue[]; size: number};

/** Returns null if the next token is a terminator. */
function parseOptionalValue(composer: Composer, terminators: TerminatorTokens, context: NodeContext): JsonValue {
	return terminators.has(peekToken(composer.scan).kind)
		? composeEmptyNode(composer)
		: parseValueNode(composer, context);
}

/** Adds an item and returns its size. */
const addSequenceItem = (composer: Composer, {items}: PartialSequence, start: number, value: JsonValue): number => {
	recordEntryRange(composer, items, items.length, start);
	items.push(value);
	return composer.node.size;
};

const isMappingNode = (composer: Composer, value: JsonValue): value is Readonly<Record<string, JsonValue>> =>
	composer.node.type === 'mapping' && value !== null;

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

	if (
		composer.node.type !== 'sequence' ||
		composer.node.isAlias ||
		!Array.isArray(value) ||
		!value.every(item => typeof item === 'object' && item !== null && !Array.isArray(item))
	) {
		failParse(composer, 'a merge key needs a mapping or a list of mappings', start);
		return;
	}

	for (const item of (value as ReadonlyArray<Readonly<Record<string, JsonValue>>>).toReversed()) {
		add(item);
	}
};

/** Parses a key, calls `readValue` and adds the pair. Returns the size of the pair in nodes. */
function addMappingPair(
	composer: Composer,
	mapping: PartialMapping,
	key: {readonly context: NodeContext; readonly terminators: TerminatorTokens},
	readValue: () => JsonValue,
): number {
	const {scan} = composer;
	const {start} = peekToken(scan);
	const keyValue =
		key.terminators.has(peekToken(scan).kind) || peekToken(scan).kind === 'value'
			? composeEmptyNode(composer)
			: parseNode(composer, key.context);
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

const blockMappingTerminators: TerminatorTokens = new Set(['key', 'value', 'block-end', 'stop']);
const blockSequenceTerminators: TerminatorTokens = new Set(['entry', 'block-end', 'stop']);
const indentlessTerminators: TerminatorTokens = new Set(['entry', 'key', 'value', 'block-end', 'stop']);

/** Consumes tokens up to and including the mapping's `block-end`. */
export function parseBlockMapping(composer: Composer): JsonValue {
	const {scan} = composer;
	const mapping: PartialMapping = {};
	let size = 1;
	takeToken(scan);
	function readValue(): JsonValue {
		if (peekToken(scan).kind !== 'value') {
			return composeEmptyNode(composer);
		}

		composer.node.end = takeToken(scan).end;
		return parseOptionalValue(composer, blockMappingTerminators, 'indentless');
	}

	while (peekToken(scan).kind === 'key') {
		takeToken(scan);
		size += addMappingPair(
			composer,
			mapping,
			{context: 'indentless', terminators: blockMappingTerminators},
			readValue,
		);
	}

	if (peekToken(scan).kind !== 'block-end') {
		return failParse(composer, 'expected a mapping key', peekToken(scan).start);
	}

	takeToken(scan);
	setLastNode(composer, 'mapping', size);
	return mapping;
}

/** Parses a sequence that is indented further than its parent. */
export function parseBlockSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	takeToken(scan);
	while (peekToken(scan).kind === 'entry') {
		composer.node.end = takeToken(scan).end;
		const {start} = peekToken(scan);
		sequence.size += addSequenceItem(
			composer,
			sequence,
			start,
			parseOptionalValue(composer, blockSequenceTerminators, 'block'),
		);
	}

	if (peekToken(scan).kind !== 'block-end') {
		return failParse(composer, 'expected a list item', peekToken(scan).start);
	}

	takeToken(scan);
	setLastNode(composer, 'sequence', sequence.size);
	return sequence.items;
}

/** Parses a sequence whose dashes align with its parent key. Such a sequence has no start or end token. */
export function parseIndentlessSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	while (peekToken(scan).kind === 'entry') {
		composer.node.end = takeToken(scan).end;
		const {start} = peekToken(scan);
		sequence.size += addSequenceItem(
			composer,
			sequence,
			start,
			parseOptionalValue(composer, indentlessTerminators, 'block'),
		);
	}

	setLastNode(composer, 'sequence', sequence.size);
	return sequence.items;
}

const flowSequenceTerminators: TerminatorTokens = new Set(['flow-entry', 'flow-sequence-end', 'stop']);
const flowMappingTerminators: TerminatorTokens = new Set(['flow-entry', 'flow-mapping-end', 'stop']);

/** Consumes the comma between two flow entries. Fails the parse and returns false if it is missing. */
const consumeFlowSeparator = (composer: Composer, isFirst: boolean): boolean => {
	const {scan} = composer;
	if (isFirst) {
		return true;
	}

	const {kind, start} = peekToken(scan);
	if (kind !== 'flow-entry') {
		failParse(
			composer,
			kind === 'stop' ? unclosedBracketMessage : 'a comma or a closing bracket is missing',
			start,
		);
		return false;
	}

	takeToken(scan);
	return true;
};

function parseFlowValue(composer: Composer, terminators: TerminatorTokens): JsonValue {
	const {scan} = composer;
	if (peekToken(scan).kind !== 'value') {
		return composeEmptyNode(composer);
	}

	takeToken(scan);
	return parseOptionalValue(composer, terminators, 'flow');
}

function parseOmittedValue(composer: Composer): JsonValue {
	return composeEmptyNode(composer);
}

/** `[a: b]` is a sequence that contains a single-pair mapping. */
function parseFlowPair(composer: Composer): JsonValue {
	const mapping: PartialMapping = {};
	takeToken(composer.scan);
	composer.decoded++;
	const size = addMappingPair(composer, mapping, {context: 'flow', terminators: flowSequenceTerminators}, () =>
		parseFlowValue(composer, flowSequenceTerminators),
	);
	setLastNode(composer, 'mapping', size + 1);
	return mapping;
}

export function parseFlowSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	takeToken(scan);
	for (
		let isFirst = true;
		peekToken(scan).kind !== 'flow-sequence-end' && consumeFlowSeparator(composer, isFirst);
		isFirst = false
	) {
		const {kind, start} = peekToken(scan);
		if (kind !== 'flow-sequence-end') {
			sequence.size += addSequenceItem(
				composer,
				sequence,
				start,
				kind === 'key' ? parseFlowPair(composer) : parseValueNode(composer, 'flow'),
			);
		}
	}

	const {end} = takeToken(scan);
	setLastNode(composer, 'sequence', sequence.size);
	composer.node.end = end;
	return sequence.items;
}

export function parseFlowMapping(composer: Composer): JsonValue {
	const {scan} = composer;
	const mapping: PartialMapping = {};
	let size = 1;
	takeToken(scan);
	for (
		let isFirst = true;
		peekToken(scan).kind !== 'flow-mapping-end' && consumeFlowSeparator(composer, isFirst);
		isFirst = false
	) {
		const {kind} = peekToken(scan);
		if (kind === 'key') {
			takeToken(scan);
			size += addMappingPair(composer, mapping, {context: 'flow', terminators: flowMappingTerminators}, () =>
				parseFlowValue(composer, flowMappingTerminators),
			);
		} else if (kind !== 'flow-mapping-end') {
			size += addMappingPair(composer, mapping, {context: 'flow', terminators: flowMappingTerminators}, () =>
				parseOmittedValue(composer),
			);
		}
	}

	const {end} = takeToken(scan);
	setLastNode(composer, 'mapping', size);
	composer.node.end = end;
	return mapping;
}

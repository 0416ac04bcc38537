import type {JsonValue} from '../../record/types.ts';
import type {KeyTypes} from './mapping.ts';
import {resolvePlain, resolveTagged, type ScalarType} from './resolve.ts';
import {fail, type Scan, type Token} from './scan.ts';

export type Range = {readonly start: number; readonly end: number};

/** The source ranges of each collection's entries, by key or index. */
export type Places = ReadonlyMap<object, ReadonlyMap<string | number, Range>>;

type NodeType = ScalarType | 'sequence' | 'mapping' | 'merge';

type Node = {
	type: NodeType;
	/** The number of nodes that Helm's parser decodes, counting every alias expansion. */
	size: number;
	/** The exact digits of an integer that a JavaScript number may round. */
	digits: string | null;
};

export type Anchor = Node & {value: JsonValue; isOpen: boolean};

/**
 * Which nodes are allowed: `block` adds indented collections, and `indentless` also allows a sequence aligned with its
 * key.
 */
export type Context = 'flow' | 'block' | 'indentless';

export type Composer = {
	/** Parses the next node. Collection parsers recurse through this field to avoid an import cycle. */
	readonly compose: (composer: Composer, context: Context) => JsonValue;
	readonly scan: Scan;
	readonly anchors: Map<string, Anchor>;
	readonly handles: Map<string, string>;
	readonly places: Map<object, Map<string | number, Range>> | null;
	readonly keyTypes: KeyTypes;
	/** The most recently parsed node. */
	readonly node: Node & {isAlias: boolean; end: number};
	depth: number;
	decoded: number;
	aliased: number;
	/** Offsets of integers that a JavaScript number cannot represent exactly. */
	readonly rounded: number[];
	/** Offsets of keys that convert to the same string as a key of another type. */
	readonly ambiguous: number[];
};

export const createComposer = (scan: Scan, hasPlaces: boolean, compose: Composer['compose']): Composer => ({
	compose,
	scan,
	anchors: new Map(),
	handles: new Map([['!', '!'], ['!!', 'tag:yaml.org,2002:']]),
	places: hasPlaces ? new Map() : null,
	keyTypes: new Map(),
	node: {type: 'null', size: 1, digits: null, isAlias: false, end: 0},
	depth: 0,
	decoded: 1,
	aliased: 0,
	rounded: [],
	ambiguous: [],
});

export const settle = ({node}: Composer, type: NodeType, size: number, digits: string | null = null): void => {
	node.type = type;
	node.size = size;
	node.digits = digits;
	node.isAlias = false;
};

export const nothing = (composer: Composer): null => {
	composer.decoded++;
	settle(composer, 'null', 1);
	return null;
};

export const unclosed = 'unclosed bracket';

export const refuse = (composer: Composer, message: string, offset: number): null => {
	fail(composer.scan, message, offset);
	return nothing(composer);
};

/**
 * The goyaml.v2 limit on the share of decoded nodes that come from aliases: 99% up to 400,000 nodes, falling to 10% at
 * 4,000,000.
 */
const allowedShare = (decoded: number): number => 0.99 - (0.89 * Math.min(Math.max((decoded - 400_000) / 3_600_000, 0), 1));

/** Returns the anchored value by reference, without copying it. */
export const readAlias = (composer: Composer, {text, start, end}: Token): JsonValue => {
	const anchor = composer.anchors.get(text);
	if (anchor === undefined || anchor.isOpen) {
		return refuse(composer, anchor === undefined ? 'an alias refers to an unknown anchor' : 'an anchor contains an alias to itself', start);
	}

	composer.decoded += anchor.size + 1;
	composer.aliased += anchor.size;
	if (composer.aliased > 100 && composer.decoded > 1000 && composer.aliased / composer.decoded > allowedShare(composer.decoded)) {
		return refuse(composer, 'alias expansion exceeds Helm\'s limit', start);
	}

	settle(composer, anchor.type === 'merge' ? 'string' : anchor.type, anchor.size + 1, anchor.digits);
	composer.node.isAlias = true;
	composer.node.end = end;
	return anchor.value;
};

const mergeTag = 'tag:yaml.org,2002:merge';

export const readScalar = (composer: Composer, {text, plain, start, end}: Pick<Token, 'text' | 'plain' | 'start' | 'end'>, tag: string): JsonValue => {
	composer.decoded++;
	composer.node.end = end;
	if (text === '<<' && (tag === '' ? plain : tag === '!' || tag === mergeTag)) {
		settle(composer, 'merge', 1);
		return text;
	}

	if (tag === '' && !plain) {
		settle(composer, 'string', 1);
		return text;
	}

	const scalar = tag === '' ? resolvePlain(text) : resolveTagged(tag, text);
	if (scalar === null) {
		return refuse(composer, 'a value does not match the type of its tag', start);
	}

	settle(composer, scalar.type, 1, scalar.digits);
	return scalar.value;
};

/** Records the source range of a collection entry, from `start` to the end of the last parsed node. */
export const notePlace = ({places, node}: Composer, collection: object, key: string | number, start: number): void => {
	if (places === null) {
		return;
	}

	const parts = places.get(collection) ?? new Map<string | number, Range>();
	places.set(collection, parts.set(key, {start, end: Math.max(node.end, start)}));
};

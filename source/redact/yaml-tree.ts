import {CST, Lexer, Parser} from 'yaml';
import type {DocumentNode, ScalarNode} from './tree.ts';

/** The source range and quoting style of a YAML scalar. */
export type ScalarRange = {
	readonly start: number;
	readonly end: number;
	readonly style: 'plain' | 'single' | 'double' | 'block';
};

/** `scalars` is indexed by `ScalarNode.id`. `isBroken` means that the text has a syntax error. */
type ParsedYamlTree = {
	readonly documents: readonly DocumentNode[];
	readonly scalars: readonly ScalarRange[];
	readonly comments: readonly ScalarRange[];
	readonly isBroken: boolean;
};

const scalarStylesByToken = {
	scalar: 'plain',
	'single-quoted-scalar': 'single',
	'double-quoted-scalar': 'double',
	'block-scalar': 'block',
} as const;

const yamlNumberPattern = /^[+-]?(?:\d[\d_]*(?:\.\d*)?(?:e[+-]?\d+)?|0x\p{ASCII_Hex_Digit}+|0o[0-7]+)$/iu;
const yamlBooleanOrNullPattern = /^(?:null|~|true|false|yes|no|on|off|[ny])$/iu;

const getYamlScalarKind = (text: string, style: ScalarRange['style']): ScalarNode['kind'] => {
	if (style !== 'plain') {
		return 'string';
	}

	if (yamlBooleanOrNullPattern.test(text)) {
		return 'other';
	}

	return yamlNumberPattern.test(text) ? 'number' : 'string';
};

const isUnterminatedQuote = (source: string, quote: string): boolean => source.length < 2 || !source.endsWith(quote);

type YamlCollectionItem = {
	readonly start?: readonly CST.SourceToken[];
	readonly key?: CST.Token | null;
	readonly sep?: readonly CST.SourceToken[];
	readonly value?: CST.Token;
};

/** A document nested more deeply is treated as malformed. */
const maxYamlTreeDepth = 500;

const emptyNode: DocumentNode = {type: 'list', items: []};

/** A mapping that starts on the line of its own key, which YAML forbids. */
const isMisplacedMapping = ({sep = [], value}: YamlCollectionItem): boolean =>
	value?.type === 'block-map' && sep.length > 0 && sep.every(({type}) => type !== 'newline' && type !== 'comment');

/** Returns the offset after the block scalar's header. */
const findBlockBodyStart = (token: CST.BlockScalar): number => {
	const last = token.props.findLast(prop => 'source' in prop);
	return last === undefined || !('source' in last) ? token.offset : last.offset + last.source.length;
};

/** Finds everything that looks like a YAML anchor, without parsing. */
export const findAnchorNames = (text: string): ReadonlySet<string> =>
	new Set(Array.from(text.matchAll(/&(?<name>[^\s,[\]{}]+)/gu), ({groups}) => groups!['name']!));

/**
 * Converts YAML tokens to trees while collecting scalar ranges, comments and syntax errors. `anchors` lists the valid
 * alias targets.
 */
const createYamlTreeReader = (anchors: ReadonlySet<string>) => {
	const scalars: ScalarRange[] = [];
	const comments: ScalarRange[] = [];
	let isBroken = false;
	let depth = 0;

	const markMalformed = (): void => {
		isBroken = true;
	};

	const skipMalformedNode = (): DocumentNode => {
		markMalformed();
		return emptyNode;
	};

	const collectComments = (tokens: readonly CST.Token[] | undefined): void => {
		for (const token of tokens ?? []) {
			if (token.type === 'comment') {
				comments.push({start: token.offset, end: token.offset + token.source.length, style: 'plain'});
			}
		}
	};

	const readScalar = (token: CST.FlowScalar | CST.BlockScalar): DocumentNode => {
		if (token.type === 'alias') {
			// An alias without a matching anchor is really a value that starts with `*`.
			isBroken ||= !anchors.has(token.source.slice(1));
			return emptyNode;
		}

		const style = scalarStylesByToken[token.type];
		isBroken ||=
			(style === 'single' && isUnterminatedQuote(token.source, "'")) ||
			(style === 'double' && isUnterminatedQuote(token.source, '"'));
		collectComments(token.type === 'block-scalar' ? token.props : token.end);
		const start = token.type === 'block-scalar' ? findBlockBodyStart(token) : token.offset;
		const text = CST.resolveAsScalar(token, false, markMalformed).value;
		scalars.push({start, end: start + token.source.length, style});
		return {type: 'leaf', text, kind: getYamlScalarKind(text, style), id: scalars.length - 1};
	};

	function readKey(token: CST.Token | null | undefined): string {
		if (token === null || token === undefined) {
			return '';
		}

		if (CST.isCollection(token)) {
			read(token);
			return '';
		}

		isBroken ||= token.type === 'alias' && !anchors.has(token.source.slice(1));
		const key = CST.resolveAsScalar(token, false, markMalformed);
		isBroken ||= key?.type === 'PLAIN' && 'source' in token && token.source.includes('\n');
		return key?.value ?? '';
	}

	/** Reads a mapping or list. A flow sequence may contain key/value pairs without braces. */
	function readItems(items: readonly YamlCollectionItem[], isMap: boolean): DocumentNode {
		const entries: Array<readonly [string, DocumentNode]> = [];
		for (const item of items) {
			collectComments(item.start);
			collectComments(item.sep);
			isBroken ||= isMisplacedMapping(item);
			const hasKey = item.key !== undefined || item.sep !== undefined;
			isBroken ||= isMap && !hasKey && item.value !== undefined;
			const key = readKey(item.key);
			const value = item.value === undefined ? emptyNode : read(item.value);
			if (hasKey && !isMap) {
				entries.push(['', {type: 'map', entries: [[key, value]]}]);
			} else if (hasKey || item.value !== undefined) {
				entries.push([key, value]);
			}
		}

		return isMap ? {type: 'map', entries} : {type: 'list', items: entries.map(([, value]) => value)};
	}

	function readFlow(token: CST.FlowCollection): DocumentNode {
		collectComments(token.end);
		isBroken ||= token.end.every(({type}) => type !== 'flow-map-end' && type !== 'flow-seq-end');
		return readItems(token.items, token.start.type === 'flow-map-start');
	}

	function read(token: CST.Token): DocumentNode {
		depth++;
		const tree = depth > maxYamlTreeDepth ? skipMalformedNode() : readToken(token);
		depth--;
		return tree;
	}

	function readToken(token: CST.Token): DocumentNode {
		switch (token.type) {
			case 'alias':
			case 'scalar':
			case 'single-quoted-scalar':
			case 'double-quoted-scalar':
			case 'block-scalar': {
				return readScalar(token);
			}

			case 'block-map':
			case 'block-seq': {
				return readItems(token.items, token.type === 'block-map');
			}

			case 'flow-collection': {
				return readFlow(token);
			}

			default: {
				return skipMalformedNode();
			}
		}
	}

	function readTopLevelToken(token: CST.Token): DocumentNode {
		if (token.type === 'document') {
			collectComments(token.start);
			collectComments(token.end);
			const tree = token.value === undefined ? emptyNode : read(token.value);
			// A document that is a single scalar is probably plain text rather than YAML.
			isBroken ||= tree.type === 'leaf';
			return tree;
		}

		collectComments([token]);
		isBroken ||= token.type === 'error';
		return emptyNode;
	}

	return {readTop: readTopLevelToken, result: () => ({scalars, comments, isBroken})};
};

function* tokenizeYaml(text: string): Generator<CST.Token, void> {
	const parser = new Parser();
	for (const lexeme of new Lexer().lex(text)) {
		yield* parser.next(lexeme);
	}

	yield* parser.end();
}

/**
 * Parses YAML at the token level, because Helm accepts duplicate keys and unknown tags, and invalid manifests must be
 * displayed too.
 */
export function parseYamlTree(text: string): ParsedYamlTree {
	const reader = createYamlTreeReader(findAnchorNames(text));
	const documents: DocumentNode[] = [];
	for (const token of tokenizeYaml(text)) {
		documents.push(reader.readTop(token));
	}

	return {documents, ...reader.result()};
}

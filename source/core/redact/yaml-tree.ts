import {CST, Lexer, Parser} from 'yaml';
import type {Leaf, Tree} from './tree.ts';

/** The source range and quoting style of a YAML scalar. */
export type Scalar = {
	readonly start: number;
	readonly end: number;
	readonly style: 'plain' | 'single' | 'double' | 'block';
};

/** `scalars` is indexed by `ScalarNode.id`. `isBroken` means that the text has a syntax error. */
type ReadYaml = {
	readonly documents: readonly Tree[];
	readonly scalars: readonly Scalar[];
	readonly comments: readonly Scalar[];
	readonly isBroken: boolean;
};

const styles = {
	scalar: 'plain',
	'single-quoted-scalar': 'single',
	'double-quoted-scalar': 'double',
	'block-scalar': 'block',
} as const;

const number = /^[+\-]?(?:\d[\d_]*(?:\.\d*)?(?:e[+\-]?\d+)?|0x\p{ASCII_Hex_Digit}+|0o[0-7]+)$/iv;
const constant = /^(?:null|~|true|false|yes|no|on|off|[ny])$/iv;

const kindOf = (text: string, style: Scalar['style']): Leaf['kind'] => {
	if (style !== 'plain') {
		return 'string';
	}

	if (constant.test(text)) {
		return 'other';
	}

	return number.test(text) ? 'number' : 'string';
};

const isOpen = (source: string, quote: string): boolean => source.length < 2 || !source.endsWith(quote);

type Item = {readonly start?: readonly CST.SourceToken[]; readonly key?: CST.Token | null; readonly sep?: readonly CST.SourceToken[]; readonly value?: CST.Token};

/** A document nested more deeply is treated as malformed. */
const deepest = 500;

const empty: Tree = {type: 'list', items: []};

/** A mapping that starts on the line of its own key, which YAML forbids. */
const isMisplaced = ({sep = [], value}: Item): boolean => value?.type === 'block-map' && sep.length > 0 && sep.every(({type}) => type !== 'newline' && type !== 'comment');

/** Returns the offset after the block scalar's header. */
const bodyStart = (token: CST.BlockScalar): number => {
	const last = token.props.findLast(prop => 'source' in prop);
	return last === undefined || !('source' in last) ? token.offset : last.offset + last.source.length;
};

/** Finds everything that looks like a YAML anchor, without parsing. */
export const anchorsIn = (text: string): ReadonlySet<string> => new Set(Array.from(text.matchAll(/&(?<name>[^\s,\[\]\{\}]+)/gv), ({groups}) => groups!['name']!));

/**
 * Converts YAML tokens to trees while collecting scalar ranges, comments and syntax errors. `anchors` lists the valid
 * alias targets.
 */
const createReader = (anchors: ReadonlySet<string>) => {
	const scalars: Scalar[] = [];
	const comments: Scalar[] = [];
	let isBroken = false;
	let depth = 0;

	const complain = (): void => {
		isBroken = true;
	};

	const giveUp = (): Tree => {
		complain();
		return empty;
	};

	const note = (tokens: readonly CST.Token[] | undefined): void => {
		for (const token of tokens ?? []) {
			if (token.type === 'comment') {
				comments.push({start: token.offset, end: token.offset + token.source.length, style: 'plain'});
			}
		}
	};

	const readScalar = (token: CST.FlowScalar | CST.BlockScalar): Tree => {
		if (token.type === 'alias') {
			// An alias without a matching anchor is really a value that starts with `*`.
			isBroken ||= !anchors.has(token.source.slice(1));
			return empty;
		}

		const style = styles[token.type];
		isBroken ||= (style === 'single' && isOpen(token.source, '\'')) || (style === 'double' && isOpen(token.source, '"'));
		note(token.type === 'block-scalar' ? token.props : token.end);
		const start = token.type === 'block-scalar' ? bodyStart(token) : token.offset;
		const text = CST.resolveAsScalar(token, false, complain).value;
		scalars.push({start, end: start + token.source.length, style});
		return {type: 'leaf', text, kind: kindOf(text, style), id: scalars.length - 1};
	};

	function keyOf(token: CST.Token | null | undefined): string {
		if (token === null || token === undefined) {
			return '';
		}

		if (CST.isCollection(token)) {
			read(token);
			return '';
		}

		isBroken ||= token.type === 'alias' && !anchors.has(token.source.slice(1));
		const key = CST.resolveAsScalar(token, false, complain);
		isBroken ||= key?.type === 'PLAIN' && 'source' in token && token.source.includes('\n');
		return key?.value ?? '';
	}

	/** Reads a mapping or list. A flow sequence may contain key/value pairs without braces. */
	function readItems(items: readonly Item[], isMap: boolean): Tree {
		const entries: Array<readonly [string, Tree]> = [];
		for (const item of items) {
			note(item.start);
			note(item.sep);
			isBroken ||= isMisplaced(item);
			const hasKey = item.key !== undefined || item.sep !== undefined;
			isBroken ||= isMap && !hasKey && item.value !== undefined;
			const key = keyOf(item.key);
			const value = item.value === undefined ? empty : read(item.value);
			if (hasKey && !isMap) {
				entries.push(['', {type: 'map', entries: [[key, value]]}]);
			} else if (hasKey || item.value !== undefined) {
				entries.push([key, value]);
			}
		}

		return isMap ? {type: 'map', entries} : {type: 'list', items: entries.map(([, value]) => value)};
	}

	function readFlow(token: CST.FlowCollection): Tree {
		note(token.end);
		isBroken ||= token.end.every(({type}) => type !== 'flow-map-end' && type !== 'flow-seq-end');
		return readItems(token.items, token.start.type === 'flow-map-start');
	}

	function read(token: CST.Token): Tree {
		depth++;
		const tree = depth > deepest ? giveUp() : readToken(token);
		depth--;
		return tree;
	}

	function readToken(token: CST.Token): Tree {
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
				return giveUp();
			}
		}
	}

	function readTop(token: CST.Token): Tree {
		if (token.type === 'document') {
			note(token.start);
			note(token.end);
			const tree = token.value === undefined ? empty : read(token.value);
			// A document that is a single scalar is probably plain text rather than YAML.
			isBroken ||= tree.type === 'leaf';
			return tree;
		}

		note([token]);
		isBroken ||= token.type === 'error';
		return empty;
	}

	return {readTop, result: () => ({scalars, comments, isBroken})};
};

function * tokensOf(text: string): Generator<CST.Token, void> {
	const parser = new Parser();
	for (const piece of new Lexer().lex(text)) {
		yield * parser.next(piece);
	}

	yield * parser.end();
}

/**
 * Parses YAML at the token level, because Helm accepts duplicate keys and unknown tags, and invalid manifests must be
 * displayed too.
 */
export function readYaml(text: string): ReadYaml {
	const reader = createReader(anchorsIn(text));
	const documents: Tree[] = [];
	for (const token of tokensOf(text)) {
		documents.push(reader.readTop(token));
	}

	return {documents, ...reader.result()};
}

import type {JsonValue} from '../../record/types.ts';
import {blockMapping, blockSequence, indentlessSequence} from './blocks.ts';
import {valueNode, type Stops} from './collections.ts';
import {createComposer, nothing, readAlias, readScalar, refuse, unclosed, type Anchor, type Composer, type Context} from './composer.ts';
import {flowMapping, flowSequence} from './flows.ts';
import type {Scan, Token, TokenKind} from './scan.ts';
import {peek, take} from './tokens.ts';

export const tooDeep = 'the maximum nesting depth was exceeded';

/** Helm allows 10,000 levels, but each level costs several stack frames here, and real resources stay below 100. */
const deepest = 400;

const documentStops: Stops = new Set(['version', 'tag-handle', 'document-start', 'document-end', 'stop']);

const collectionOf = (kind: TokenKind, context: Context): ((composer: Composer) => JsonValue) | null => {
	switch (kind) {
		case 'flow-sequence': {
			return flowSequence;
		}

		case 'flow-mapping': {
			return flowMapping;
		}

		case 'sequence': {
			return context === 'flow' ? null : blockSequence;
		}

		case 'mapping': {
			return context === 'flow' ? null : blockMapping;
		}

		case 'entry': {
			return context === 'indentless' ? indentlessSequence : null;
		}

		default: {
			return null;
		}
	}
};

/** Parses the content that follows a node's anchor and tag. */
function content(composer: Composer, context: Context, {tag, hasProperties}: {readonly tag: string; readonly hasProperties: boolean}): JsonValue {
	const {scan} = composer;
	const token = peek(scan);
	if (token.kind === 'scalar') {
		return readScalar(composer, take(scan), tag);
	}

	const read = collectionOf(token.kind, context);
	if (read === null) {
		return hasProperties
			? readScalar(composer, {text: '', plain: true, start: token.start, end: composer.node.end}, tag)
			: refuse(composer, token.kind === 'stop' && scan.flow > 0 ? unclosed : 'a value is missing', token.start);
	}

	if (composer.depth >= deepest) {
		return refuse(composer, tooDeep, token.start);
	}

	composer.decoded++;
	composer.depth++;
	const value = read(composer);
	composer.depth--;
	return value;
}

const tagOf = (composer: Composer, {text, suffix, start}: Token): string => {
	const prefix = text === '' ? '' : composer.handles.get(text);
	if (prefix === undefined) {
		refuse(composer, 'a tag uses an undeclared handle', start);
	}

	return (prefix ?? '') + suffix;
};

function node(composer: Composer, context: Context): JsonValue {
	const {scan} = composer;
	let anchor: string | null = null;
	let tag: string | null = null;
	for (;;) {
		const {kind} = peek(scan);
		if (kind === 'alias' && anchor === null && tag === null) {
			return readAlias(composer, take(scan));
		}

		if (kind === 'anchor' && anchor === null) {
			const token = take(scan);
			anchor = token.text;
			composer.node.end = token.end;
		} else if (kind === 'tag' && tag === null) {
			const token = take(scan);
			tag = tagOf(composer, token);
			composer.node.end = token.end;
		} else {
			break;
		}
	}

	if (anchor === null) {
		return content(composer, context, {tag: tag ?? '', hasProperties: tag !== null});
	}

	const entry: Anchor = {type: 'null', size: 0, digits: null, value: null, isOpen: true};
	composer.anchors.set(anchor, entry);
	const value = content(composer, context, {tag: tag ?? '', hasProperties: true});
	const {type, size, digits} = composer.node;
	Object.assign(entry, {type, size, digits, value, isOpen: false});
	return value;
}

/** Consumes the directives before a document. They must be followed by `---`. */
const directives = (composer: Composer): void => {
	const {scan} = composer;
	let hasVersion = false;
	while (peek(scan).kind === 'version' || peek(scan).kind === 'tag-handle') {
		const {kind, text, suffix, start} = take(scan);
		if (kind === 'tag-handle') {
			composer.handles.set(text, suffix);
		} else if (hasVersion || !/^0?1\.0?1$/v.test(text)) {
			refuse(composer, hasVersion ? 'duplicate %YAML directive' : 'only YAML version 1.1 is supported', start);
		} else {
			hasVersion = true;
		}
	}

	if (peek(scan).kind !== 'document-start') {
		refuse(composer, 'expected --- after a % directive', peek(scan).start);
	}
};

/** A parsed document and the offset where its content starts. */
type Composed = {readonly value: JsonValue; readonly start: number; readonly composer: Composer};

/** Parses only the first document, because Helm ignores everything after it. */
export function composeDocument(scan: Scan, hasPlaces: boolean): Composed {
	const composer = createComposer(scan, hasPlaces, node);
	const {kind} = peek(scan);
	if (kind === 'stop') {
		return {value: null, start: 0, composer};
	}

	if (kind === 'version' || kind === 'tag-handle') {
		directives(composer);
	}

	const isExplicit = peek(scan).kind === 'document-start';
	if (isExplicit) {
		take(scan);
	}

	const {start} = peek(scan);
	const value = isExplicit && documentStops.has(peek(scan).kind) ? nothing(composer) : valueNode(composer, 'block');
	peek(scan); // A syntax error in the next token also fails the document.
	return {value, start, composer};
}

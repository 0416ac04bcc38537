/**
 * A YAML reader that matches Helm's (go-yaml v2 under sigs.k8s.io/yaml); its parts are in `yaml/`.
 *
 * Drift reports and plans depend on which manifests Helm accepts and which values it sends to the API server. The
 * `yaml` package follows the specification where go-yaml does not, for example in number syntax, merge key precedence
 * and text after the end of a document, so it cannot answer either question. Use this reader only to predict what Helm
 * does.
 */
import type {JsonValue} from '../json.ts';
import {
	parseBlockMapping,
	parseBlockSequence,
	parseFlowMapping,
	parseFlowSequence,
	parseIndentlessSequence,
	parseValueNode,
	type TerminatorTokens,
} from './collections.ts';
import {
	composeEmptyNode,
	createComposer,
	failParse,
	readAlias,
	readScalar,
	unclosedBracketMessage,
	type Anchor,
	type Composer,
	type NodeContext,
	type YamlRangeMap,
} from './composer.ts';
import {createScannerState, findForbiddenCharacter, type ScannerState, type Token, type TokenKind} from './scanner.ts';
import {peekToken, takeToken} from './tokens.ts';

const nestingTooDeepMessage = 'the maximum nesting depth was exceeded';

/** Helm allows 10,000 levels, but each level costs several stack frames here, and real resources stay below 100. */
const maxNestingDepth = 400;

const documentTerminators: TerminatorTokens = new Set([
	'version',
	'tag-handle',
	'document-start',
	'document-end',
	'stop',
]);

const selectCollectionParser = (kind: TokenKind, context: NodeContext): ((composer: Composer) => JsonValue) | null => {
	switch (kind) {
		case 'flow-sequence': {
			return parseFlowSequence;
		}

		case 'flow-mapping': {
			return parseFlowMapping;
		}

		case 'sequence': {
			return context === 'flow' ? null : parseBlockSequence;
		}

		case 'mapping': {
			return context === 'flow' ? null : parseBlockMapping;
		}

		case 'entry': {
			return context === 'indentless' ? parseIndentlessSequence : null;
		}

		default: {
			return null;
		}
	}
};

/** Parses the content that follows a node's anchor and tag. */
function parseNodeContent(
	composer: Composer,
	context: NodeContext,
	{tag, hasProperties}: {readonly tag: string; readonly hasProperties: boolean},
): JsonValue {
	const {scan} = composer;
	const token = peekToken(scan);
	if (token.kind === 'scalar') {
		return readScalar(composer, takeToken(scan), tag);
	}

	const parseCollection = selectCollectionParser(token.kind, context);
	if (parseCollection === null) {
		return hasProperties
			? readScalar(composer, {text: '', plain: true, start: token.start, end: composer.node.end}, tag)
			: failParse(
					composer,
					token.kind === 'stop' && scan.flow > 0 ? unclosedBracketMessage : 'a value is missing',
					token.start,
				);
	}

	if (composer.depth >= maxNestingDepth) {
		composer.scan.error ??= {message: nestingTooDeepMessage, offset: token.start, isTooDeep: true};
		return failParse(composer, nestingTooDeepMessage, token.start);
	}

	composer.decoded++;
	composer.depth++;
	const value = parseCollection(composer);
	composer.depth--;
	return value;
}

const expandTag = (composer: Composer, {text, suffix, start}: Token): string => {
	const prefix = text === '' ? '' : composer.handles.get(text);
	if (prefix === undefined) {
		failParse(composer, 'a tag uses an undeclared handle', start);
	}

	return (prefix ?? '') + suffix;
};

function composeNode(composer: Composer, context: NodeContext): JsonValue {
	const {scan} = composer;
	let anchor: string | null = null;
	let tag: string | null = null;
	for (;;) {
		const {kind} = peekToken(scan);
		if (kind === 'alias' && anchor === null && tag === null) {
			return readAlias(composer, takeToken(scan));
		}

		if (kind === 'anchor' && anchor === null) {
			const token = takeToken(scan);
			anchor = token.text;
			composer.node.end = token.end;
		} else if (kind === 'tag' && tag === null) {
			const token = takeToken(scan);
			tag = expandTag(composer, token);
			composer.node.end = token.end;
		} else {
			break;
		}
	}

	if (anchor === null) {
		return parseNodeContent(composer, context, {tag: tag ?? '', hasProperties: tag !== null});
	}

	const entry: Anchor = {type: 'null', size: 0, digits: null, value: null, isOpen: true};
	composer.anchors.set(anchor, entry);
	const value = parseNodeContent(composer, context, {tag: tag ?? '', hasProperties: true});
	const {type, size, digits} = composer.node;
	Object.assign(entry, {type, size, digits, value, isOpen: false});
	return value;
}

/** Consumes the directives before a document. They must be followed by `---`. */
const parseDirectives = (composer: Composer): void => {
	const {scan} = composer;
	let hasVersion = false;
	while (peekToken(scan).kind === 'version' || peekToken(scan).kind === 'tag-handle') {
		const {kind, text, suffix, start} = takeToken(scan);
		if (kind === 'tag-handle') {
			composer.handles.set(text, suffix);
		} else if (hasVersion || !/^0?1\.0?1$/u.test(text)) {
			failParse(composer, hasVersion ? 'duplicate %YAML directive' : 'only YAML version 1.1 is supported', start);
		} else {
			hasVersion = true;
		}
	}

	if (peekToken(scan).kind !== 'document-start') {
		failParse(composer, 'expected --- after a % directive', peekToken(scan).start);
	}
};

/** A parsed document and the offset where its content starts. */
type ComposedDocument = {readonly value: JsonValue; readonly start: number; readonly composer: Composer};

/** Parses only the first document, because Helm ignores everything after it. */
function composeDocument(scan: ScannerState, trackRanges: boolean): ComposedDocument {
	const composer = createComposer(scan, trackRanges, composeNode);
	const {kind} = peekToken(scan);
	if (kind === 'stop') {
		return {value: null, start: 0, composer};
	}

	if (kind === 'version' || kind === 'tag-handle') {
		parseDirectives(composer);
	}

	const isExplicit = peekToken(scan).kind === 'document-start';
	if (isExplicit) {
		takeToken(scan);
	}

	const {start} = peekToken(scan);
	const value =
		isExplicit && documentTerminators.has(peekToken(scan).kind)
			? composeEmptyNode(composer)
			: parseValueNode(composer, 'block');
	peekToken(scan); // A syntax error in the next token also fails the document.
	return {value, start, composer};
}

/**
 * The value that Helm would parse, or an error and its offset. `start` is the offset of the content after leading
 * comments.
 * `rounded` lists the offsets of integers that are exact in Helm but lose precision in JavaScript. `ambiguous` lists
 * those of keys that collide as strings (`1` and `"1"`), where Helm picks one at random.
 */
export type HelmYamlResult =
	| {
			readonly ok: true;
			readonly value: JsonValue;
			readonly start: number;
			readonly locations: YamlRangeMap | null;
			readonly rounded: readonly number[];
			readonly ambiguous: readonly number[];
	  }
	| {readonly ok: false; readonly message: string; readonly offset: number; readonly isTooDeep?: true};

/**
 * Parses the first YAML document as Helm does. Verified against go-yaml v2 and sigs.k8s.io/yaml on fixtures and
 * generated input. Unquoted `y` and `on` are booleans, `0755` is octal, and dates are strings. The last duplicate key
 * wins, a merge key overrides earlier keys, all keys become strings, and text after the document is ignored.
 * `trackLocations` also records source locations, which is slower. Error messages never quote the input, which may
 * contain secrets.
 */
export function parseHelmYaml(text: string, options: {readonly withRanges?: boolean} = {}): HelmYamlResult {
	try {
		return parseFirstDocument(text, options.withRanges ?? false);
	} catch (error) {
		if (error instanceof RangeError) {
			return {ok: false, message: nestingTooDeepMessage, offset: 0, isTooDeep: true}; // The call stack overflowed.
		}

		throw error;
	}
}

function parseFirstDocument(text: string, trackLocations: boolean): HelmYamlResult {
	const invalidOffset = findForbiddenCharacter(text.toWellFormed());
	if (invalidOffset !== -1) {
		return {ok: false, message: 'control characters are not allowed', offset: invalidOffset};
	}

	// A byte order mark is skipped, but still counts toward offsets.
	const bomLength = text.startsWith('\u{FEFF}') ? 1 : 0;
	const scan = createScannerState(text.toWellFormed());
	scan.position = bomLength;
	scan.lineStart = bomLength;
	const {value, start, composer} = composeDocument(scan, trackLocations);
	return scan.error === null
		? {
				ok: true,
				value,
				start,
				locations: composer.locations,
				rounded: composer.rounded,
				ambiguous: composer.ambiguous,
			}
		: {ok: false, ...scan.error};
}

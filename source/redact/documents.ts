import type {JsonValue} from '../shared/json.ts';
import {findCandidateKeys, findMatchEnd} from './assignment-syntax.ts';
import {decideRedaction} from './classify.ts';
import {condenseCrdYaml, secretResourcePattern} from './crd-schemas.ts';
import {findDefiniteSecrets, findSecretData, findSecrets, type RedactionState} from './find-spans.ts';
import {looksRandom} from './random-tokens.ts';
import {redactYaml, type RedactionVisitor, type ScalarChange} from './redact-yaml.ts';
import {
	buildJsonTree,
	createRootLocation,
	replaceJsonScalars,
	walkScalars,
	type NodeLocation,
	type ScalarNode,
} from './tree.ts';
import {maskSpans} from './types.ts';

/**
 * Splits a text at YAML document markers, losslessly, so that redaction can be cached per document.
 *
 * Unlike Helm's splitter, this does not cut at every line that starts with `---`: that would separate the body of a PEM
 * key from the `-----END` line that identifies it.
 */
export const splitAtDocumentMarkers = (text: string): string[] => {
	const starts = [0];
	for (let index = text.indexOf('---'); index !== -1; index = text.indexOf('---', index + 3)) {
		if (text[index - 1] === '\n' && text.charAt(index + 3).trim() === '') {
			starts.push(index);
		}
	}

	return starts.map((start, index) => text.slice(start, starts[index + 1]));
};

/** Matches the start of a mapping, list or block scalar after a key. */
const nestedValueStartPattern = /["']?[\t ]{0,8}:[\t ]{0,8}(?:#[^\n]{0,200})?[\n\r\u{21}\u{26}>[{|]/uy;
/** Matches the start of the next list item after a flag. */
const nextListItemPattern = /\\{0,7}["']\s{0,8},|["']?\r?\n[\t ]*-/uy;
/** Matches a preceding `name:` or similar key, as in a container's `env` entry. */
const nameFieldPrefixPattern = /(?:name|key|header|parameter|variable)["']?[\t ]{0,8}:[\t ]{0,8}["']?$/iu;
const valueFromPattern = /["']?[\t ]*\r?\n[\t ]*valueFrom/uy;

/**
 * Whether the text has a sensitive key whose value can only be located by parsing, such as a nested mapping or an `env`
 * entry.
 */
function hasStructuredSensitiveKey(text: string): boolean {
	const hasValues = /value["']?\s{0,8}:/iu.test(text);
	for (const {start, end, found: sensitivity} of findCandidateKeys(text)) {
		if (sensitivity === 'none') {
			continue;
		}

		const isParent =
			findMatchEnd(nestedValueStartPattern, text, end) !== -1 ||
			(text[start] === '-' && findMatchEnd(nextListItemPattern, text, end) !== -1);
		if (
			isParent ||
			(hasValues &&
				nameFieldPrefixPattern.test(text.slice(Math.max(0, start - 40), start)) &&
				findMatchEnd(valueFromPattern, text, end) === -1)
		) {
			return true;
		}
	}

	return false;
}

/**
 * Whether the text must be parsed for redaction, because it contains a Secret, a secret value or a sensitive key with a
 * nested value.
 * Parsing is the slow step, and most documents in a manifest do not need it.
 */
function needsStructuredRedaction(text: string, state: RedactionState): boolean {
	return secretResourcePattern.test(text) || hasStructuredSensitiveKey(text) || findSecrets(text, state).length > 0;
}

/**
 * Structured and plain-text redaction call each other, because a manifest can embed config files that in turn embed
 * JSON.
 */
type RedactionEngine = {
	/** Redacts any text, parsing it if it looks like YAML or JSON. Preserves the line count. */
	readonly text: (text: string) => string;
	readonly yaml: (text: string) => string;
	readonly json: (value: JsonValue, path: readonly string[]) => JsonValue;
};

const maxEmbeddedDocumentDepth = 4;

const noScalarChange: ScalarChange = {change: 'none'};

const looksLikeJsonDocument = (text: string): boolean =>
	/^\s*(?:\{\s*["}]|\[\s*["[\]{])/u.test(text) && /[\]}]\s*$/u.test(text);
/** Matches a line that could be YAML: indented text, a key, list item, comment, document marker or closing bracket. */
const possibleYamlLinePattern = /^(?:[\s#\]}]|---(?:\s|$)|\.\.\.$|-(?:\s|$)|["']?[\w$\-./]+["']?[\t ]*:(?:\s|$))/u;

const yamlKeyLinePattern = /^[\t ]{0,200}(?:-[\t ]{1,20})?["']?[\w$./][\w$\-./]*["']?:(?:\s|$)/mu;

const looksLikeYamlDocument = (text: string): boolean =>
	text.includes('\n') &&
	yamlKeyLinePattern.test(text) &&
	text.split('\n').every(line => line === '' || possibleYamlLinePattern.test(line));

const maxRedactionPasses = 4;

/**
 * Repeats until the text stops changing, which makes redaction idempotent. A sensitive key may only become recognizable
 * after the text before it is masked.
 */
function redactUntilStable(text: string, redact: (text: string) => string): string {
	let before = text;
	for (let round = 0; round < maxRedactionPasses; round++) {
		const after = redact(before);
		if (after === before) {
			break;
		}

		before = after;
	}

	return before;
}

export const createRedactionEngine = (
	state: RedactionState,
	fingerprint: (secret: string) => string,
	/** Documents in which redaction found nothing. The caller clears it whenever `state` gains a secret. */
	cleanDocuments: Set<string>,
): RedactionEngine => {
	const isAllowlisted = (name: string): boolean => state.kept.has(name);

	const rememberIdentifier = (text: string): void => {
		if (text.length >= 20 && text.length < 300 && looksRandom(text)) {
			state.markHarmless(text);
		}
	};

	function maskSecrets(text: string): string {
		return maskSpans(text, findSecrets(text, state), fingerprint);
	}

	function redactScalar(leaf: ScalarNode, location: NodeLocation, depth: number): ScalarChange {
		const decision = decideRedaction(leaf, location, isAllowlisted);
		switch (decision.act) {
			case 'keep': {
				rememberIdentifier(leaf.text);
				return noScalarChange;
			}

			case 'hide': {
				return {change: 'cover', fingerprint: fingerprint(decision.secret)};
			}

			case 'definite': {
				const text = maskSpans(leaf.text, findDefiniteSecrets(leaf.text, state), fingerprint);
				if (text !== leaf.text) {
					return {change: 'text', text};
				}

				rememberIdentifier(text);
				return noScalarChange;
			}

			case 'text': {
				const text = redactText(leaf.text, depth);
				return text === leaf.text ? noScalarChange : {change: 'text', text};
			}
		}
	}

	const createVisitor = (depth: number): RedactionVisitor => ({
		scalar: (leaf, location) => redactScalar(leaf, location, depth),
		text: text => redactText(text, depth),
	});

	/** Redacts by structure first, if there is any, and then as plain text. */
	const redactText = (text: string, depth: number): string =>
		redactUntilStable(text, before => {
			const hasStructure =
				before.length > 4 &&
				depth <= maxEmbeddedDocumentDepth &&
				(looksLikeJsonDocument(before) || looksLikeYamlDocument(before)) &&
				needsStructuredRedaction(before, state);
			return maskSecrets(hasStructure ? redactDocuments(before, depth + 1) : before);
		});

	/** Checks a YAML entry as written and, if it spans lines or is quoted, as parsed. */
	const hasSecret = (entry: string): boolean =>
		findSecrets(entry, state).length > 0 ||
		(/[\n']/u.test(entry) &&
			redactYaml(`${entry}\n`, createVisitor(maxEmbeddedDocumentDepth)).text !== `${entry}\n`);

	function redactDocument(document: string, depth: number): string {
		if (cleanDocuments.has(document)) {
			return document;
		}

		const {text, restore} = condenseCrdYaml(document, hasSecret);
		if (text === document && !needsStructuredRedaction(text, state)) {
			return document;
		}

		const {text: redacted, isBroken} = redactYaml(text, createVisitor(depth));
		const result = isBroken
			? maskSecrets(document)
			: restore(maskSpans(redacted, findSecretData(redacted), fingerprint));
		if (result === document && depth === 0) {
			cleanDocuments.add(document);
		}

		return result;
	}

	function redactDocuments(text: string, depth: number): string {
		return splitAtDocumentMarkers(text)
			.map(part => redactUntilStable(part, before => redactDocument(before, depth)))
			.join('');
	}

	return {
		text: text => redactText(text, 0),
		yaml: text => redactDocuments(text, 0),
		json(value, path) {
			const replacements = new Map<number, string>();
			for (const [leaf, location] of walkScalars(buildJsonTree(value), createRootLocation(path))) {
				const change: ScalarChange = state.isSecretOnly(location.path.slice(path.length), leaf.text)
					? {change: 'cover', fingerprint: fingerprint(leaf.text)}
					: redactScalar(leaf, location, 0);
				if (change.change !== 'none') {
					replacements.set(leaf.id, change.change === 'cover' ? change.fingerprint : change.text);
				}
			}

			return replaceJsonScalars(value, replacements);
		},
	};
};

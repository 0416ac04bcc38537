import type {JsonValue} from '../record/types.ts';
import {splitAtDocumentMarkers} from './documents.ts';
import {findSecretData, findSecrets, findDefiniteSecrets, type RedactionState} from './find-spans.ts';
import {replaceJsonScalars, buildJsonTree} from './json-tree.ts';
import {needsStructuredRedaction} from './needs-look.ts';
import {createRootLocation, type NodeLocation} from './place.ts';
import {looksRandom} from './random.ts';
import {redactYaml, type ScalarChange, type RedactionVisitor} from './redact-yaml.ts';
import {maskSpans} from './spans.ts';
import type {ScalarNode} from './tree.ts';
import {decideRedaction} from './verdict.ts';
import {walkScalars} from './walk.ts';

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

const looksLikeJsonDocument = (text: string): boolean => /^\s*(?:\{\s*["\}]|\[\s*["\[\]\{])/v.test(text) && /[\]\}]\s*$/v.test(text);
/** Matches a line that could be YAML: indented text, a key, list item, comment, document marker or closing bracket. */
const possibleYamlLinePattern = /^(?:[\s#\]\}]|---(?:\s|$)|\.\.\.$|-(?:\s|$)|["']?[\w$\-.\/]+["']?[\t ]*:(?:\s|$))/v;

const yamlKeyLinePattern = /^[\t ]{0,200}(?:-[\t ]{1,20})?["']?[\w$.\/][\w$\-.\/]*["']?:(?:\s|$)/mv;

const looksLikeYamlDocument = (text: string): boolean => text.includes('\n') && yamlKeyLinePattern.test(text) && text.split('\n').every(line => line === '' || possibleYamlLinePattern.test(line));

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

export const createRedactionEngine = (state: RedactionState, fingerprint: (secret: string) => string): RedactionEngine => {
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

			case 'sure': {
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
	const redactText = (text: string, depth: number): string => redactUntilStable(text, (before) => {
		const hasStructure = before.length > 4 && depth <= maxEmbeddedDocumentDepth && (looksLikeJsonDocument(before) || looksLikeYamlDocument(before)) && needsStructuredRedaction(before, state);
		return maskSecrets(hasStructure ? redactDocuments(before, depth + 1) : before);
	});

	function redactDocuments(text: string, depth: number): string {
		let redacted = '';
		for (const part of splitAtDocumentMarkers(text)) {
			redacted += redactUntilStable(part, (before) => {
				if (!needsStructuredRedaction(before, state)) {
					return before;
				}

				const {text: redactedYaml, isBroken} = redactYaml(before, createVisitor(depth));
				return isBroken ? maskSecrets(before) : maskSpans(redactedYaml, findSecretData(redactedYaml), fingerprint);
			});
		}

		return redacted;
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

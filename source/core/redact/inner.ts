import type {JsonValue} from '../record/types.ts';
import {documentsOf} from './documents.ts';
import {findSecretData, findSecrets, findSure, type Knowledge} from './find-spans.ts';
import {replaceInJson, treeOfJson} from './json-tree.ts';
import {needsLook} from './needs-look.ts';
import {root, type Place} from './place.ts';
import {looksRandom} from './random.ts';
import {redactYaml, type Change, type Look} from './redact-yaml.ts';
import {coverSpans} from './spans.ts';
import type {Leaf} from './tree.ts';
import {judge} from './verdict.ts';
import {leaves} from './walk.ts';

/**
 * Structured and plain-text redaction call each other, because a manifest can embed config files that in turn embed
 * JSON.
 */
type Inner = {
	/** Redacts any text, parsing it if it looks like YAML or JSON. Preserves the line count. */
	readonly text: (text: string) => string;
	readonly yaml: (text: string) => string;
	readonly json: (value: JsonValue, path: readonly string[]) => JsonValue;
};

const deepest = 4;

const unchanged: Change = {change: 'none'};

const isJson = (text: string): boolean => /^\s*(?:\{\s*["\}]|\[\s*["\[\]\{])/v.test(text) && /[\]\}]\s*$/v.test(text);
/** Matches a line that could be YAML: indented text, a key, list item, comment, document marker or closing bracket. */
const yamlLine = /^(?:[\s#\]\}]|---(?:\s|$)|\.\.\.$|-(?:\s|$)|["']?[\w$\-.\/]+["']?[\t ]*:(?:\s|$))/v;

const keyLine = /^[\t ]{0,200}(?:-[\t ]{1,20})?["']?[\w$.\/][\w$\-.\/]*["']?:(?:\s|$)/mv;

const isYaml = (text: string): boolean => text.includes('\n') && keyLine.test(text) && text.split('\n').every(line => line === '' || yamlLine.test(line));

const rounds = 4;

/**
 * Repeats until the text stops changing, which makes redaction idempotent. A sensitive key may only become recognizable
 * after the text before it is masked.
 */
function untilStable(text: string, look: (text: string) => string): string {
	let before = text;
	for (let round = 0; round < rounds; round++) {
		const after = look(before);
		if (after === before) {
			break;
		}

		before = after;
	}

	return before;
}

export const createInner = (knowledge: Knowledge, fingerprint: (secret: string) => string): Inner => {
	const isKept = (name: string): boolean => knowledge.kept.has(name);

	const vouch = (text: string): void => {
		if (text.length >= 20 && text.length < 300 && looksRandom(text)) {
			knowledge.vouch(text);
		}
	};

	function cover(text: string): string {
		return coverSpans(text, findSecrets(text, knowledge), fingerprint);
	}

	function changeOf(leaf: Leaf, place: Place, depth: number): Change {
		const verdict = judge(leaf, place, isKept);
		switch (verdict.act) {
			case 'keep': {
				vouch(leaf.text);
				return unchanged;
			}

			case 'hide': {
				return {change: 'cover', fingerprint: fingerprint(verdict.secret)};
			}

			case 'sure': {
				const text = coverSpans(leaf.text, findSure(leaf.text, knowledge), fingerprint);
				if (text !== leaf.text) {
					return {change: 'text', text};
				}

				vouch(text);
				return unchanged;
			}

			case 'text': {
				const text = inside(leaf.text, depth);
				return text === leaf.text ? unchanged : {change: 'text', text};
			}
		}
	}

	const lookAt = (depth: number): Look => ({
		scalar: (leaf, place) => changeOf(leaf, place, depth),
		text: text => inside(text, depth),
	});

	/** Redacts by structure first, if there is any, and then as plain text. */
	const inside = (text: string, depth: number): string => untilStable(text, (before) => {
		const hasStructure = before.length > 4 && depth <= deepest && (isJson(before) || isYaml(before)) && needsLook(before, knowledge);
		return cover(hasStructure ? documents(before, depth + 1) : before);
	});

	function documents(text: string, depth: number): string {
		let redacted = '';
		for (const part of documentsOf(text)) {
			redacted += untilStable(part, (before) => {
				if (!needsLook(before, knowledge)) {
					return before;
				}

				const {text: whole, isBroken} = redactYaml(before, lookAt(depth));
				return isBroken ? cover(before) : coverSpans(whole, findSecretData(whole), fingerprint);
			});
		}

		return redacted;
	}

	return {
		text: text => inside(text, 0),
		yaml: text => documents(text, 0),
		json(value, path) {
			const replacements = new Map<number, string>();
			for (const [leaf, place] of leaves(treeOfJson(value), root(path))) {
				const change: Change = knowledge.isSecretOnly(place.path.slice(path.length), leaf.text)
					? {change: 'cover', fingerprint: fingerprint(leaf.text)}
					: changeOf(leaf, place, 0);
				if (change.change !== 'none') {
					replacements.set(leaf.id, change.change === 'cover' ? change.fingerprint : change.text);
				}
			}

			return replaceInJson(value, replacements);
		},
	};
};

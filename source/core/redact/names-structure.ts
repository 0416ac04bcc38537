import {findCandidateKeys} from './names-in-text.ts';
import {findMatchEnd} from './value-start.ts';

/** Matches the start of a mapping, list or block scalar after a key. */
const nestedValueStartPattern = /["']?[\t ]{0,8}:[\t ]{0,8}(?:#[^\n]{0,200})?[\n\r\u{21}\u{26}>\[\{\|]/vy;
/** Matches the start of the next list item after a flag. */
const nextListItemPattern = /\\{0,7}["']\s{0,8},|["']?\r?\n[\t ]*-/vy;
/** Matches a preceding `name:` or similar key, as in a container's `env` entry. */
const nameFieldPrefixPattern = /(?:name|key|header|parameter|variable)["']?[\t ]{0,8}:[\t ]{0,8}["']?$/iv;
const valueFromPattern = /["']?[\t ]*\r?\n[\t ]*valueFrom/vy;

/**
 * Whether the text has a sensitive key whose value can only be located by parsing, such as a nested mapping or an `env`
 * entry.
 */
export function hasStructuredSensitiveKey(text: string): boolean {
	const hasValues = /value["']?\s{0,8}:/iv.test(text);
	for (const {start, end, found: sensitivity} of findCandidateKeys(text)) {
		if (sensitivity === 'none') {
			continue;
		}

		const isParent = findMatchEnd(nestedValueStartPattern, text, end) !== -1 || (text[start] === '-' && findMatchEnd(nextListItemPattern, text, end) !== -1);
		if (isParent || (hasValues && nameFieldPrefixPattern.test(text.slice(Math.max(0, start - 40), start)) && findMatchEnd(valueFromPattern, text, end) === -1)) {
			return true;
		}
	}

	return false;
}

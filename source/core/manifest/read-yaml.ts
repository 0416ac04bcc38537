/**
A YAML reader that matches Helm's (go-yaml v2 under sigs.k8s.io/yaml); its parts are in `yaml/`.

Drift reports and plans depend on which manifests Helm accepts and which values it sends to the API server. The `yaml`
package follows the specification where go-yaml does not, for example in number syntax, merge key precedence and text
after the end of a document, so it cannot answer either question. Use this reader only to predict what Helm does.
*/
import type {JsonValue} from '../record/types.ts';
import {findForbiddenCharacter} from './yaml/characters.ts';
import {composeDocument, nestingTooDeepMessage} from './yaml/compose.ts';
import type {YamlRangeMap} from './yaml/composer.ts';
import {createScannerState} from './yaml/scan.ts';

/**
 * The value that Helm would parse, or an error and its offset. `start` is the offset of the content after leading
 * comments.
 * `rounded` lists the offsets of integers that are exact in Helm but lose precision in JavaScript. `ambiguous` lists
 * those of keys that collide as strings (`1` and `"1"`), where Helm picks one at random.
 */
export type HelmYamlResult =
	| {readonly ok: true; readonly value: JsonValue; readonly start: number; readonly locations: YamlRangeMap | null; readonly rounded: readonly number[]; readonly ambiguous: readonly number[]}
	| {readonly ok: false; readonly message: string; readonly offset: number};

/**
 * Parses the first YAML document as Helm does. Verified against go-yaml v2 and sigs.k8s.io/yaml on fixtures and
 * generated input.
 * Unquoted `y` and `on` are booleans, `0755` is octal, and dates are strings. The last duplicate key wins, a merge key
 * overrides earlier keys, all keys become strings, and text after the document is ignored.
 * `trackLocations` also records source locations, which is slower. Error messages never quote the input, which may contain
 * secrets.
 */
export function parseHelmYaml(text: string, options: {readonly withRanges?: boolean} = {}): HelmYamlResult {
	try {
		return parseFirstDocument(text, options.withRanges ?? false);
	} catch (error) {
		if (error instanceof RangeError) {
			return {ok: false, message: nestingTooDeepMessage, offset: 0}; // The call stack overflowed.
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
	return scan.fault === null
		? {ok: true, value, start, locations: composer.locations, rounded: composer.rounded, ambiguous: composer.ambiguous}
		: {ok: false, ...scan.fault};
}

/**
A YAML reader that matches Helm's (go-yaml v2 under sigs.k8s.io/yaml); its parts are in `yaml/`.

Drift reports and plans depend on which manifests Helm accepts and which values it sends to the API server. The `yaml`
package follows the specification where go-yaml does not, for example in number syntax, merge key precedence and text
after the end of a document, so it cannot answer either question. Use this reader only to predict what Helm does.
*/
import type {JsonValue} from '../record/types.ts';
import {findForbidden} from './yaml/characters.ts';
import {composeDocument, tooDeep} from './yaml/compose.ts';
import type {Places} from './yaml/composer.ts';
import {createScan} from './yaml/scan.ts';

/**
 * The value that Helm would parse, or an error and its offset. `start` is the offset of the content after leading
 * comments.
 * `rounded` lists the offsets of integers that are exact in Helm but lose precision in JavaScript. `ambiguous` lists
 * those of keys that collide as strings (`1` and `"1"`), where Helm picks one at random.
 */
export type ReadYaml =
	| {readonly ok: true; readonly value: JsonValue; readonly start: number; readonly places: Places | null; readonly rounded: readonly number[]; readonly ambiguous: readonly number[]}
	| {readonly ok: false; readonly message: string; readonly offset: number};

/**
 * Parses the first YAML document as Helm does. Verified against go-yaml v2 and sigs.k8s.io/yaml on fixtures and
 * generated input.
 * Unquoted `y` and `on` are booleans, `0755` is octal, and dates are strings. The last duplicate key wins, a merge key
 * overrides earlier keys, all keys become strings, and text after the document is ignored.
 * `hasPlaces` also records source locations, which is slower. Error messages never quote the input, which may contain
 * secrets.
 */
export function readYaml(text: string, options: {readonly hasPlaces?: boolean} = {}): ReadYaml {
	try {
		return read(text, options.hasPlaces ?? false);
	} catch (error) {
		if (error instanceof RangeError) {
			return {ok: false, message: tooDeep, offset: 0}; // The call stack overflowed.
		}

		throw error;
	}
}

function read(text: string, hasPlaces: boolean): ReadYaml {
	const forbidden = findForbidden(text.toWellFormed());
	if (forbidden !== -1) {
		return {ok: false, message: 'control characters are not allowed', offset: forbidden};
	}

	// A byte order mark is skipped, but still counts toward offsets.
	const mark = text.startsWith('\u{FEFF}') ? 1 : 0;
	const scan = createScan(text.toWellFormed());
	scan.position = mark;
	scan.lineStart = mark;
	const {value, start, composer} = composeDocument(scan, hasPlaces);
	return scan.fault === null
		? {ok: true, value, start, places: composer.places, rounded: composer.rounded, ambiguous: composer.ambiguous}
		: {ok: false, ...scan.fault};
}

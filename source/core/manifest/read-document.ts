import type {JsonValue} from '../record/types.ts';
import type {RawDocument} from './chunks.ts';
import {parseHelmYaml, type HelmYamlResult} from './read-yaml.ts';

const surrogateEscapePattern = /\\u[Dd][89A-Fa-f]/v;

/** A JSON reviver that replaces lone surrogates, as Go does. */
const replaceLoneSurrogates = (_key: string, value: unknown): unknown => typeof value === 'string' ? value.toWellFormed() : value;

/**
 * If a manifest starts with a brace, Helm tries JSON before YAML (`NewYAMLOrJSONDecoder` in apimachinery). The two
 * differ only in escapes such as `\/`.
 * Returns undefined for any other document and for invalid JSON.
 */
const parseLeadingJson = ({text, isFirst}: RawDocument): JsonValue | undefined => {
	if (!isFirst || !/^\s*\{/v.test(text)) {
		return undefined;
	}

	try {
		return JSON.parse(text, surrogateEscapePattern.test(text) ? replaceLoneSurrogates : undefined) as JsonValue;
	} catch {
		return undefined;
	}
};

/** Helm reads documents line by line and ends every line with a newline. */
export const ensureTrailingNewline = (text: string): string => text.endsWith('\n') ? text : `${text}\n`;

/** Parses a document as Helm does. */
export function parseRawDocument(rawDocument: RawDocument): HelmYamlResult {
	const parsed = parseHelmYaml(ensureTrailingNewline(rawDocument.text));
	const json = parseLeadingJson(rawDocument);
	if (json === undefined) {
		return parsed;
	}

	return parsed.ok
		? {...parsed, value: json}
		: {ok: true, value: json, start: rawDocument.text.search(/\S/v), locations: null, rounded: [], ambiguous: []};
}

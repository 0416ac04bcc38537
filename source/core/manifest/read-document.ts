import type {JsonValue} from '../record/types.ts';
import type {Chunk} from './chunks.ts';
import {readYaml, type ReadYaml} from './read-yaml.ts';

const halfOfPair = /\\u[Dd][89A-Fa-f]/v;

/** A JSON reviver that replaces lone surrogates, as Go does. */
const wellFormed = (_key: string, value: unknown): unknown => typeof value === 'string' ? value.toWellFormed() : value;

/**
 * If a manifest starts with a brace, Helm tries JSON before YAML (`NewYAMLOrJSONDecoder` in apimachinery). The two
 * differ only in escapes such as `\/`.
 * Returns undefined for any other document and for invalid JSON.
 */
const readJson = ({text, isFirst}: Chunk): JsonValue | undefined => {
	if (!isFirst || !/^\s*\{/v.test(text)) {
		return undefined;
	}

	try {
		return JSON.parse(text, halfOfPair.test(text) ? wellFormed : undefined) as JsonValue;
	} catch {
		return undefined;
	}
};

/** Helm reads documents line by line and ends every line with a newline. */
export const linesOf = (text: string): string => text.endsWith('\n') ? text : `${text}\n`;

/** Parses a document as Helm does. */
export function readDocument(chunk: Chunk): ReadYaml {
	const read = readYaml(linesOf(chunk.text));
	const json = readJson(chunk);
	if (json === undefined) {
		return read;
	}

	return read.ok
		? {...read, value: json}
		: {ok: true, value: json, start: chunk.text.search(/\S/v), places: null, rounded: [], ambiguous: []};
}

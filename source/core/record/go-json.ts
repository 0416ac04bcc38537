import type {JsonValue} from './types.ts';

const goJsonEscapes: ReadonlyMap<string, string> = new Map([
	['<', String.raw`\u003c`],
	['>', String.raw`\u003e`],
	['&', String.raw`\u0026`],
	['\u{2028}', String.raw`\u2028`],
	['\u{2029}', String.raw`\u2029`],
]);

/**
 * Serializes a value as Go's encoder does, to match Helm's output: compact, with `<`, `>`, `&`, U+2028 and U+2029
 * escaped.
 */
export const toGoJson = (value: JsonValue): string => JSON.stringify(value).replaceAll(/[&<>\u{2028}\u{2029}]/gv, character => goJsonEscapes.get(character)!);

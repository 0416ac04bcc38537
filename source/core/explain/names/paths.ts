import {formatFieldPath, type FieldPath, type FieldPathSegment} from '../../drift/path.ts';
import type {JsonValue} from '../../record/types.ts';

/** Keys of these maps can contain dots, so the rest of the path is a single key. */
const dottedKeyMaps: ReadonlySet<string> = new Set(['annotations', 'labels', 'matchLabels', 'nodeSelector', 'data', 'binaryData', 'stringData', 'limits', 'requests']);

const fieldNamePattern = /\.?([^.\[\]]{1,300})/vy;
const listIndexPattern = /\[(\d{1,9})\]/vy;
const listKeysPattern = /\[((?:[\w\-.]{1,100}=(?:"(?:[^"\\]|\\.){0,300}"|[^,\]]{0,300}),?){1,8})\]/vy;
const bracketedKeyPattern = /\[("(?:[^"\\]|\\.){0,300}"|[^\[\]]{1,300})\]/vy;

const stripDoubleQuotes = (text: string): string => text.startsWith('"') && text.endsWith('"') && text.length > 1 ? text.slice(1, -1) : text;

const parseListKeyValue = (text: string): JsonValue => /^-?\d{1,15}$/v.test(text) ? Number(text) : stripDoubleQuotes(text);

const parseListKeys = (selector: string): ReadonlyArray<readonly [string, JsonValue]> => selector.matchAll(/([\w\-.]{1,100})=("(?:[^"\\]|\\.){0,300}"|[^,]{0,300})/gv).map(match => [match[1]!, parseListKeyValue(match[2]!)] as const).toArray();

const execAtOffset = (pattern: RegExp, text: string, offset: number): RegExpExecArray | null => {
	pattern.lastIndex = offset;
	return pattern.exec(text);
};

/**
 * Parses a field path as printed by the API server, `managedFields` or Helm:
 * `.spec.template.spec.containers[name="api"].image`, `spec.ports[0].nodePort`,
 * `.metadata.annotations.example.com/key`. Returns null if it is invalid.
 */
const parseErrorFieldPath = (rawPath: string): FieldPath | null => {
	const text = rawPath.replace(/^\./v, '');
	const path: FieldPathSegment[] = [];
	for (let offset = 0; offset < text.length;) {
		const last = path.at(-1);
		if (typeof last === 'string' && dottedKeyMaps.has(last) && text[offset] === '.' && path.length > 0) {
			path.push(text.slice(offset + 1));
			break;
		}

		const [index, keys, key, fieldName] = [execAtOffset(listIndexPattern, text, offset), execAtOffset(listKeysPattern, text, offset), execAtOffset(bracketedKeyPattern, text, offset), execAtOffset(fieldNamePattern, text, offset)];
		if (index !== null) {
			path.push(Number(index[1]));
			offset = listIndexPattern.lastIndex;
		} else if (keys !== null) {
			path.push({keys: parseListKeys(keys[1]!)});
			offset = listKeysPattern.lastIndex;
		} else if (key !== null) {
			path.push(stripDoubleQuotes(key[1]!));
			offset = bracketedKeyPattern.lastIndex;
		} else if (fieldName === null) {
			return null;
		} else {
			path.push(fieldName[1]!);
			offset = fieldNamePattern.lastIndex;
		}
	}

	return path.length === 0 ? null : path;
};

/** Dot-separated names with optional bracketed selectors, which can contain anything except brackets. */
const fieldPathPattern = String.raw`(?<path>\.?[$A-Z_a-z][\w$\-\/]{0,100}(?:\.[\w$\-\/]{1,100}|\[[^\[\]]{0,300}\]){0,40})`;

const validationReasonPattern = String.raw`(?:Invalid\s+value|Forbidden|Required\s+value|Unsupported\s+value|Duplicate\s+value|Not\s+found|Too\s+long|Too\s+many|Too\s+few|Internal\s+error|Invalid\s+type)`;

const fieldErrorPatterns: readonly RegExp[] = [
	// Validation errors: `is invalid: spec.selector: Invalid value`. Takes the first field of a bracketed list.
	new RegExp(String.raw`(?:is\s+invalid:|Invalid\s+object:|errors?:)\s*(?:\[\s*)?${fieldPathPattern}:\s*${validationReasonPattern}`, 'v'),
	// Server-side apply: conflicting, undeclared and duplicate fields.
	/conflicts?\s+with\s+"[^"]{1,253}"(?:\s+with\s+subresource\s+"[^"]{1,60}")?(?:\s+using\s+[^\s:]{1,253})?:\s*(?:-\s*)?(?<path>\.(?:[^\s"'\),;\[\]]|\[[^\n\[\]]{0,200}\]){1,300})/v,
	new RegExp(String.raw`Kind=\w{1,63}\):\s*(?:errors:\s*)?${fieldPathPattern}:`, 'v'),
	/(?:errors:\s*)?(?<=\s|^)(?<path>\.[$A-Z_a-z][^\s:]{0,400}):\s*(?:duplicate\s+entries|field\s+not\s+declared|expected\s)/v,
	/\bunknown\s+field\s+"(?<path>[$A-Z_a-z][^\s"]{0,400}\.[^\s"]{1,300})"/v,
	/ValidationError\(\w{1,63}\.(?<path>[^\s\)]{1,400})\)(?::\s+unknown\s+field\s+"(?<field>[^\s"]{1,100})")?/v,
	// Policy engine messages that include a path.
	new RegExp(String.raw`\bpath:\s*${fieldPathPattern}:`, 'v'),
	// The values key in a template or schema error.
	/<[^<>]{0,300}\.Values\.(?<path>[\w\-.]{1,300})[^<>]{0,300}>/v,
	/schema\(?s?\)?\s+in\s+the\s+following\s+chart\(?s?\)?:\s*[^\n:]{1,253}:\s*(?:-\s*)?(?:at\s+"(?<pointer>\/[^\s"]{0,300})"|(?<path>[\w\-.]{1,300})):/v,
	new RegExp(String.raw`(?<=^|\s)${fieldPathPattern}:\s*(?:(?:Invalid\s+value|Forbidden):|Duplicate\s+value|Required\s+value)`, 'v'),
];

const normalizeFieldPath = (path: string): string => {
	const parsed = parseErrorFieldPath(path.trim());
	return parsed === null ? path.trim() : formatFieldPath(parsed);
};

/** Returns the first field path named in an error, in canonical form, or null if there is none. */
export const extractFieldPath = (text: string): string | null => {
	for (const pattern of fieldErrorPatterns) {
		const groups = pattern.exec(text)?.groups;
		const pointer = groups?.['pointer'];
		const path = pointer === undefined ? groups?.['path'] : pointer.slice(1).replaceAll('/', '.');
		if (path !== undefined && path !== '') {
			const field = groups?.['field'];
			return normalizeFieldPath(field === undefined ? path : `${path}.${field}`);
		}
	}

	return null;
};

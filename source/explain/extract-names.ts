import {isValidNamespaceName, isValidReleaseName} from '../helm/command.ts';
import {formatFieldPath, type FieldPath, type FieldPathSegment} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import type {ReleaseHint} from './types.ts';

/** Keys of these maps can contain dots, so the rest of the path is a single key. */
const dottedKeyMaps: ReadonlySet<string> = new Set([
	'annotations',
	'labels',
	'matchLabels',
	'nodeSelector',
	'data',
	'binaryData',
	'stringData',
	'limits',
	'requests',
]);

const fieldNamePattern = /\.?([^.[\]]{1,300})/uy;
const listIndexPattern = /\[(\d{1,9})\]/uy;
const listKeysPattern = /\[((?:[\w\-.]{1,100}=(?:"(?:[^"\\]|\\.){0,300}"|[^,\]]{0,300}),?){1,8})\]/uy;
const bracketedKeyPattern = /\[("(?:[^"\\]|\\.){0,300}"|[^[\]]{1,300})\]/uy;

const stripDoubleQuotes = (text: string): string =>
	text.startsWith('"') && text.endsWith('"') && text.length > 1 ? text.slice(1, -1) : text;

const parseListKeyValue = (text: string): JsonValue =>
	/^-?\d{1,15}$/u.test(text) ? Number(text) : stripDoubleQuotes(text);

const parseListKeys = (selector: string): ReadonlyArray<readonly [string, JsonValue]> =>
	selector
		.matchAll(/([\w\-.]{1,100})=("(?:[^"\\]|\\.){0,300}"|[^,]{0,300})/gu)
		.map(match => [match[1]!, parseListKeyValue(match[2]!)] as const)
		.toArray();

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
	const text = rawPath.replace(/^\./u, '');
	const path: FieldPathSegment[] = [];
	for (let offset = 0; offset < text.length;) {
		const last = path.at(-1);
		if (typeof last === 'string' && dottedKeyMaps.has(last) && text[offset] === '.' && path.length > 0) {
			path.push(text.slice(offset + 1));
			break;
		}

		const [index, keys, key, fieldName] = [
			execAtOffset(listIndexPattern, text, offset),
			execAtOffset(listKeysPattern, text, offset),
			execAtOffset(bracketedKeyPattern, text, offset),
			execAtOffset(fieldNamePattern, text, offset),
		];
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
	new RegExp(
		String.raw`(?:is\s+invalid:|Invalid\s+object:|errors?:)\s*(?:\[\s*)?${fieldPathPattern}:\s*${validationReasonPattern}`,
		'u',
	),
	// Server-side apply: conflicting, undeclared and duplicate fields.
	/conflicts?\s+with\s+"[^"]{1,253}"(?:\s+with\s+subresource\s+"[^"]{1,60}")?(?:\s+using\s+[^\s:]{1,253})?:\s*(?:-\s*)?(?<path>\.(?:[^\s"'),;[\]]|\[[^\n[\]]{0,200}\]){1,300})/u,
	new RegExp(String.raw`Kind=\w{1,63}\):\s*(?:errors:\s*)?${fieldPathPattern}:`, 'u'),
	/(?:errors:\s*)?(?<=\s|^)(?<path>\.[$A-Z_a-z][^\s:]{0,400}):\s*(?:duplicate\s+entries|field\s+not\s+declared|expected\s)/u,
	/\bunknown\s+field\s+"(?<path>[$A-Z_a-z][^\s"]{0,400}\.[^\s"]{1,300})"/u,
	/ValidationError\(\w{1,63}\.(?<path>[^\s)]{1,400})\)(?::\s+unknown\s+field\s+"(?<field>[^\s"]{1,100})")?/u,
	// Policy engine messages that include a path.
	new RegExp(String.raw`\bpath:\s*${fieldPathPattern}:`, 'u'),
	// The values key in a template or schema error.
	/<[^<>]{0,300}\.Values\.(?<path>[\w\-.]{1,300})[^<>]{0,300}>/u,
	/schema\(?s?\)?\s+in\s+the\s+following\s+chart\(?s?\)?:\s*[^\n:]{1,253}:\s*(?:-\s*)?(?:at\s+"(?<pointer>\/[^\s"]{0,300})"|(?<path>[\w\-.]{1,300})):/u,
	new RegExp(
		String.raw`(?<=^|\s)${fieldPathPattern}:\s*(?:(?:Invalid\s+value|Forbidden):|Duplicate\s+value|Required\s+value)`,
		'u',
	),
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

/** Ordered from most to least reliable. The input must have its quotes normalized to double quotes. */
const releaseNamePatterns: readonly RegExp[] = [
	/release-name"?:?\s+must\s+(?:be\s+set\s+to|equal)\s+"(?<release>[^\s"]{1,253})"/u,
	/\b(?:Upgrade|Rollback|Release|Install(?:ation)?|Uninstall)\s+"(?<release>[^\s"]{1,253})"\s+failed/u,
	/\brelease\s+"?(?<release>[^\s"]{1,253})"?\s+failed(?:,\s+and\s+has|:\s)/u,
	/\bfailed\s+for\s+(?:the\s+)?release\s+"?(?<namespace>[^\s"/]{1,63})\/(?<release>[^\s"/]{1,253}?)(?:\.v\d{1,9})?"?\s+with\s+chart/u,
	/\b[Rr]elease\s+"?(?<namespace>[-0-9a-z]{1,63})\/(?<release>[0-9a-z][-.0-9a-z]{0,60}?)(?:\.v\d{1,9})?"?(?=[\s,:]|$)/u,
	/"(?<release>[^\s"]{1,253})"\s+has\s+no\s+deployed\s+releases/u,
	/\bfailed\s+release\s+"(?<release>[^\s"]{1,253})"\s+\(namespace:\s+"(?<namespace>[^\s"]{1,63})"\)/u,
	/\b[Hh]elm\s+[Cc]hart\s+"?(?<release>[^\s":]{1,253})"?\s+in\s+namespace\s+"?(?<namespace>[^\s":]{1,63})"?/u,
	/\bsh\.helm\.release\.v1\.(?<release>[0-9a-z][-.0-9a-z]{0,60}?)\.v\d{1,9}\b/u,
	/\bnot\s+loaded:\s+(?<release>[^\s":]{1,253}):/u,
	/\bfailed\s+to\s+delete\s+release:\s+"?(?<release>[^\s":]{1,253})/u,
	/\b(?:the\s+)?release\s+(?:named\s+)?"(?<release>[^\s"]{1,253})"/iu,
	/\bno\s+revision\s+for\s+release\s+"?(?<release>[^\s"]{1,253})/u,
	/\b(?:releaseName|release_name|release-name|release)=(?<release>[^\s",;]{1,253})/u,
	/\b(?:upgrade|install|rollback|uninstall)(?:ation)?\s+failed"?\s+name="?(?<release>[^\s",;]{1,253})/u,
	/"?HelmRelease"?:\s*\{\s*"?name"?:\s*"(?<release>[^\s"]{1,253})",\s*"?namespace"?:\s*"(?<namespace>[^\s"]{1,63})"/u,
	/\bhelmrelease\/(?<namespace>[-0-9a-z]{1,63})\/(?<release>[0-9a-z][-.0-9a-z]{0,60})/iu,
];

const inNamespacePattern =
	/\bin\s+(?:the\s+)?namespace\s+"?(?<namespace>[0-9a-z][-0-9a-z]{0,62})(?:["']|(?=[\s,.:;]|$))/u;

/** Ordered from most to least reliable. */
const namespacePatterns: readonly RegExp[] = [
	/release-namespace"?:?\s+must\s+(?:be\s+set\s+to|equal)\s+"(?<namespace>[^\s"]{1,63})"/u,
	inNamespacePattern,
	/\bto\s+namespace\s+"(?<namespace>[^\s"]{1,63})"/u,
	/\bnamespaces\s+"(?<namespace>[^\s"]{1,63})"\s+(?:not\s+found|is\s+forbidden)/u,
	/\/namespaces\/(?<namespace>[-0-9a-z]{1,63})\//u,
	/\(namespace:\s+"(?<namespace>[^\s"]{1,63})"\)/u,
	/\bnamespace[:=]\s?"?(?<namespace>[0-9a-z][-0-9a-z]{0,62})"?(?=[\s),;]|$)/u,
];

const toValidNamespace = (text: string | undefined): string | null =>
	text !== undefined && isValidNamespaceName(text) ? text : null;

/**
 * Extracts the release name and, if it appears alongside, the namespace. Invalid names such as unexpanded variables are
 * ignored.
 */
export const extractRelease = (text: string): ReleaseHint => {
	let found: string | null = null;
	for (const pattern of releaseNamePatterns) {
		const groups = pattern.exec(text)?.groups;
		const release = groups?.['release'] ?? '';
		const namespace = toValidNamespace(groups?.['namespace']);
		if (!isValidReleaseName(release) || (found !== null && (release !== found || namespace === null))) {
			continue;
		}

		if (namespace !== null) {
			return {release, namespace};
		}

		found = release;
	}

	return {release: found, namespace: null};
};

/** Returns the first valid namespace name found, or null. */
export const extractNamespace = (text: string): string | null =>
	namespacePatterns
		.values()
		.map(pattern => toValidNamespace(pattern.exec(text)?.groups?.['namespace']))
		.find(Boolean) ?? null;

/** Considers only the phrase `in namespace NAME`. */
export const extractResourceNamespace = (text: string): string | null =>
	toValidNamespace(inNamespacePattern.exec(text)?.groups?.['namespace']);

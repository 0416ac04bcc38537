/**
 * Helm checks the field types of `metadata` before building resources (`metadata_decoder.go` in cli-runtime; verified
 * for names on Helm 3.22.0 and 4.3.1).
 *
 * Lists are flattened as in `UnstructuredJSONScheme` (apimachinery) and `FlattenListVisitor` (cli-runtime). Numbers
 * are never coerced to strings.
 */
import {parseHelmYaml, type HelmYamlResult} from '../shared/go-yaml/read.ts';
import {
	asMapping,
	asNonEmptyString,
	getChildMapping,
	getOwnField,
	isApiObject,
	isMapping,
	type JsonValue,
	type Mapping,
} from '../shared/json.ts';
import type {ManifestDocument, ManifestErrorCode, RawDocument} from './types.ts';

/** The path of a field with the wrong type, and a description of the expected type. */
export type TypeMismatch = {readonly path: ReadonlyArray<string | number>; readonly expected: string};

type TypeCheck = (value: unknown, path: TypeMismatch['path']) => TypeMismatch[];

const reportMismatch = (path: TypeMismatch['path'], expected: string): TypeMismatch[] => [{path, expected}];

/** Null is always valid and is equivalent to omitting the field. */
const allowMissing =
	(check: TypeCheck): TypeCheck =>
	(value, path) =>
		value === undefined || value === null ? [] : check(value, path);

const quotingHint = 'quote it, because YAML 1.1 parses y, n, on, off and digits as booleans or numbers';

const checkString = allowMissing((value, path) =>
	typeof value === 'string' ? [] : reportMismatch(path, `a string: ${quotingHint}`),
);
const checkBoolean = allowMissing((value, path) =>
	typeof value === 'boolean' ? [] : reportMismatch(path, 'true or false'),
);
const checkInteger = allowMissing((value, path) =>
	typeof value === 'number' && Number.isSafeInteger(value) ? [] : reportMismatch(path, 'an integer'),
);

const rfc3339Pattern =
	/^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:[,.]\d+)?(?:Z|[+-]\d\d:\d\d)$/u;
const checkTimestamp = allowMissing((value, path) =>
	typeof value === 'string' && rfc3339Pattern.test(value)
		? []
		: reportMismatch(path, 'a timestamp such as 2026-01-31T12:00:00Z'),
);

const createListCheck = (check: TypeCheck): TypeCheck =>
	allowMissing((value, path) =>
		Array.isArray(value)
			? value.flatMap((item: unknown, index) => check(item, [...path, index]))
			: reportMismatch(path, 'a list'),
	);
const checkStringMap = allowMissing((value, path) =>
	isApiObject(value)
		? Object.entries(value).flatMap(([key, item]) => checkString(item, [...path, key]))
		: reportMismatch(path, 'a map of strings'),
);
const createFieldsCheck = (checks: Readonly<Record<string, TypeCheck>>): TypeCheck =>
	allowMissing((value, path) =>
		isApiObject(value)
			? Object.entries(checks).flatMap(([key, check]) => check(getOwnField(value, key), [...path, key]))
			: reportMismatch(path, 'a mapping'),
	);

const checkObjectMeta = createFieldsCheck({
	name: checkString,
	generateName: checkString,
	namespace: checkString,
	selfLink: checkString,
	uid: checkString,
	resourceVersion: checkString,
	generation: checkInteger,
	creationTimestamp: checkTimestamp,
	deletionTimestamp: checkTimestamp,
	deletionGracePeriodSeconds: checkInteger,
	labels: checkStringMap,
	annotations: checkStringMap,
	finalizers: createListCheck(checkString),
	ownerReferences: createListCheck(
		createFieldsCheck({
			apiVersion: checkString,
			kind: checkString,
			name: checkString,
			uid: checkString,
			controller: checkBoolean,
			blockOwnerDeletion: checkBoolean,
		}),
	),
	managedFields: createListCheck(
		createFieldsCheck({
			manager: checkString,
			operation: checkString,
			apiVersion: checkString,
			time: checkTimestamp,
			fieldsType: checkString,
			subresource: checkString,
		}),
	),
});

const maxMetadataErrors = 10;

/** Returns the first `maxMetadataErrors` type mismatches, in ObjectMeta field order. */
const findMetadataTypeErrors = (value: unknown): readonly TypeMismatch[] =>
	checkObjectMeta(value, ['metadata']).slice(0, maxMetadataErrors);

export const getManifestString = (value: Mapping, key: string): string | null =>
	asNonEmptyString(getOwnField(value, key));

/** Keeps only the entries whose value is a string. */
const getManifestStringMap = (value: Mapping, key: string): Readonly<Record<string, string>> =>
	Object.fromEntries(
		Object.entries(getChildMapping(value, key)).filter(
			(entry): entry is [string, string] => typeof entry[1] === 'string',
		),
	);

/** The type and identifying metadata of a document. */
type ResourceHeader = Pick<
	ManifestDocument,
	'apiVersion' | 'kind' | 'namespace' | 'name' | 'generateName' | 'labels' | 'annotations'
>;

/** An error located by field path, before its line and column are resolved. */
export type HeaderError = {
	readonly code: ManifestErrorCode;
	readonly message: string;
	readonly path: TypeMismatch['path'];
};

const describeTypeMismatch = ({path: [first, ...rest], expected}: TypeMismatch): string =>
	`${first}${rest.map(part => (typeof part === 'number' ? `[${part}]` : `.${part}`)).join('')} must be ${expected}.`;

const toMetadataError = (part: TypeMismatch): HeaderError => {
	const isName = part.path.length === 2 && ['name', 'namespace', 'generateName'].includes(String(part.path[1]));
	return isName
		? {code: 'bad-name', message: `The name or namespace must be a string: ${quotingHint}.`, path: part.path}
		: {code: 'bad-metadata', message: describeTypeMismatch(part), path: part.path};
};

const validateApiVersion = ({apiVersion}: Mapping): HeaderError[] => {
	if ((apiVersion ?? '') === '') {
		return [{code: 'no-api-version', message: 'The resource has no apiVersion.', path: []}];
	}

	return typeof apiVersion === 'string' && apiVersion.split('/').length <= 2
		? []
		: [
				{
					code: 'bad-api-version',
					message: 'The apiVersion is not of the form GROUP/VERSION.',
					path: ['apiVersion'],
				},
			];
};

/**
 * Finds errors that prevent Helm from building a resource: a missing kind or name, an invalid apiVersion, or a
 * `metadata` field of the wrong type (`cannot unmarshal bool into Go struct field ObjectMeta.metadata.name`, verified
 * on Helm 3.22.0 and 4.3.1).
 */
export const validateResourceHeader = (value: Mapping): readonly HeaderError[] => {
	const {name, generateName} = readResourceHeader(value);
	const metadata = findMetadataTypeErrors(value['metadata']).map(part => toMetadataError(part));
	return [
		...(getManifestString(value, 'kind') === null
			? [{code: 'no-kind', message: 'The resource has no kind.', path: []} as const]
			: []),
		...validateApiVersion(value),
		...metadata,
		...(name === null &&
		generateName === null &&
		!metadata.some(({code, path}) => code === 'bad-name' || path.length === 1)
			? [{code: 'no-name', message: 'The resource has no name.', path: []} as const]
			: []),
	];
};

export const readResourceHeader = (value: Mapping): ResourceHeader => {
	const metadata = asMapping(value['metadata']);
	return {
		apiVersion: getManifestString(value, 'apiVersion'),
		kind: getManifestString(value, 'kind'),
		namespace: getManifestString(metadata, 'namespace'),
		name: getManifestString(metadata, 'name'),
		generateName: getManifestString(metadata, 'generateName'),
		labels: getManifestStringMap(metadata, 'labels'),
		annotations: getManifestStringMap(metadata, 'annotations'),
	};
};

/** Helm treats any resource with an `items` field as a list, regardless of its kind. */
export const isResourceList = (value: Mapping): boolean => Object.hasOwn(value, 'items');

/**
 * A list item with its path in the document, the kind of its list and its index. `isNested` means that the list is
 * inside another list.
 */
type ResourceListItem = {
	readonly value: JsonValue;
	readonly path: ReadonlyArray<string | number>;
	readonly listed: {readonly kind: string; readonly index: number};
	readonly isNested: boolean;
};

/** An item with neither kind nor apiVersion inherits them from the list, minus the `List` suffix. */
const inheritListType = (item: JsonValue, list: Mapping, kind: string): JsonValue =>
	isMapping(item) && getManifestString(item, 'kind') === null && getManifestString(item, 'apiVersion') === null
		? {
				...item,
				apiVersion: list['apiVersion'] ?? null,
				kind: kind.endsWith('List') ? kind.slice(0, -'List'.length) : kind,
			}
		: item;

const maxListNesting = 20;

/** Includes the items of nested lists. Returns nothing if `items` is not an array. */
export const flattenResourceList = (
	list: Mapping,
	path: ResourceListItem['path'] = [],
): readonly ResourceListItem[] => {
	const {items} = list;
	const kind = getManifestString(list, 'kind') ?? '';
	return Array.isArray(items)
		? items.flatMap((item: JsonValue, index): readonly ResourceListItem[] => {
				const itemPath = [...path, 'items', index];
				const value = inheritListType(item, list, kind);
				return isMapping(value) &&
					isResourceList(value) &&
					Array.isArray(value['items']) &&
					path.length < 2 * maxListNesting
					? flattenResourceList(value, itemPath)
					: [{value, path: itemPath, listed: {kind, index}, isNested: path.length > 0}];
			})
		: [];
};

const surrogateEscapePattern = /\\u[Dd][89A-Fa-f]/u;

/** A JSON reviver that replaces lone surrogates, as Go does. */
const replaceLoneSurrogates = (_key: string, value: unknown): unknown =>
	typeof value === 'string' ? value.toWellFormed() : value;

/**
 * If a manifest starts with a brace, Helm tries JSON before YAML (`NewYAMLOrJSONDecoder` in apimachinery). The two
 * differ only in escapes such as `\/`.
 * Returns undefined for any other document and for invalid JSON.
 */
const parseLeadingJson = ({text, isFirst}: RawDocument): JsonValue | undefined => {
	if (!isFirst || !/^\s*\{/u.test(text)) {
		return undefined;
	}

	try {
		return JSON.parse(text, surrogateEscapePattern.test(text) ? replaceLoneSurrogates : undefined) as JsonValue;
	} catch {
		return undefined;
	}
};

/** Helm reads documents line by line and ends every line with a newline. */
export const ensureTrailingNewline = (text: string): string => (text.endsWith('\n') ? text : `${text}\n`);

/** Parses a document as Helm does. */
export function parseRawDocument(rawDocument: RawDocument): HelmYamlResult {
	const parsed = parseHelmYaml(ensureTrailingNewline(rawDocument.text));
	const json = parseLeadingJson(rawDocument);
	if (json === undefined) {
		return parsed;
	}

	return parsed.ok
		? {...parsed, value: json}
		: {ok: true, value: json, start: rawDocument.text.search(/\S/u), locations: null, rounded: [], ambiguous: []};
}

import {isApiObject, getStringField, type ApiObject} from './api-value.ts';

/** An object found in a file, with its source text, its location and the kind implied by its List. */
export type ExtractedObject = {
	readonly value: ApiObject;
	readonly raw: () => string;
	readonly origin: string;
	readonly kindHint: string | null;
	/** The apiVersion of the enclosing typed list, such as a SecretList. */
	readonly versionHint: string | null;
};

type ExtractedObjectSource = Omit<ExtractedObject, 'value'>;

/** Lists nested deeper than this are ignored. */
const maxListDepth = 4;

const watchEventTypes = new Set<string | null>(['ADDED', 'MODIFIED', 'DELETED']);

const getListItemKind = (listKind: string | null): string | null => {
	const kind = listKind?.replace(/List$/v, '') ?? '';
	return kind === '' ? null : kind;
};

/** Falls back to the text of the whole document if the item is too deeply nested to serialize. */
const serializeListItem = (value: unknown, document: () => string): string => {
	try {
		return JSON.stringify(value);
	} catch {
		return document();
	}
};

const extractListItems = (items: readonly unknown[], source: ExtractedObjectSource, depth: number): readonly ExtractedObject[] => depth >= maxListDepth
	? []
	: items.flatMap((item, index) => extractApiObjects(item, {...source, raw: () => serializeListItem(item, source.raw), origin: `${source.origin}[${index}]`}, depth + 1));

/** Unwraps Lists (with or without a kind), arrays and watch events into individual objects. */
export const extractApiObjects = (value: unknown, source: ExtractedObjectSource, depth = 0): readonly ExtractedObject[] => {
	if (Array.isArray(value)) {
		return extractListItems(value, source, depth);
	}

	if (!isApiObject(value)) {
		return [];
	}

	const kind = getStringField(value, 'kind');
	const {items, object} = value;
	if (Array.isArray(items) && (kind === null || kind.endsWith('List'))) {
		const hint = getListItemKind(kind);
		return extractListItems(items, {
			...source,
			origin: `${source.origin}/items`,
			kindHint: hint,
			versionHint: hint === null ? null : getStringField(value, 'apiVersion'),
		}, depth);
	}

	const isEvent = kind === null && watchEventTypes.has(getStringField(value, 'type')) && isApiObject(object);
	return [isEvent ? {...source, value: object, raw: () => serializeListItem(object, source.raw)} : {...source, value}];
};

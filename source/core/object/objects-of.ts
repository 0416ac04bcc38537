import {isApiObject, textAt, type ApiObject} from './api-value.ts';

/** An object found in a file, with its source text, its location and the kind implied by its List. */
export type Candidate = {
	readonly value: ApiObject;
	readonly raw: () => string;
	readonly origin: string;
	readonly kindHint: string | null;
	/** The apiVersion of the enclosing typed list, such as a SecretList. */
	readonly versionHint: string | null;
};

type Source = Omit<Candidate, 'value'>;

/** Lists nested deeper than this are ignored. */
const deepestList = 4;

const watchEvents = new Set<string | null>(['ADDED', 'MODIFIED', 'DELETED']);

const itemKind = (listKind: string | null): string | null => {
	const kind = listKind?.replace(/List$/v, '') ?? '';
	return kind === '' ? null : kind;
};

/** Falls back to the text of the whole document if the item is too deeply nested to serialize. */
const jsonOf = (value: unknown, document: () => string): string => {
	try {
		return JSON.stringify(value);
	} catch {
		return document();
	}
};

const itemsOf = (items: readonly unknown[], source: Source, depth: number): readonly Candidate[] => depth >= deepestList
	? []
	: items.flatMap((item, index) => objectsOf(item, {...source, raw: () => jsonOf(item, source.raw), origin: `${source.origin}[${index}]`}, depth + 1));

/** Unwraps Lists (with or without a kind), arrays and watch events into individual objects. */
export const objectsOf = (value: unknown, source: Source, depth = 0): readonly Candidate[] => {
	if (Array.isArray(value)) {
		return itemsOf(value, source, depth);
	}

	if (!isApiObject(value)) {
		return [];
	}

	const kind = textAt(value, 'kind');
	const {items, object} = value;
	if (Array.isArray(items) && (kind === null || kind.endsWith('List'))) {
		const hint = itemKind(kind);
		return itemsOf(items, {
			...source,
			origin: `${source.origin}/items`,
			kindHint: hint,
			versionHint: hint === null ? null : textAt(value, 'apiVersion'),
		}, depth);
	}

	const isEvent = kind === null && watchEvents.has(textAt(value, 'type')) && isApiObject(object);
	return [isEvent ? {...source, value: object, raw: () => jsonOf(object, source.raw)} : {...source, value}];
};

import {getApiGroup} from '../kubernetes/resource-name.ts';
import type {KindScope} from '../manifest/address.ts';
import {getDocumentAddress} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {LocatedChange} from '../shared/diff/change.ts';
import type {JsonValue} from '../shared/json.ts';
import type {DiffParseError, DiffState, ObjectDiff} from './types.ts';
import {compareValues, type DiffGroupKind} from './values.ts';

export type AddressedDocument = {
	/** Null if the document has no resource name or uses `generateName`. */
	readonly address: string | null;
	readonly hook: boolean;
	readonly document: ManifestDocument;
};

/** One resource in two revisions. A side is null if the resource was added or removed. */
export type DocumentPair =
	| {readonly before: AddressedDocument; readonly after: AddressedDocument | null}
	| {readonly before: null; readonly after: AddressedDocument};

export type RevisionDocuments = {
	readonly manifest: readonly ManifestDocument[];
	readonly hooks: readonly ManifestDocument[];
	/** The release's namespace. */
	readonly namespace: string;
};

/** Resolves the address of each manifest document, followed by each hook. Comment-only documents are skipped. */
export const resolveDocumentAddresses = (
	{manifest, hooks, namespace}: RevisionDocuments,
	served: readonly KindScope[],
): readonly AddressedDocument[] => {
	const addressed = (documents: readonly ManifestDocument[], hook: boolean): readonly AddressedDocument[] =>
		documents
			.filter(({content}) => content !== 'empty')
			.map(document => ({address: getDocumentAddress(document, namespace, served), hook, document}));
	return [...addressed(manifest, false), ...addressed(hooks, true)];
};

type DocumentKeyFunction = (addressed: AddressedDocument) => string | null;

/** Keys for pairing documents, most reliable first. Hooks have their own lifecycle and pair only with other hooks. */
const documentKeyFunctions: readonly DocumentKeyFunction[] = [
	({address, hook}) => (address === null ? null : JSON.stringify([hook, address])),
	({address, hook, document}) => (address === null ? JSON.stringify([hook, document.text.trim()]) : null),
	({address, hook, document: {kind, generateName, source}}) =>
		address === null ? JSON.stringify([hook, kind, generateName, source]) : null,
];

/** Documents that share a key are paired in order. */
const pairDocumentsByKey = (
	before: readonly AddressedDocument[],
	after: readonly AddressedDocument[],
	getKey: DocumentKeyFunction,
): ReadonlyArray<readonly [AddressedDocument, AddressedDocument]> => {
	const groups = Map.groupBy(after, document => getKey(document));
	return [...Map.groupBy(before, document => getKey(document))].flatMap(([name, oldDocuments]) => {
		const newDocuments = name === null ? [] : (groups.get(name) ?? []);
		return oldDocuments
			.slice(0, newDocuments.length)
			.map((document, index) => [document, newDocuments[index]!] as const);
	});
};

/**
 * Pairs the documents of two revisions by group, kind, namespace and name, as Helm does. Unnamed documents are paired
 * by text, then by kind and template.
 *
 * The result follows the order of the second revision, with removed documents last.
 */
export const pairDocuments = (
	before: readonly AddressedDocument[],
	after: readonly AddressedDocument[],
): readonly DocumentPair[] => {
	const partners = new Map<AddressedDocument, AddressedDocument>();
	const paired = new Set<AddressedDocument>();
	for (const getKey of documentKeyFunctions) {
		const [unpairedBefore, unpairedAfter] = [
			before.filter(document => !paired.has(document)),
			after.filter(document => !partners.has(document)),
		];
		for (const [document, partner] of pairDocumentsByKey(unpairedBefore, unpairedAfter, getKey)) {
			partners.set(partner, document);
			paired.add(document);
		}
	}

	return [
		...after.map((document): DocumentPair => ({before: partners.get(document) ?? null, after: document})),
		...before
			.filter(document => !paired.has(document))
			.map((document): DocumentPair => ({before: document, after: null})),
	];
};

export const getDocumentGroupKind = ({
	apiVersion,
	kind,
}: Pick<ManifestDocument, 'apiVersion' | 'kind'>): NonNullable<DiffGroupKind> => ({
	group: getApiGroup(apiVersion ?? ''),
	kind: kind ?? '',
});

const getParseErrors = (document: ManifestDocument | null, side: DiffParseError['side']): readonly DiffParseError[] =>
	(document?.errors ?? []).map(error => ({...error, side}));

const createObjectDiff = (
	{before, after}: DocumentPair,
	{state, why, changes}: Pick<ObjectDiff, 'state' | 'why' | 'changes'>,
): ObjectDiff => {
	const {address, hook, document} = after ?? before!;
	return {
		address,
		hook,
		source: document.source,
		state,
		why,
		changes,
		errors: [
			...getParseErrors(before?.document ?? null, 'before'),
			...getParseErrors(after?.document ?? null, 'after'),
		],
		before: before?.document ?? null,
		after: after?.document ?? null,
	};
};

/** Represents an added or removed resource as one change. An unparseable document produces no changes. */
const createResourceChange = (value: JsonValue, change: 'added' | 'removed'): readonly LocatedChange[] => {
	const sides = change === 'added' ? {before: null, after: value} : {before: value, after: null};
	const locations = change === 'added' ? {before: null, after: []} : {before: [], after: null};
	return value === null ? [] : [{path: [], change, ...sides, locations}];
};

const diffAddedOrRemoved = (pair: DocumentPair): ObjectDiff | null => {
	if (pair.before !== null && pair.after !== null) {
		return null;
	}

	const state = pair.after === null ? 'removed' : 'added';
	const {value} = (pair.after ?? pair.before)!.document;
	return createObjectDiff(pair, {
		state,
		why: value === null ? 'The document cannot be parsed, so its fields are unknown.' : null,
		changes: createResourceChange(value, state),
	});
};

const getTextDiffState = ({before, after}: DocumentPair): DiffState =>
	before?.document.text.trim() === after?.document.text.trim() ? 'equal' : 'differs';

/** Compares two documents as plain text, for when a field-by-field comparison is not possible. */
export const compareDocumentsAsText = (pair: DocumentPair, why: string): ObjectDiff => {
	const state = getTextDiffState(pair);
	return (
		diffAddedOrRemoved(pair) ?? createObjectDiff(pair, {state, why: state === 'equal' ? null : why, changes: []})
	);
};

/**
 * Compares two revisions of a resource by value, ignoring comments, whitespace and key order.
 *
 * An unparseable document is compared as text. A partly valid one is compared as far as it could be parsed, and its
 * errors are included in the result.
 */
export function compareDocuments(pair: DocumentPair): ObjectDiff {
	const addedOrRemoved = diffAddedOrRemoved(pair);
	if (addedOrRemoved !== null) {
		return addedOrRemoved;
	}

	const [before, after] = [pair.before!.document, pair.after!.document];
	if (before.text === after.text) {
		return createObjectDiff(pair, {state: 'equal', why: null, changes: []});
	}

	if (before.value === null || after.value === null) {
		return compareDocumentsAsText(pair, 'The document text differs, but it cannot be parsed to compare fields.');
	}

	const changes = [...compareValues(before.value, after.value, getDocumentGroupKind(after))];
	return changes.length === 0 && before.errors.length + after.errors.length > 0
		? compareDocumentsAsText(
				pair,
				'The text differs but the parsed fields match, so the change may be in the invalid part.',
			)
		: createObjectDiff(pair, {state: changes.length === 0 ? 'equal' : 'differs', why: null, changes});
}

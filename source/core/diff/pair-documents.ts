import type {KindScope} from '../manifest/address.ts';
import {getDocumentAddress} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';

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
export const resolveDocumentAddresses = ({manifest, hooks, namespace}: RevisionDocuments, served: readonly KindScope[]): readonly AddressedDocument[] => {
	const addressed = (documents: readonly ManifestDocument[], hook: boolean): readonly AddressedDocument[] => documents
		.filter(({content}) => content !== 'empty')
		.map(document => ({address: getDocumentAddress(document, namespace, served), hook, document}));
	return [...addressed(manifest, false), ...addressed(hooks, true)];
};

type DocumentKeyFunction = (addressed: AddressedDocument) => string | null;

/** Keys for pairing documents, most reliable first. Hooks have their own lifecycle and pair only with other hooks. */
const documentKeyFunctions: readonly DocumentKeyFunction[] = [
	({address, hook}) => address === null ? null : JSON.stringify([hook, address]),
	({address, hook, document}) => address === null ? JSON.stringify([hook, document.text.trim()]) : null,
	({address, hook, document: {kind, generateName, source}}) => address === null ? JSON.stringify([hook, kind, generateName, source]) : null,
];

/** Documents that share a key are paired in order. */
const pairDocumentsByKey = (before: readonly AddressedDocument[], after: readonly AddressedDocument[], getKey: DocumentKeyFunction): ReadonlyArray<readonly [AddressedDocument, AddressedDocument]> => {
	const groups = Map.groupBy(after, document => getKey(document));
	return [...Map.groupBy(before, document => getKey(document))].flatMap(([name, oldDocuments]) => {
		const newDocuments = name === null ? [] : groups.get(name) ?? [];
		return oldDocuments.slice(0, newDocuments.length).map((document, index) => [document, newDocuments[index]!] as const);
	});
};

/**
 * Pairs the documents of two revisions by group, kind, namespace and name, as Helm does. Unnamed documents are paired
 * by text, then by kind and template.
 *
 * The result follows the order of the second revision, with removed documents last.
 */
export const pairDocuments = (before: readonly AddressedDocument[], after: readonly AddressedDocument[]): readonly DocumentPair[] => {
	const partners = new Map<AddressedDocument, AddressedDocument>();
	const paired = new Set<AddressedDocument>();
	for (const getKey of documentKeyFunctions) {
		const [unpairedBefore, unpairedAfter] = [before.filter(document => !paired.has(document)), after.filter(document => !partners.has(document))];
		for (const [document, partner] of pairDocumentsByKey(unpairedBefore, unpairedAfter, getKey)) {
			partners.set(partner, document);
			paired.add(document);
		}
	}

	return [
		...after.map((document): DocumentPair => ({before: partners.get(document) ?? null, after: document})),
		...before.filter(document => !paired.has(document)).map((document): DocumentPair => ({before: document, after: null})),
	];
};

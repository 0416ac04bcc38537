import type {KindScope} from '../manifest/address.ts';
import {documentAddress} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';

export type PlacedDocument = {
	/** Null if the document has no resource name or uses `generateName`. */
	readonly address: string | null;
	readonly hook: boolean;
	readonly document: ManifestDocument;
};

/** One resource in two revisions. A side is null if the resource was added or removed. */
export type DocumentPair =
	| {readonly before: PlacedDocument; readonly after: PlacedDocument | null}
	| {readonly before: null; readonly after: PlacedDocument};

export type ReadRevision = {
	readonly manifest: readonly ManifestDocument[];
	readonly hooks: readonly ManifestDocument[];
	/** The release's namespace. */
	readonly namespace: string;
};

/** Resolves the address of each manifest document, followed by each hook. Comment-only documents are skipped. */
export const placeDocuments = ({manifest, hooks, namespace}: ReadRevision, served: readonly KindScope[]): readonly PlacedDocument[] => {
	const placed = (documents: readonly ManifestDocument[], hook: boolean): readonly PlacedDocument[] => documents
		.filter(({content}) => content !== 'empty')
		.map(document => ({address: documentAddress(document, namespace, served), hook, document}));
	return [...placed(manifest, false), ...placed(hooks, true)];
};

type NameOf = (placed: PlacedDocument) => string | null;

/** Keys for pairing documents, most reliable first. Hooks have their own lifecycle and pair only with other hooks. */
const names: readonly NameOf[] = [
	({address, hook}) => address === null ? null : JSON.stringify([hook, address]),
	({address, hook, document}) => address === null ? JSON.stringify([hook, document.text.trim()]) : null,
	({address, hook, document: {kind, generateName, source}}) => address === null ? JSON.stringify([hook, kind, generateName, source]) : null,
];

/** Documents that share a key are paired in order. */
const pairByName = (before: readonly PlacedDocument[], after: readonly PlacedDocument[], nameOf: NameOf): ReadonlyArray<readonly [PlacedDocument, PlacedDocument]> => {
	const groups = Map.groupBy(after, one => nameOf(one));
	return [...Map.groupBy(before, one => nameOf(one))].flatMap(([name, own]) => {
		const others = name === null ? [] : groups.get(name) ?? [];
		return own.slice(0, others.length).map((one, index) => [one, others[index]!] as const);
	});
};

/**
 * Pairs the documents of two revisions by group, kind, namespace and name, as Helm does. Unnamed documents are paired
 * by text, then by kind and template.
 *
 * The result follows the order of the second revision, with removed documents last.
 */
export const pairDocuments = (before: readonly PlacedDocument[], after: readonly PlacedDocument[]): readonly DocumentPair[] => {
	const partners = new Map<PlacedDocument, PlacedDocument>();
	const taken = new Set<PlacedDocument>();
	for (const nameOf of names) {
		const [left, waiting] = [before.filter(one => !taken.has(one)), after.filter(one => !partners.has(one))];
		for (const [one, other] of pairByName(left, waiting, nameOf)) {
			partners.set(other, one);
			taken.add(one);
		}
	}

	return [
		...after.map((one): DocumentPair => ({before: partners.get(one) ?? null, after: one})),
		...before.filter(one => !taken.has(one)).map((one): DocumentPair => ({before: one, after: null})),
	];
};

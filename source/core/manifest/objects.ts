import {addressOf, isNamespaced, type KindScope, type ObjectName} from './address.ts';
import {knownKinds} from './declared-kinds.ts';
import type {ManifestDocument} from './types.ts';

/** A manifest resource with its namespace and address resolved. */
export type ManifestObject = {
	readonly address: string;
	readonly apiVersion: string;
	readonly kind: string;
	/** Null for a cluster-scoped resource. */
	readonly namespace: string | null;
	readonly name: string;
	readonly document: ManifestDocument;
};

/** Returns null if the document has no apiVersion, kind or name. */
const placeOf = (document: ManifestDocument, release: string, served: readonly KindScope[] | null): ObjectName | null => {
	const {apiVersion, kind, name, namespace} = document;
	return apiVersion === null || kind === null || name === null
		? null
		: {apiVersion, kind, namespace: isNamespaced(apiVersion, kind, served) ? namespace ?? release : null, name};
};

/**
 * Also works for invalid documents. Returns null if the resource is unnamed or uses `generateName`. `served` is the
 * discovery result, if available.
 */
export const documentAddress = (document: ManifestDocument, release: string, served: readonly KindScope[] | null): string | null => {
	const place = placeOf(document, release, served);
	return place === null ? null : addressOf(place);
};

/**
 * Resolves namespaces as Helm does: namespaced resources default to the release namespace, and cluster-scoped resources
 * never have one.
 * Scopes come from discovery (`served`, if available) and the CRDs in the manifest. Resources that are invalid or use
 * `generateName` have no address and are omitted.
 */
export const manifestObjects = (documents: readonly ManifestDocument[], namespace: string, served: readonly KindScope[] | null): readonly ManifestObject[] => {
	const kinds = knownKinds(documents, served);
	return documents.flatMap(document => {
		const place = document.content === 'object' ? placeOf(document, namespace, kinds) : null;
		return place === null ? [] : [{...place, address: addressOf(place), document}];
	});
};

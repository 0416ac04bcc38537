import {formatResourceAddress, isNamespaced, type KindScope, type ObjectName} from './address.ts';
import {listKnownKinds} from './declared-kinds.ts';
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
const resolveObjectName = (document: ManifestDocument, releaseNamespace: string, served: readonly KindScope[] | null): ObjectName | null => {
	const {apiVersion, kind, name, namespace} = document;
	return apiVersion === null || kind === null || name === null
		? null
		: {apiVersion, kind, namespace: isNamespaced(apiVersion, kind, served) ? namespace ?? releaseNamespace : null, name};
};

/**
 * Also works for invalid documents. Returns null if the resource is unnamed or uses `generateName`. `served` is the
 * discovery result, if available.
 */
export const getDocumentAddress = (document: ManifestDocument, releaseNamespace: string, served: readonly KindScope[] | null): string | null => {
	const objectName = resolveObjectName(document, releaseNamespace, served);
	return objectName === null ? null : formatResourceAddress(objectName);
};

/**
 * Resolves namespaces as Helm does: namespaced resources default to the release namespace, and cluster-scoped resources
 * never have one.
 * Scopes come from discovery (`served`, if available) and the CRDs in the manifest. Resources that are invalid or use
 * `generateName` have no address and are omitted.
 */
export const resolveManifestObjects = (documents: readonly ManifestDocument[], namespace: string, served: readonly KindScope[] | null): readonly ManifestObject[] => {
	const kinds = listKnownKinds(documents, served);
	return documents.flatMap(document => {
		const objectName = document.content === 'object' ? resolveObjectName(document, namespace, kinds) : null;
		return objectName === null ? [] : [{...objectName, address: formatResourceAddress(objectName), document}];
	});
};

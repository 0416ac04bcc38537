import {stripStoredOnlyAnnotation} from '../sequence/annotations.ts';
import {
	asMapping,
	asNonEmptyString,
	getChildMapping,
	getObjectField,
	getStringField,
	isMapping,
	type JsonValue,
} from '../shared/json.ts';

type DesiredObjectOptions = {
	/** The release's name and namespace. */
	readonly release: string;
	readonly namespace: string;
	/** Whether the kind is namespaced, according to API discovery. */
	readonly namespaced: boolean;
};

/** The label that marks a resource as managed by Helm. */
export const managedByLabel = 'app.kubernetes.io/managed-by';

export const releaseNameAnnotation = 'meta.helm.sh/release-name';
export const releaseNamespaceAnnotation = 'meta.helm.sh/release-namespace';

/**
 * Builds the resource that Helm applies for a stored document by adding the managed-by label, the two release
 * annotations and, for namespaced kinds, the namespace. Non-object input is returned unchanged.
 *
 * Ownership metadata overrides the chart on install, upgrade and rollback (`setMetadataVisitor` with force in Helm 3
 * and 4). A namespace set by the chart is kept, except on cluster-scoped kinds, where the API server drops it. Do not
 * pass hooks or `crds/` files: Helm adds nothing to them (verified on Helm 3.22.0 and 4.3.1).
 */
export const buildDesiredObject = (
	document: JsonValue,
	{release, namespace, namespaced}: DesiredObjectOptions,
): JsonValue => {
	if (!isMapping(document)) {
		return document;
	}

	const {namespace: chartNamespace = null, ...metadata} = getChildMapping(document, 'metadata');
	return {
		...document,
		metadata: {
			...metadata,
			...(namespaced && {namespace: asNonEmptyString(chartNamespace) ?? namespace}),
			labels: {...asMapping(metadata['labels']), [managedByLabel]: 'Helm'},
			annotations: {
				...asMapping(stripStoredOnlyAnnotation(metadata['annotations'])),
				[releaseNameAnnotation]: release,
				[releaseNamespaceAnnotation]: namespace,
			},
		},
	};
};

/** The values of Helm's ownership label and annotations. Each is null if unset. */
export type HelmOwnershipMetadata = {
	readonly managedBy: string | null;
	readonly release: string | null;
	readonly namespace: string | null;
};

export const readHelmOwnership = (object: JsonValue): HelmOwnershipMetadata => {
	const metadata = getObjectField(object, 'metadata');
	const annotations = getObjectField(metadata, 'annotations');
	return {
		managedBy: getStringField(getObjectField(metadata, 'labels'), managedByLabel),
		release: getStringField(annotations, releaseNameAnnotation),
		namespace: getStringField(annotations, releaseNamespaceAnnotation),
	};
};

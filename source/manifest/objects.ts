import type {Hook, Release} from '../helm/types.ts';
import {getAnnotations} from '../kubernetes/fields.ts';
import type {KindVersion, ObjectName} from '../kubernetes/resource-name.ts';
import {formatResourceAddress, isNamespaced, listKnownKinds, type KindScope} from './address.ts';
import {splitManifest, splitRawDocuments} from './split.ts';
import type {ManifestDocument} from './types.ts';

/** A manifest resource with its namespace and address resolved. */
export type ManifestObject = ObjectName & {readonly address: string; readonly document: ManifestDocument};

/** Returns null if the document has no apiVersion, kind or name. */
const resolveObjectName = (
	document: ManifestDocument,
	releaseNamespace: string,
	served: readonly KindScope[] | null,
): ObjectName | null => {
	const {apiVersion, kind, name, namespace} = document;
	return apiVersion === null || kind === null || name === null
		? null
		: {
				apiVersion,
				kind,
				namespace: isNamespaced(apiVersion, kind, served) ? (namespace ?? releaseNamespace) : null,
				name,
			};
};

/**
 * Also works for invalid documents. Returns null if the resource is unnamed or uses `generateName`. `served` is the
 * discovery result, if available.
 */
export const getDocumentAddress = (
	document: ManifestDocument,
	releaseNamespace: string,
	served: readonly KindScope[] | null,
): string | null => {
	const objectName = resolveObjectName(document, releaseNamespace, served);
	return objectName === null ? null : formatResourceAddress(objectName);
};

/**
 * Resolves namespaces as Helm does: namespaced resources default to the release namespace, and cluster-scoped resources
 * never have one.
 * Scopes come from discovery (`served`, if available) and the CRDs in the manifest. Resources that are invalid or use
 * `generateName` have no address and are omitted.
 */
export const resolveManifestObjects = (
	documents: readonly ManifestDocument[],
	namespace: string,
	served: readonly KindScope[] | null,
): readonly ManifestObject[] => {
	const kinds = listKnownKinds(documents, served);
	return documents.flatMap(document => {
		const objectName = document.content === 'object' ? resolveObjectName(document, namespace, kinds) : null;
		return objectName === null ? [] : [{...objectName, address: formatResourceAddress(objectName), document}];
	});
};

/** What a rollback from the current manifest to the target manifest does to each resource. */
export type ManifestChanges = {
	/** Only in the target manifest. */
	readonly created: readonly ManifestObject[];
	/** In both manifests, with different content. */
	readonly changed: readonly ManifestObject[];
	/** In both manifests, with the same content. */
	readonly same: readonly ManifestObject[];
	/** Only in the current manifest, so Helm deletes them. */
	readonly dropped: readonly ManifestObject[];
	/** The resources of the current manifest by address. Helm uses them as the original when computing patches. */
	readonly before: ReadonlyMap<string, ManifestObject>;
};

/** Also drops blank lines and trailing whitespace. */
const stripComments = (text: string): string =>
	text
		.split('\n')
		.map(line => line.trimEnd())
		.filter(line => line !== '' && !line.trimStart().startsWith('#'))
		.join('\n');

/** Ignores comments, blank lines and trailing whitespace, which differ between Helm versions for the same chart. */
const hasSameContent = (left: string, right: string): boolean =>
	left === right || stripComments(left) === stripComments(right);

/**
 * Compares the current manifest with a rollback target, keeping the order of the target.
 * Resources match by group, kind, namespace and name, so a version change does not recreate one (verified on Helm
 * 3.22.0 and 4.3.1 with HorizontalPodAutoscaler v1 and v2).
 */
export const compareManifests = (
	current: readonly ManifestObject[],
	target: readonly ManifestObject[],
): ManifestChanges => {
	const before = new Map(current.map(object => [object.address, object]));
	const after = new Set(target.map(({address}) => address));
	const kept = target.filter(({address}) => before.has(address));
	const same = new Set(
		kept.filter(({address, document}) => hasSameContent(before.get(address)!.document.text, document.text)),
	);
	return {
		created: target.filter(({address}) => !before.has(address)),
		changed: kept.filter(object => !same.has(object)),
		same: kept.filter(object => same.has(object)),
		dropped: current.filter(({address}) => !after.has(address)),
		before,
	};
};

const hookAnnotation = 'helm.sh/hook';

/**
 * Any document with the hook annotation is a hook, whatever its value (`manifest_sorter.go` in Helm 3 and 4).
 * Helm keeps hooks out of the stored manifest. If a Helm 3 post-renderer adds one, it is applied like any other
 * resource and left behind on uninstall.
 */
export const isHook = ({annotations}: Pick<ManifestDocument, 'annotations'>): boolean =>
	Object.hasOwn(annotations, hookAnnotation);

/**
 * Finds the distinct kinds in a manifest from its top-level `apiVersion` and `kind` lines, because fully parsing a long
 * history takes seconds.
 * List kinds are skipped, since Helm flattens them.
 */
export const scanManifestKinds = (manifest: string): readonly KindVersion[] => {
	const kinds = new Map<string, KindVersion>();
	for (const {text} of splitRawDocuments(manifest)) {
		const apiVersion = /^apiVersion: *["']?(?<value>[\w\-./]+)/mu.exec(text)?.groups?.['value'];
		const kind = /^kind: *["']?(?<value>\w+)/mu.exec(text)?.groups?.['value'];
		if (apiVersion !== undefined && kind !== undefined) {
			kinds.set(`${apiVersion} ${kind}`, {apiVersion, kind});
		}
	}

	return [...kinds.values()].filter(({kind}) => !kind.endsWith('List'));
};

const manifestKinds = new WeakMap<Release, readonly KindVersion[]>();

/** Caches {@link scanManifestKinds} per revision. The drift, API and permission checks each need the result. */
export const listManifestKinds = (release: Release): readonly KindVersion[] => {
	const kinds = manifestKinds.get(release) ?? scanManifestKinds(release.manifest);
	manifestKinds.set(release, kinds);
	return kinds;
};

type Annotations = Readonly<Record<string, string>>;

const resourcePolicyAnnotation = 'helm.sh/resource-policy';

/** The exact spelling that every Helm operation honors. */
export const keepPolicyAnnotation = {key: resourcePolicyAnnotation, value: 'keep'} as const;

/**
 * Upgrade and rollback keep a removed resource only if the value is exactly `keep`, not ` Keep ` (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const hasKeepPolicy = (annotations: Annotations): boolean => annotations[resourcePolicyAnnotation] === 'keep';

export const hasLiveKeepPolicy = (live: unknown): boolean => hasKeepPolicy(getAnnotations(live));

/**
 * Uninstall reads the annotation from the stored manifest, ignoring case and surrounding whitespace (verified on Helm
 * 3.22.0 and 4.3.1).
 */
export const isKeptOnUninstall = (annotations: Annotations): boolean =>
	annotations[resourcePolicyAnnotation]?.trim().toLowerCase() === 'keep';

type AnnotatedDocument = Pick<ManifestDocument, 'annotations' | 'listed'>;

const getUninstallAnnotations = ({annotations, listed}: AnnotatedDocument): ManifestDocument['annotations'] =>
	listed?.annotations ?? annotations;

/**
 * The raw `helm.sh/resource-policy` value that uninstall reads, or null if unset. A list item uses the policy of its
 * list, never its own (verified on Helm 3.22.0 and 4.3.1).
 */
export const getUninstallPolicy = (document: AnnotatedDocument): string | null =>
	getUninstallAnnotations(document)[resourcePolicyAnnotation] ?? null;

/**
 * Whether uninstall keeps the resource and reports it as kept. With any other policy value, Helm leaves it behind
 * silently (verified on Helm 3 and 4).
 */
export const isKeptAtUninstall = (document: AnnotatedDocument): boolean =>
	isKeptOnUninstall(getUninstallAnnotations(document));

/** Kinds whose deletion also destroys data or other resources. */
export const dataLossKinds: ReadonlySet<string> = new Set([
	'PersistentVolumeClaim',
	'CustomResourceDefinition',
	'Namespace',
]);

/** Returns no documents if the signal is already aborted. */
export const readManifestDocuments = async (
	manifest: string,
	signal: AbortSignal,
): Promise<readonly ManifestDocument[]> => (signal.aborted ? [] : splitManifest(manifest));

/** Parses the manifests of hooks in order. Pass `read` to use a caching parser. */
export const readHookDocuments = async (
	hooks: readonly Hook[],
	signal: AbortSignal,
	read: typeof readManifestDocuments = readManifestDocuments,
): Promise<readonly ManifestDocument[]> => {
	const documents: ManifestDocument[] = [];
	for (const {manifest} of hooks) {
		documents.push(...(await read(manifest, signal)));
	}

	return documents;
};

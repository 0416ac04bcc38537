import {readHelmOwnership, releaseNameAnnotation, releaseNamespaceAnnotation} from '../drift/desired.ts';
import type {ExpectedOwner} from '../drift/object-state.ts';
import {findOwner} from '../graph/owners.ts';
import {objectAt} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import {parseFieldManagerEntries} from '../kubernetes/object-metadata.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {helmSdkFieldManagers} from '../release/history/writers.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringMapField,
	isMapping,
	type ApiObject,
	type JsonValue,
} from '../shared/json.ts';

/** A tool other than the Helm CLI that manages releases or their resources. */
export type DeploymentTool = 'flux' | 'argocd' | 'terraform' | 'rancher' | 'fleet' | 'pulumi' | 'crossplane' | 'k3s';

/** A tool and the label, annotation or field manager that identified it. */
type ToolMarker = {readonly tool: DeploymentTool; readonly mark: string};

/**
 * Labels and annotations that tools add to the resources they manage.
 * Flux labels everything it creates, and Argo CD tracks resources by one of two keys. Other keys (`sync-wave`,
 * `driftDetection`, `hook`) prove nothing, because many charts set them.
 */
export const toolTrackingKeys: ReadonlyArray<readonly [string, DeploymentTool]> = [
	['helm.toolkit.fluxcd.io/name', 'flux'],
	['kustomize.toolkit.fluxcd.io/name', 'flux'],
	['argocd.argoproj.io/tracking-id', 'argocd'],
	['argocd.argoproj.io/instance', 'argocd'],
];

/** Field manager name prefixes of deployment tools. Helm and interactive clients are not included. */
const toolManagerPrefixes: ReadonlyArray<readonly [string, DeploymentTool]> = [
	...Object.entries(helmSdkFieldManagers),
	['kustomize-controller', 'flux'],
	['argocd-controller', 'argocd'],
	['argocd-application-controller', 'argocd'],
	['pulumi-kubernetes', 'pulumi'],
];

export const findToolByFieldManager = (manager: string): DeploymentTool | null =>
	toolManagerPrefixes.find(([name]) => manager.startsWith(name))?.[1] ?? null;

/**
 * Rancher libraries set this annotation together with `owner-gvk` on everything they apply. The Fleet agent sets only
 * the ID.
 */
const objectSetIdAnnotation = 'objectset.rio.cattle.io/id';

const isManagedByFleet = (annotations: Readonly<Record<string, string>>): boolean =>
	(annotations[objectSetIdAnnotation] ?? '') !== '' && annotations['objectset.rio.cattle.io/owner-gvk'] === undefined;

/**
 * Detects tools from the labels, annotations and field managers of a live resource. Writes to subresources such as
 * status are ignored.
 */
export const findToolMarkers = (object: unknown): readonly ToolMarker[] => {
	const metadata = getObjectField(object, 'metadata');
	const annotations = getStringMapField(metadata, 'annotations');
	const keys = new Set([...Object.keys(getStringMapField(metadata, 'labels')), ...Object.keys(annotations)]);
	return [
		...toolTrackingKeys.filter(([key]) => keys.has(key)).map(([key, tool]) => ({tool, mark: key})),
		...(isManagedByFleet(annotations) ? [{tool: 'fleet', mark: objectSetIdAnnotation} as const] : []),
		...parseFieldManagerEntries(metadata)
			.filter(({subresource}) => subresource === null)
			.flatMap(({manager}) => {
				const tool = findToolByFieldManager(manager);
				return tool === null ? [] : [{tool, mark: `written by ${manager}`}];
			}),
	];
};

/** An external tool that manages the release. `mark` is the evidence for it, and `where` is where that was found. */
export type ExternalOwner = {readonly tool: DeploymentTool; readonly mark: string; readonly where: string};

/**
 * Whether the release named in a resource's annotations still has it in its latest manifest. `no-release` means that
 * the release has no records.
 */
type ListedElsewhere = 'yes' | 'no' | 'no-release' | 'uninstalled' | 'unknown';

/**
 * The owner of a live resource.
 * `other-release` comes from Helm's annotations. `controller` comes from an owner reference (`reference` is true and
 * `by` is like `Deployment/web`) or from a tool's metadata (`by` is the tool name). `nobody` means no ownership
 * metadata. For `unknown`, `verb` is the missing permission, or null if the read failed for another reason.
 */
export type ObjectOwner =
	| {readonly kind: 'this-release'}
	| {
			readonly kind: 'other-release';
			readonly namespace: string;
			readonly name: string;
			readonly lists: ListedElsewhere;
	  }
	| {readonly kind: 'controller'; readonly by: string; readonly reference: boolean}
	| {readonly kind: 'nobody'}
	| {readonly kind: 'absent'}
	| {readonly kind: 'unknown'; readonly verb: string | null};

/** The `deletionTimestamp` (RFC 3339) and remaining finalizers of a terminating resource. */
export type PendingDeletion = {readonly since: string; readonly finalizers: readonly string[]};

/** A resource from a stored manifest or a log, with the owner of its live counterpart. */
export type OwnedObject = ObjectName & {
	readonly address: string;
	/**
	 * Which of the latest, deployed and rollback target revisions contain the resource. Empty if only a log names it,
	 * in which case `address` is as logged.
	 */
	readonly revisions: readonly number[];
	readonly owner: ObjectOwner;
	/**
	 * Whether `helm.sh/resource-policy: keep` is set. Uninstall reads it from the latest stored manifest (trimmed,
	 * case-insensitive). Upgrade and rollback read it from the live resource (exact match); `live` is null if that was
	 * not read. Verified on Helm 3.22.0 and 4.3.1.
	 */
	readonly keep: {readonly stored: boolean; readonly live: boolean | null};
	readonly deletion: PendingDeletion | null;
};

/** A live resource that has the ownership metadata of a release. */
export type ReleaseAnnotatedResource = ObjectName & {
	readonly address: string;
	readonly keep: boolean;
	readonly deletion: PendingDeletion | null;
};

type RevisionResources = {readonly revision: number; readonly objects: readonly ManifestObject[]};

/** A resource and all revisions that contain it. The document comes from the first of those revisions. */
type ResourceWithRevisions = {readonly object: ManifestObject; readonly revisions: readonly number[]};

/** Deduplicates the resources of several revisions by address, preserving order. */
export const mergeRevisionResources = (lists: readonly RevisionResources[]): readonly ResourceWithRevisions[] => {
	const found = new Map<string, {readonly object: ManifestObject; readonly revisions: number[]}>();
	for (const {revision, objects} of lists) {
		for (const object of objects) {
			const existing = found.get(object.address);
			if (existing === undefined) {
				found.set(object.address, {object, revisions: [revision]});
			} else if (!existing.revisions.includes(revision)) {
				existing.revisions.push(revision);
			}
		}
	}

	return found.values().toArray();
};

/**
 * Selects live resources that belong to another release or have an owner reference. GitOps tools do not count, because
 * they manage the whole release.
 */
export const filterOwnedElsewhere = (owned: readonly OwnedObject[]): readonly OwnedObject[] =>
	owned.filter(({owner}) => owner.kind === 'other-release' || (owner.kind === 'controller' && owner.reference));

export const toolDisplayNames: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'Flux',
	argocd: 'Argo CD',
	terraform: 'Terraform',
	rancher: 'Rancher',
	fleet: 'Fleet',
	pulumi: 'Pulumi',
	crossplane: 'Crossplane',
	k3s: 'the k3s Helm controller',
};

/** How to stop each tool from reverting a manual change. */
export const pauseInstructions: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'suspend its HelmRelease with the flux action',
	argocd: 'disable automated sync on its Application',
	terraform: 'make sure that no terraform apply is running or scheduled',
	rancher: 'make sure that no Rancher operation is running',
	fleet: 'pause its GitRepo or Bundle',
	pulumi: 'make sure that no Pulumi update is running or scheduled',
	crossplane: 'pause its Release (annotation crossplane.io/paused)',
	k3s: 'mark its HelmChart unmanaged (annotation helmcharts.helm.cattle.io/unmanaged)',
};

/** How to hand the release back to each tool without losing the manual change. */
export const resumeInstructions: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'make the same change in the source so that Flux does not revert it, then resume the HelmRelease (flux resume helmrelease)',
	argocd: 'make the same change in the source so that Argo CD does not revert it, then re-enable automated sync',
	terraform: 'make the same change in the Terraform configuration before the next apply',
	rancher: 'make the same change in the Rancher app before its next upgrade',
	fleet: 'make the same change in the source, then unpause the GitRepo or Bundle',
	pulumi: 'make the same change in the Pulumi program before the next update',
	crossplane: 'make the same change in the Release, then remove the crossplane.io/paused annotation',
	k3s: 'make the same change in the HelmChart, then remove the helmcharts.helm.cattle.io/unmanaged annotation',
};

/** Returns the controlling owner reference, or else the first one, as `KIND/NAME`. */
const findOwnerReference = (metadata: ApiObject): string | null => {
	const owner = findOwner({metadata})?.to;
	return owner === undefined ? null : `${owner.kind}/${owner.name}`;
};

/**
 * Determines the owner of a live resource. Helm's ownership metadata takes precedence (`checkOwnership` in Helm 3 and
 * 4), followed by owner references, then the metadata and field managers of deployment tools.
 * The managed-by label alone proves nothing, because many charts set it. Does not check whether another release's
 * manifest still contains the resource.
 */
export const determineResourceOwner = (live: JsonValue, currentRelease: ExpectedOwner): ObjectOwner => {
	const {release, namespace} = readHelmOwnership(live);
	if (release !== null) {
		const ownerNamespace = namespace ?? currentRelease.namespace;
		return release === currentRelease.release && ownerNamespace === currentRelease.namespace
			? {kind: 'this-release'}
			: {kind: 'other-release', namespace: ownerNamespace, name: release, lists: 'unknown'};
	}

	const metadata = objectAt(live, 'metadata');
	const reference = findOwnerReference(metadata);
	if (reference !== null) {
		return {kind: 'controller', by: reference, reference: true};
	}

	const [marker] = findToolMarkers(live);
	return marker === undefined
		? {kind: 'nobody'}
		: {kind: 'controller', by: toolDisplayNames[marker.tool], reference: false};
};

/** Returns null unless the resource is being deleted. */
export const getPendingDeletion = (live: JsonValue): PendingDeletion | null => {
	const metadata = objectAt(live, 'metadata');
	const since = getNonEmptyStringField(metadata, 'deletionTimestamp');
	return since === null ? null : {since, finalizers: getStringList(metadata, 'finalizers')};
};

/**
 * Returns a copy without Helm's release annotations, to determine who would own the resource after they are removed.
 */
export const stripReleaseAnnotations = (live: JsonValue): JsonValue => {
	const metadata = isMapping(live) ? live['metadata'] : undefined;
	const annotations = isMapping(metadata) ? metadata['annotations'] : undefined;
	if (!isMapping(live) || !isMapping(metadata) || !isMapping(annotations)) {
		return live;
	}

	const kept = Object.entries(annotations).filter(
		([key]) => key !== releaseNameAnnotation && key !== releaseNamespaceAnnotation,
	);
	return {...live, metadata: {...metadata, annotations: Object.fromEntries(kept)}};
};

/** Whether the resource names a release that is no longer installed. */
export const isOwnerGone = ({owner}: Pick<OwnedObject, 'owner'>): boolean =>
	owner.kind === 'other-release' && (owner.lists === 'no-release' || owner.lists === 'uninstalled');

const controlPlaneFinalizers: ReadonlySet<string> = new Set([
	'foregroundDeletion',
	'orphan',
	'kubernetes',
	'kubernetes.io/pvc-protection',
	'kubernetes.io/pv-protection',
	'batch.kubernetes.io/job-tracking',
	'service.kubernetes.io/load-balancer-cleanup',
	'customresourcecleanup.apiextensions.k8s.io',
]);

export const isThirdPartyFinalizer = (name: string): boolean => !controlPlaneFinalizers.has(name);

export type TerminatingResource = Pick<OwnedObject, 'address' | 'kind' | 'name'> & {readonly deletion: PendingDeletion};

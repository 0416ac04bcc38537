import {
	managedByLabel,
	readHelmOwnership,
	releaseNameAnnotation,
	releaseNamespaceAnnotation,
} from '../../drift/desired.ts';
import {describeFieldManager, isDisownedOnAdoption} from '../../drift/managed-fields/managers.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {getRawManagedFields} from '../../kubernetes/fields.ts';
import {triageFieldManager} from '../../kubernetes/object-metadata.ts';
import type {ManagerReference, ObjectPatch} from '../../kubernetes/object-patch.ts';
import {dataLossKinds} from '../../manifest/objects.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import {compact} from '../../shared/compact.ts';
import type {JsonValue} from '../../shared/json.ts';
import {buildFieldChange, buildResourcePatch, pinResource} from '../plan/writes.ts';
import type {AdoptOptions, AdoptTarget} from './types.ts';

/**
 * Returns the field managers to remove on adoption: command-line tools and earlier Helm clients. Field values do not
 * change.
 * If they stayed, the first Helm 4 upgrade to change one of their fields would fail with a conflict, and fields owned
 * by `helm` that the chart omits would be deleted (both verified on Helm 4.3.1). Subresource entries (`scale`,
 * `status`) belong to controllers and are kept.
 */
const findManagersToRemove = (live: JsonValue): readonly ManagerReference[] =>
	getRawManagedFields(live).flatMap(({manager, operation, subresource}) =>
		typeof manager === 'string' &&
		typeof operation === 'string' &&
		(subresource ?? '') === '' &&
		isDisownedOnAdoption(manager)
			? [{manager, operation}]
			: [],
	);

/** Apart from status, these write only fields that charts do not set, such as revisions and volume names. */
const controlPlaneManagers: ReadonlySet<string> = new Set([
	'kube-controller-manager',
	'kube-scheduler',
	'kube-apiserver',
]);

/**
 * Describes the field managers that remain after adoption. Helm 4 fails with a conflict if the chart changes their
 * fields. An autoscaler owns `replicas` through the `scale` subresource.
 */
export const listRemainingManagers = (live: JsonValue): readonly string[] => {
	const removed = findManagersToRemove(live);
	const remaining = readManagedFields(live).filter(
		({manager, operation, subresource, paths}) =>
			manager !== triageFieldManager &&
			subresource !== 'status' &&
			(subresource !== null ||
				(!controlPlaneManagers.has(manager) &&
					!removed.some(reference => reference.manager === manager && reference.operation === operation))) &&
			paths().some(([first]) => first !== 'status'),
	);
	return [...new Set(remaining.map(entry => describeFieldManager(entry) ?? entry.manager))];
};

const getLabelPath = (key: string): readonly string[] => ['metadata', 'labels', key];
const getAnnotationPath = (key: string): readonly string[] => ['metadata', 'annotations', key];

/** The annotation that upgrades and rollbacks check on a live resource before deleting it. */
const resourcePolicyPath = getAnnotationPath('helm.sh/resource-policy');

type MetadataEdit = readonly [path: readonly string[], value: string | null];

const addOwnershipMetadata = ({name, namespace}: ReleaseAddress): readonly MetadataEdit[] => [
	[getLabelPath(managedByLabel), 'Helm'],
	[getAnnotationPath(releaseNameAnnotation), name],
	[getAnnotationPath(releaseNamespaceAnnotation), namespace],
	// What was a hook in an older chart becomes a regular resource.
	...['hook', 'hook-weight', 'hook-delete-policy'].map(key => [getAnnotationPath(`helm.sh/${key}`), null] as const),
];

/** The managed-by label is removed only if its value is `Helm`. */
const removeOwnershipMetadata = ({live}: AdoptTarget): readonly MetadataEdit[] =>
	compact([
		readHelmOwnership(live).managedBy === 'Helm' && [getLabelPath(managedByLabel), null],
		[getAnnotationPath(releaseNameAnnotation), null],
		[getAnnotationPath(releaseNamespaceAnnotation), null],
	]);

/**
 * `--keep` applies to every explicitly named resource. For resources taken from a manifest, it applies only to kinds
 * whose deletion loses data.
 */
export const shouldAddKeepPolicy = ({isOfManifest, name}: AdoptTarget, {keep}: AdoptOptions): boolean =>
	keep && (!isOfManifest || dataLossKinds.has(name?.kind ?? ''));

/**
 * Builds the patch that adds or removes the label and two annotations checked by `checkOwnership` in Helm 3 and 4, and
 * adds the keep policy if requested. Returns null if nothing changes.
 * A resource that has only `managed-by: Helm` is not detached, because many charts set that label themselves.
 */
export const buildAdoptPatch = (
	object: AdoptTarget,
	choice: AdoptOptions,
	release: ReleaseAddress,
): ObjectPatch | null => {
	const {direction} = choice;
	const {name, live, owner} = object;
	const target = name === null ? null : pinResource(name, live);
	if (target === null || (direction === 'let-go' && owner.kind !== 'this-release')) {
		return null;
	}

	const edits = compact<MetadataEdit>([
		...(direction === 'adopt' ? addOwnershipMetadata(release) : removeOwnershipMetadata(object)),
		shouldAddKeepPolicy(object, choice) && [resourcePolicyPath, 'keep'],
	]);
	const changes = edits.flatMap(([path, value]) => buildFieldChange(live, path, value) ?? []);
	const isNewlyAdopted = direction === 'adopt' && owner.kind !== 'this-release';
	return changes.length === 0
		? null
		: buildResourcePatch(target, changes, isNewlyAdopted ? findManagersToRemove(live) : []);
};

import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from '../../drift/desired.ts';
import {readHelmOwnership} from '../../drift/marks.ts';
import {dataLossKinds} from '../../runbook/precious.ts';
import type {ObjectChange, ObjectPatch} from '../types.ts';
import {buildFieldChange, pinResource, buildResourcePatch} from '../writes/object-patch.ts';
import {findManagersToRemove} from './managers.ts';
import type {AdoptOptions, AdoptTarget} from './types.ts';

type OwningRelease = {readonly name: string; readonly namespace: string};

const getLabelPath = (key: string): readonly string[] => ['metadata', 'labels', key];
const getAnnotationPath = (key: string): readonly string[] => ['metadata', 'annotations', key];

/** The annotation that upgrades and rollbacks check on a live resource before deleting it. */
const resourcePolicyPath = getAnnotationPath('helm.sh/resource-policy');

const compactChanges = (changes: ReadonlyArray<ObjectChange | null>): readonly ObjectChange[] => changes.filter(change => change !== null);

const addOwnershipMetadata = ({live}: AdoptTarget, {name, namespace}: OwningRelease): readonly ObjectChange[] => compactChanges([
	buildFieldChange(live, getLabelPath(managedByLabel), 'Helm'),
	buildFieldChange(live, getAnnotationPath(releaseNameAnnotation), name),
	buildFieldChange(live, getAnnotationPath(releaseNamespaceAnnotation), namespace),
]);

/** The managed-by label is removed only if its value is `Helm`. */
const removeOwnershipMetadata = ({live}: AdoptTarget): readonly ObjectChange[] => compactChanges([
	readHelmOwnership(live).managedBy === 'Helm' ? buildFieldChange(live, getLabelPath(managedByLabel), null) : null,
	buildFieldChange(live, getAnnotationPath(releaseNameAnnotation), null),
	buildFieldChange(live, getAnnotationPath(releaseNamespaceAnnotation), null),
]);

/**
 * `--keep` applies to every explicitly named resource. For resources taken from a manifest, it applies only to kinds
 * whose deletion loses data.
 */
export const shouldAddKeepPolicy = ({isOfManifest, name}: AdoptTarget, {keep}: AdoptOptions): boolean => keep && (!isOfManifest || dataLossKinds.has(name?.kind ?? ''));

/**
 * Builds the patch that adds or removes the label and two annotations checked by `checkOwnership` in Helm 3 and 4, and
 * adds the keep policy if requested. Returns null if nothing changes.
 * A resource that has only `managed-by: Helm` is not detached, because many charts set that label themselves.
 */
export const buildAdoptPatch = (object: AdoptTarget, choice: AdoptOptions, release: OwningRelease): ObjectPatch | null => {
	const {direction} = choice;
	const {name, live, owner} = object;
	const target = name === null ? null : pinResource(name, live);
	if (target === null || (direction === 'let-go' && owner.kind !== 'this-release')) {
		return null;
	}

	const changes = [
		...direction === 'adopt' ? addOwnershipMetadata(object, release) : removeOwnershipMetadata(object),
		...shouldAddKeepPolicy(object, choice) ? compactChanges([buildFieldChange(live, resourcePolicyPath, 'keep')]) : [],
	];
	const isNewlyAdopted = direction === 'adopt' && owner.kind !== 'this-release';
	return changes.length === 0 ? null : buildResourcePatch(target, changes, isNewlyAdopted ? findManagersToRemove(live) : []);
};

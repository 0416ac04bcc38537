import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from '../../drift/desired.ts';
import {marksOf} from '../../drift/marks.ts';
import {preciousKinds} from '../../runbook/precious.ts';
import type {ObjectChange, ObjectPatch} from '../types.ts';
import {changeOf, heldObject, patchOf} from '../writes/object-patch.ts';
import {disownedIn} from './managers.ts';
import type {AdoptChoice, AdoptObject} from './types.ts';

type Release = {readonly name: string; readonly namespace: string};

const labels = (key: string): readonly string[] => ['metadata', 'labels', key];
const annotations = (key: string): readonly string[] => ['metadata', 'annotations', key];

/** The annotation that upgrades and rollbacks check on a live resource before deleting it. */
const keepPolicy = annotations('helm.sh/resource-policy');

const present = (changes: ReadonlyArray<ObjectChange | null>): readonly ObjectChange[] => changes.filter(change => change !== null);

const marking = ({live}: AdoptObject, {name, namespace}: Release): readonly ObjectChange[] => present([
	changeOf(live, labels(managedByLabel), 'Helm'),
	changeOf(live, annotations(releaseNameAnnotation), name),
	changeOf(live, annotations(releaseNamespaceAnnotation), namespace),
]);

/** The managed-by label is removed only if its value is `Helm`. */
const unmarking = ({live}: AdoptObject): readonly ObjectChange[] => present([
	marksOf(live).managedBy === 'Helm' ? changeOf(live, labels(managedByLabel), null) : null,
	changeOf(live, annotations(releaseNameAnnotation), null),
	changeOf(live, annotations(releaseNamespaceAnnotation), null),
]);

/**
 * `--keep` applies to every explicitly named resource. For resources taken from a manifest, it applies only to kinds
 * whose deletion loses data.
 */
export const getsKeep = ({isOfManifest, name}: AdoptObject, {keep}: AdoptChoice): boolean => keep && (!isOfManifest || preciousKinds.has(name?.kind ?? ''));

/**
 * Builds the patch that adds or removes the label and two annotations checked by `checkOwnership` in Helm 3 and 4, and
 * adds the keep policy if requested. Returns null if nothing changes.
 * A resource that has only `managed-by: Helm` is not detached, because many charts set that label themselves.
 */
export const adoptPatch = (object: AdoptObject, choice: AdoptChoice, release: Release): ObjectPatch | null => {
	const {direction} = choice;
	const {name, live, owner} = object;
	const target = name === null ? null : heldObject(name, live);
	if (target === null || (direction === 'let-go' && owner.kind !== 'this-release')) {
		return null;
	}

	const changes = [
		...direction === 'adopt' ? marking(object, release) : unmarking(object),
		...getsKeep(object, choice) ? present([changeOf(live, keepPolicy, 'keep')]) : [],
	];
	const isTaken = direction === 'adopt' && owner.kind !== 'this-release';
	return changes.length === 0 ? null : patchOf(target, changes, isTaken ? disownedIn(live) : []);
};

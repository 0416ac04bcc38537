import {
	listAt,
	textAt,
	getPodTemplate,
	getName,
	getAllContainers,
	objectAt,
	getNamespace,
	getLabels,
} from '../kubernetes/fields.ts';
import {getStringList, getSpec} from '../kubernetes/object-fields.ts';
import {parseQuantity} from '../kubernetes/quantity.ts';
import {labelSelectorMatches} from '../kubernetes/selectors.ts';
import type {ApiObject} from '../shared/json.ts';
import {listEdges} from './graph.ts';

export const listClaimNames = (podOrWorkload: ApiObject): readonly string[] =>
	listEdges(podOrWorkload, 'claim').map(({to}) => to.name);

/** The controller names a claim `TEMPLATE-STATEFULSET-ORDINAL`. */
export const listClaimPrefixes = (statefulSet: ApiObject): readonly string[] =>
	listAt(statefulSet, 'spec.volumeClaimTemplates').map(template => `${getName(template)}-${getName(statefulSet)}-`);

export const isTemplateClaim = (statefulSet: ApiObject, claim: string): boolean =>
	listClaimPrefixes(statefulSet).includes(claim.replace(/\d+$/u, ''));

/** Maps the names of a pod's or workload's volumes to their claims. A StatefulSet's claim has the name of its template. */
export const getClaimsByVolume = (workload: ApiObject): ReadonlyMap<unknown, string> =>
	new Map([
		...listAt(getPodTemplate(workload), 'spec.volumes').flatMap(volume => {
			const claim = textAt(volume, 'persistentVolumeClaim.claimName');
			return claim === null ? [] : [[volume['name'], claim] as const];
		}),
		...listAt(workload, 'spec.volumeClaimTemplates').map(item => [getName(item), getName(item)] as const),
	]);

type ClaimMount = {readonly container: string; readonly path: string; readonly claim: string};

export function listClaimMounts(workload: ApiObject): readonly ClaimMount[] {
	const claims = getClaimsByVolume(workload);
	return getAllContainers(getPodTemplate(workload)).flatMap(container =>
		listAt(container, 'volumeMounts').flatMap(mount => {
			const claim = claims.get(mount['name']);
			return claim
				? {container: textAt(container, 'name') ?? '', path: textAt(mount, 'mountPath') ?? '', claim}
				: [];
		}),
	);
}

/** Lists why a claim cannot bind a PersistentVolume. Each reason completes a sentence about the volume. */
export function listVolumeMismatches(claim: ApiObject, volume: ApiObject): readonly string[] {
	const [wantedClass, volumeClass] = [claim, volume].map(item => textAt(item, 'spec.storageClassName') ?? '(none)');
	const [wantedMode, volumeMode] = [claim, volume].map(item => textAt(item, 'spec.volumeMode') ?? 'Filesystem');
	const [request, capacity] = [
		textAt(claim, 'spec.resources.requests.storage'),
		textAt(volume, 'spec.capacity.storage'),
	];
	const offered = getStringList(getSpec(volume), 'accessModes');
	const missingModes = getStringList(getSpec(claim), 'accessModes').filter(mode => !offered.includes(mode));
	const owner = objectAt(volume, 'spec.claimRef');
	const isSameName = owner['name'] === getName(claim) && owner['namespace'] === getNamespace(claim);
	const isReleased = textAt(volume, 'status.phase') === 'Released';
	return [
		wantedClass !== volumeClass && `has storage class ${volumeClass} instead of ${wantedClass}`,
		(parseQuantity(capacity) ?? 0n) < (parseQuantity(request) ?? 0n) &&
			`has a capacity of ${capacity}, less than the requested ${request}`,
		missingModes.length > 0 && `lacks access mode ${missingModes.join(', ')}`,
		wantedMode !== volumeMode && `has volumeMode ${volumeMode}`,
		textAt(claim, 'spec.volumeName') === null &&
			!labelSelectorMatches(objectAt(claim, 'spec.selector'), getLabels(volume)) &&
			"does not match the claim's selector",
		'name' in owner &&
			(isReleased || !isSameName) &&
			`is ${isReleased ? 'Released, and still reserved for' : 'already bound to'} claim ${textAt(owner, 'namespace')}/${textAt(owner, 'name')}`,
	].filter(reason => reason !== false);
}

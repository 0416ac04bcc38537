import type {ManifestObject} from '../../core/manifest/objects.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {StatefulSetPvc, UninstallFacts, BoundVolume} from '../../core/plan/uninstall/facts.ts';
import {findStatefulSetPvcs} from '../../core/plan/uninstall/made-claims.ts';
import {toKnown, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster, ResourceLookup} from '../../ports/cluster.ts';

type UninstallLiveResources = UninstallFacts['live'];

const maxPvcsPerNamespace = 1000;

/** The PVCs created from `volumeClaimTemplates`, and their live state by address. */
type StatefulSetPvcLookup = {readonly made: MaybeKnown<readonly StatefulSetPvc[]>; readonly claims: ReadonlyMap<string, JsonValue>};

/**
 * Finds the PVCs created by a release's StatefulSets. The result is unknown if PVCs cannot be listed in one of their
 * namespaces.
 */
export const readStatefulSetPvcs = async (cluster: Cluster, objects: readonly ManifestObject[], live: UninstallLiveResources, signal: AbortSignal): Promise<StatefulSetPvcLookup> => {
	const statefulSets = objects.filter(({kind, namespace}) => kind === 'StatefulSet' && namespace !== null);
	const createdPvcs: StatefulSetPvc[] = [];
	const pvcs = new Map<string, JsonValue>();
	for (const namespace of new Set(statefulSets.map(statefulSet => statefulSet.namespace!))) {
		const listed = await cluster.list({
			apiVersion: 'v1',
			kind: 'PersistentVolumeClaim',
			namespace,
			labelSelector: null,
			fieldSelector: null,
			limit: maxPvcsPerNamespace,
		}, signal);
		if (!listed.ok) {
			return {made: toUnknown(listed.problem, 'list persistentvolumeclaims'), claims: pvcs};
		}

		const inNamespace = statefulSets.filter(candidate => candidate.namespace === namespace);
		for (const statefulSet of inNamespace) {
			const found = live.get(statefulSet.address);
			const ownedPvcs = found?.known === true && found.value !== null ? findStatefulSetPvcs(statefulSet, found.value, listed.value) : [];
			createdPvcs.push(...ownedPvcs);
			for (const {address} of ownedPvcs) {
				pvcs.set(address, listed.value.find(pvc => isApiObject(pvc) && getStringField(getObjectField(pvc, 'metadata'), 'name') === address.split('/').at(-1)) ?? null);
			}
		}
	}

	return {made: toKnown(createdPvcs), claims: pvcs};
};

const getBoundVolumeName = (pvc: JsonValue): string | null => isApiObject(pvc) ? getNonEmptyStringField(getObjectField(pvc, 'spec'), 'volumeName') : null;

const getReclaimPolicy = (response: Result<ResourceLookup> | undefined): string | null => response?.ok === true && response.value.found === 'here' && isApiObject(response.value.value)
	? getNonEmptyStringField(getObjectField(response.value.value, 'spec'), 'persistentVolumeReclaimPolicy')
	: null;

/**
 * Reads the PersistentVolume and reclaim policy for each PVC. The volume is unknown if the PVC was unreadable, and the
 * policy is null if the volume was.
 */
export const readBoundVolumes = async (cluster: Cluster, pvcs: ReadonlyMap<string, MaybeKnown<JsonValue>>, signal: AbortSignal): Promise<ReadonlyMap<string, MaybeKnown<BoundVolume | null>>> => {
	const bindings = pvcs.entries().map(([address, pvc]) => ({address, claim: pvc, volume: pvc.known ? getBoundVolumeName(pvc.value) : null})).toArray();
	const volumeNames = [...new Set(bindings.flatMap(({volume}) => volume ?? []))];
	const responses = await cluster.read(volumeNames.map(name => ({
		apiVersion: 'v1',
		kind: 'PersistentVolume',
		namespace: null,
		name,
	})), signal);
	return new Map(bindings.map(({address, claim: pvc, volume}) => {
		const found: MaybeKnown<BoundVolume | null> = pvc.known ? toKnown(volume === null ? null : {name: volume, reclaim: getReclaimPolicy(responses[volumeNames.indexOf(volume)])}) : pvc;
		return [address, found] as const;
	}));
};

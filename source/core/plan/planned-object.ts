import {readHelmOwnership} from '../drift/marks.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {parseLiveObjectMetadata} from '../object/live-object.ts';
import type {JsonValue} from '../record/types.ts';
import type {PlannedObject} from './types.ts';

/** Omitted properties default to null or empty, meaning unknown. */
export const createPlannedResource = ({address, apiVersion, kind}: ManifestObject, rest: Pick<PlannedObject, 'change' | 'why'> & Partial<PlannedObject>): PlannedObject => ({
	address,
	apiVersion,
	kind,
	fields: [],
	refusal: null,
	owner: null,
	uid: null,
	live: null,
	wanted: null,
	...rest,
});

/** Returns `NAMESPACE/NAME` from the Helm ownership annotations, or null if they are absent. */
export const getOwningRelease = (live: JsonValue, {namespace: defaultNamespace}: Pick<ClusterIdentity, 'namespace'>): string | null => {
	const {release, namespace} = readHelmOwnership(live);
	return release === null ? null : `${namespace ?? defaultNamespace}/${release}`;
};

export const summarizeLiveResource = (live: JsonValue, cluster: Pick<ClusterIdentity, 'namespace'>): Pick<PlannedObject, 'owner' | 'uid' | 'live'> => ({owner: getOwningRelease(live, cluster), uid: parseLiveObjectMetadata(live)?.uid ?? null, live});

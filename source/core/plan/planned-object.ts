import {marksOf} from '../drift/marks.ts';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {liveObjectOf} from '../object/live-object.ts';
import type {JsonValue} from '../record/types.ts';
import type {PlannedObject} from './types.ts';

/** Omitted properties default to null or empty, meaning unknown. */
export const plannedObject = ({address, apiVersion, kind}: ManifestObject, rest: Pick<PlannedObject, 'change' | 'why'> & Partial<PlannedObject>): PlannedObject => ({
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
export const ownerIn = (live: JsonValue, {namespace: home}: Pick<ClusterIdentity, 'namespace'>): string | null => {
	const {release, namespace} = marksOf(live);
	return release === null ? null : `${namespace ?? home}/${release}`;
};

export const ofLive = (live: JsonValue, cluster: Pick<ClusterIdentity, 'namespace'>): Pick<PlannedObject, 'owner' | 'uid' | 'live'> => ({owner: ownerIn(live, cluster), uid: liveObjectOf(live)?.uid ?? null, live});

import {getNonEmptyStringField, isApiObject, getObjectField, getStringMapField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {DeploymentTool} from './tool-marks.ts';

/** A custom resource kind that tells a controller to manage a Helm release. */
type ReleaseControllerKind = {readonly tool: DeploymentTool; readonly group: string; readonly kind: string};

/** Covers Flux, the k3s and RKE2 Helm controller, and Crossplane's Helm provider. */
export const releaseControllerKinds: readonly ReleaseControllerKind[] = [
	{tool: 'flux', group: 'helm.toolkit.fluxcd.io', kind: 'HelmRelease'},
	{tool: 'k3s', group: 'helm.cattle.io', kind: 'HelmChart'},
	{tool: 'crossplane', group: 'helm.crossplane.io', kind: 'Release'},
];

type ManagedRelease = {readonly name: string | null; readonly namespaces: readonly string[]};

const dropNulls = (values: ReadonlyArray<string | null>): readonly string[] => values.filter(value => value !== null);

/** Returns the name of the managed release and the namespaces that may contain its records or resources. */
const getManagedRelease = (kind: string, object: ApiObject): ManagedRelease => {
	const [metadata, spec] = [getObjectField(object, 'metadata'), getObjectField(object, 'spec')];
	const [name, namespace] = [getNonEmptyStringField(metadata, 'name'), getNonEmptyStringField(metadata, 'namespace')];
	const target = getNonEmptyStringField(spec, 'targetNamespace');
	switch (kind) {
		case 'HelmRelease': {
			// Flux defaults the release name to `TARGET_NAMESPACE-NAME` when `targetNamespace` is set.
			return {name: getNonEmptyStringField(spec, 'releaseName') ?? (target === null || name === null ? name : `${target}-${name}`), namespaces: dropNulls([target, namespace, getNonEmptyStringField(spec, 'storageNamespace')])};
		}

		case 'HelmChart': {
			return {name, namespaces: dropNulls([target ?? namespace])};
		}

		case 'Release': {
			return {name: getStringMapField(metadata, 'annotations')['crossplane.io/external-name'] ?? name, namespaces: dropNulls([getNonEmptyStringField(getObjectField(spec, 'forProvider'), 'namespace')])};
		}

		default: {
			return {name: null, namespaces: []};
		}
	}
};

export const managesRelease = (kind: string, object: JsonValue, release: {readonly name: string; readonly namespace: string}): boolean => {
	const managed: ManagedRelease = isApiObject(object) ? getManagedRelease(kind, object) : {name: null, namespaces: []};
	return managed.name === release.name && managed.namespaces.includes(release.namespace);
};

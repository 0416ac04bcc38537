import {filledTextAt, isApiObject, objectAt, textsAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {Tool} from './tool-marks.ts';

/** A custom resource kind that tells a controller to manage a Helm release. */
type MakerKind = {readonly tool: Tool; readonly group: string; readonly kind: string};

/** Covers Flux, the k3s and RKE2 Helm controller, and Crossplane's Helm provider. */
export const makerKinds: readonly MakerKind[] = [
	{tool: 'flux', group: 'helm.toolkit.fluxcd.io', kind: 'HelmRelease'},
	{tool: 'k3s', group: 'helm.cattle.io', kind: 'HelmChart'},
	{tool: 'crossplane', group: 'helm.crossplane.io', kind: 'Release'},
];

type Kept = {readonly name: string | null; readonly namespaces: readonly string[]};

const present = (values: ReadonlyArray<string | null>): readonly string[] => values.filter(value => value !== null);

/** Returns the name of the managed release and the namespaces that may contain its records or resources. */
const keptBy = (kind: string, object: ApiObject): Kept => {
	const [metadata, spec] = [objectAt(object, 'metadata'), objectAt(object, 'spec')];
	const [name, namespace] = [filledTextAt(metadata, 'name'), filledTextAt(metadata, 'namespace')];
	const target = filledTextAt(spec, 'targetNamespace');
	switch (kind) {
		case 'HelmRelease': {
			// Flux defaults the release name to `TARGET_NAMESPACE-NAME` when `targetNamespace` is set.
			return {name: filledTextAt(spec, 'releaseName') ?? (target === null || name === null ? name : `${target}-${name}`), namespaces: present([target, namespace, filledTextAt(spec, 'storageNamespace')])};
		}

		case 'HelmChart': {
			return {name, namespaces: present([target ?? namespace])};
		}

		case 'Release': {
			return {name: textsAt(metadata, 'annotations')['crossplane.io/external-name'] ?? name, namespaces: present([filledTextAt(objectAt(spec, 'forProvider'), 'namespace')])};
		}

		default: {
			return {name: null, namespaces: []};
		}
	}
};

export const keeps = (kind: string, object: JsonValue, release: {readonly name: string; readonly namespace: string}): boolean => {
	const kept: Kept = isApiObject(object) ? keptBy(kind, object) : {name: null, namespaces: []};
	return kept.name === release.name && kept.namespaces.includes(release.namespace);
};

import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {getApiGroup, type KindScope} from './address.ts';
import {getManifestString} from './plain.ts';
import type {ManifestDocument} from './types.ts';

const getMappingOrEmpty = (value: Mapping, key: string): Mapping => isMapping(value[key]) ? value[key] : {};

const listCrdVersions = (spec: Mapping): readonly string[] => {
	const listed: JsonValue = spec['versions'] ?? null;
	const names = Array.isArray(listed) ? listed.map((version: JsonValue) => isMapping(version) ? getManifestString(version, 'name') : null) : [];
	return [...names, getManifestString(spec, 'version')].filter(name => name !== null);
};

const listCrdKinds = ({value}: ManifestDocument): KindScope[] => {
	const spec = isMapping(value) ? getMappingOrEmpty(value, 'spec') : {};
	const kind = getManifestString(getMappingOrEmpty(spec, 'names'), 'kind');
	const group = getManifestString(spec, 'group');
	const scope = getManifestString(spec, 'scope');
	return kind === null || group === null || scope === null ? [] : listCrdVersions(spec).map(version => ({apiVersion: `${group}/${version}`, kind, namespaced: scope === 'Namespaced'}));
};

/** Lists the kinds and scopes declared by the CRDs in a manifest, for use when API discovery is unavailable. */
export const listDeclaredKinds = (documents: readonly ManifestDocument[]): readonly KindScope[] => documents
	.filter(({kind, apiVersion}) => kind === 'CustomResourceDefinition' && getApiGroup(apiVersion ?? '') === 'apiextensions.k8s.io')
	.flatMap(document => listCrdKinds(document));

/** Combines discovery results (null if unavailable) with the CRDs in a manifest. Discovery takes precedence. */
export const listKnownKinds = (documents: readonly ManifestDocument[], served: readonly KindScope[] | null): readonly KindScope[] => [...served ?? [], ...listDeclaredKinds(documents)];

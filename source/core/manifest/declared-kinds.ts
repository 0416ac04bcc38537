import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {groupOf, type KindScope} from './address.ts';
import {filledStringAt} from './plain.ts';
import type {ManifestDocument} from './types.ts';

const inner = (value: Mapping, key: string): Mapping => isMapping(value[key]) ? value[key] : {};

const versionsOf = (spec: Mapping): readonly string[] => {
	const listed: JsonValue = spec['versions'] ?? null;
	const names = Array.isArray(listed) ? listed.map((version: JsonValue) => isMapping(version) ? filledStringAt(version, 'name') : null) : [];
	return [...names, filledStringAt(spec, 'version')].filter(name => name !== null);
};

const kindsOf = ({value}: ManifestDocument): KindScope[] => {
	const spec = isMapping(value) ? inner(value, 'spec') : {};
	const kind = filledStringAt(inner(spec, 'names'), 'kind');
	const group = filledStringAt(spec, 'group');
	const scope = filledStringAt(spec, 'scope');
	return kind === null || group === null || scope === null ? [] : versionsOf(spec).map(version => ({apiVersion: `${group}/${version}`, kind, namespaced: scope === 'Namespaced'}));
};

/** Lists the kinds and scopes declared by the CRDs in a manifest, for use when API discovery is unavailable. */
export const declaredKinds = (documents: readonly ManifestDocument[]): readonly KindScope[] => documents
	.filter(({kind, apiVersion}) => kind === 'CustomResourceDefinition' && groupOf(apiVersion ?? '') === 'apiextensions.k8s.io')
	.flatMap(document => kindsOf(document));

/** Combines discovery results (null if unavailable) with the CRDs in a manifest. Discovery takes precedence. */
export const knownKinds = (documents: readonly ManifestDocument[], served: readonly KindScope[] | null): readonly KindScope[] => [...served ?? [], ...declaredKinds(documents)];

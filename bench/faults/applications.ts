/** The applications that are mutated. */
import {Buffer} from 'node:buffer';
import {createHash} from 'node:crypto';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import {parseAllDocuments} from 'yaml';
import {lookupField} from '../../source/shared/field-path.ts';
import {isMapping, type JsonValue} from '../../source/shared/json.ts';
import {setAt, type Resource} from './resources.ts';

export type Application = {
	/** Also the name of the release that is triaged. */
	readonly name: string;
	/** The manifest of each release, in the order of installation. */
	readonly releases: Readonly<Record<string, readonly Resource[]>>;
};

/** Drops empty documents and null fields, which a mutation could remove without changing anything. */
export const parseManifest = (text: string): readonly Resource[] =>
	parseAllDocuments(text)
		.filter(document => document.toJS() !== null)
		.map(document => document.toJS({reviver: (_key, value) => value ?? undefined}) as Resource);

export const readManifest = (release: string): readonly Resource[] =>
	parseManifest(readFileSync(path.join(import.meta.dirname, `applications/${release}.yaml`), 'utf8'));

export const applications: readonly Application[] = [['shop'], ['sessions'], ['broker', 'reports']].map(releases => ({
	name: releases.at(-1)!,
	releases: Object.fromEntries(releases.map(release => [release, readManifest(release)])),
}));

/** Secrets are mutated as plain text, but applied as `data`, from which an upgrade can remove a key. */
export function encodeSecret({stringData, ...resource}: Resource): Resource {
	const encode = (value: JsonValue): string => Buffer.from(value as string).toString('base64');
	return stringData !== undefined && isMapping(stringData)
		? {
				...resource,
				data: Object.fromEntries(Object.entries(stringData).map(([key, value]) => [key, encode(value)])),
			}
		: resource;
}

export const checksumPath = ['spec', 'template', 'metadata', 'annotations', 'checksum/config'];

/** Like most charts, restarts a workload when a ConfigMap or Secret that it names changes. */
function addChecksum(resource: Resource, all: readonly Resource[]): Resource {
	const template = lookupField(resource, ['spec', 'template', 'spec']);
	if (template === null || resource.kind === 'Job') {
		return resource;
	}

	const references = JSON.stringify(template.value).matchAll(
		/"(?:configMap|configMapRef|secret|secretKeyRef)":\{"\w+":"([^"]+)"/gv,
	);
	const names = new Set(Array.from(references, ([, name]) => name));
	const contents = all
		.filter(({kind, metadata}) => ['ConfigMap', 'Secret'].includes(kind) && names.has(metadata.name))
		.map(({data, stringData}) => data ?? stringData);
	const checksum = createHash('sha256').update(JSON.stringify(contents)).digest('hex');
	return setAt(resource, checksumPath, checksum);
}

export const renderManifest = (resources: readonly Resource[], namespace: string): readonly Resource[] =>
	JSON.parse(
		JSON.stringify(resources.map(resource => encodeSecret(addChecksum(resource, resources)))).replaceAll(
			'release-namespace',
			namespace,
		),
	) as Resource[];

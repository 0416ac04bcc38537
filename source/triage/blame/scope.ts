/** Decides which fields can make an application fail. */
import type {Release} from '../../helm/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import type {Suspect} from '../causes/types.ts';
import {getReleaseResources} from '../revisions.ts';
import {listAddresses, listConfiguredAddresses} from '../resources/addresses.ts';
import {getPodTemplate, listAt} from '../../kubernetes/fields.ts';
import {listConfigUses} from '../resources/references.ts';
import {selects} from '../resources/services.ts';
import type {ResourceReference} from '../types.ts';
import {findStoredDocument, type ScopedSuspect} from './field-changes.ts';

type StoredResource = ResourceReference & {readonly value: ApiObject};

const containerInputs =
	'image$|command|args|env|volumeMounts|securityContext|resources|workingDir|lifecycle|[a-z]+Probe';
const podInputs =
	/(?:^|\.)spec\.(?:volumes|initContainers|securityContext|serviceAccount|automount|dns|host|nodeSelector|enableServiceLinks)/u;
/** Annotations configure injected sidecars. Checksums and timestamps only force a restart. */
const podAnnotations = /template\.metadata\.annotations(?!.*(?:checksum|hash|restartedAt|rollme|timestamp))/iu;
const workloadSettings = /^spec\.(?:replicas|strategy|template\.spec)/u;

const toPattern = (text: string): string => text.replaceAll(/\W/gu, '.');

export const listStoredResources = (...releases: readonly Release[]): readonly StoredResource[] =>
	releases
		.flatMap(release => getReleaseResources(release))
		.flatMap(({kind, namespace, name, document: {value}}) =>
			isApiObject(value) ? [{kind, namespace, name, value}] : [],
		);

/** Follows mounts and variables to the keys that a container reads. Init containers often prepare files for it. */
function listConfigSuspects(
	pod: ApiObject,
	container: string | null,
	resources: readonly StoredResource[],
): readonly Suspect[] {
	const readers = new Set([container, ...listAt(pod, 'spec.initContainers').map(({name}) => name)]);
	return resources
		.filter(({kind}) => kind === 'ConfigMap' || kind === 'Secret')
		.flatMap(resource =>
			listConfigUses(pod, resource)
				.filter(use => container === null || readers.has(use.container))
				.map(({keys}) => {
					const fields = keys?.map(key => toPattern(formatFieldPath(['data', key]))).join('|') ?? 'data.*';
					return {resource, path: new RegExp(`^(?:string|binary)?(?:${fields})$`, 'iu')};
				}),
		);
}

/** Lists a Service, the workloads behind it and their configuration. */
export function listServerSuspects(
	serviceName: string,
	resources: readonly StoredResource[],
): readonly ScopedSuspect[] {
	return resources
		.filter(({kind, name}) => kind === 'Service' && name === serviceName)
		.flatMap(service => [
			{resource: service, path: /^spec/u},
			...resources
				.filter(({value}) => selects(service.value, getPodTemplate(value)))
				.flatMap(resource => [
					{resource, path: workloadSettings},
					...listConfigSuspects(getPodTemplate(resource.value), null, resources),
				]),
		])
		.map(suspect => ({...suspect, relation: 'neighbor'}));
}

/** `releases` are the revisions being compared, newest first. */
export function listApplicationSuspects(
	workload: ResourceReference,
	{text, container}: {readonly text: string; readonly container: string | null},
	releases: readonly Release[],
): readonly ScopedSuspect[] {
	const resources = listStoredResources(...releases);
	const stored = releases[0] && findStoredDocument(releases[0], workload)?.value;
	const pod = getPodTemplate(isApiObject(stored) ? stored : null);
	const name = container === null ? String.raw`[^\]]+` : toPattern(container);
	const ownFields = new RegExp(String.raw`[cC]ontainers(?:$|\[name=${name}\](?:$|\.(?:${containerInputs})))`, 'u');
	// An operator can turn any field of a custom resource into an input.
	const paths = Object.keys(pod).length === 0 ? [/^spec/u] : [ownFields, podInputs, podAnnotations];
	const inputs = [
		...paths.map(path => ({resource: workload, path})),
		...listConfigSuspects(pod, container, resources),
	];
	const addresses = [
		...listAddresses(text, workload.namespace),
		...listConfiguredAddresses(
			pod,
			resources.map(({value}) => value),
			workload.namespace,
		),
	];
	const servers = new Set([...addresses.flatMap(({service}) => service?.name ?? []), ...text.split(/[^\w\-]+/u)]);
	const neighbors = [
		{resource: workload, path: workloadSettings},
		...listConfigSuspects(pod, null, resources),
		...[...servers].flatMap(server => listServerSuspects(server, resources)),
		...resources
			.filter(({kind}) => /^(?:(?:Cluster)?Role(?:Binding)?|NetworkPolicy)$/u.test(kind))
			.map(resource => ({resource, path: /^(?:spec|rules|subjects|roleRef)/u})),
	];
	return [
		...inputs.map((suspect): ScopedSuspect => ({...suspect, relation: 'input'})),
		...neighbors.map((suspect): ScopedSuspect => ({...suspect, relation: 'neighbor'})),
	];
}

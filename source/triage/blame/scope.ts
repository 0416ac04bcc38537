/** Decides which fields can make an application fail. */
import {listAddresses} from '../../graph/addresses.ts';
import {listConfigUses} from '../../graph/config.ts';
import {buildGraph} from '../../graph/graph.ts';
import type {ResourceGraph} from '../../graph/types.ts';
import type {Release} from '../../helm/types.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import type {Suspect} from '../causes/types.ts';
import {getPodTemplate, listAt} from '../../kubernetes/fields.ts';
import {getStoredGraph} from '../resources/graphs.ts';
import {findStoredDocument} from '../resources/lookup.ts';
import type {ResourceReference} from '../types.ts';
import type {ScopedSuspect} from '../evidence/field-changes.ts';

const containerInputs =
	'image$|command|args|env|volumeMounts|securityContext|resources|workingDir|lifecycle|[a-z]+Probe';
const podInputs =
	/(?:^|\.)spec\.(?:volumes|initContainers|securityContext|serviceAccount|automount|dns|host|nodeSelector|enableServiceLinks)/u;
/** Annotations configure injected sidecars. Checksums and timestamps only force a restart. */
const podAnnotations = /template\.metadata\.annotations(?!.*(?:checksum|hash|restartedAt|rollme|timestamp))/iu;
const workloadSettings = /^spec\.(?:replicas|strategy|template\.spec)/u;

const toPattern = (text: string): string => text.replaceAll(/\W/gu, '.');

const anyName = String.raw`[^\]]+`;

const matchInputs = (container: string): RegExp =>
	new RegExp(String.raw`[cC]ontainers(?:$|\[name=${container}\](?:$|\.(?:${containerInputs})))`, 'u');

/** Follows mounts and variables to the keys that a container reads. Init containers often prepare files for it. */
function listConfigSuspects(graph: ResourceGraph, workload: ApiObject, container: string | null): readonly Suspect[] {
	const pod = getPodTemplate(workload);
	const readers = new Set([container, ...listAt(pod, 'spec.initContainers').map(({name}) => name)]);
	return [...new Set(graph.edgesFrom(workload, 'config').flatMap(({targets}) => targets))]
		.map(config => getLiveObjectName(config))
		.flatMap(resource =>
			listConfigUses(pod, resource)
				.filter(use => container === null || readers.has(use.container))
				.map(({keys}) => {
					const fields = keys?.map(key => toPattern(formatFieldPath(['data', key]))).join('|') ?? 'data.*';
					return {resource, path: new RegExp(`^(?:string|binary)?(?:${fields})$`, 'iu')};
				}),
		);
}

/** Lists a Service, the workloads behind it and their configuration, in any of the revisions. */
export const listServerSuspects = (serviceName: string, releases: readonly Release[]): readonly ScopedSuspect[] =>
	releases
		.map(release => getStoredGraph(release))
		.flatMap(graph => {
			const service = graph.find({kind: 'Service', namespace: null, name: serviceName});
			return service
				? [
						{resource: getLiveObjectName(service), path: /^spec/u},
						...(graph.edgesFrom(service, 'selector')[0]?.targets ?? []).flatMap(workload => [
							{resource: getLiveObjectName(workload), path: workloadSettings},
							...listConfigSuspects(graph, workload, null),
						]),
					]
				: [];
		})
		.map(suspect => ({...suspect, relation: 'neighbor'}));

/** `releases` are the revisions being compared, newest first. */
export function listApplicationSuspects(
	workload: ResourceReference,
	{text, container}: {readonly text: string; readonly container: string | null},
	releases: readonly Release[],
): readonly ScopedSuspect[] {
	const graph = buildGraph(releases.flatMap(release => getStoredGraph(release).objects));
	const document = releases[0] && findStoredDocument(releases[0], workload)?.value;
	const stored = {...(isApiObject(document) && document), metadata: workload};
	const ownFields = matchInputs(container === null ? anyName : toPattern(container));
	// An operator can turn any field of a custom resource into an input.
	const paths = 'spec' in getPodTemplate(stored) ? [ownFields, podInputs, podAnnotations] : [/^spec/u];
	const inputs = [
		...paths.map(path => ({resource: workload, path})),
		...listConfigSuspects(graph, stored, container),
		// The annotations of a ServiceAccount give it a cloud identity.
		...graph
			.edgesFrom(stored, 'service-account')
			.filter(({targets}) => targets.length > 0)
			.map(({to}) => ({resource: to, path: /^(?!metadata\.labels)/u})),
	];
	const servers = new Set([
		...listAddresses(text, workload.namespace).flatMap(({service}) => service?.name ?? []),
		...releases.flatMap(release => getStoredGraph(release).edgesFrom(stored, 'address')).map(({to}) => to.name),
		...text.split(/[^\w-]+/u),
	]);
	const neighbors = [
		{resource: workload, path: matchInputs(anyName), isSidecar: true},
		{resource: workload, path: workloadSettings},
		...listConfigSuspects(graph, stored, null).map(suspect => ({...suspect, isSidecar: true})),
		...[...servers].flatMap(server => listServerSuspects(server, releases)),
		...graph.objects
			.map(object => getLiveObjectName(object))
			.filter(({kind}) => /^(?:(?:Cluster)?Role(?:Binding)?|NetworkPolicy)$/u.test(kind))
			.map(resource => ({resource, path: /^(?:spec|rules|subjects|roleRef)/u})),
	];
	return [
		...inputs.map((suspect): ScopedSuspect => ({...suspect, relation: 'input'})),
		...neighbors.map((suspect): ScopedSuspect => ({...suspect, relation: 'neighbor'})),
	];
}

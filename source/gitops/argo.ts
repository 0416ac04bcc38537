/** Reads an Argo CD application: the resources that it tracks in one namespace, and its Application. */
import {getLabels, getNamespace, listAt, textAt} from '../kubernetes/fields.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ReleaseAddress} from '../release/address.ts';
import {compact} from '../shared/compact.ts';
import type {Mapping} from '../shared/json.ts';
import {
	applicationKind,
	defaultArgoNamespace,
	findTrackingApplication,
	getListedNamespace,
	instanceLabel,
	parseApplication,
	selectApplication,
	type ApplicationName,
} from './application.ts';
import type {OptionalKindReader} from './reader.ts';
import type {ArgoFacts, LiveApplication} from './types.ts';

/** These are found even if the Application is unreadable or in another cluster. */
const trackedTypes = [
	...['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({apiVersion: 'apps/v1', kind})),
	{apiVersion: 'batch/v1', kind: 'CronJob'},
	{apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout'},
	{apiVersion: 'v1', kind: 'Service'},
	...['Ingress', 'NetworkPolicy'].map(kind => ({apiVersion: 'networking.k8s.io/v1', kind})),
];

async function listApplications(
	reader: OptionalKindReader,
	{namespace, name}: ApplicationName,
): Promise<readonly LiveApplication[]> {
	const objects = await reader.list(applicationKind, [null, namespace ?? defaultArgoNamespace], name);
	return objects.map(live => ({...parseApplication(live), live}));
}

/** Returns null if Argo CD does not track the resource. */
export async function readApplicationOf(reader: OptionalKindReader, resource: Mapping): Promise<ArgoFacts | null> {
	const tracking = findTrackingApplication(resource);
	if (tracking === null) {
		return null;
	}

	const application = selectApplication(await listApplications(reader, tracking), tracking, getNamespace(resource));
	return {name: tracking.name, application: application ?? null, tracked: [resource]};
}

/** `name` is that of the Application, or else the release name that its chart was rendered with. */
export async function readApplicationByName(
	reader: OptionalKindReader,
	{namespace, name}: ReleaseAddress,
): Promise<ArgoFacts | null> {
	const lists = await Promise.all(trackedTypes.map(async type => reader.list(type, [namespace])));
	const groups = Map.groupBy(lists.flat(), resource => findTrackingApplication(resource)?.name);
	groups.delete(undefined);
	const tracked =
		groups.get(name) ?? groups.values().find(group => group.some(item => getLabels(item)[instanceLabel] === name));
	if (tracked !== undefined) {
		const found = await readApplicationOf(reader, tracked[0]!);
		return found && {...found, tracked};
	}

	const candidates = await listApplications(reader, {namespace: null, name});
	const application = candidates.find(item => item.name === name && getListedNamespace(item) === namespace);
	return application === undefined ? null : {name, application, tracked: []};
}

export const isRemoteApplication = ({application, tracked}: ArgoFacts): boolean =>
	application?.isInCluster === false && tracked.length === 0;

/** Lists what the Application deploys to a namespace of this cluster, and the hooks of its last sync. */
export function listApplicationResources(argo: ArgoFacts, namespace: string): readonly ObjectName[] {
	const {application} = argo;
	if (application === null || isRemoteApplication(argo)) {
		return [];
	}

	const synced = listAt(application.live, 'status.operationState.syncResult.resources');
	return [...listAt(application.live, 'status.resources'), ...synced.filter(entry => 'hookType' in entry)]
		.filter(entry => entry['namespace'] === namespace)
		.map(entry => ({
			apiVersion: compact([textAt(entry, 'group'), textAt(entry, 'version')]).join('/'),
			kind: textAt(entry, 'kind') ?? '',
			namespace,
			name: textAt(entry, 'name') ?? '',
		}));
}

import {failure, json} from './api-replies.ts';
import type {ApiKind, ApiReply, ApiRequest, ApiServerOptions} from './api-types.ts';

type Groups = ApiServerOptions['groups'];

export const coreKinds: readonly ApiKind[] = [
	{kind: 'Secret', plural: 'secrets', namespaced: true},
	{kind: 'ConfigMap', plural: 'configmaps', namespaced: true},
	{kind: 'Event', plural: 'events', namespaced: true},
	{kind: 'Pod', plural: 'pods', namespaced: true},
	{kind: 'Namespace', plural: 'namespaces', namespaced: false},
];

type Entry = {readonly group: string; readonly version: string; readonly kinds: readonly ApiKind[] | null};

/** Builds an aggregated discovery response, keeping the order of versions. */
const buildAggregatedReply = (entries: readonly Entry[]): ApiReply =>
	json(
		{
			kind: 'APIGroupDiscoveryList',
			apiVersion: 'apidiscovery.k8s.io/v2',
			metadata: {},
			items: Map.groupBy(entries, ({group}) => group)
				.entries()
				.map(([group, versions]) => ({
					metadata: {name: group, creationTimestamp: null},
					versions: versions.map(({version, kinds}) => ({
						version,
						freshness: kinds === null ? 'Stale' : 'Current',
						resources: (kinds ?? []).map(({kind, plural, namespaced}) => ({
							resource: plural,
							responseKind: {group, version, kind},
							scope: namespaced ? 'Namespaced' : 'Cluster',
							verbs: ['get', 'list'],
						})),
					})),
				}))
				.toArray(),
		},
		'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
	);

const buildResourceList = (groupVersion: string, kinds: readonly ApiKind[] | null | undefined): ApiReply =>
	kinds === null || kinds === undefined
		? failure(503, 'ServiceUnavailable', 'service unavailable')
		: json({
				kind: 'APIResourceList',
				groupVersion,
				resources: kinds.flatMap(({kind, plural, namespaced}) => [
					{name: plural, namespaced, kind},
					{name: `${plural}/status`, namespaced, kind},
				]),
			});

/** Handles `/api`, `/apis` and the resource list of a group version. */
export const handleDiscovery = (configured: Groups, isAggregated: boolean, {path, headers}: ApiRequest): ApiReply => {
	// A real API server always has a named group.
	const groups: Groups =
		Object.keys(configured).length > 0
			? configured
			: {'apiregistration.k8s.io/v1': [{kind: 'APIService', plural: 'apiservices', namespaced: false}]};
	const entries = Object.entries(groups).map(([apiVersion, kinds]): Entry => ({
		group: apiVersion.split('/')[0]!,
		version: apiVersion.split('/')[1]!,
		kinds,
	}));
	const usesAggregated = isAggregated && String(headers.accept).includes('APIGroupDiscoveryList');
	switch (path) {
		case '/api': {
			return usesAggregated
				? buildAggregatedReply([{group: '', version: 'v1', kinds: coreKinds}])
				: json({kind: 'APIVersions', versions: ['v1']});
		}

		case '/apis': {
			return usesAggregated
				? buildAggregatedReply(entries)
				: json({
						kind: 'APIGroupList',
						groups: entries.map(({group, version: name}) => ({
							name: group,
							versions: [{groupVersion: `${group}/${name}`, version: name}],
						})),
					});
		}

		case '/api/v1': {
			return buildResourceList('v1', coreKinds);
		}

		default: {
			const name = path.replace('/apis/', '');
			return buildResourceList(name, groups[name]);
		}
	}
};

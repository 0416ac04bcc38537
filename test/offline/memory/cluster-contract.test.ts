import {createMemoryBackend} from '../../../source/offline/memory/backend.ts';
import {coreKinds} from '../../support/contracts/api-discovery.ts';
import {clusterContract, servedGroups, sessionNamespace} from '../../support/contracts/cluster.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';

const kinds = [['v1', coreKinds] as const, ...Object.entries(servedGroups)].flatMap(([apiVersion, served]) =>
	served.map(kind => ({apiVersion, ...kind})),
);

clusterContract('memory', async objects => {
	const {cluster} = createMemoryBackend(
		{
			...emptyScenario,
			kinds,
			objects: objects.map(object => ({
				apiVersion: object.apiVersion,
				kind: object.kind,
				namespace: object.metadata.namespace ?? null,
				name: object.metadata.name,
				value: object,
			})),
		},
		{clock: stoppedClock(0), namespace: sessionNamespace, driver: null},
	);
	return {
		cluster,
		isFolder: false,
		person: null,
		async close() {
			// There is nothing to clean up.
		},
	};
});

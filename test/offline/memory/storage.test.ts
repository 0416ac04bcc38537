import {Buffer} from 'node:buffer';
import {createMemoryBackend} from '../../../source/offline/memory/backend.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';
import {releaseStoreContract} from '../../support/contracts/release-store.ts';
import {releaseWriterContract} from '../../support/contracts/release-writer.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';

releaseStoreContract('memory', async objects => {
	const {records} = parseObjectDump(JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects}), 'objects');
	const {store, records: storage} = createMemoryBackend(
		{...emptyScenario, records},
		{clock: stoppedClock(0), namespace: null, driver: null},
	);
	return {
		store,
		async remove({kind, metadata}) {
			storage.remove({kind, ...metadata});
		},
		async close() {
			// There is nothing to clean up.
		},
	};
});

releaseWriterContract('memory', async (objects, driver) => {
	const {records} = parseObjectDump(JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects}), 'objects');
	const {
		store,
		writer,
		records: storage,
	} = createMemoryBackend({...emptyScenario, records}, {clock: stoppedClock(0), namespace: null, driver: null});
	return {
		store,
		writer,
		async touch({kind, metadata, data}) {
			const payload = driver === 'secret' ? Buffer.from(data['release']!, 'base64').toString() : data['release']!;
			storage.replace({
				driver,
				namespace: metadata.namespace,
				name: metadata.name,
				labels: metadata.labels,
				payload,
				manager: 'Helm',
			});
			if (storage.get({kind, ...metadata}) === null) {
				throw new Error('nothing to touch');
			}
		},
		async remove({kind, metadata}) {
			storage.remove({kind, ...metadata});
		},
		async close() {
			// There is nothing to clean up.
		},
	};
});

import {Buffer} from 'node:buffer';
import {createMemoryBackend} from '../../../source/offline/memory/backend.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';
import {ledgerStoreContract} from '../../support/contracts/ledger-store.ts';
import {ledgerWriterContract} from '../../support/contracts/ledger-writer.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';

ledgerStoreContract('memory', async objects => {
	const {records} = parseObjectDump(JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects}), 'objects');
	const {store, records: held} = createMemoryBackend(
		{...emptyScenario, records},
		{clock: stoppedClock(0), namespace: null, driver: null},
	);
	return {
		store,
		async remove({kind, metadata}) {
			held.remove({kind, ...metadata});
		},
		async close() {
			// There is nothing to clean up.
		},
	};
});

ledgerWriterContract('memory', async (objects, driver) => {
	const {records} = parseObjectDump(JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects}), 'objects');
	const {
		store,
		writer,
		records: held,
	} = createMemoryBackend({...emptyScenario, records}, {clock: stoppedClock(0), namespace: null, driver: null});
	return {
		store,
		writer,
		async touch({kind, metadata, data}) {
			const payload = driver === 'secret' ? Buffer.from(data['release']!, 'base64').toString() : data['release']!;
			held.replace({
				driver,
				namespace: metadata.namespace,
				name: metadata.name,
				labels: metadata.labels,
				payload,
				manager: 'Helm',
			});
			if (held.get({kind, ...metadata}) === null) {
				throw new Error('nothing to touch');
			}
		},
		async remove({kind, metadata}) {
			held.remove({kind, ...metadata});
		},
		async close() {
			// There is nothing to clean up.
		},
	};
});

import {createKubernetesReleaseStore} from '../../../source/release/storage/reader.ts';
import {connectToServer} from '../../kubernetes/connect.ts';
import {startApiServer} from '../../support/contracts/api-server.ts';
import {releaseStoreContract} from '../../support/contracts/release-store.ts';

releaseStoreContract('kubernetes', async (objects, driver) => {
	const server = await startApiServer({now: () => Date.parse('2026-11-02T04:00:00Z')});
	for (const object of objects) {
		server.put(object);
	}

	const connection = connectToServer(server.url);
	return {
		store: createKubernetesReleaseStore(connection, {driver, namespace: 'payments'}),
		async remove({kind, metadata}) {
			server.remove(kind, metadata.namespace, metadata.name);
		},
		async close() {
			connection.close();
			await server.close();
		},
	};
});

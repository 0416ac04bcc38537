import {createKubernetesCluster} from '../../source/kubernetes/cluster.ts';
import {failure, json} from '../support/contracts/api-replies.ts';
import {allowAllRules, handleReview} from '../support/contracts/api-reviews.ts';
import {startApiServer} from '../support/contracts/api-server.ts';
import type {ApiReply, ApiRequest} from '../support/contracts/api-types.ts';
import {clusterContract, contested, servedGroups, sessionNamespace} from '../support/contracts/cluster.ts';
import {connectToServer} from './connect.ts';

/** Responds to an apply as Kubernetes 1.37.2 does: with the applied resource or a field manager conflict. */
const handleApply = ({method, body, query}: ApiRequest): ApiReply | null => {
	if (method !== 'PATCH') {
		return null;
	}

	const desired = JSON.parse(body) as typeof contested;
	const isContested =
		desired.metadata.name === contested.metadata.name &&
		JSON.stringify(desired['data']) !== JSON.stringify(contested['data']);
	return isContested && query.get('force') !== 'true'
		? failure(409, 'Conflict', 'Apply failed with 1 conflict: conflict with "kubectl-edit" using v1: .data.size', {
				causes: [
					{
						reason: 'FieldManagerConflict',
						message: 'conflict with "kubectl-edit" using v1',
						field: '.data.size',
					},
				],
			})
		: json(desired);
};

clusterContract('kubernetes', async objects => {
	const reviews = {
		rules: () => ({resourceRules: allowAllRules, incomplete: false}),
		allowed: () => true,
		person: 'jo@example.test',
	};
	const server = await startApiServer({
		groups: servedGroups,
		before: request => handleReview(request, reviews) ?? handleApply(request),
	});
	for (const object of objects) {
		server.put(object);
	}

	const connection = connectToServer(server.url);
	return {
		cluster: createKubernetesCluster(connection, {
			context: 'bench',
			server: server.url,
			namespace: sessionNamespace,
		}),
		isFolder: false,
		person: 'jo@example.test',
		async close() {
			connection.close();
			await server.close();
		},
	};
});

import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Clock} from '../../ports/clock.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {Scenario} from '../../ports/scenario.ts';
import {createMemoryCluster} from './cluster.ts';
import {createLiveObjects} from './live-objects.ts';

/**
 * A read-only cluster backed by a recording, which is loaded on first use. A null `namespace` selects the namespace of
 * the recorded context.
 */
export const createRecordedCluster = (load: (signal: AbortSignal) => Promise<Result<Scenario>>, clock: Clock, namespace: string | null): Cluster => {
	let cluster: Cluster | null = null;
	const getCluster = async (signal: AbortSignal): Promise<Result<Cluster>> => {
		if (cluster === null) {
			const scenario = await load(signal);
			if (!scenario.ok) {
				return scenario;
			}

			const {objects, kinds} = scenario.value;
			const defaultNamespace = namespace ?? scenario.value.namespace;
			cluster = createMemoryCluster(scenario.value, createLiveObjects(objects, kinds, defaultNamespace, clock), {namespace: defaultNamespace, isWhole: false});
		}

		return ok(cluster);
	};

	const withCluster = async <T>(signal: AbortSignal, operation: (cluster: Cluster) => Promise<Result<T>>): Promise<Result<T>> => {
		const found = await getCluster(signal);
		return found.ok ? operation(found.value) : found;
	};

	return {
		identity: async signal => withCluster(signal, async ({identity}) => identity(signal)),
		discover: async signal => withCluster(signal, async ({discover}) => discover(signal)),
		getMetadata: async (target, signal) => withCluster(signal, async ({getMetadata: look}) => look(target, signal)),
		async read(targets, signal) {
			const found = await getCluster(signal);
			return found.ok ? found.value.read(targets, signal) : targets.map(() => found);
		},
		list: async (query, signal) => withCluster(signal, async ({list}) => list(query, signal)),
		dryRunApply: async () => fail('usage', 'A server-side dry run needs an API server, but the input was read from files.', 'Run the command against the cluster, without --from.'),
		log: async (query, signal) => withCluster(signal, async ({log}) => log(query, signal)),
		checkAccess: async () => fail('not-found', 'Permissions cannot be checked because the input was read from files.', 'Run the command against the cluster, without --from.'),
		whoAmI: async () => fail('not-found', 'The current user is unknown because the input was read from files.'),
	};
};

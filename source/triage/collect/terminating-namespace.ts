import {findErrorCause} from '../../explain/causes.ts';
import {explainLog} from '../../explain/explain-log.ts';
import {getApiGroup, getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {getPendingDeletion, type TerminatingResource} from '../owners.ts';
import type {LogFacts} from '../types.ts';
import type {NamespaceState} from './cluster-conditions.ts';

const maxKinds = 10;
const maxResourcesPerKind = 20;

/** Examples: `pods. has 2 resource instances`, `widgets.example.io has 1 resource instances`. */
const remainingPattern = /(?<resource>\S+) has \d+ resource instances/gu;

/** Finds the namespace that rejected the latest failed revision, or the operation in the log. */
export function findRejectingNamespace(history: History, log: LogFacts | null): string | undefined {
	const last = getLastRevision(history);
	const recorded = last?.status === 'failed' ? explainLog(last.description ?? '') : [];
	return [...recorded, ...(log?.findings ?? [])]
		.map(error => findErrorCause(error))
		.find(cause => cause?.code === 'namespace-terminating')?.subject;
}

/** Lists the kinds that the namespace's conditions name. If that is forbidden, the conditions remain as evidence. */
export async function readRemainingResources(
	cluster: Pick<Cluster, 'discover' | 'list'>,
	namespace: NamespaceState,
	signal: AbortSignal,
): Promise<readonly TerminatingResource[]> {
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : [];
	const kinds = namespace.conditions
		.flatMap(({message}) => Array.from(message.matchAll(remainingPattern), ({groups}) => groups!['resource']))
		.flatMap(
			resource =>
				served.find(({apiVersion, plural}) => `${plural}.${getApiGroup(apiVersion)}` === resource) ?? [],
		);
	const lists = await Promise.all(
		kinds
			.slice(0, maxKinds)
			.map(async ({apiVersion, kind}) =>
				cluster.list(buildListQuery(apiVersion, kind, namespace.name, {limit: maxResourcesPerKind}), signal),
			),
	);
	return lists
		.flatMap(list => (list.ok ? list.value : []))
		.flatMap(live => {
			const name = getLiveObjectName(live);
			const deletion = getPendingDeletion(live);
			return deletion === null ? [] : [{...name, address: formatResourceAddress(name), deletion}];
		});
}

/** Reads the Services that failing applications use, the pods behind them and the releases that own them. */
import {getPodTemplate} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {loadHistory} from '../../session/load-history.ts';
import {toReadFailure} from '../../session/read-errors.ts';
import type {CachedSession} from '../../session/types.ts';
import {isApiObject} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import {detectPodFailures} from '../detect/pods/pods.ts';
import type {Facts} from '../types.ts';
import {listConfiguredAddresses, type Address} from './addresses.ts';
import {findDependencies, listClientAddresses} from './dependencies.ts';
import {formatReleaseAddress} from './lookup.ts';
import {listNamespaces, ResourceReader} from './reader.ts';
import type {RelatedResources} from './types.ts';

const maxFollowedDependencies = 5;

const selectNamespaces = (
	clients: ReadonlyArray<Pick<ObjectName, 'namespace'>>,
	addresses: readonly Address[],
): readonly string[] =>
	listNamespaces([...clients, ...addresses.flatMap(({service}) => service ?? [])]).slice(0, maxFollowedDependencies);

/** Lists Services into the session's cache before logs are read, which saves a round trip if an application fails. */
export async function prefetchServices(
	session: CachedSession,
	history: History,
	signal: AbortSignal,
): Promise<Partial<Facts>> {
	const documents = await session.documents(
		getLastRevision(history)?.record.decoded?.release?.manifest ?? '',
		signal,
	);
	const resources = documents.map(({value}): unknown => value).filter(value => isApiObject(value));
	const pods = resources.map(resource => getPodTemplate(resource)).filter(pod => 'spec' in pod);
	if (session.cluster !== null && pods.length > 0) {
		const namespace = getTargetNamespace(history.release);
		const reader = new ResourceReader(session.cluster, [], signal);
		const addresses = pods.flatMap(pod => listConfiguredAddresses(pod, resources, namespace));
		await Promise.all(
			selectNamespaces([{namespace}], addresses).map(async scope => reader.list('v1', 'Service', scope)),
		);
	}

	return {};
}

export async function readServers(
	reader: ResourceReader,
	facts: Facts,
	session: CachedSession,
	signal: AbortSignal,
): Promise<RelatedResources['upstreams']> {
	const clients = detectPodFailures(facts).flatMap(cause => {
		const addresses = listClientAddresses(facts, cause);
		return addresses === null ? [] : {cause, addresses: [...addresses.named, ...addresses.configured]};
	});
	const namespaces = selectNamespaces(
		clients.map(({cause}) => cause.resource),
		clients.flatMap(({addresses}) => addresses),
	);
	await Promise.all(namespaces.map(async namespace => reader.list('v1', 'Service', namespace)));

	const dependencies = clients.flatMap(({cause}) => findDependencies(facts, cause, reader.lists));
	const owners = Map.groupBy(
		dependencies.flatMap(({upstream}) => upstream ?? []),
		formatReleaseAddress,
	);
	const upstreams = new Map<string, History>();
	await Promise.all([
		...listNamespaces(dependencies.map(({service}) => service)).map(async namespace =>
			reader.list('v1', 'Pod', namespace),
		),
		...[...owners].slice(0, maxFollowedDependencies).map(async ([name, [owner]]) => {
			const loaded = await drainSteps(loadHistory(session, owner!, signal));
			if (loaded.ok) {
				upstreams.set(name, loaded.value.history);
			} else {
				reader.errors.set(
					name,
					toReadFailure(`the history of release ${name}`, `list ${facts.release.driver}s`, loaded.problem),
				);
			}
		}),
	]);
	return upstreams;
}

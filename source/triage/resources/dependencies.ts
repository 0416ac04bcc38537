/** Resolves the servers that a failing application cannot use to Services, their pods and their release. */
import {readHelmOwnership} from '../../drift/desired.ts';
import {getName, getPodTemplate, isPodActive, mapAt, textAt} from '../../kubernetes/fields.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import type {ApiObject, JsonValue} from '../../shared/json.ts';
import {
	authenticationErrorPattern,
	connectionErrorPattern,
	nameResolutionErrorPattern,
} from '../facts/failure-kinds.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts, ReleaseAddress, ResourceReference} from '../types.ts';
import {listAddresses, listConfiguredAddresses, type Address} from './addresses.ts';
import {buildListKey, findWorkload, listLive, listReleaseResources} from './lookup.ts';
import {selects} from './services.ts';
import type {RelatedResources} from './types.ts';

export type Dependency = {
	readonly service: ResourceReference;
	/** Null if the Service does not exist. */
	readonly live: ApiObject | null;
	/** The port that the client uses, if known. */
	readonly port: string | null;
	/** Null if pods could not be listed or the Service has no selector. */
	readonly pods: readonly ApiObject[] | null;
	/** Set if the Service belongs to another release. */
	readonly upstream: ReleaseAddress | null;
};

/** Whether an error says that a server cannot be found, cannot be reached or does not work. */
export const isUnavailableError = (text: string): boolean =>
	[
		connectionErrorPattern,
		nameResolutionErrorPattern,
		/timed out|waiting for|no response|(?:HTTP|status|")\D{1,8}50[0234]\b/iu,
	].some(pattern => pattern.test(text));

const isClientError = (text: string): boolean =>
	isUnavailableError(text) ||
	authenticationErrorPattern.test(text) ||
	/x509|certificate|too many (?:clients|conn)|maxmemory|READONLY/u.test(text);

/** Lists the addresses in a client's error and in its configuration. Null for any other failure. */
export function listClientAddresses(
	facts: Facts,
	{code, error, resource}: Cause,
): Readonly<Record<'named' | 'configured', readonly Address[]>> | null {
	const lines = (error?.isApplication ? error.text : '').split('\n').filter(line => isClientError(line));
	if (lines.length === 0 && code !== 'init-waiting') {
		return null;
	}

	const named = listAddresses(lines.join('\n'), resource.namespace);
	const pod = getPodTemplate(findWorkload(facts, resource)?.live ?? null);
	const configs = listReleaseResources(facts, 'ConfigMap', 'Secret').map(({live}) => live);
	return {named, configured: listConfiguredAddresses(pod, configs, resource.namespace)};
}

function findUpstream({release}: Facts, service: ApiObject): ReleaseAddress | null {
	const {release: name, namespace} = readHelmOwnership(service as JsonValue);
	const isOwn = name === release.name && namespace === getTargetNamespace(release);
	return name === null || namespace === null || isOwn ? null : {namespace, name};
}

function toDependency(facts: Facts, live: ApiObject, port: string | null): Dependency {
	const namespace = textAt(live, 'metadata.namespace');
	const hasSelector =
		Object.keys(mapAt(live, 'spec.selector')).length > 0 && textAt(live, 'spec.type') !== 'ExternalName';
	const pods = hasSelector ? listLive(facts, 'Pod', namespace) : undefined;
	return {
		service: {kind: 'Service', namespace, name: getName(live)},
		live,
		port,
		pods: pods?.filter(pod => selects(live, pod) && isPodActive(pod)) ?? null,
		upstream: findUpstream(facts, live),
	};
}

function resolveAddress(
	facts: Facts,
	lists: RelatedResources['lists'] | undefined,
	{host, port, service}: Address,
): Dependency | null {
	if (service === null) {
		const listed = [...(lists?.values() ?? [])].flat();
		const live = listed.find(item => textAt(item, 'spec.clusterIP') === host);
		return live === undefined ? null : toDependency(facts, live, port);
	}

	const services = lists?.get(buildListKey('Service', service.namespace));
	const live = services?.find(item => getName(item) === service.name);
	if (live !== undefined) {
		return toDependency(facts, live, port);
	}

	// `db.example` is more likely a domain than a Service in a namespace that has none.
	if (services === undefined || (services.length === 0 && /^[^.]+\.[^.]+$/u.test(host))) {
		return null;
	}

	// Charts name Services after their release, which may have renamed this one.
	const upstream = services
		.map(item => findUpstream(facts, item))
		.find(owner => owner && `${service.name}-`.startsWith(`${owner.name}-`));
	return {service: {kind: 'Service', ...service}, live: null, port, pods: null, upstream: upstream ?? null};
}

export function findDependencies(facts: Facts, cause: Cause, lists = facts.related?.lists): readonly Dependency[] {
	const addresses = listClientAddresses(facts, cause);
	const {named = [], configured = []} = addresses ?? {};
	const resolved = (named.length > 0 ? named : configured).flatMap(
		address => resolveAddress(facts, lists, address) ?? [],
	);
	if (addresses === null || named.length > 0) {
		return resolved;
	}

	// An error without an address often names the client library, as in `redis.exceptions.ConnectionError`.
	const words = new Set(cause.error?.text.toLowerCase().split(/[^a-z]+/u));
	const isMentioned = ({service: {name}}: Dependency): boolean =>
		name !== cause.resource.name &&
		name.split('-').some(word => words.has(word) && !['server', 'service', facts.release.name].includes(word));
	const nearby = (lists?.get(buildListKey('Service', cause.resource.namespace)) ?? []).map(live =>
		toDependency(facts, live, null),
	);
	const mentioned = (resolved.some(({live}) => live !== null) ? resolved : [...resolved, ...nearby]).filter(
		dependency => isMentioned(dependency),
	);
	if (mentioned.length > 0) {
		return mentioned;
	}

	// Among several addresses, a wrong one may simply be unused. Only a server that exists can be the one that failed.
	return configured.length === 1
		? resolved
		: resolved.filter(({live}) => live !== null).map(item => ({...item, port: null}));
}

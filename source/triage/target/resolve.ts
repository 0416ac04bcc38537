/** Finds the release behind what an alert names: a pod, another resource or a host. */
import {readHelmOwnership} from '../../drift/desired.ts';
import {listAddresses} from '../../graph/addresses.ts';
import {listEdges} from '../../graph/graph.ts';
import {getLabels, getPodTemplate, listAt, textAt, isPodActive} from '../../kubernetes/fields.ts';
import {getStringList, getSpec} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import {isResourceAddress, resolveResourceArgument, type ResolvableKind} from '../../manifest/address.ts';
import type {ReleaseRow} from '../../release/history/types.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import {listReleases} from '../../session/list-releases.ts';
import type {Session} from '../../session/types.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import {findRoutes, isNamedAfter, listOwnerKinds, looksLikePodName, parseHost, isRouteKind} from './match.ts';
import {readDriftRelatedResources} from '../../drift/related-objects.ts';
import {
	unwrap,
	readBackends,
	readOwners,
	findObjects,
	listKinds,
	createSearch,
	listObjects,
	type Search,
} from './search.ts';

export type TriageTarget = {
	/** The resource that was found, then each of its owners. */
	readonly path: readonly ObjectName[];
	/** The live objects of `path`, as far as they could be read. */
	readonly objects: readonly Mapping[];
	/** The release's other resources, if its records could not be read. */
	readonly members?: readonly Mapping[];
	/** Null if Helm does not manage the resource. */
	readonly release: ReleaseQuery | null;
	/** The resource itself was not found, and was matched by its name alone. */
	readonly isInferred?: boolean;
	/** A failed read that may have hidden the release, or that of its records. */
	readonly readError?: string;
};

const bareNameKinds = ['pod', 'deployment', 'statefulset', 'daemonset', 'job', 'cronjob'];

const maxListedChoices = 10;

const listNamespaceReleases = async (search: Search, namespace: string | null): Promise<readonly ReleaseRow[]> => {
	const listed =
		namespace === null
			? null
			: unwrap(search, await drainSteps(listReleases(search.session, {namespace, check: true}, search.signal)));
	search.errors.push(...(search.session.backend === 'folder' ? [] : (listed?.listing.readErrors ?? [])));
	return listed?.rows ?? [];
};

/** Hooks have no ownership annotations, and a deleted resource is known only to its release's latest record. */
const findInRecords = async (search: Search, target: ObjectName): Promise<readonly TriageTarget[]> => {
	const found: TriageTarget[] = [];
	for (const {namespace, name, newest} of await listNamespaceReleases(search, target.namespace)) {
		const {manifest = '', hooks = []} = newest.decoded?.release ?? {};
		const documents = await search.session.documents(manifest, search.signal);
		for (const entry of [
			...hooks,
			...documents.filter(document => (document.namespace ?? namespace) === namespace),
		]) {
			const stored = {...target, kind: entry.kind ?? '', name: entry.name ?? ''};
			const isSame = stored.kind === target.kind && stored.name === target.name;
			if (isSame || isNamedAfter(target, stored)) {
				found.push({
					path: isSame ? [target] : [target, stored],
					objects: [],
					release: {namespace, name},
					isInferred: true,
				});
			}
		}
	}

	return found;
};

export const hasPods = (object: Mapping): boolean => listAt(getPodTemplate(object), 'spec.containers').length > 0;

/** Labels are trusted only without pods, as on a StatefulSet's claims: a hand-made copy of a workload has them too. */
const findReleaseByLabel = async (search: Search, object: Mapping): Promise<ReleaseQuery | null> => {
	const {namespace} = getLiveObjectName(object);
	const name = getLabels(object)['app.kubernetes.io/instance'] ?? getLabels(object)['release'];
	if (name === undefined || hasPods(object)) {
		return null;
	}

	const rows = await listNamespaceReleases(search, namespace);
	return rows.some(row => row.name === name) ? {namespace, name} : null;
};

const findReleaseBehind = async (search: Search, object: Mapping): Promise<ReleaseQuery | null> => {
	const backends = await readBackends(search, object);
	const {release = null, namespace = null} =
		backends.map(item => readHelmOwnership(item)).find(item => item.release !== null) ?? {};
	return release === null ? null : {namespace, name: release};
};

/** Controllers copy annotations downwards, so the highest ones count. */
const traceOwners = async (search: Search, start: Mapping): Promise<TriageTarget> => {
	const {path, objects} = await readOwners(search, start);
	const ownership = objects.map(object => readHelmOwnership(object)).findLast(({release}) => release !== null);
	if (ownership !== undefined) {
		return {
			path,
			objects,
			release: {namespace: ownership.namespace ?? path[0]!.namespace, name: ownership.release!},
		};
	}

	const stored = await findInRecords(search, path.at(-1)!);
	// A resource that has no owner was not created by a workload, however similar their names are.
	const match = stored.find(candidate => candidate.path.length === 1 || objects.length < path.length);
	return {
		path,
		objects,
		release:
			match?.release ?? (await findReleaseByLabel(search, start)) ?? (await findReleaseBehind(search, start)),
	};
};

const traceEach = async (search: Search, objects: readonly Mapping[]): Promise<readonly TriageTarget[]> =>
	Promise.all(objects.map(async object => traceOwners(search, object)));

const findResource = async (search: Search, target: ObjectName): Promise<readonly TriageTarget[]> => {
	const live = await findObjects(search, target);
	if (live.length > 0 || (target.kind === 'Pod' && !looksLikePodName(target.name))) {
		return traceEach(search, live);
	}

	const workloads = await listKinds(search, listOwnerKinds(target.kind), target.namespace);
	const owners = await traceEach(
		search,
		workloads.filter(workload => isNamedAfter(target, getLiveObjectName(workload))),
	);
	return owners.length === 0
		? findInRecords(search, target)
		: owners.map(owner => ({
				...owner,
				path: [{...target, namespace: owner.path[0]!.namespace}, ...owner.path],
				isInferred: true,
			}));
};

const findService = async (search: Search, namespace: string | null, name: string): Promise<readonly TriageTarget[]> =>
	findResource(search, {apiVersion: 'v1', kind: 'Service', namespace, name});

/** Resolves the DNS name of a Service, or the IP address of a pod or Service. */
const findAddress = async (
	search: Search,
	host: string,
	namespace: string | null,
): Promise<readonly TriageTarget[]> => {
	if (!/^[\d.]+$/u.test(host)) {
		const service = listAddresses(`http://${host}`, namespace)[0]?.service;
		return service ? findService(search, service.namespace, service.name) : [];
	}

	const [pods, services] = await Promise.all([
		listObjects(search, {apiVersion: 'v1', kind: 'Pod', namespace}, `status.podIP=${host}`),
		listKinds(search, ['Service'], namespace),
	]);
	// A finished pod keeps an address that another one may have now.
	return traceEach(search, [
		...pods.filter(pod => isPodActive(pod)),
		...services.filter(item => textAt(item, 'spec.clusterIP') === host),
	]);
};

/** A route and its backend can belong to different releases, and either may be at fault. */
const findHost = async (search: Search, url: URL, namespace: string | null): Promise<readonly TriageTarget[]> => {
	const kinds = search.kinds.filter(type => isRouteKind(type));
	const objects = await listKinds({...search, kinds}, [...new Set(kinds.map(({kind}) => kind))], namespace);
	const gateways = await Promise.all(
		objects
			.filter(object => getStringList(getSpec(object), 'hostnames').length === 0)
			.flatMap(object => listEdges(object, 'gateway'))
			.map(async ({to}) => findObjects(search, to)),
	);
	const routes = findRoutes([...objects, ...gateways.flat()], url);
	if (routes.length === 0) {
		return findAddress(search, url.hostname, namespace);
	}

	const found = await Promise.all(
		routes.map(async ({object, service}) => {
			const route = await traceOwners(search, object);
			const backends = service === null ? [] : await findService(search, service.namespace, service.name);
			const managed = [route, ...backends].filter(({release}) => release !== null);
			return managed.length > 0 ? managed : [route];
		}),
	);
	return found.flat();
};

/** Returns the resources that the text can name in a namespace, or in any namespace if that is null. */
const parseResources = ({kinds}: Search, text: string, namespace: string | null): readonly ObjectName[] => {
	if (!/^[\w\-.:/]+$/u.test(text)) {
		return [];
	}

	const resolve = (address: string): readonly ObjectName[] =>
		isResourceAddress(address) ? resolveResourceArgument(address, kinds, namespace) : [];
	const [first, second, third] = text.split('/');
	// Alerts also write NAMESPACE/KIND/NAME and NAMESPACE/POD, or only the name of a workload.
	const otherForms =
		third === undefined ? bareNameKinds.map(kind => `${kind}/${text}`) : [`${second}/${first}/${third}`];
	return resolve(text).length > 0 ? resolve(text) : otherForms.flatMap(form => resolve(form));
};

const findInScope = async (
	search: Search,
	text: string,
	namespace: string | null,
): Promise<readonly TriageTarget[]> => {
	const url = parseHost(text);
	const found = await Promise.all([
		...parseResources(search, text, namespace).map(async target => findResource(search, target)),
		url === null ? Promise.resolve([]) : findHost(search, url, namespace),
	]);
	// A Service often has the name of its workload, which then says more.
	return found.flat().length === 0 && /^[\da-z-]+$/u.test(text) && namespace !== null
		? findService(search, namespace, text)
		: found.flat();
};

export const formatName = ({namespace, name}: ReleaseQuery): string =>
	namespace === null ? name : `${namespace}/${name}`;

const formatAddress = (resource: ObjectName): string => `${resource.kind}/${formatName(resource)}`;

/** The argument that selects only this target. */
const formatChoice = ({release, path}: TriageTarget): string =>
	release === null ? formatAddress(path.at(-1)!) : formatName(release);

const classifyArgument = (text: string, kinds: readonly ResolvableKind[]): 'resource' | 'host' | 'pod' | 'name' => {
	if (isResourceAddress(text) && resolveResourceArgument(text, kinds, null).length > 0) {
		return 'resource';
	}

	if (parseHost(text) !== null) {
		return 'host';
	}

	return looksLikePodName(text) && !text.includes('/') ? 'pod' : 'name';
};

/** A resource that exists rules out those that only a name suggests. */
const listChoices = (found: readonly TriageTarget[]): readonly TriageTarget[] => {
	const live = found.filter(({isInferred}) => isInferred !== true);
	return Array.from(Map.groupBy(live.length > 0 ? live : found, formatChoice).values(), ([choice]) => choice!);
};

const failNotFound = (subject: string, scope: string, isComplete: boolean): Result<never> =>
	fail(
		'not-found',
		`Found no ${subject} in ${scope}.`,
		isComplete
			? 'Check the name and the context. For a deleted resource, give its namespace with -n.'
			: 'Other namespaces could not be searched. Specify the namespace with -n.',
	);

const failAmbiguous = (text: string, choices: readonly TriageTarget[]): Result<never> =>
	fail(
		'usage',
		`${text} has ${choices.length} possible owners. Specify one of them:`,
		[
			...choices
				.map(
					choice =>
						`${formatChoice(choice)} (${choice.release === null ? 'not managed by Helm' : formatAddress(choice.path[0]!)})`,
				)
				.toSorted()
				.slice(0, maxListedChoices),
			...(choices.length > maxListedChoices ? ['… Use -n to search one namespace.'] : []),
		].join('\n'),
	);

/**
 * Resolves an argument that names no release. Without a namespace, the current one is searched before all others.
 * Returns null if nothing matches and the text reads like a release name.
 * Errors: `usage` with the choices if there are several, `not-found`, and read errors.
 */
export const resolveTarget = async (
	session: Session,
	text: string,
	{namespace, allNamespaces}: Pick<SessionOptions, 'namespace' | 'allNamespaces'>,
	signal: AbortSignal,
): Promise<Result<TriageTarget | null>> => {
	const search = await createSearch(session, signal);
	const form = classifyArgument(text, search.kinds);

	const current = namespace ?? session.location.namespace;
	const nearby = await findInScope(search, text, current);
	// Several namespaces can serve one host.
	const isSettled = form !== 'host' && !allNamespaces && nearby.some(({isInferred}) => isInferred !== true);
	const isWide = session.location.allNamespaces && form !== 'name' && !isSettled;
	const wideSearch: Search = {...search, errors: []};
	const found = [...nearby, ...(isWide ? await findInScope(wideSearch, text, null) : [])];
	const choices = listChoices(found);
	if (choices.length > 1) {
		return failAmbiguous(text, choices);
	}

	const [target] = choices;
	const [error] = [...search.errors, ...(nearby.length === 0 ? wideSearch.errors : [])];
	if (target !== undefined) {
		return ok(target.release === null && error !== undefined ? {...target, readError: error.message} : target);
	}

	if (form === 'name' || form === 'pod') {
		return ok(null);
	}

	const subject =
		form === 'host' ? `release, Ingress, route or VirtualService for ${text}` : `release or resource ${text}`;
	return search.errors.length > 0
		? fail(error!.code, `Cannot look for a ${subject}: ${error!.message}`, error!.hint)
		: failNotFound(
				subject,
				isWide && error === undefined ? 'any namespace' : `namespace ${current}`,
				error === undefined,
			);
};

/** Finds the live resources of a release by their ownership metadata, for a user who cannot read its records. */
export async function resolveReleaseResources(
	session: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): Promise<TriageTarget | null> {
	const {cluster, location} = session;
	const release = {namespace: query.namespace ?? location.namespace, name: query.name};
	const scope = cluster && {cluster, discovery: null, release: release.name, namespace: release.namespace};
	const {marked = []} = scope === null ? {} : await readDriftRelatedResources(scope, [], signal);
	const members = marked.filter(object => isMapping(object));
	const workload = members.find(object => hasPods(object));
	return workload === undefined ? null : {path: [getLiveObjectName(workload)], objects: [workload], members, release};
}

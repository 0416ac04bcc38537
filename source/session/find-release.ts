import {listHelmReleases} from '../gitops/collect.ts';
import {findHelmReleaseByName, formatHelmRelease} from '../gitops/helm-release.ts';
import {createReader, type OptionalKindReader} from '../gitops/reader.ts';
import type {StorageDriver, StoredObject} from '../kubernetes/object-metadata.ts';
import type {ReleaseAddress} from '../release/address.ts';
import {
	belongsToRelease,
	getLabelStatus,
	getRecordReleaseName,
	getRevisionFromMetadata,
	sortByRevision,
} from '../release/history/identity.ts';
import type {ReleaseReference, StandIn} from '../release/history/types.ts';
import type {ReleaseRecordListing} from '../release/storage/types.ts';
import {joinWithAnd} from '../shared/format.ts';
import {drainSteps, forwardProgress, type TaskUpdate} from '../shared/progress.ts';
import {fail, ok, toKnown, type MaybeKnown, type Result} from '../shared/result.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import type {Session} from './types.ts';

/** A release of the same name in another namespace or storage driver. */
export type SameNameRelease = {
	readonly namespace: string | null;
	readonly driver: StorageDriver;
	readonly revision: number | null;
	readonly status: string | null;
};

/** A release as the user specified it. A null namespace means the current namespace. */
export type ReleaseQuery = {readonly namespace: string | null; readonly name: string; readonly standIn?: StandIn};

/** Metadata of a release's records, from a single namespace and storage driver. */
export type FoundRelease = {
	/** Null if namespaces were stripped from a dump. Only the decoded payload has the namespace then. */
	readonly namespace: string | null;
	/** Set if the query was resolved through a Flux HelmRelease, whose name can differ from the release's. */
	readonly name?: string;
	readonly objects: readonly StoredObject[];
	readonly listing: ReleaseRecordListing;
};

type ReleaseLookupSession = Pick<Session, 'store' | 'location' | 'backend' | 'driver' | 'cluster' | 'redactor'>;

async function* listRecordsByReleaseName(
	{store}: ReleaseLookupSession,
	namespace: string | null,
	name: string,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<ReleaseRecordListing>, void> {
	const listed = yield* forwardProgress(store.list({namespace, name}, signal));
	return listed.ok
		? ok({...listed.value, objects: listed.value.objects.filter(object => belongsToRelease(object, name))})
		: listed;
}

/**
 * A dump can contain both Secrets and ConfigMaps. Unless a driver is specified, prefers Secrets, which are Helm's
 * default.
 */
const filterToSingleDriver = (
	objects: readonly StoredObject[],
	requested: ReleaseLookupSession['driver'],
): readonly StoredObject[] => {
	const driver = requested ?? (objects.some(object => object.driver === 'secret') ? 'secret' : objects[0]?.driver);
	return objects.filter(object => object.driver === driver);
};

const maxSuggestedNamespaces = 5;

export const suggestNamespaces = (name: string, namespaces: readonly string[]): string => {
	const listed = joinWithAnd(namespaces, maxSuggestedNamespaces);
	const subject = namespaces.length === 1 ? `Namespace ${listed} has` : `Namespaces ${listed} have`;
	return `${subject} a release with this name, which may be unrelated. If you meant it, use ${namespaces[0]}/${name}.`;
};

const formatReleaseNotFoundHint = (backend: ReleaseLookupSession['backend'], namespace: string): string =>
	backend === 'folder'
		? 'Run helm-triage list to see the releases in this input. ' +
			'kubectl get all omits the Secrets and ConfigMaps that store releases; export them with: ' +
			`kubectl get secrets -l owner=helm -n ${namespace} -o yaml.`
		: 'Run helm-triage list to see all releases. If the release uses another storage driver, set --driver.';

const failReleaseNotFound = (
	{name, namespace}: ReleaseAddress,
	backend: Session['backend'],
	clusterListing: Result<ReleaseRecordListing>,
	namespaces: readonly string[],
): ReturnType<typeof fail> => {
	if (namespaces.length > 0) {
		return fail(
			'not-found',
			`Release ${name} not found in namespace ${namespace}.`,
			suggestNamespaces(name, namespaces),
		);
	}

	if (clusterListing.ok && clusterListing.value.narrowedTo === null && clusterListing.value.readErrors.length === 0) {
		return fail(
			'not-found',
			`Release ${name} not found in namespace ${namespace} or any other namespace.`,
			formatReleaseNotFoundHint(backend, namespace),
		);
	}

	const [readError] = clusterListing.ok ? clusterListing.value.readErrors : [clusterListing.problem];
	return fail(
		'not-found',
		`Release ${name} not found in namespace ${namespace}.`,
		backend === 'folder' && readError !== undefined
			? `The release may be in a file that could not be read. ${readError.message}`
			: 'Some namespaces could not be searched. Specify the namespace with -n or as NAMESPACE/NAME.',
	);
};

/** Finds the records from the name or namespace of a HelmRelease, or from its target namespace. */
async function findThroughFlux(
	session: ReleaseLookupSession,
	reader: Promise<OptionalKindReader>,
	query: ReleaseQuery,
	signal: AbortSignal,
): Promise<Result<FoundRelease> | null> {
	const all = await listHelmReleases(await reader, query.namespace);
	const helmRelease = findHelmReleaseByName(all, query);
	if (helmRelease === null) {
		return null;
	}

	const {storageNamespace: namespace, releaseName: name, isRemote} = helmRelease;
	const notFound = fail(
		'not-found',
		`${formatHelmRelease(helmRelease)} has no release records in this cluster.`,
		`Run \`helm-triage triage ${query.namespace}/${query.name}\` to see why.`,
	);
	const listed = isRemote ? notFound : await drainSteps(listRecordsByReleaseName(session, namespace, name, signal));
	if (!listed.ok) {
		return listed;
	}

	const {objects, readErrors} = listed.value;
	return objects.length === 0
		? {ok: false, problem: readErrors[0] ?? notFound.problem}
		: ok({namespace, name, objects: filterToSingleDriver(objects, session.driver), listing: listed.value});
}

/**
 * Finds a release's records by metadata, defaulting to the kube context's namespace.
 * In a dump, a query without a namespace also matches a release that exists in exactly one namespace, and a query with
 * a namespace also matches records that have none.
 * Errors: list errors, or `not-found` with the namespaces that do have the release.
 */
export async function* findRelease(
	session: ReleaseLookupSession,
	{namespace, name}: ReleaseQuery,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, Result<FoundRelease>, void> {
	const requested = namespace ?? session.location.namespace;
	const namespaceListing = yield* listRecordsByReleaseName(session, requested, name, signal);
	if (!namespaceListing.ok) {
		return namespaceListing;
	}

	if (namespaceListing.value.objects.length > 0) {
		return ok({
			namespace: requested,
			objects: filterToSingleDriver(namespaceListing.value.objects, session.driver),
			listing: namespaceListing.value,
		});
	}

	const [readError] = namespaceListing.value.readErrors;
	if (readError !== undefined && session.backend !== 'folder') {
		return {ok: false, problem: readError};
	}

	const reader = createReader(session, signal);
	const fluxLookup = findThroughFlux(session, reader, {namespace: requested, name}, signal);
	const clusterListing = yield* listRecordsByReleaseName(session, null, name, signal);
	const managed = await fluxLookup;
	if (managed !== null) {
		return managed;
	}

	if (signal.aborted) {
		return fail('interrupted', `Interrupted while searching for release ${name}.`);
	}

	const objects = clusterListing.ok ? clusterListing.value.objects : [];
	const namespaces = new Set(objects.map(object => object.namespace)).values().toArray();
	const withoutNamespace = objects.filter(object => object.namespace === null);
	const matches = namespace === null ? (namespaces.length === 1 ? objects : []) : withoutNamespace;
	if (clusterListing.ok && session.backend === 'folder' && matches.length > 0) {
		return ok({
			namespace: matches[0]!.namespace,
			objects: filterToSingleDriver(matches, session.driver),
			listing: clusterListing.value,
		});
	}

	const notFound = failReleaseNotFound(
		{name, namespace: requested},
		session.backend,
		clusterListing,
		namespaces
			.filter(candidate => candidate !== null && candidate !== requested)
			.map(String)
			.toSorted(),
	);
	if (namespaces.length > 0) {
		return notFound;
	}

	const allReleases = yield* forwardProgress(session.store.list({namespace, name: null}, signal));
	const similar = allReleases.ok ? findSimilarReleases(name, requested, allReleases.value.objects) : [];
	const {notChecked} = await reader;
	const hints = [
		...(similar.length === 0 ? [] : [`Did you mean ${similar.join(' or ')}?`]),
		notFound.problem.hint,
		...notChecked.map(({what}) => `Not checked: ${what}.`),
	];
	return fail('not-found', notFound.problem.message, hints.join(' '));
}

const maxSuggestedReleases = 3;

/** Releases whose names resemble or contain `typed`, those in the current namespace first. */
const findSimilarReleases = (
	typed: string,
	currentNamespace: string,
	objects: readonly StoredObject[],
): readonly string[] => {
	const lowercase = typed.toLowerCase();
	const matches = objects
		.map(object => ({namespace: object.namespace, name: getRecordReleaseName(object) ?? ''}))
		.filter(
			({name}) =>
				name !== '' && (name.split('-').includes(lowercase) || suggestClosestMatch(lowercase, [name]) !== null),
		)
		.toSorted((a, b) => Math.abs(a.name.length - typed.length) - Math.abs(b.name.length - typed.length))
		.toSorted((a, b) => Number(b.namespace === currentNamespace) - Number(a.namespace === currentNamespace));
	const addresses = matches.map(({namespace, name}) => (namespace === null ? name : `${namespace}/${name}`));
	return [...new Set(addresses)].slice(0, maxSuggestedReleases);
};

const listLatestByNamespaceAndDriver = (objects: readonly StoredObject[]): readonly SameNameRelease[] =>
	Object.values(Object.groupBy(objects, ({namespace, driver}) => `${driver} ${namespace ?? ''}`)).map(group => {
		const [newest] = sortByRevision(group!);
		const {namespace, driver} = newest!;
		return {namespace, driver, revision: getRevisionFromMetadata(newest!), status: getLabelStatus(newest!)};
	});

/**
 * Finds releases with the same name in other namespaces or storage drivers. The result is unknown if none is found and
 * the search was incomplete.
 * `helm upgrade` also reports "has no deployed releases" when the namespace is wrong (verified on Helm 3.22.0 and
 * 4.3.1). Installing in that case would create a duplicate release.
 */
export async function* findSameNameReleases(
	{store}: Pick<Session, 'store'>,
	release: ReleaseReference,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, MaybeKnown<readonly SameNameRelease[]>, void> {
	const verb = 'list secrets in all namespaces';
	const listed = yield* forwardProgress(store.list({namespace: null, name: release.name}, signal));
	if (!listed.ok) {
		return {known: false, why: listed.problem.code === 'forbidden' ? 'forbidden' : 'failed', verb};
	}

	const {objects, narrowedTo, readErrors} = listed.value;
	const found = listLatestByNamespaceAndDriver(
		objects.filter(
			object =>
				belongsToRelease(object, release.name) &&
				!(object.namespace === release.namespace && object.driver === release.driver),
		),
	);
	return found.length === 0 && (narrowedTo !== null || readErrors.length > 0)
		? {known: false, why: 'forbidden', verb}
		: toKnown(found);
}

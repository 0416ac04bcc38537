/** Lists and watches Flux HelmReleases without discovery, so that the requests can run beside the list of records. */
import {helmReleaseKind, isInNamespace, parseHelmRelease, type HelmRelease} from '../gitops/helm-release.ts';
import {buildListQuery} from '../kubernetes/selectors.ts';
import type {CollectionSnapshot} from '../kubernetes/watch.ts';
import {isMapping, type ApiObject, type Mapping} from '../shared/json.ts';
import {ok, type AppError, type Result} from '../shared/result.ts';
import {createChangeFeed, runReflector, type WatchPosition} from './reflector.ts';
import type {Session} from './types.ts';

export type FluxListing = {
	/** Those that are in the requested namespace, or keep their records or resources there. */
	readonly helmReleases: readonly HelmRelease[];
	/** `not-found` if Flux is not installed. */
	readonly problem: AppError | null;
	readonly isClusterWide: boolean;
	readonly position: WatchPosition | null;
};

/** An error message can quote the HelmRelease's values. */
function parseAndLearn({redactor}: Session, object: ApiObject): HelmRelease {
	const helmRelease = parseHelmRelease(object);
	if (helmRelease.failure !== null) {
		redactor.learnJson(object as Mapping);
	}

	return helmRelease;
}

async function listCollection(
	session: Session,
	query: WatchPosition['query'],
	signal: AbortSignal,
): Promise<Result<CollectionSnapshot<HelmRelease>>> {
	const {watcher, cluster} = session;
	const parse = (object: ApiObject): HelmRelease => parseAndLearn(session, object);
	if (watcher !== undefined) {
		return watcher.list(query, parse, signal);
	}

	const {apiVersion, kind} = helmReleaseKind;
	const request = buildListQuery(apiVersion, kind, query.namespace);
	const listed = (await cluster?.list(request, signal)) ?? ok([]);
	return listed.ok
		? ok({items: listed.value.flatMap(item => (isMapping(item) ? parse(item) : [])), resourceVersion: null})
		: listed;
}

/** Lists the whole cluster and, in case that is denied, the namespace at the same time. */
export async function listFlux(session: Session, namespace: string | null, signal: AbortSignal): Promise<FluxListing> {
	const listings = await Promise.all(
		[...new Set([null, namespace])].map(async (scope): Promise<FluxListing> => {
			const query = {served: helmReleaseKind, namespace: scope, labelSelector: '', isOptional: true};
			const listed = await listCollection(session, query, signal);
			const {items = [], resourceVersion = null} = listed.ok ? listed.value : {};
			return {
				helmReleases: items.filter(item => isInNamespace(item, namespace)),
				problem: listed.ok ? null : listed.problem,
				isClusterWide: scope === null,
				position: resourceVersion === null ? null : {query, resourceVersion},
			};
		}),
	);
	return listings.find(({problem}) => problem === null) ?? listings.at(-1)!;
}

/** Ends after the first listing if nothing can change: for files, and without Flux. */
export async function* watchFlux(
	session: Session,
	namespace: string | null,
	signal: AbortSignal,
): AsyncGenerator<FluxListing, void, void> {
	let listing = await listFlux(session, namespace, signal);
	yield listing;
	if (session.backend === 'folder' || listing.problem?.code === 'not-found') {
		return;
	}

	const feed = createChangeFeed(session, signal);
	const getPosition = ({problem, position}: FluxListing): Result<WatchPosition | null> =>
		problem === null ? ok(position) : {ok: false, problem};
	const update = (changes: Partial<FluxListing>): void => {
		listing = {...listing, ...changes};
		feed.notify();
	};

	const reflector = runReflector(
		session,
		{
			listed: getPosition(listing),
			async list() {
				const listed = await listFlux(session, namespace, signal);
				update(listed.problem === null ? listed : {problem: listed.problem});
				return getPosition(listed);
			},
			onEvent(object, isDeleted) {
				const item = parseAndLearn(session, object);
				const others = listing.helmReleases.filter(
					other => other.name !== item.name || other.namespace !== item.namespace,
				);
				update({helmReleases: isDeleted || !isInNamespace(item, namespace) ? others : [...others, item]});
			},
			onStatus(status) {
				update({problem: status.kind === 'offline' ? status.problem : null});
			},
		},
		signal,
	);
	feed.supervise(reflector);
	for await (const _ of feed.batches()) {
		yield listing;
	}
}

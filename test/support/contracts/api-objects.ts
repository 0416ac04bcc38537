/** Resource storage for the fake API server. */
import {randomUUID} from 'node:crypto';
import {applyJsonPatch, type JsonPatch} from '../../../source/shared/json-patch.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {failure, json} from './api-replies.ts';
import {matchesFields, matchesLabels} from './api-selector.ts';
import type {ApiKind, ApiObject, ApiReply, ApiRequest} from './api-types.ts';

/** A null namespace means all namespaces, or a cluster-scoped kind. */
type ApiCollection = {readonly resource: ApiKind; readonly apiVersion: string; readonly namespace: string | null};

export type ApiObjects = {
	/** Creates or replaces a resource and returns it. Assigns a resourceVersion unless it has one. */
	readonly put: (object: ApiObject) => ApiObject;
	readonly remove: (kind: string, namespace: string, name: string) => void;
	/** Expires all continue tokens issued so far. */
	readonly expireTokens: () => void;
	readonly list: (collection: ApiCollection, request: ApiRequest) => ApiReply;
	readonly one: (collection: ApiCollection, name: string, request: ApiRequest) => ApiReply;
	/**
	 * Handles a create, update, JSON patch or delete. Returns 409 for a uid or resourceVersion mismatch and 422 for a
	 * failed patch test. Deleting a resource with finalizers only sets its deletionTimestamp.
	 */
	readonly write: (
		verb: 'create' | 'update' | 'delete' | 'patch',
		collection: ApiCollection,
		name: string | null,
		request: ApiRequest,
	) => ApiReply;
};

const address = ({kind, metadata}: ApiObject): string => `${kind}/${metadata.namespace ?? ''}/${metadata.name}`;

/** Sorts by namespace and name, like etcd keys. */
const sortByKey = (objects: Iterable<ApiObject>): ApiObject[] =>
	[...objects].toSorted((one, other) => (address(one) < address(other) ? -1 : 1));

const metadataOnly = (object: ApiObject): object => ({
	kind: 'PartialObjectMetadata',
	apiVersion: 'meta.k8s.io/v1',
	metadata: object.metadata,
});

/** List items omit kind and apiVersion, unlike PartialObjectMetadata items. */
const toListItem = ({kind: _kind, apiVersion: _apiVersion, ...object}: ApiObject): object => object;

const isPartial = ({headers}: ApiRequest): boolean => String(headers.accept).includes('as=PartialObjectMetadata');

const getGroup = (apiVersion: string): string => (apiVersion.includes('/') ? apiVersion.split('/')[0]! : '');

const withoutVersion = ({
	metadata: {resourceVersion: _, ...metadata},
}: ApiObject): Omit<ApiObject['metadata'], 'resourceVersion'> => metadata;

type Preconditions = {readonly uid?: string; readonly resourceVersion?: string};

const notFound = ({plural}: ApiKind, name: string): ApiReply =>
	failure(404, 'NotFound', `${plural} "${name}" not found`, {name, kind: plural});

/** `now` supplies timestamps. Every write increments the resourceVersion. */
export const createApiObjects = (now: () => number): ApiObjects => {
	const objects = new Map<string, ApiObject>();
	const snapshots = new Map<string, {readonly version: number; readonly rest: readonly ApiObject[]}>();
	let version = 1000;

	const put = (object: ApiObject): ApiObject => {
		const given = object.metadata.resourceVersion;
		version = Math.max(version + 1, Number(given ?? 0));
		const key = address(object);
		const stored: ApiObject = {
			apiVersion: 'v1',
			...object,
			metadata: {
				uid: objects.get(key)?.metadata.uid ?? randomUUID(),
				creationTimestamp:
					objects.get(key)?.metadata.creationTimestamp ?? new Date(now()).toISOString().replace(/\.\d+/v, ''),
				...object.metadata,
				resourceVersion: given ?? String(version),
			},
		};
		objects.set(key, stored);
		return stored;
	};

	/** Applies a JSON patch. A terminating resource is deleted once its last finalizer is removed. */
	const applyPatch = (
		existing: ApiObject,
		patch: unknown,
		save: (next: Partial<ApiObject>) => ApiObject,
	): ApiReply => {
		const patched = applyJsonPatch(existing as unknown as JsonValue, patch as JsonPatch);
		if (!patched.ok) {
			return failure(422, 'Invalid', 'the server rejected our request due to an error in our request');
		}

		const object = save(patched.value as unknown as ApiObject);
		if (object.metadata.deletionTimestamp !== undefined && (object.metadata.finalizers ?? []).length === 0) {
			objects.delete(address(object));
		}

		return json(object);
	};

	return {
		put,
		remove(kind, namespace, name) {
			version += 1;
			objects.delete(`${kind}/${namespace}/${name}`);
		},
		expireTokens() {
			snapshots.clear();
		},
		list({resource: {kind}, apiVersion, namespace}, request) {
			const {query} = request;
			const token = query.get('continue') ?? '';
			const snapshot = token === '' ? null : snapshots.get(token);
			if (snapshot === undefined) {
				return failure(
					410,
					'Expired',
					'The provided continue parameter is too old to display a consistent list result.',
				);
			}

			const all =
				snapshot?.rest ??
				sortByKey(objects.values()).filter(
					object =>
						object.kind === kind &&
						getGroup(object.apiVersion!) === getGroup(apiVersion) &&
						(namespace === null || object.metadata.namespace === namespace) &&
						matchesLabels(query.get('labelSelector') ?? '', object.metadata.labels ?? {}) &&
						matchesFields(query.get('fieldSelector') ?? '', object),
				);
			const state = snapshot?.version ?? version;
			const limit = Number(query.get('limit') ?? 0);
			const page = limit === 0 ? all : all.slice(0, limit);
			const next = page.length < all.length ? randomUUID() : '';
			if (next !== '') {
				snapshots.set(next, {version: state, rest: all.slice(limit)});
			}

			const isMetadata = isPartial(request);
			return json({
				kind: isMetadata ? 'PartialObjectMetadataList' : `${kind}List`,
				apiVersion: isMetadata ? 'meta.k8s.io/v1' : apiVersion,
				metadata: {resourceVersion: String(state), ...(next !== '' && {continue: next})},
				items: page.map(object => (isMetadata ? metadataOnly(object) : toListItem(object))),
			});
		},
		one({resource, apiVersion, namespace}, name, request) {
			const object = objects.get(`${resource.kind}/${namespace ?? ''}/${name}`);
			return object === undefined || getGroup(object.apiVersion!) !== getGroup(apiVersion)
				? notFound(resource, name)
				: json(isPartial(request) ? metadataOnly(object) : {...object, apiVersion});
		},
		write(verb, {resource, apiVersion, namespace}, name, request) {
			const body = JSON.parse(request.body) as unknown;
			const sent = (Array.isArray(body) ? {} : body) as Partial<ApiObject> & {
				readonly preconditions?: Preconditions;
				readonly dryRun?: readonly string[];
			};
			// The real server ignores the query of a deletion that has a body.
			const isDryRun = verb === 'delete' ? sent.dryRun !== undefined : request.query.has('dryRun');
			const store = isDryRun ? (object: ApiObject) => object : put;
			const target = name ?? sent.metadata?.name ?? '';
			const key = `${resource.kind}/${namespace ?? ''}/${target}`;
			const existing = objects.get(key);
			const saveObject = (next: Partial<ApiObject> = sent): ApiObject => {
				const {resourceVersion: _, ...metadata} = next.metadata!;
				const entry = {
					manager: request.query.get('fieldManager') ?? 'unknown',
					operation: 'Update',
					apiVersion,
					time: new Date(now()).toISOString().replace(/\.\d+/v, ''),
				};
				return store({
					...next,
					apiVersion,
					kind: resource.kind,
					metadata: {
						...metadata,
						name: target,
						...(namespace !== null && {namespace}),
						managedFields: [
							...(metadata.managedFields ?? []).filter(
								other => (other as Partial<typeof entry>).manager !== entry.manager,
							),
							entry,
						],
					},
				});
			};

			if (verb === 'create') {
				return existing === undefined
					? {...json(saveObject()), status: 201}
					: failure(409, 'AlreadyExists', `${resource.plural} "${target}" already exists`, {
							name: target,
							kind: resource.plural,
						});
			}

			if (existing === undefined) {
				return notFound(resource, target);
			}

			if (verb === 'patch') {
				return applyPatch(existing, body, saveObject);
			}

			const guard: Preconditions = (verb === 'delete' ? sent.preconditions : sent.metadata) ?? {};
			if (
				(guard.uid ?? existing.metadata.uid) !== existing.metadata.uid ||
				(guard.resourceVersion ?? existing.metadata.resourceVersion) !== existing.metadata.resourceVersion
			) {
				return failure(
					409,
					'Conflict',
					`Operation cannot be fulfilled on ${resource.plural} "${target}": the object has been modified; please apply your changes to the latest version and try again`,
					{name: target, kind: resource.plural},
				);
			}

			if (verb === 'delete' && (existing.metadata.finalizers ?? []).length > 0) {
				return json(
					store({
						...existing,
						metadata: {
							...withoutVersion(existing),
							deletionTimestamp: new Date(now()).toISOString().replace(/\.\d+/v, ''),
						},
					}),
				);
			}

			if (verb === 'delete') {
				if (!isDryRun) {
					version += 1;
					objects.delete(key);
				}

				return json({kind: 'Status', apiVersion: 'v1', status: 'Success'});
			}

			return json(saveObject());
		},
	};
};

import {selectLogLines} from '../../kubernetes/log-lines.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {getApiGroup, getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import {parseFieldSelector, parseLabelSelector} from '../../kubernetes/selectors.ts';
import type {Cluster, ListQuery, PermissionQuery, ResourceLookup} from '../../kubernetes/types.ts';
import {isRecordInScope} from '../../release/history/identity.ts';
import {parseReleaseJson} from '../../release/record/decode-payload.ts';
import type {RedactedRecord} from '../../release/record/decode-record.ts';
import type {ReleaseStore} from '../../release/storage/types.ts';
import {formatReleaseName} from '../../scan/shared-reads.ts';
import type {Session} from '../../session/types.ts';
import {isMapping, type JsonValue} from '../../shared/json.ts';
import {createProgressStep} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {formatUtcTime} from '../../shared/time.ts';
import type {Snapshot} from './archive.ts';
import {placeholderPattern} from './redact.ts';

const useClusterHint = 'Run the command against the cluster, without --from.';

const failNotSaved = (subject: string): ReturnType<typeof fail> =>
	fail('not-found', `The snapshot does not include ${subject}.`, useClusterHint);

const getCollectionKey = ({apiVersion, kind, namespace}: Omit<ObjectName, 'name'>): string =>
	`${getApiGroup(apiVersion)} ${kind} ${namespace}`;

const getPermissionKey = ({verb, group, resource, namespace}: PermissionQuery): string =>
	`${verb} ${group} ${resource} ${namespace}`;

const getRecordKey = ({driver, namespace, name, origin}: StoredObject): string =>
	`${driver} ${namespace} ${name} ${origin}`;

/** Also answers requests that were never sent if a saved list covers them, so that newer checks work on old files. */
function replayCluster(snapshot: Snapshot): Cluster {
	const {objects} = snapshot;
	const lists = Map.groupBy(snapshot.lists, ({query}) => getCollectionKey(query));
	const reads = Map.groupBy(snapshot.reads, ({query}) => `${getCollectionKey(query)} ${query.name}`);
	const permissions = new Map(snapshot.permissions.map(({query, result}) => [getPermissionKey(query), result]));

	const list = (query: ListQuery): Result<readonly JsonValue[]> => {
		const candidates = lists.get(getCollectionKey(query)) ?? [];
		if (query.namespace === null && candidates.length === 0) {
			return listSavedNamespaces(query);
		}

		const selectors = ['labelSelector', 'fieldSelector'] as const;
		const exact = candidates.find(saved =>
			([...selectors, 'limit'] as const).every(key => saved.query[key] === query[key]),
		);
		if (exact !== undefined) {
			return exact.result.ok ? ok(exact.result.value.map(index => objects[index]!)) : exact.result;
		}

		const wider = candidates.find(
			saved =>
				selectors.every(key => [null, query[key]].includes(saved.query[key])) &&
				(!saved.result.ok || saved.result.value.length < (saved.query.limit ?? Infinity)),
		)?.result;
		const [labels, fields] = [parseLabelSelector(query.labelSelector), parseFieldSelector(query.fieldSelector)];
		if (wider === undefined || labels === null || fields === null) {
			return failNotSaved(`this list of ${query.kind} resources`);
		}

		return wider.ok
			? ok(
					wider.value
						.map(index => objects[index]!)
						.filter(object => isMapping(object) && labels(object) && fields(object))
						.slice(0, query.limit ?? undefined),
				)
			: wider;
	};

	/** In a snapshot, "all namespaces" means those in which the kind was saved. */
	const listSavedNamespaces = (query: ListQuery): Result<readonly JsonValue[]> => {
		const results = [...new Set(snapshot.lists.flatMap(saved => saved.query.namespace ?? []))]
			.map(namespace => ({...query, namespace}))
			.filter(scoped => lists.has(getCollectionKey(scoped)))
			.map(scoped => list(scoped));
		const items = results.flatMap(result => (result.ok ? result.value : [])).slice(0, query.limit ?? undefined);
		return results.length === 0
			? failNotSaved(`${query.kind} resources`)
			: (results.find(result => !result.ok) ?? ok(items));
	};

	const read = (target: ObjectName): Result<ResourceLookup> => {
		const versions = reads.get(`${getCollectionKey(target)} ${target.name}`) ?? [];
		const saved = (versions.find(({query}) => query.apiVersion === target.apiVersion) ?? versions[0])?.result;
		if (saved?.ok === false) {
			return saved;
		}

		if (saved !== undefined) {
			return ok(
				typeof saved.value === 'number' ? {found: 'here', value: objects[saved.value]!} : {found: saved.value},
			);
		}

		const value = (lists.get(getCollectionKey(target)) ?? [])
			.flatMap(({result}) => (result.ok ? result.value : []))
			.map(index => objects[index]!)
			.find(object => getLiveObjectName(object).name === target.name);
		const isCovered = list({...target, labelSelector: null, fieldSelector: null, limit: null}).ok;
		return ok(value === undefined ? {found: isCovered ? 'absent' : 'unseen'} : {found: 'here', value});
	};

	return {
		identity: async () => ok(snapshot.identity),
		discover: async () => snapshot.discovery,
		list: async query => list(query),
		read: async targets => targets.map(target => read(target)),
		async log(query) {
			const keys = ['namespace', 'pod', 'container', 'previous', 'fromStart'] as const;
			const saved =
				snapshot.logs.find(log => keys.every(key => (log.query[key] ?? false) === (query[key] ?? false)))
					?.result ?? failNotSaved(`this log of ${query.pod}/${query.container}`);
			return saved.ok && saved.value !== null ? ok(selectLogLines(saved.value, query)) : saved;
		},
		async checkAccess(queries) {
			const answers = queries.map(query => permissions.get(getPermissionKey(query)) ?? ok(null));
			return answers.find(answer => !answer.ok) ?? ok(answers.map(answer => (answer.ok ? answer.value : null)));
		},
		dryRunApply: async () => fail('usage', 'A server-side dry run is not possible on a snapshot.', useClusterHint),
		whoAmI: async () => failNotSaved('a user identity'),
	};
}

function replayStore({listings, records, releases, serverTime, warnings}: Snapshot): ReleaseStore {
	const bodies = new Map(records.map(record => [getRecordKey(record.query), record]));
	const listingsByName = new Map(
		listings.map(({query, result}) => [formatReleaseName({...query, name: query.name ?? ''}), result]),
	);
	// Triage also looks at other releases, but their records are incomplete and are left out of the list.
	const saved = new Map(
		releases
			.map(release => listingsByName.get(formatReleaseName(release)))
			.flatMap(listing => (listing?.ok ? listing.value.objects : []))
			.map(object => [getRecordKey(object), object]),
	);
	return {
		async *list({namespace, name}) {
			yield createProgressStep('reading the snapshot');
			const recorded = name === null ? undefined : listingsByName.get(formatReleaseName({namespace, name}));
			if (recorded !== undefined) {
				return recorded.ok ? ok({...recorded.value, notes: warnings}) : recorded;
			}

			// An empty list would make the live resources of a neighboring release look orphaned.
			if (name !== null && !releases.some(release => release.name === name)) {
				return fail(
					'no-records',
					`The snapshot does not include release ${name}.`,
					'Run `helm-triage list` with the same --from to see what it includes.',
				);
			}

			if (name === null && namespace !== null && !releases.some(release => release.namespace === namespace)) {
				return fail(
					'no-records',
					`The snapshot includes no release in namespace ${namespace}.`,
					'Leave out --namespace to see what it includes.',
				);
			}

			const objects = [...saved.values()].filter(object => isRecordInScope(object, {namespace, name}));
			return ok({
				objects,
				serverTime,
				serverTimeIsFloor: false,
				narrowedTo: null,
				readErrors: [],
				others: 0,
				notes: warnings,
			});
		},
		async read(object): Promise<Result<RedactedRecord>> {
			const record = bodies.get(getRecordKey(object));
			if (record === undefined) {
				return fail('forbidden', `The snapshot has only the labels of ${object.name}.`, useClusterHint);
			}

			const {query, result} = record;
			if (!result.ok) {
				return result;
			}

			const {release: json, fault, ...decoded} = result.value;
			const release = json === null ? null : parseReleaseJson(JSON.stringify(json));
			return ok({object: query, payload: null, raw: '', redacted: {...decoded, release, decodeError: fault}});
		},
	};
}

/** Presents a snapshot as a backend that cannot write. A null `namespace` selects everything in it. */
export function replaySnapshot(
	snapshot: Snapshot,
	{files, redactor}: Pick<Session, 'files' | 'redactor'>,
	namespace: string | null,
): Pick<Session, 'backend' | 'location' | 'driver' | 'store' | 'writer' | 'objects' | 'cluster' | 'helm' | 'files'> {
	const {identity, serverTime, helm} = snapshot;
	// Treating placeholders as secrets shows them as fingerprints, and keeps them out of suggested commands.
	for (const placeholder of new Set(JSON.stringify(snapshot).match(placeholderPattern))) {
		redactor.learn(placeholder);
	}

	return {
		backend: 'folder',
		location: {
			context: identity.context,
			server: identity.server,
			namespace: namespace ?? identity.namespace,
			allNamespaces: namespace === null,
			mark: `snapshot ${formatUtcTime(serverTime)}`,
			snapshotTime: serverTime,
			helmFlags: [],
		},
		driver: snapshot.driver,
		store: replayStore(snapshot),
		writer: null,
		objects: null,
		cluster: replayCluster(snapshot),
		helm: helm && {
			find: async () => helm,
			running: async () => snapshot.helmProcesses,
			async *run() {
				yield* [];
				return fail('read-only', 'Helm cannot run on a snapshot.', useClusterHint);
			},
		},
		files: {...files, readJournal: async () => ok({entries: snapshot.journal, unreadable: 0})},
	};
}

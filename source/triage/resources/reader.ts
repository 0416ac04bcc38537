import {parseWarningEvents} from '../../health/events.ts';
import {maxEventsPerNamespace} from '../../health/related.ts';
import type {EventRecord} from '../../health/types.ts';
import {objectAt} from '../../kubernetes/fields.ts';
import {getApiGroup, getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster, ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import type {AppError} from '../../shared/result.ts';
import {buildListKey} from './graphs.ts';

/** Only the existence and the keys of a referenced Secret matter. */
const withoutValues = (secret: ApiObject): ApiObject => {
	const {apiVersion, kind, namespace, name} = getLiveObjectName(secret);
	const data = Object.fromEntries(Object.keys(objectAt(secret, 'data')).map(key => [key, '']));
	return {apiVersion, kind, metadata: {namespace, name}, data};
};

/** Input that was saved without these kinds is not incomplete: they only add detail to a failure. */
const supplementaryKinds = new Set(['Node', 'PersistentVolume', 'ConfigMap', 'ServiceAccount']);

/** Accumulates what it reads. A failed read leaves no entry, so it is never mistaken for an absent resource. */
export class ResourceReader {
	readonly objects = new Map<string, ObjectName & {readonly live: ApiObject | null}>();
	readonly lists = new Map<string, readonly ApiObject[]>();
	readonly errors = new Map<string, ReadFailure>();
	readonly served: readonly ServedKind[];
	readonly #cluster: Cluster;
	readonly #signal: AbortSignal;

	constructor(cluster: Cluster, served: readonly ServedKind[], signal: AbortSignal) {
		this.served = served;
		this.#cluster = cluster;
		this.#signal = signal;
	}

	/** Returns the name used by RBAC rules and CRDs, such as `ingresses.networking.k8s.io`. */
	getResourceName({apiVersion, kind}: Pick<ObjectName, 'apiVersion' | 'kind'>): string {
		const group = getApiGroup(apiVersion);
		const plural =
			this.served.find(other => other.kind === kind && getApiGroup(other.apiVersion) === group)?.plural ??
			`${kind.toLowerCase()}s`;
		return group === '' ? plural : `${plural}.${group}`;
	}

	async get(targets: readonly ObjectName[]): Promise<readonly ApiObject[]> {
		const results = await this.#cluster.read(targets, this.#signal);
		return results.flatMap((result, index) => {
			const target = targets[index]!;
			if (!result.ok || result.value.found === 'unseen') {
				this.#recordFailure('get', target, result.ok ? null : result.problem);
				return [];
			}

			const live = result.value.found === 'here' && isApiObject(result.value.value) ? result.value.value : null;
			const {apiVersion, kind, namespace, name} = target;
			const kept = live !== null && kind === 'Secret' ? withoutValues(live) : live;
			this.objects.set(formatResourceAddress(target), {apiVersion, kind, namespace, name, live: kept});
			return live === null ? [] : [live];
		});
	}

	/** The failure of an optional list is not reported, because the list could only have added detail. */
	async list(
		apiVersion: string,
		kind: string,
		namespace: string | null = null,
		{isOptional = false} = {},
	): Promise<void> {
		const query = buildListQuery(apiVersion, kind, namespace);
		const result = await this.#cluster.list(query, this.#signal);
		if (result.ok) {
			this.lists.set(
				buildListKey(kind, namespace),
				result.value.filter(item => isApiObject(item)),
			);
		} else if (!isOptional) {
			this.#recordFailure('list', query, result.problem);
		}
	}

	/** The health check sends the same request, and reports if it fails. */
	async listWarnings(namespace: string): Promise<readonly EventRecord[]> {
		const result = await this.#cluster.list(
			buildListQuery('v1', 'Event', namespace, {fieldSelector: 'type=Warning', limit: maxEventsPerNamespace}),
			this.#signal,
		);
		return parseWarningEvents(result.ok ? result.value : []);
	}

	#recordFailure(verb: string, target: Omit<ObjectName, 'name'>, error: AppError | null): void {
		const subject = `related ${target.kind} resources`;
		const isUnsaved = error === null || error.code === 'not-found';
		if (isUnsaved && supplementaryKinds.has(target.kind)) {
			return;
		}

		this.errors.set(
			subject,
			isUnsaved
				? {what: `${subject}: they are not in the input`, verb: null}
				: toReadFailure(subject, `${verb} ${this.getResourceName(target)}`, error),
		);
	}
}

export const listNamespaces = (resources: ReadonlyArray<Pick<ObjectName, 'namespace'>>): readonly string[] => [
	...new Set(resources.flatMap(({namespace}) => namespace ?? [])),
];

import {getApiGroup} from '../../core/manifest/address.ts';
import {isApiObject} from '../../core/object/api-value.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {parseFieldSelector, parseLabelSelector} from '../../core/object/selectors.ts';
import {fail, ok, type AppError} from '../../core/problem/problem.ts';
import {takeLastLinesByBytes} from '../../core/text/end-of.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {ScenarioMetadata, ScenarioResource} from '../../ports/scenario.ts';
import type {LiveObjects} from './live-objects.ts';
import {simulateDryRunApply} from './try-apply.ts';

type MemoryClusterOptions = {
	/** The session's default namespace. */
	readonly namespace: string;
	/** Whether every live resource is included. A recording covers only the kinds it contains or declares as listed. */
	readonly isWhole: boolean;
};

type TypeMeta = {readonly apiVersion: string; readonly kind: string};

const isSameGroupKind = (object: TypeMeta, kind: TypeMeta): boolean => object.kind === kind.kind && getApiGroup(object.apiVersion) === getApiGroup(kind.apiVersion);

/** Creates an in-memory cluster that serves a scenario's identity, API discovery and resources. */
export const createMemoryCluster = (facts: ScenarioMetadata, live: LiveObjects, {namespace, isWhole: isComplete}: MemoryClusterOptions): Cluster => {
	const interrupted = fail('interrupted', 'Reading the cluster was interrupted.');
	const containsKind = (kind: TypeMeta, targetNamespace: string | null): boolean => live.all().some(object => isSameGroupKind(object, kind) && object.namespace === targetNamespace);
	const wasListed = (kind: TypeMeta, targetNamespace: string | null): boolean => targetNamespace !== null && facts.listed.some(listed => isSameGroupKind(listed, kind) && listed.namespaces.includes(targetNamespace));
	/**
	 * Returns an error if the recording has no resources of this kind and does not declare which kinds were listed,
	 * because absence then proves nothing.
	 */
	const checkKindRecorded = (kind: TypeMeta, targetNamespace: string | null): AppError | null => {
		const hasResources = live.all().some(object => isSameGroupKind(object, kind) && (targetNamespace === null || object.namespace === null || object.namespace === targetNamespace));
		return isComplete || hasResources || facts.listed.length > 0
			? null
			: fail(
				'not-found',
				`The recording has no ${kind.kind} resources${targetNamespace === null ? '' : ` in namespace ${targetNamespace}`} and does not list which kinds were captured, so it is unknown whether any existed.`,
				'Record the cluster again.',
			).problem;
	};

	const sortByNamespacedName = (objects: readonly ScenarioResource[]): ScenarioResource[] => objects.toSorted((left, right) => {
		const [a, b] = [left, right].map(({namespace: targetNamespace, name}) => `${targetNamespace ?? ''}/${name}`);
		return a! < b! ? -1 : 1;
	});
	return {
		identity: async signal => signal.aborted
			? interrupted
			: ok({
				context: facts.context,
				server: facts.server,
				namespace,
				uid: facts.clusterUid,
			}),
		discover: async signal => signal.aborted ? interrupted : ok({kinds: facts.kinds, unavailableGroups: []}),
		async getMetadata(target, signal) {
			if (signal.aborted) {
				return interrupted;
			}

			const value = live.get(target);
			const notRecordedError = value === null ? checkKindRecorded(target, live.locate(target).namespace) : null;
			return notRecordedError === null ? ok(parseLiveObjectMetadata(value)) : {ok: false, problem: notRecordedError};
		},
		read: async (targets, signal) => targets.map(target => {
			if (signal.aborted) {
				return interrupted;
			}

			const value = live.get(target);
			const {namespace: targetNamespace} = live.locate(target);
			const missing = isComplete || containsKind(target, targetNamespace) || wasListed(target, targetNamespace) ? 'absent' : 'unseen';
			return ok(value === null ? {found: missing} : {found: 'here', value});
		}),
		async list(query, signal) {
			if (signal.aborted) {
				return interrupted;
			}

			const labels = parseLabelSelector(query.labelSelector);
			const fields = parseFieldSelector(query.fieldSelector);
			if (labels === null || fields === null) {
				return fail('server-error', `Invalid selector: ${labels === null ? query.labelSelector : query.fieldSelector}.`);
			}

			const found = live.all().filter(object => isSameGroupKind(object, query)
				&& (query.namespace === null || object.namespace === null || object.namespace === query.namespace)
				&& isApiObject(object.value) && labels(object.value) && fields(object.value));
			const notRecordedError = found.length === 0 ? checkKindRecorded(query, query.namespace) : null;
			return notRecordedError === null ? ok(sortByNamespacedName(found).slice(0, query.limit ?? undefined).map(({value}) => value)) : {ok: false, problem: notRecordedError};
		},
		dryRunApply: async (query, signal) => signal.aborted ? interrupted : ok(simulateDryRunApply(facts.kinds, live, query)),
		async log({namespace: targetNamespace, pod, container, previous, lines, bytes}, signal) {
			const found = facts.logs.find(log => log.namespace === targetNamespace && log.pod === pod && log.container === container && log.previous === previous);
			return signal.aborted ? interrupted : ok(found === undefined ? null : takeLastLinesByBytes(found.lines.slice(-lines), bytes));
		},
		checkAccess: async (queries, signal) => signal.aborted ? interrupted : ok(queries.map(() => true)),
		whoAmI: async signal => signal.aborted ? interrupted : ok(null),
	};
};

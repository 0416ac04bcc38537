import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {selectLogLines} from '../../kubernetes/log-lines.ts';
import {parseLiveObjectMetadata, triageFieldManager} from '../../kubernetes/object-metadata.ts';
import {buildJsonPatch, type ResourcePatchContent} from '../../kubernetes/object-patch.ts';
import {describeObjectName, getApiGroup, getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import {parseFieldSelector, parseLabelSelector} from '../../kubernetes/selectors.ts';
import type {Cluster, DryRunApplyResult, DryRunQuery, ResourceWriter, ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Clock} from '../../shared/clock.ts';
import {applyJsonPatch, splitJsonPointer} from '../../shared/json-patch.ts';
import {getObjectField, getStringField, isApiObject, isList, type JsonValue} from '../../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import type {Scenario, ScenarioMetadata, ScenarioResource} from '../scenario.ts';
import {
	applyServerSideInMemory,
	formatApplyConflictMessage,
	listRawManagedFields,
	toApplyConflicts,
	validateSimulatedUpdate,
	withManagedFields,
} from './apply.ts';
import type {Controllers} from './controllers.ts';
import {encodeFieldsV1, isEntryForManager, removeOwnedFields} from './field-ownership.ts';
import {getChildMapping} from './merge.ts';
import {createLiveObjects, deleteObject, formatServerTimestamp, type LiveObjects} from './objects.ts';

/** A dry run is never stored, so any timestamp will do. */
const dryRunTimestamp = '1970-01-01T00:00:00Z';

/** Simulates a server-side apply without changing the stored resource. */
const simulateDryRunApply = (
	kinds: readonly ServedKind[],
	live: LiveObjects,
	{object, force}: DryRunQuery,
): DryRunApplyResult => {
	const value = isApiObject(object) ? object : {};
	const metadata = getObjectField(value, 'metadata');
	const target = {
		apiVersion: getStringField(value, 'apiVersion') ?? '',
		kind: getStringField(value, 'kind') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
	};
	if (!kinds.some(({apiVersion, kind}) => apiVersion === target.apiVersion && kind === target.kind)) {
		return {
			kind: 'refused',
			code: 'not-found',
			message: `no matches for kind "${target.kind}" in version "${target.apiVersion}"`,
			verb: null,
		};
	}

	const before = live.get(target);
	const result = applyServerSideInMemory({
		live: before,
		previous: null,
		desired: object,
		force,
		migrates: false,
		time: dryRunTimestamp,
	});
	if (!result.ok) {
		const conflicts = toApplyConflicts(result.conflicts);
		return {kind: 'conflict', conflicts, message: formatApplyConflictMessage(conflicts)};
	}

	const validationError = validateSimulatedUpdate(target, before, object, result.value);
	return validationError === null
		? {kind: 'applied', value: result.value}
		: {kind: 'refused', code: 'invalid', message: validationError, verb: null};
};

type MemoryClusterOptions = {
	/** The session's default namespace. */
	readonly namespace: string;
	/** Whether every live resource is included. A recording covers only the kinds it contains or declares as listed. */
	readonly isWhole: boolean;
	readonly controllers?: Controllers | null;
};

type TypeMeta = {readonly apiVersion: string; readonly kind: string};

const isSameGroupKind = (object: TypeMeta, kind: TypeMeta): boolean =>
	object.kind === kind.kind && getApiGroup(object.apiVersion) === getApiGroup(kind.apiVersion);

/** Creates an in-memory cluster that serves a scenario's identity, API discovery and resources. */
export const createMemoryCluster = (
	facts: ScenarioMetadata,
	live: LiveObjects,
	{namespace, isWhole: isComplete, controllers = null}: MemoryClusterOptions,
): Cluster => {
	const interrupted = fail('interrupted', 'Reading the cluster was interrupted.');
	const containsKind = (kind: TypeMeta, targetNamespace: string | null): boolean =>
		live.all().some(object => isSameGroupKind(object, kind) && object.namespace === targetNamespace);
	const wasListed = (kind: TypeMeta, targetNamespace: string | null): boolean =>
		targetNamespace !== null &&
		facts.listed.some(listed => isSameGroupKind(listed, kind) && listed.namespaces.includes(targetNamespace));
	/**
	 * Returns an error if the recording has no resources of this kind and does not declare which kinds were listed,
	 * because absence then proves nothing.
	 */
	const checkKindRecorded = (kind: TypeMeta, targetNamespace: string | null): AppError | null => {
		const hasResources = live
			.all()
			.some(
				object =>
					isSameGroupKind(object, kind) &&
					(targetNamespace === null || object.namespace === null || object.namespace === targetNamespace),
			);
		return isComplete || hasResources || facts.listed.length > 0
			? null
			: fail(
					'not-found',
					`The recording has no ${kind.kind} ` +
						`resources${targetNamespace === null ? '' : ` in namespace ${targetNamespace}`} and does ` +
						'not list which kinds were captured, so it is unknown whether any existed.',
					'Record the cluster again.',
				).problem;
	};

	const sortByNamespacedName = (objects: readonly ScenarioResource[]): ScenarioResource[] =>
		objects.toSorted((left, right) => {
			const [a, b] = [left, right].map(
				({namespace: targetNamespace, name}) => `${targetNamespace ?? ''}/${name}`,
			);
			return a! < b! ? -1 : 1;
		});
	return {
		simulatesRollouts: async () => controllers !== null,
		identity: async signal =>
			signal.aborted
				? interrupted
				: ok({context: facts.context, server: facts.server, namespace, uid: facts.clusterUid}),
		discover: async signal => (signal.aborted ? interrupted : ok({kinds: facts.kinds, unavailableGroups: []})),
		async getMetadata(target, signal) {
			if (signal.aborted) {
				return interrupted;
			}

			const value = live.get(target);
			const notRecordedError = value === null ? checkKindRecorded(target, live.locate(target).namespace) : null;
			return notRecordedError === null
				? ok(parseLiveObjectMetadata(value))
				: {ok: false, problem: notRecordedError};
		},
		read: async (targets, signal) =>
			targets.map(target => {
				if (signal.aborted) {
					return interrupted;
				}

				const value = live.get(target);
				const {namespace: targetNamespace} = live.locate(target);
				const missing =
					isComplete || containsKind(target, targetNamespace) || wasListed(target, targetNamespace)
						? 'absent'
						: 'unseen';
				return ok(value === null ? {found: missing} : {found: 'here', value});
			}),
		async list(query, signal) {
			if (signal.aborted) {
				return interrupted;
			}

			const labels = parseLabelSelector(query.labelSelector);
			const fields = parseFieldSelector(query.fieldSelector);
			if (labels === null || fields === null) {
				return fail(
					'server-error',
					`Invalid selector: ${labels === null ? query.labelSelector : query.fieldSelector}.`,
				);
			}

			const found = live
				.all()
				.filter(
					object =>
						isSameGroupKind(object, query) &&
						(query.namespace === null ||
							object.namespace === null ||
							object.namespace === query.namespace) &&
						isApiObject(object.value) &&
						labels(object.value) &&
						fields(object.value),
				);
			const notRecordedError = found.length === 0 ? checkKindRecorded(query, query.namespace) : null;
			return notRecordedError === null
				? ok(
						sortByNamespacedName(found)
							.slice(0, query.limit ?? undefined)
							.map(({value}) => value),
					)
				: {ok: false, problem: notRecordedError};
		},
		dryRunApply: async (query, signal) =>
			signal.aborted ? interrupted : ok(simulateDryRunApply(facts.kinds, live, query)),
		async log(query, signal) {
			const {namespace: targetNamespace, pod, container, previous} = query;
			const found =
				controllers?.readLog(query) ??
				facts.logs.find(
					log =>
						log.namespace === targetNamespace &&
						log.pod === pod &&
						log.container === container &&
						log.previous === previous,
				)?.lines;
			return signal.aborted ? interrupted : ok(found === undefined ? null : selectLogLines(found, query));
		},
		checkAccess: async (queries, signal) => (signal.aborted ? interrupted : ok(queries.map(() => true))),
		whoAmI: async signal => (signal.aborted ? interrupted : ok(null)),
	};
};

const failResourceChanged = (target: ObjectName, change: string): ReturnType<typeof fail> =>
	fail(
		'moved',
		`${describeObjectName(target)} ${change} after it was read.`,
		'helm-triage did not change it. Review the new plan.',
	);

const getFinalizerList = (live: JsonValue): readonly JsonValue[] => {
	const {finalizers = null} = getChildMapping(live, 'metadata');
	return isList(finalizers) ? finalizers : [];
};

/** Transfers ownership of the changed fields to helm-triage's field manager, as the API server does on an update. */
const takeFieldOwnership = (
	written: JsonValue,
	{changes}: ResourcePatchContent,
	apiVersion: string,
	time: string,
): JsonValue => {
	const paths = changes.map(({pointer}) => splitJsonPointer(pointer));
	const writtenPaths = new Set(paths.map(path => JSON.stringify(path)));
	const entries = listRawManagedFields(written).filter(entry => Object.keys(entry).length > 0);
	const otherEntries = removeOwnedFields(
		entries.filter(entry => !isEntryForManager(entry, triageFieldManager, 'Update')),
		path => writtenPaths.has(JSON.stringify(path)),
	);
	const existing = readManagedFields(written)
		.filter(entry => entry.manager === triageFieldManager)
		.flatMap(entry => entry.paths())
		.filter(path => !writtenPaths.has(JSON.stringify(path)));
	const ownedPaths = [...existing, ...paths.filter((_, index) => changes[index]!.to !== null)];
	return withManagedFields(written, [
		...otherEntries,
		...(ownedPaths.length === 0
			? []
			: [
					{
						manager: triageFieldManager,
						operation: 'Update',
						apiVersion,
						time,
						fieldsType: 'FieldsV1',
						fieldsV1: encodeFieldsV1(ownedPaths),
					},
				]),
	]);
};

/**
 * Writes in-memory resources like the API server. JSON patches have uid and resourceVersion preconditions; deletion
 * cascades to dependents and waits for finalizers.
 */
export const createMemoryObjectWriter = (live: LiveObjects, clock: Clock): ResourceWriter => {
	const now = (): string => formatServerTimestamp(clock.now());

	return {
		async patch(original, content) {
			const target = getLiveObjectName(original);
			const existing = live.get(target);
			if (existing === null) {
				return failResourceChanged(target, 'was deleted');
			}

			const patched = applyJsonPatch(existing, buildJsonPatch(original, content));
			if (!patched.ok) {
				return patched.failed.op === 'test'
					? failResourceChanged(target, 'was modified by another client')
					: fail(
							'server-error',
							`Cannot patch ${formatResourceAddress(target)}: path ${patched.failed.path} does not exist.`,
						);
			}

			const validationError = validateSimulatedUpdate(target, existing, patched.value, patched.value);
			if (validationError !== null) {
				return fail(
					'server-error',
					`The API server rejected the patch for ${formatResourceAddress(target)}: ${validationError}`,
					'The resource was not changed.',
				);
			}

			const written = takeFieldOwnership(patched.value, content, target.apiVersion, now());
			live.write(target, written);
			const isFinalized =
				getStringField(getChildMapping(written, 'metadata'), 'deletionTimestamp') !== null &&
				getFinalizerList(written).length === 0;
			if (isFinalized) {
				deleteObject(live, target, {time: now()});
			}

			return ok(isFinalized ? written : live.get(target));
		},
		async remove(original, propagation) {
			const target = getLiveObjectName(original);
			const [existing, expected] = [parseLiveObjectMetadata(live.get(target)), parseLiveObjectMetadata(original)];
			if (
				existing === null ||
				existing.uid !== expected?.uid ||
				existing.resourceVersion !== expected.resourceVersion
			) {
				return failResourceChanged(
					target,
					live.get(target) === null ? 'was deleted' : 'was modified by another client',
				);
			}

			deleteObject(live, target, {time: now(), isOrphaning: propagation === 'Orphan'});
			return ok(null);
		},
	};
};

/**
 * A read-only cluster backed by a recording, which is loaded on first use. A null `namespace` selects the namespace of
 * the recorded context.
 */
export const createRecordedCluster = (
	load: (signal: AbortSignal) => Promise<Result<Scenario>>,
	clock: Clock,
	namespace: string | null,
): Cluster => {
	let cluster: Cluster | null = null;
	const getCluster = async (signal: AbortSignal): Promise<Result<Cluster>> => {
		if (cluster === null) {
			const scenario = await load(signal);
			if (!scenario.ok) {
				return scenario;
			}

			const {objects, kinds} = scenario.value;
			const defaultNamespace = namespace ?? scenario.value.namespace;
			cluster = createMemoryCluster(scenario.value, createLiveObjects(objects, kinds, defaultNamespace, clock), {
				namespace: defaultNamespace,
				isWhole: false,
			});
		}

		return ok(cluster);
	};

	const withCluster = async <T>(
		signal: AbortSignal,
		operation: (cluster: Cluster) => Promise<Result<T>>,
	): Promise<Result<T>> => {
		const found = await getCluster(signal);
		return found.ok ? operation(found.value) : found;
	};

	return {
		identity: async signal => withCluster(signal, async ({identity}) => identity(signal)),
		discover: async signal => withCluster(signal, async ({discover}) => discover(signal)),
		getMetadata: async (target, signal) =>
			withCluster(signal, async ({getMetadata}) => getMetadata(target, signal)),
		async read(targets, signal) {
			const found = await getCluster(signal);
			return found.ok ? found.value.read(targets, signal) : targets.map(() => found);
		},
		list: async (query, signal) => withCluster(signal, async ({list}) => list(query, signal)),
		dryRunApply: async () =>
			fail(
				'usage',
				'A server-side dry run needs an API server, but the input was read from files.',
				'Run the command against the cluster, without --from.',
			),
		log: async (query, signal) => withCluster(signal, async ({log}) => log(query, signal)),
		checkAccess: async () =>
			fail(
				'not-found',
				'Permissions cannot be checked because the input was read from files.',
				'Run the command against the cluster, without --from.',
			),
		whoAmI: async () => fail('not-found', 'The current user is unknown because the input was read from files.'),
	};
};

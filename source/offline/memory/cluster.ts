import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {getFinalizers, getRawManagedFields, isTerminating} from '../../kubernetes/fields.ts';
import {selectLogLines} from '../../kubernetes/log-lines.ts';
import {parseLiveObjectMetadata, triageFieldManager} from '../../kubernetes/object-metadata.ts';
import {buildJsonPatch, type ResourcePatchContent} from '../../kubernetes/object-patch.ts';
import {describeObjectName, getLiveObjectName, type ObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, DryRunQuery, ResourceWriter, ServedKind} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Clock} from '../../shared/clock.ts';
import {applyJsonPatch, splitJsonPointer} from '../../shared/json-patch.ts';
import type {JsonValue} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {createOfflineCluster} from '../cluster.ts';
import type {Scenario, ScenarioMetadata} from '../scenario.ts';
import {
	applyServerSideInMemory,
	formatApplyConflictMessage,
	toApplyConflicts,
	validateSimulatedUpdate,
	withManagedFields,
} from './apply.ts';
import type {Controllers} from './controllers.ts';
import {createManagerEntry, encodeFieldsV1, isEntryForManager, removeOwnedFields} from './field-ownership.ts';
import {deleteObject, formatServerTimestamp, type LiveObjects} from './objects.ts';

/** A dry run is never stored, so any timestamp will do. */
const dryRunTimestamp = '1970-01-01T00:00:00Z';

/** Simulates a server-side apply without changing the stored resource. */
const simulateDryRunApply = (
	kinds: readonly ServedKind[],
	live: LiveObjects,
	{object, force}: DryRunQuery,
): DryRunApplyResult => {
	const target = getLiveObjectName(object);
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

/** Adds what only a simulation has: dry runs, permissions and the logs of its own pods. */
export const createMemoryCluster = (
	facts: ScenarioMetadata,
	live: LiveObjects,
	namespace: string,
	controllers: Controllers | null,
): Cluster => {
	const interrupted = fail('interrupted', 'Reading the cluster was interrupted.');
	const cluster = createOfflineCluster('the cluster', async () =>
		ok({namespace, facts, isComplete: true, listAll: async () => live.all()}),
	);
	return {
		...cluster,
		simulatesRollouts: async () => controllers !== null,
		dryRunApply: async (query, signal) =>
			signal.aborted ? interrupted : ok(simulateDryRunApply(facts.kinds, live, query)),
		async log(query, signal) {
			const lines = controllers?.readLog(query);
			return lines ? ok(selectLogLines(lines, query)) : cluster.log(query, signal);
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

/** Transfers ownership of the changed fields to helm-triage's field manager, as the API server does on an update. */
const takeFieldOwnership = (
	written: JsonValue,
	{changes}: ResourcePatchContent,
	apiVersion: string,
	time: string,
): JsonValue => {
	const paths = changes.map(({pointer}) => splitJsonPointer(pointer));
	const writtenPaths = new Set(paths.map(path => JSON.stringify(path)));
	const entries = getRawManagedFields(written).filter(entry => Object.keys(entry).length > 0);
	const otherEntries = removeOwnedFields(
		entries.filter(entry => !isEntryForManager(entry, triageFieldManager, 'Update')),
		path => writtenPaths.has(JSON.stringify(path)),
	);
	const existing = readManagedFields(written)
		.filter(entry => entry.manager === triageFieldManager)
		.flatMap(entry => entry.paths())
		.filter(path => !writtenPaths.has(JSON.stringify(path)));
	const ownedPaths = [...existing, ...paths.filter((_, index) => changes[index]!.to !== null)];
	const own = createManagerEntry(
		{manager: triageFieldManager, operation: 'Update', apiVersion, time},
		encodeFieldsV1(ownedPaths),
	);
	return withManagedFields(written, ownedPaths.length === 0 ? otherEntries : [...otherEntries, own]);
};

/**
 * Writes in-memory resources like the API server. JSON patches have uid and resourceVersion preconditions; deletion
 * cascades to dependents and waits for finalizers.
 */
export const createMemoryObjectWriter = (live: LiveObjects, clock: Clock): ResourceWriter => {
	const now = (): string => formatServerTimestamp(clock.now());

	return {
		async create(resource) {
			const target = getLiveObjectName(resource);
			if (live.get(target) !== null) {
				return failResourceChanged(target, 'was created by another client');
			}

			live.write(target, resource);
			return ok(live.get(target));
		},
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
					'action-failed',
					`The API server rejected the patch for ${formatResourceAddress(target)}: ${validationError}`,
					'The resource was not changed.',
				);
			}

			const written = takeFieldOwnership(patched.value, content, target.apiVersion, now());
			live.write(target, written);
			const isFinalized = isTerminating(written) && getFinalizers(written).length === 0;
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
					existing === null ? 'was deleted' : 'was modified by another client',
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
	namespace: string | null,
): Cluster => {
	let scenario: Result<Scenario> | undefined;
	return createOfflineCluster('The recording', async signal => {
		scenario = scenario?.ok === true ? scenario : await load(signal);
		if (!scenario.ok) {
			return scenario;
		}

		const facts = scenario.value;
		return ok({namespace: namespace ?? facts.namespace, facts, listAll: async () => facts.objects});
	});
};

import {getUid} from '../../kubernetes/fields.ts';
import {parseLiveObjectMetadata, type StoredRecord} from '../../kubernetes/object-metadata.ts';
import {listAllChanges, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import {decodeRecord} from '../../release/record/decode-record.ts';
import {rewriteRecord} from '../../release/record/encode.ts';
import type {PlannedPatch, RecordContent, RecordPatch} from '../../release/storage/types.ts';
import type {Session} from '../../session/types.ts';
import {resolveJsonPointer} from '../../shared/json-patch.ts';
import {isJsonEqual, type JsonValue} from '../../shared/json.ts';
import {neverAborted} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {pinRecord} from '../plan/build.ts';
import {readLiveResource} from '../plan/facts.ts';
import {failStalePlan, readCurrentRecordStates} from './verify.ts';
import {diffClusterIdentity, diffPinnedRecords} from '../plan/staleness.ts';
import {type PinnedRecord, type Plan, type PlanStep, listResourcePatches} from '../plan/types.ts';
import {isPodDeletion} from '../plan/pod-steps.ts';
import type {BaseOutcome} from './helm-outcome.ts';
import {changesOnlyManagers, getPatchRecordName, splitRecordChanges, stripVolatileFields} from '../plan/writes.ts';

/** Live resources by address. Null means that the resource does not exist. */
type WriteTargets = ReadonlyMap<string, JsonValue>;

/** Reads each resource that the plan modifies. Fails with the first read error. */
export const readWriteTargets = async (
	session: Session,
	plan: Pick<Plan, 'steps'>,
	signal: AbortSignal,
): Promise<Result<WriteTargets>> => {
	const targets = new Map(listResourcePatches(plan).map(({object, target}) => [object, target]));
	if (targets.size === 0) {
		return ok(new Map());
	}

	if (session.cluster === null) {
		return fail('read-only', 'Cannot apply the plan without a cluster connection.');
	}

	const responses = await session.cluster.read(targets.values().toArray(), signal);
	const found = new Map<string, JsonValue>();
	for (const [index, address] of targets.keys().toArray().entries()) {
		const response = responses[index]!;
		if (!response.ok) {
			return response;
		}

		const value = response.value.found === 'here' ? response.value.value : null;
		session.redactor.learnJson(value);
		found.set(address, value);
	}

	return ok(found);
};

const describeTargetChanges = (patch: ObjectPatch, current: JsonValue, isFirst: boolean): readonly string[] => {
	const {object, operation, target} = patch;
	const live = parseLiveObjectMetadata(current);
	if (operation === 'create' || target.uid === '') {
		return live === null || !isFirst ? [] : [`${object} was created.`];
	}

	if (live === null) {
		return [`${object} was deleted.`];
	}

	if (live.uid !== target.uid) {
		return [`${object} was deleted and recreated.`];
	}

	return operation === 'delete'
		? live.resourceVersion === target.resourceVersion || !isFirst || isPodDeletion(patch)
			? []
			: [`${object} was modified.`]
		: listAllChanges(patch)
				.filter(
					({pointer, from}) =>
						isFirst && !isJsonEqual(resolveJsonPointer(current, pointer)?.value ?? null, from),
				)
				.map(({path}) => `${path} of ${object} was modified.`);
};

/**
 * Fails with `moved` if a target changed since planning: its UID, a field to be patched or, for a deletion, its
 * resourceVersion. Later writes to the same resource build on the first, so they are verified just before they run.
 */
export const verifyWriteTargets = (plan: Pick<Plan, 'steps'>, targets: WriteTargets): Result<null> => {
	const patches = listResourcePatches(plan);
	const recreated = new Set(plan.steps.filter(({isPrerequisite}) => isPrerequisite === true).map(({patch}) => patch));
	const changes = patches.flatMap(patch => {
		const isFirst = patches.find(({object}) => object === patch.object) === patch;
		// The digest covers the spec of a resource that is recreated, and its status may change.
		const isExact = isFirst && !(patch.operation === 'delete' && recreated.has(patch));
		return describeTargetChanges(patch, targets.get(patch.object) ?? null, isExact);
	});
	return changes.length === 0 ? ok(null) : failStalePlan(changes);
};

/** Supplies the content for release record writes: `contentOf` for a patch, `saved` for a record to create. */
export type WriteSource = {
	readonly contentOf: (patch: RecordPatch, record: StoredRecord) => Result<RecordContent>;
	readonly saved: (patch: RecordPatch) => Result<StoredRecord>;
};

/** Applies the plan's field changes to existing records. It cannot create records. */
export const createPatchWriteSource = (maxBytes: number): WriteSource => ({
	contentOf(patch, record) {
		const {release} = decodeRecord(record, {maxBytes});
		if (release === null) {
			return fail(
				'moved',
				`${patch.object} can no longer be decoded.`,
				'The record was not changed. Reload the release and try again.',
			);
		}

		const rewritten = rewriteRecord({object: record.object, json: release.json}, splitRecordChanges(patch));
		return rewritten.ok
			? ok(rewritten)
			: fail(
					'action-failed',
					`${patch.object} would be ${rewritten.bytes} bytes, which exceeds the API server's size limit.`,
					'The record was not changed.',
				);
	},
	saved: ({object}) => fail('action-failed', `Cannot recreate ${object}: there is no backup of it.`),
});

/** Creates, patches or deletes one release record and returns the expected versions of all records afterwards. */
const writeRecord = async (
	{store, writer}: Session,
	patch: RecordPatch,
	{plan: {release, cluster}, before}: BaseOutcome,
	{source, pinned}: {readonly source: WriteSource | undefined; readonly pinned: readonly PinnedRecord[]},
): Promise<Result<readonly PinnedRecord[]>> => {
	if (writer === null || source === undefined) {
		return fail('read-only', 'Cannot apply the plan in read-only mode.');
	}

	const name = getPatchRecordName(patch);
	const others = pinned.filter(record => record.name !== name);
	if (patch.operation === 'create') {
		const saved = source.saved(patch);
		const restored = saved.ok ? await writer.restore(saved.value) : saved;
		return restored.ok ? ok([...others, pinRecord(restored.value.object, null)]) : restored;
	}

	const expected = pinned.find(record => record.name === name);
	const original = before.revisions.find(({record}) => record.object.name === name);
	if (expected === undefined || original === undefined) {
		return failStalePlan([`${name} in namespace ${release.namespace ?? cluster.namespace} was deleted.`]);
	}

	if (patch.operation === 'delete') {
		const removed = await writer.remove({
			...original.record.object,
			uid: expected.uid,
			resourceVersion: expected.resourceVersion,
		});
		return removed.ok ? ok(others) : removed;
	}

	const read = await store.read(original.record.object, neverAborted);
	if (!read.ok) {
		return read.problem.code === 'not-found' ? failStalePlan([`${name} was deleted.`]) : read;
	}

	const changes = diffPinnedRecords([expected], [read.value.object]);
	if (changes.length > 0) {
		return failStalePlan(changes);
	}

	const content = source.contentOf(patch, read.value);
	const written = content.ok ? await writer.rewrite(read.value, content.value) : content;
	return written.ok ? ok([...others, pinRecord(written.value.object, expected.revision)]) : written;
};

/** Patches can conflict with status updates, which controllers write every second while pods start. */
const maxPatchAttempts = 5;

/**
 * Creates, patches or deletes a live resource and returns its new state, or null if deleted. `expected` is the state from the
 * backup or from our previous write.
 * Patches, pod deletions and deletions for a recreation tolerate status updates and retry on a conflict. Other
 * deletions require that exact state.
 * Errors: `moved` and API errors.
 */
export const writeResource = async (
	session: Session,
	patch: ObjectPatch,
	expected: JsonValue,
	isRecreation = false,
): Promise<Result<JsonValue>> => {
	const {objects} = session;
	if (objects === null) {
		return fail('read-only', 'Cannot modify resources in read-only mode.');
	}

	if (patch.content !== undefined) {
		return objects.create(patch.content, patch.helmMethod);
	}

	if (patch.operation === 'delete' && !isPodDeletion(patch) && !isRecreation) {
		const removed = await objects.remove(expected, patch.propagation ?? 'Background');
		return removed.ok ? ok(null) : removed;
	}

	let written: Result<JsonValue> = failStalePlan([`${patch.object} keeps being modified by another client.`]);
	for (let attempt = 0; attempt < maxPatchAttempts; attempt += 1) {
		const current = await readLiveResource(session, patch.target, neverAborted);
		if (!current.ok) {
			return current;
		}

		// A controller may react to our previous write, which does not matter to a change of field managers.
		const isExpected = changesOnlyManagers(patch)
			? getUid(current.value) === getUid(expected)
			: isJsonEqual(stripVolatileFields(current.value), stripVolatileFields(expected));
		if (current.value === null || !isExpected) {
			return failStalePlan([
				`${patch.object} ${current.value === null ? 'was deleted' : 'was modified by another client'}.`,
			]);
		}

		written = await (patch.operation === 'delete'
			? objects.remove(current.value, patch.propagation ?? 'Background')
			: objects.patch(current.value, {...patch, changes: listAllChanges(patch)}));
		if (written.ok || written.problem.code !== 'moved') {
			return written;
		}
	}

	return written;
};

/** The expected state of release records and resources after the last write. */
export type ExpectedWriteState = {readonly pinned: readonly PinnedRecord[]; readonly targets: WriteTargets};

/** Compares record metadata and the cluster identity to find changes that other clients made during our writes. */
export const findChangesDuringWrites = async (
	session: Session,
	{plan}: BaseOutcome,
	pinned: readonly PinnedRecord[],
): Promise<Result<readonly string[]>> => {
	const identity =
		(await session.cluster?.identity(neverAborted)) ??
		fail('read-only', 'Cannot verify the writes without a cluster connection.');
	if (!identity.ok) {
		return identity;
	}

	const currentRecords = await readCurrentRecordStates(session, plan, neverAborted);
	return currentRecords.ok
		? ok([...diffClusterIdentity(plan.cluster, identity.value), ...diffPinnedRecords(pinned, currentRecords.value)])
		: currentRecords;
};

export async function applyPlannedWrite(
	session: Session,
	{patch, isPrerequisite = false}: PlanStep & {readonly patch: PlannedPatch},
	outcome: BaseOutcome,
	{pinned, targets, source}: ExpectedWriteState & {readonly source: WriteSource | undefined},
): Promise<Result<ExpectedWriteState>> {
	if (patch.subject === 'object') {
		const written = await writeResource(session, patch, targets.get(patch.object) ?? null, isPrerequisite);
		return written.ok ? ok({pinned, targets: new Map([...targets, [patch.object, written.value]])}) : written;
	}

	const written = await writeRecord(session, patch, outcome, {source, pinned});
	return written.ok ? ok({pinned: written.value, targets}) : written;
}

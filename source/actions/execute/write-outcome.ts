import {isConfig} from '../../consequences/config-data.ts';
import {getUid} from '../../kubernetes/fields.ts';
import {getPatchState, listAllChanges, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {History} from '../../release/history/types.ts';
import type {PlannedPatch, RecordPatch} from '../../release/storage/types.ts';
import {isReversible} from '../../session/backups.ts';
import {describeCurrentReleaseState} from '../../session/journal.ts';
import {compact} from '../../shared/compact.ts';
import {resolveJsonPointer, toJsonPointer} from '../../shared/json-patch.ts';
import {isJsonEqual, isJsonSuperset, type JsonValue} from '../../shared/json.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import {keepLast} from '../plan/context.ts';
import {describeSteps, type BaseOutcome} from './helm-outcome.ts';
import {resumesFlux} from '../plan/flux-steps.ts';
import {type Plan, type PlanStep, listPatches, listResourcePatches} from '../plan/types.ts';
import {changesOnlyManagers, formatRecordAddress, splitRecordChanges} from '../plan/writes.ts';

export type WriteOutcome = BaseOutcome & {
	/** The target resources at backup time, keyed by address. Null means that the resource did not exist. */
	readonly targets: ReadonlyMap<string, JsonValue>;
	/** The target resources after the writes. Null until then, or if they could not be read. */
	readonly targetsAfter: ReadonlyMap<string, JsonValue> | null;
};

const isRecordPatchApplied = (patch: RecordPatch, history: History): boolean => {
	const found = history.revisions.find(({record}) => formatRecordAddress(record.object) === patch.object);
	if (patch.operation === 'delete') {
		return found === undefined;
	}

	if (patch.operation === 'create') {
		return found !== undefined;
	}

	const release = found?.record.decoded?.release ?? null;
	const {body, labels} = splitRecordChanges(patch);
	const json = release === null ? null : (JSON.parse(release.json) as JsonValue);
	return (
		found !== undefined &&
		body.every(({path, value}) => (resolveJsonPointer(json, toJsonPointer(path))?.value ?? null) === value) &&
		Object.entries(labels).every(([key, value]) => found.record.object.labels[key] === value)
	);
};

/**
 * The API server adds defaults to a value from a manifest and normalizes it, so its response is what must last. That
 * can be the previous value, as when a removed default comes back. `compareWithPlan` judges the response itself.
 */
const withStoredValues = (patch: ObjectPatch, response: JsonValue, isPredicted: boolean): ObjectPatch => ({
	...patch,
	hiddenChanges: (patch.hiddenChanges ?? []).map(change => {
		const stored = resolveJsonPointer(response, change.pointer)?.value ?? null;
		return response === null || (!isPredicted && isJsonEqual(stored, change.from))
			? change
			: {...change, to: stored};
	}),
});

/**
 * A terminating resource counts as deleted, since only finalizers keep it. A missing resource counts as patched if the
 * patch removed finalizers, which can delete it immediately.
 */
const isResourcePatchApplied = (patch: ObjectPatch, current: JsonValue): boolean => {
	if (patch.operation === 'delete') {
		return getUid(current) !== patch.target.uid || getPendingDeletion(current) !== null;
	}

	return current === null
		? patch.changes.length > 0 && patch.changes.every(({pointer}) => pointer === '/metadata/finalizers')
		: getPatchState(current, {changes: listAllChanges(patch)}) === 'as-written' &&
				isJsonSuperset(current, patch.content ?? {});
};

/** Returns the addresses of records and resources that do not show the planned change when read back. */
export const findUnappliedWrites = (
	{plan, after, targetsAfter}: WriteOutcome,
	responses: WriteOutcome['targets'],
): readonly string[] => {
	const patches = listPatches(plan).filter(patch => !changesOnlyManagers(patch));
	// Only the last write of values to each resource is verified.
	const last = keepLast(patches, ({object}) => object);
	const predicted = new Set(
		plan.objects.filter(object => object.predicted !== undefined).map(({address}) => address),
	);
	return last
		.filter(patch =>
			patch.subject === 'record'
				? after !== null && !resumesFlux(plan) && !isRecordPatchApplied(patch, after)
				: targetsAfter !== null &&
					!isResourcePatchApplied(
						withStoredValues(patch, responses.get(patch.object) ?? null, predicted.has(patch.object)),
						targetsAfter.get(patch.object) ?? null,
					),
		)
		.map(({object}) => object);
};

const hasRecordWrites = ({steps}: Plan): boolean => steps.some(({patch}) => patch?.subject === 'record');

const describeWriteTargets = (plan: Plan): string =>
	listResourcePatches(plan).length === 0
		? 'release records'
		: `${hasRecordWrites(plan) ? 'release records and ' : ''}resources`;

const describeTerminatingResources = ({plan, targetsAfter}: WriteOutcome): readonly string[] =>
	listResourcePatches(plan).flatMap(({operation, object}) => {
		const deletion = operation === 'delete' ? getPendingDeletion(targetsAfter?.get(object) ?? null) : null;
		return deletion === null
			? []
			: [
					`${object} is ` +
						`terminating${deletion.finalizers.length === 0 ? '' : ` and remains until ${deletion.finalizers.join(' and ')} ${deletion.finalizers.length === 1 ? 'is' : 'are'} removed`}.`,
				];
	});

const restoresConfig = (patch: PlannedPatch): boolean =>
	patch.subject === 'object' && patch.operation === 'patch' && isConfig(patch.target);

/** Whether `undo` reverts all of these steps. */
export const canUndo = (steps: readonly PlanStep[]): boolean =>
	steps.every(({patch}) => patch === null || isReversible(patch) || restoresConfig(patch));

export const listCompletedSteps = ({plan, written}: WriteOutcome): readonly PlanStep[] =>
	plan.steps.filter(({patch}) => patch !== null).slice(0, written.length);

const describeBackup = (outcome: WriteOutcome, promise: string): readonly string[] => {
	const {plan, backup, backupId, written} = outcome;
	const undo = canUndo(listCompletedSteps(outcome))
		? ` ${quoteTriageCommand(plan, `undo ${backupId}`)} ${promise}.`
		: '';
	return backup === null || written.length === 0
		? []
		: [`The original ${describeWriteTargets(plan)} are backed up in ${backup}.${undo}`];
};

export const describeCompletedWrites = (outcome: WriteOutcome): readonly string[] => {
	const {plan, after, targetsAfter, concurrentWrites} = outcome;
	if (plan.rollouts !== undefined) {
		// Replaced pods cannot be restored, so do not suggest undo.
		return [`Completed steps: ${outcome.written.join('; ')}.`, ...concurrentWrites.map(({what}) => what)];
	}

	return compact([
		// The release looks healthy whether or not the command that Helm refused has been repeated.
		plan.action === 'adopt' && 'Nothing was deployed. Run the Helm command that needs these resources again.',
		...(after === null
			? ['The release records could not be read afterward.']
			: hasRecordWrites(plan)
				? describeCurrentReleaseState(after)
				: []),
		targetsAfter === null && 'The resources could not be read afterward.',
		...describeTerminatingResources(outcome),
		...concurrentWrites.map(({what}) => what),
		...describeBackup(outcome, 'restores them unless the release has changed since'),
	]);
};

export const describeInterruptedWrites = (outcome: WriteOutcome): readonly string[] => {
	const {plan, written, after} = outcome;
	return [
		...(written.length === 0 ? [`No ${hasRecordWrites(plan) ? 'release record' : 'resource'} was changed.`] : []),
		...describeSteps(outcome),
		...(after === null || !hasRecordWrites(plan) ? [] : describeCurrentReleaseState(after)),
		...describeBackup(outcome, 'reverts the completed steps'),
	];
};

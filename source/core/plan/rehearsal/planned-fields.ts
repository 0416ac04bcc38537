import {compareObjects} from '../../drift/compare.ts';
import {findFieldOwner} from '../../drift/fields/blame.ts';
import {helmManager} from '../../drift/fields/ours.ts';
import {lookupField} from '../../drift/fields/steps.ts';
import type {ManagedFieldsEntry} from '../../drift/fields/types.ts';
import {emptyDriftClusterContext} from '../../drift/fold.ts';
import {builtInNormalizers} from '../../drift/folds/folds.ts';
import {encodeStringData} from '../../drift/next/as-served.ts';
import {createConflictExplainer} from '../../drift/next/conflict-reason.ts';
import {predictConflicts, type PredictedConflict} from '../../drift/next/conflicts.ts';
import {predictValidationError, toLivePath} from '../../drift/next/next-writes.ts';
import {validateImmutableFields, validateImmutableChange} from '../../drift/next/refused-immutable.ts';
import {createApplySimulator} from '../../drift/next/settle.ts';
import type {RevisionApply, ApplyContext, HelmApplyMethod} from '../../drift/next/types.ts';
import {areLookupsEqual} from '../../drift/next/wanted.ts';
import {isPathPrefix, formatFieldPath, type FieldPath} from '../../drift/path.ts';
import type {FieldDifference} from '../../drift/types.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ResourceRejection, PlannedField} from '../types.ts';
import {inferRejectionFromDryRun} from './refusal.ts';
import type {DryRunConflict, DryRunResult} from './tried.ts';

/**
 * Only equivalent values are normalized here, because a rollback also resets fields that another manager legitimately
 * owns.
 */
const equivalenceNormalizers = builtInNormalizers.filter(({kind}) => kind === 'meaning');

/** A live resource and the write that Helm will make to it. */
type FieldPredictionInput = {
	readonly method: HelmApplyMethod;
	/** Includes the metadata that Helm adds. `revision` is the rollback target. */
	readonly write: RevisionApply;
	readonly typed: boolean;
	readonly live: JsonValue;
	readonly managers: readonly ManagedFieldsEntry[];
	readonly dryRunResult: DryRunResult | undefined;
};

/** The predicted effect of a write on a live resource. */
type FieldPredictions = {readonly fields: readonly PlannedField[]; readonly refusal: ResourceRejection | null};

/** Returns fields that differ from the target or exist only on the live resource. */
function findDifferingFields({write: {desired}, live, managers}: FieldPredictionInput): readonly FieldDifference[] {
	const {changes, extras} = compareObjects({
		desired,
		live,
		managers,
		normalizers: equivalenceNormalizers,
		clusterContext: emptyDriftClusterContext,
	});
	return [...changes, ...extras.map(({path, live: value}): FieldDifference => ({
		path,
		change: 'extra',
		stored: null,
		live: value,
	}))];
}

const formatFieldConflict = ({manager, subresource, path}: DryRunConflict): string => `${path} is owned by ${manager === '' ? 'another field manager' : manager}${subresource === null ? '' : ` (${subresource})`}`;

/**
 * Ignores conflicts with Helm itself. Helm migrates its client-side field ownership before a rollback, which a dry run
 * cannot do.
 */
const getNonHelmConflicts = (dryRunResult: DryRunResult | undefined): readonly DryRunConflict[] => dryRunResult?.kind === 'applied' ? dryRunResult.conflicts.filter(({manager}) => manager !== helmManager) : [];

const formatConflictMessage = (descriptions: readonly string[]): string => `Server-side apply will fail with a conflict: ${descriptions.slice(0, 4).join('; ')}${descriptions.length > 4 ? `; and ${descriptions.length - 4} more` : ''}. The resource will not be updated.`;

type RejectionPrediction = {readonly conflicts: readonly PredictedConflict[]; readonly refusal: ResourceRejection | null};

/** A dry-run result takes precedence over conflicts inferred from managedFields. */
const findConflictRejection = ({method, write, dryRunResult}: FieldPredictionInput, conflicts: readonly PredictedConflict[]): ResourceRejection | null => {
	if (method !== 'ssa' || write.forced) {
		return null;
	}

	const descriptions = dryRunResult?.kind === 'applied'
		? getNonHelmConflicts(dryRunResult).map(conflict => formatFieldConflict(conflict))
		: conflicts.map(({path, entry}) => formatFieldConflict({...entry, path: formatFieldPath(path)}));
	return descriptions.length === 0 ? null : {code: 'conflict', message: formatConflictMessage(descriptions)};
};

const predictRejection = (object: FieldPredictionInput, context: ApplyContext): RejectionPrediction => {
	const {method, write, dryRunResult} = object;
	const conflicts = method === 'ssa' ? predictConflicts(write, context) : [];
	const found = findConflictRejection(object, conflicts) ?? inferRejectionFromDryRun(dryRunResult, method, true);
	if (found !== null || dryRunResult?.kind === 'applied') {
		return {conflicts, refusal: found};
	}

	const message = predictValidationError(method, write, context);
	const isCertain = validateImmutableFields(encodeStringData(write.desired), context.live) !== null;
	return {conflicts, refusal: message === null ? null : {code: isCertain ? 'refused' : 'may-be-refused', message}};
};

const arePathsOverlapping = (path: FieldPath, other: FieldPath): boolean => isPathPrefix(path, other) || isPathPrefix(other, path);

/** True if the dry run shows that the API server leaves the live value unchanged. */
const isUnchangedByDryRun = (dryRunResult: DryRunResult | undefined, path: FieldPath, liveField: ReturnType<typeof lookupField>): boolean => {
	if (dryRunResult?.kind !== 'applied' || liveField === null) {
		return false;
	}

	const dryRunField = lookupField(dryRunResult.value, path);
	return dryRunField !== null && isJsonEqual(dryRunField.value, liveField.value);
};

/** The returned function predicts the outcome for one field, or returns null if there is nothing to report. */
const createFieldPredictor = (object: FieldPredictionInput, context: ApplyContext, {conflicts, refusal: rejection}: RejectionPrediction) => {
	const {method, write, live, managers, typed, dryRunResult} = object;
	const predictValue = createApplySimulator(method, write, context);
	const desiredResource = encodeStringData(write.desired);
	const conflictReason = createConflictExplainer(conflicts, live);
	const getRejectionReason = (path: FieldPath): string | null => rejection !== null && rejection.code === 'conflict' && conflicts.length > 0 ? conflictReason(path) : rejection?.message ?? null;
	return (change: FieldDifference): PlannedField | null => {
		const path = toLivePath(change.path, write.desired);
		const {after, reason} = predictValue(path);
		const liveField = lookupField(live, path);
		const owner = findFieldOwner(managers, path, helmManager);
		if (areLookupsEqual(after, liveField)) {
			return change.change === 'extra'
				? null
				: {
					path,
					live: change.live,
					wanted: change.stored,
					outcome: 'survives',
					reason,
					owner,
					taken: false,
				};
		}

		if (after !== null && isUnchangedByDryRun(dryRunResult, path, liveField)) {
			return null;
		}

		const rejectionReason = getRejectionReason(path) ?? (typed && dryRunResult?.kind !== 'applied' ? validateImmutableChange(desiredResource, live, path, after) : null);
		return {
			path,
			live: liveField?.value ?? null,
			wanted: after?.value ?? null,
			outcome: rejectionReason === null ? 'restored' : 'fails',
			reason: rejectionReason ?? reason,
			owner,
			taken: write.forced && conflicts.some(conflict => arePathsOverlapping(conflict.path, path)),
		};
	};
};

/**
 * Predicts which fields of a live resource a rollback restores, removes or leaves different from the target, and
 * whether the write is rejected. Extra fields that stay untouched are omitted.
 * With client-side apply, Helm patches a custom resource with only the differences between the two manifests, so manual
 * edits survive (verified on Helm 3.22.0 and 4.3.1).
 */
export function predictFieldChanges(object: FieldPredictionInput): FieldPredictions {
	const {method, write, live, managers, typed} = object;
	const context: ApplyContext = {
		typed,
		entries: managers,
		releaseManager: helmManager,
		live,
		upgrade: write,
		rollback: null,
	};
	const found = predictRejection(object, context);
	const predictField = createFieldPredictor(object, context, found);
	const fields: PlannedField[] = [];
	for (const change of findDifferingFields(object)) {
		const field = predictField(change);
		if (field !== null) {
			fields.push(field);
		}
	}

	const failedField = fields.find(({outcome}) => outcome === 'fails');
	const resourceRejection = found.refusal ?? (failedField === undefined ? null : {code: 'refused' as const, message: failedField.reason});
	const isWritten = fields.some(({outcome}) => outcome !== 'survives');
	// With client-side apply, Helm 3 and 4 send no patch if nothing changes.
	return resourceRejection === null || (method === 'csa' && !isWritten) ? {fields, refusal: null} : {fields: fields.map(field => field.outcome === 'restored' ? {...field, outcome: 'fails', reason: resourceRejection.message} : field), refusal: resourceRejection};
}

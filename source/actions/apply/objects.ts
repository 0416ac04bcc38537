import {buildDesiredObject} from '../../drift/desired.ts';
import {validateMergeKeys} from '../../drift/keyless-entries.ts';
import {findFieldOwner, helmManager} from '../../drift/managed-fields/managers.ts';
import {readManagedFields, type ManagedFieldsEntry} from '../../drift/managed-fields/parse.ts';
import {
	isInHelmScheme,
	type ApplyContext,
	type HelmApplyMethod,
	type RevisionApply,
} from '../../drift/predict/apply-method.ts';
import {createConflictExplainer, predictConflicts, type PredictedConflict} from '../../drift/predict/conflicts.ts';
import {areLookupsEqual, encodeStringData} from '../../drift/predict/documents.ts';
import {createApplySimulator} from '../../drift/predict/merge.ts';
import {predictValidationError, toLivePath} from '../../drift/predict/next-operation.ts';
import {validateImmutableChange, validateImmutableFields} from '../../drift/predict/rejections.ts';
import {isOverlappingPath} from '../../drift/server-diff.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {
	compareManifests,
	hasLiveKeepPolicy,
	resolveManifestObjects,
	type ManifestChanges,
	type ManifestObject,
} from '../../manifest/objects.ts';
import {createFieldChange, type FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {asMapping, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {createPlannedResource, summarizeLiveResource} from '../plan/build.ts';
import {getKnownResource} from '../plan/context.ts';
import type {PlannedField, PlannedObject, ResourceRejection, Prediction} from '../plan/types.ts';
import {findStoredRevision, getApplyMethod, getBaseRevision, type ApplyFacts} from '../preflight/apply-facts.ts';
import {inferRejectionFromDryRun, type DryRunConflict, type DryRunResult} from '../preflight/dry-run-result.ts';
import {compareWithManifest, predictState} from '../plan/predict.ts';
import {isNamed, predictRecreation} from '../writes/recreate.ts';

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

type FieldPredictions = Pick<PlannedObject, 'fields' | 'refusal'>;

const formatFieldConflict = ({manager, subresource, path}: DryRunConflict): string =>
	`${path} is owned by ${manager === '' ? 'another field manager' : manager}${subresource === null ? '' : ` (${subresource})`}`;

/**
 * Ignores conflicts with Helm itself. Helm migrates its client-side field ownership before a rollback, which a dry run
 * cannot do.
 */
const getNonHelmConflicts = (dryRunResult: DryRunResult | undefined): readonly DryRunConflict[] =>
	dryRunResult?.kind === 'applied' ? dryRunResult.conflicts.filter(({manager}) => manager !== helmManager) : [];

const formatConflictMessage = (descriptions: readonly string[]): string =>
	`Server-side apply will fail with a conflict: ${descriptions.slice(0, 4).join('; ')}` +
	`${descriptions.length > 4 ? `; and ${descriptions.length - 4} more` : ''}. ` +
	'The resource will not be updated.';

type RejectionPrediction = {
	readonly conflicts: readonly PredictedConflict[];
	readonly refusal: ResourceRejection | null;
};

/** A dry-run result takes precedence over conflicts inferred from managedFields. */
const findConflictRejection = (
	{method, write, dryRunResult}: FieldPredictionInput,
	conflicts: readonly PredictedConflict[],
): ResourceRejection | null => {
	if (method !== 'ssa' || write.forced) {
		return null;
	}

	const descriptions =
		dryRunResult?.kind === 'applied'
			? (write.migrates ? getNonHelmConflicts(dryRunResult) : dryRunResult.conflicts).map(conflict =>
					formatFieldConflict(conflict),
				)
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
	if (message === null) {
		return {conflicts, refusal: null};
	}

	return {
		conflicts,
		refusal: isCertain ? {code: 'refused', message, isImmutable: true} : {code: 'may-be-refused', message},
	};
};

const isUnchangedByDryRun = (
	dryRunResult: DryRunResult | undefined,
	path: FieldPath,
	liveField: ReturnType<typeof lookupField>,
): boolean => {
	if (dryRunResult?.kind !== 'applied' || liveField === null) {
		return false;
	}

	const dryRunField = lookupField(dryRunResult.value, path);
	return dryRunField !== null && isJsonEqual(dryRunField.value, liveField.value);
};

/** The returned function predicts the outcome for one field, or returns null if there is nothing to report. */
const createFieldPredictor = (
	object: FieldPredictionInput,
	context: ApplyContext,
	{conflicts, refusal: rejection}: RejectionPrediction,
) => {
	const {method, write, live, managers, typed, dryRunResult} = object;
	const predictValue = createApplySimulator(method, write, context);
	const desiredResource = encodeStringData(write.desired);
	const conflictReason = createConflictExplainer(conflicts, live);
	const getRejectionReason = (path: FieldPath): string | null =>
		rejection !== null && rejection.code === 'conflict' && conflicts.length > 0
			? conflictReason(path).reason
			: (rejection?.message ?? null);
	return (change: FieldChange): PlannedField | null => {
		const path = toLivePath(change.path, write.desired);
		const {after, reason} = predictValue(path);
		const liveField = lookupField(live, path);
		const owner = findFieldOwner(managers, path, helmManager);
		if (areLookupsEqual(after, liveField)) {
			return change.change === 'added'
				? null
				: {
						...createFieldChange(path, change.after, change.before),
						outcome: 'survives',
						reason,
						owner,
						taken: false,
					};
		}

		if (after !== null && isUnchangedByDryRun(dryRunResult, path, liveField)) {
			return null;
		}

		const rejectionReason =
			getRejectionReason(path) ??
			(typed && dryRunResult?.kind !== 'applied'
				? validateImmutableChange(desiredResource, live, path, after)
				: null);
		return {
			...createFieldChange(path, liveField?.value ?? null, after?.value ?? null),
			outcome: rejectionReason === null ? 'restored' : 'fails',
			reason: rejectionReason ?? reason,
			owner,
			taken: write.forced && conflicts.some(conflict => isOverlappingPath(conflict.path, path)),
		};
	};
};

/**
 * Predicts which fields of a live resource a rollback restores, removes or leaves different from the target, and
 * whether the write is rejected. Extra fields that stay untouched are omitted.
 * With client-side apply, Helm patches a custom resource with only the differences between the two manifests, so manual
 * edits survive (verified on Helm 3.22.0 and 4.3.1).
 */
function predictFieldChanges(object: FieldPredictionInput, differences: readonly FieldChange[]): FieldPredictions {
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
	const fields = differences.flatMap(change => predictField(change) ?? []);

	const patchError = method === 'csa' && typed ? validateMergeKeys(write.desired, live, write.previous) : null;
	if (patchError !== null) {
		return {fields, refusal: {code: 'refused', message: patchError}};
	}

	const failedField = fields.find(({outcome}) => outcome === 'fails');
	const resourceRejection =
		found.refusal ?? (failedField === undefined ? null : {code: 'refused' as const, message: failedField.reason});
	const isWritten = fields.some(({outcome}) => outcome !== 'survives');
	// With client-side apply, Helm 3 and 4 send no patch if nothing changes.
	return resourceRejection === null || (method === 'csa' && !isWritten)
		? {fields, refusal: null}
		: {
				fields: fields.map(field =>
					field.outcome === 'restored'
						? {...field, outcome: 'fails', reason: resourceRejection.message}
						: field,
				),
				refusal: resourceRejection,
			};
}

function predictRemoval({to}: ApplyFacts, live: MaybeKnown<JsonValue> | undefined): Prediction {
	if (live?.known !== true) {
		return {change: 'delete', why: `not in revision ${to}; its live helm.sh/resource-policy was not checked`};
	}

	if (live.value === null) {
		return {change: 'same', why: `not in revision ${to} and already absent: nothing to delete`};
	}

	const keepReason = 'the live resource has helm.sh/resource-policy: keep, so Helm leaves it and stops tracking it';
	return hasLiveKeepPolicy(live.value)
		? {change: 'keep', why: keepReason}
		: {change: 'delete', why: `not in revision ${to}`};
}

function planRemovedResource(facts: ApplyFacts, object: ManifestObject): PlannedObject {
	const live = facts.live.get(object.address);
	const summary = summarizeLiveResource(getKnownResource(live), facts.cluster);
	return createPlannedResource(object, {...predictRemoval(facts, live), ...summary});
}

/**
 * Predicts the change from the stored manifests alone. After a full or partial uninstall, they no longer show whether
 * the resource exists.
 */
function predictUnread({history, to}: ApplyFacts, isNew: boolean, isSameText: boolean): Prediction {
	if (isNew) {
		return {change: 'create', why: `only in revision ${to}; created, or overwritten if it exists`};
	}

	const status = findStoredRevision(history, history.helmView.last)?.status;
	if (status === 'uninstalled') {
		return {change: 'create', why: 'the release was uninstalled'};
	}

	if (status === 'uninstalling') {
		return {change: 'unknown', why: 'the uninstall may have deleted it'};
	}

	const comparison = isSameText
		? 'identical in both revisions'
		: `differs between the latest revision and revision ${to}`;
	return {change: isSameText ? 'same' : 'patch', why: `${comparison}; the live resource was not checked`};
}

const summarizeFieldOutcomes = ({fields, refusal}: FieldPredictions, isNew: boolean, to: number): string => {
	const countFields = (expectedOutcome: string): number =>
		fields.filter(({outcome}) => outcome === expectedOutcome).length;
	const parts = compact([
		refusal !== null && fields.length === 0 && 'no field changes, but the apply fails',
		countFields('restored') > 0 && `${formatCount(countFields('restored'), 'field')} updated`,
		countFields('fails') > 0 && `${formatCount(countFields('fails'), 'field')} rejected`,
		countFields('survives') > 0 &&
			`${formatCount(countFields('survives'), 'field')} left different from revision ${to}`,
	]);
	return `${isNew ? 'not in the latest revision but already exists; ' : ''}${parts.length === 0 ? 'already up to date' : parts.join(', ')}`;
};

function planTargetResource(
	facts: ApplyFacts,
	object: ManifestObject,
	previous: JsonValue,
	isSameText: boolean,
): PlannedObject {
	const {live: liveResources, to, cluster, release, policy, dryRunResult: dryRunResults} = facts;
	const live = liveResources.get(object.address);
	if (live?.known !== true) {
		return createPlannedResource(object, predictUnread(facts, previous === null, isSameText));
	}

	const method = getApplyMethod(facts);
	const desired = buildDesiredObject(object.document.value, {
		release: release.name,
		namespace: release.targetNamespace ?? cluster.namespace,
		namespaced: object.namespace !== null,
	});
	const refusal = inferRejectionFromDryRun(dryRunResults.get(object.address), method, false);
	if (!isMapping(live.value)) {
		return createPlannedResource(object, {
			change: 'create',
			why: previous === null ? `only in revision ${to}` : 'missing from the cluster',
			refusal,
			wanted: desired,
			predicted: asMapping(encodeStringData(desired)),
		});
	}

	if (isNamed(object, facts.request.recreate)) {
		return createPlannedResource(object, {
			...predictRecreation(live.value, asMapping(desired)),
			...summarizeLiveResource(live.value, facts.cluster),
			refusal,
		});
	}

	const difference = compareWithManifest(live.value, desired);
	const base = findStoredRevision(facts.history, getBaseRevision(facts));
	const compared = predictFieldChanges(
		{
			method,
			write: {
				method,
				forced: method === 'ssa' && policy.forceConflicts.value,
				migrates: !facts.rendered || (base !== null && base.applyMethod !== 'ssa'),
				// An upgrade that adopts a resource uses the new manifest as the patch base.
				previous: previous ?? (facts.rendered ? desired : null),
				desired,
				revision: to,
			},
			typed: isInHelmScheme(object.apiVersion, object.kind),
			live: live.value,
			managers: readManagedFields(live.value),
			dryRunResult: dryRunResults.get(object.address),
		},
		difference.fields,
	);
	const isWritten = compared.refusal !== null || compared.fields.some(({outcome}) => outcome === 'restored');
	return createPlannedResource(object, {
		change: isWritten ? 'patch' : 'same',
		why: summarizeFieldOutcomes(compared, previous === null && !facts.rendered, to),
		...compared,
		...summarizeLiveResource(live.value, facts.cluster),
		wanted: desired,
		predicted: predictState(
			difference,
			compared.fields.filter(({outcome}) => outcome === 'restored').map(({path}) => path),
		),
	});
}

const rollbackChangeOrder: ReadonlyArray<PlannedObject['change']> = [
	'delete',
	'recreate',
	'create',
	'patch',
	'keep',
	'unknown',
	'same',
];

const rankByImpact = ({change, refusal}: PlannedObject): number =>
	refusal === null ? rollbackChangeOrder.indexOf(change) : -1;

/**
 * Predicts the change to each resource, ordered by impact: rejected, deleted, created, patched, kept, unchanged.
 * Resources are compared with their live state field by field. If that could not be read, only the stored manifests are
 * compared.
 */
export function planRollbackResources(facts: ApplyFacts, changes: ManifestChanges): readonly PlannedObject[] {
	const same = new Set(changes.same);
	const objects = [
		...changes.dropped.map(object => planRemovedResource(facts, object)),
		...[...changes.created, ...changes.changed, ...changes.same].map(object =>
			planTargetResource(
				facts,
				object,
				changes.before.get(object.address)?.document.value ?? null,
				same.has(object),
			),
		),
	];
	return objects.toSorted((a, b) => rankByImpact(a) - rankByImpact(b));
}

/** Compares the manifests of the latest and target revisions. */
export const compareRollbackManifests = ({
	current,
	target,
	cluster,
	release,
	served,
}: Pick<ApplyFacts, 'current' | 'target' | 'cluster' | 'release' | 'served'>): ManifestChanges => {
	const kinds = listKnownKinds([...current, ...target], served.known ? served.value.kinds : null);
	return compareManifests(
		resolveManifestObjects(current, release.targetNamespace ?? cluster.namespace, kinds),
		resolveManifestObjects(target, release.targetNamespace ?? cluster.namespace, kinds),
	);
};

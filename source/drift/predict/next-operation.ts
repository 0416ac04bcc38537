import {hasLiveKeepPolicy} from '../../manifest/objects.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {lookupField, type FieldPath} from '../../shared/field-path.ts';
import {isMapping, type JsonValue} from '../../shared/json.ts';
import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from '../desired.ts';
import {getSidePath} from '../location.ts';
import type {ApplyOutcome} from '../types.ts';
import type {ApplyContext, HelmApplyMethod, RevisionApply} from './apply-method.ts';
import {createConflictExplainer, predictConflicts} from './conflicts.ts';
import {areLookupsEqual, encodeStringData, formatManifestReasonPrefix} from './documents.ts';
import {createApplySimulator} from './merge.ts';
import {
	validateExclusiveFields,
	validateImmutableChange,
	validateImmutableFields,
	validateKindConstraints,
	validateResourceRequests,
} from './rejections.ts';

const ownershipMetadataPaths: readonly FieldPath[] = [
	['metadata', 'labels', managedByLabel],
	['metadata', 'annotations', releaseNameAnnotation],
	['metadata', 'annotations', releaseNamespaceAnnotation],
];

const hasMatchingOwnership = (live: JsonValue, desired: JsonValue): boolean =>
	ownershipMetadataPaths.every(path => lookupField(live, path)?.value === lookupField(desired, path)?.value);

/**
 * Predicts outcomes that do not depend on individual fields, and returns null otherwise.
 *
 * - A missing resource is recreated if it is in the manifest.
 * - A resource dropped from the manifest is deleted, unless the live resource has exactly `helm.sh/resource-policy:
 * keep` or another resource fails to apply.
 * - A resource in neither manifest is left alone.
 * - An existing resource that is new to the manifest and lacks this release's ownership metadata blocks an upgrade. A
 * rollback adopts it without checking.
 *
 * Verified on Helm 3.22.0 and 4.3.1.
 */
const predictResourceOutcome = (
	{revision, previous, desired}: RevisionApply,
	{live}: ApplyContext,
): ApplyOutcome | null => {
	const prefix = formatManifestReasonPrefix(revision);
	if (live === null) {
		return desired === null
			? {outcome: 'survives', reason: `${prefix} no such resource.`}
			: {outcome: 'restored', reason: 'The resource is missing, so Helm creates it.'};
	}

	if (desired === null) {
		if (previous === null) {
			return {
				outcome: 'survives',
				reason: 'The resource is in neither the old nor the new manifest, so Helm leaves it alone.',
			};
		}

		return hasLiveKeepPolicy(live)
			? {
					outcome: 'survives',
					reason: `${prefix} no such resource, but helm.sh/resource-policy: keep prevents its deletion.`,
				}
			: {
					outcome: 'restored',
					reason: `${prefix} no such resource, so Helm deletes it after applying the others.`,
				};
	}

	return revision === null && previous === null && !hasMatchingOwnership(live, desired)
		? {
				outcome: 'fails',
				reason:
					"The resource is not in the deployed revision and lacks this release's ownership metadata, so " +
					'Helm rejects the upgrade before it starts.',
			}
		: null;
};

/** The predicted effect of the next upgrade and of a rollback on a difference. */
export type ApplyPredictions = {readonly upgrade: ApplyOutcome; readonly rollback: ApplyOutcome};

type OutcomePredictor = (change: FieldChange) => ApplyOutcome;

const createOutcome = (status: ApplyOutcome['outcome'], reason: string): ApplyOutcome => ({outcome: status, reason});

/** Maps a Secret's `stringData` path to the `data` path under which the API server returns it. */
export const toLivePath = (path: FieldPath, document: JsonValue): FieldPath =>
	path[0] === 'stringData' && isMapping(document) && document['kind'] === 'Secret'
		? ['data', ...path.slice(1)]
		: path;

/** Returns why the API server would reject the resulting resource, or null. Only built-in kinds are checked. */
export const predictValidationError = (
	method: HelmApplyMethod,
	write: RevisionApply,
	context: ApplyContext,
): string | null => {
	if (!context.typed) {
		return null;
	}

	const desired = encodeStringData(write.desired);
	const simulate = createApplySimulator(method, write, context);
	const after = (path: FieldPath): ReturnType<typeof simulate>['after'] => simulate(path).after;
	return (
		validateImmutableFields(desired, context.live) ??
		validateExclusiveFields(after, context.live, desired) ??
		validateResourceRequests(after, context.live, desired) ??
		validateKindConstraints(after, context.live, desired)
	);
};

const createMethodPredictor = (
	method: HelmApplyMethod,
	write: RevisionApply,
	context: ApplyContext,
): OutcomePredictor => {
	const resourceOutcome = predictResourceOutcome(write, context);
	if (resourceOutcome !== null) {
		return () => resourceOutcome;
	}

	// Without managedFields, ownership is unknown and any field could conflict.
	const isOwnershipUnknown = method === 'ssa' && context.entries.length === 0;
	const conflicts = method === 'ssa' && !write.forced ? predictConflicts(write, context) : [];
	const explainConflict = createConflictExplainer(conflicts, context.live);
	const validationError = predictValidationError(method, write, context);
	const simulate = createApplySimulator(method, write, context);
	const desired = encodeStringData(write.desired);
	return change => {
		const path = toLivePath(getSidePath(change, 'before'), write.desired);
		const livePath = toLivePath(getSidePath(change, 'after'), write.desired);
		if (conflicts.length > 0) {
			return {outcome: 'fails', ...explainConflict(livePath)};
		}

		if (validationError !== null) {
			return createOutcome('fails', validationError);
		}

		const {after, ...reason} = simulate(path, livePath);
		if (isOwnershipUnknown && (!write.forced || after === null)) {
			return createOutcome(
				'unknown',
				'The live resource has no managedFields, so the owner of this field is unknown.',
			);
		}

		if (areLookupsEqual(after, lookupField(context.live, livePath))) {
			return {outcome: 'survives', ...reason};
		}

		if (path.length === 0) {
			return createOutcome(
				'restored',
				write.revision === null
					? 'The resource is in the chart, so Helm applies it.'
					: `Revision ${write.revision} includes the resource, so it becomes part of the release again.`,
			);
		}

		const immutableError = context.typed ? validateImmutableChange(desired, context.live, path, after) : null;
		return immutableError === null ? {outcome: 'restored', ...reason} : createOutcome('fails', immutableError);
	};
};

const createOutcomePredictor = (write: RevisionApply, context: ApplyContext): OutcomePredictor => {
	if (write.method !== null) {
		return createMethodPredictor(write.method, write, context);
	}

	const server = createMethodPredictor('ssa', write, context);
	const client = createMethodPredictor('csa', write, context);
	return change => {
		const [serverOutcome, clientOutcome] = [server(change), client(change)];
		return serverOutcome.outcome === clientOutcome.outcome
			? serverOutcome
			: createOutcome(
					'unknown',
					'No Helm binary was found, and the result depends on the version. Helm 4: ' +
						`${serverOutcome.outcome}. Helm 3: ${clientOutcome.outcome}.`,
				);
	};
};

/**
 * Creates a function that predicts, for each difference in one resource, whether an upgrade with the same chart or a
 * rollback would revert it, keep it or fail. A missing or unlisted resource is a change with an empty path.
 *
 * The resource is validated once, on first use, because a rejection affects all of its fields. The cause can be a
 * server-side apply conflict or an invalid result, such as a manually added `maxUnavailable` next to the stored
 * `minAvailable`. Helm still applies the release's other resources (verified on Helm 3.22.0 and 4.3.1).
 */
export const createApplyPredictor = (context: ApplyContext): ((change: FieldChange) => ApplyPredictions) => {
	let predictors: {readonly upgrade: OutcomePredictor; readonly rollback: OutcomePredictor} | null = null;
	return change => {
		predictors ??= {
			upgrade: createOutcomePredictor({...context.upgrade, revision: null}, context),
			rollback:
				context.rollback === null
					? () => ({outcome: 'unknown', reason: 'There is no revision to roll back to.', lacksTarget: true})
					: createOutcomePredictor(context.rollback, context),
		};
		return {upgrade: predictors.upgrade(change), rollback: predictors.rollback(change)};
	};
};

import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {ApplyOutcome, FieldDifference} from '../types.ts';
import {encodeStringData} from './as-served.ts';
import {createConflictExplainer} from './conflict-reason.ts';
import {predictConflicts} from './conflicts.ts';
import {validateImmutableFields, validateImmutableChange} from './refused-immutable.ts';
import {validateResourceRequests} from './refused-requests.ts';
import {validateKindConstraints} from './refused-rules.ts';
import {validateExclusiveFields} from './refused-unions.ts';
import {createApplySimulator} from './settle.ts';
import type {RevisionApply, ApplyContext, HelmApplyMethod} from './types.ts';
import {areLookupsEqual} from './wanted.ts';
import {predictResourceOutcome} from './whole-object.ts';

/** The predicted effect of the next upgrade and of a rollback on a difference. */
export type ApplyPredictions = {readonly upgrade: ApplyOutcome; readonly rollback: ApplyOutcome};

type OutcomePredictor = (change: FieldDifference) => ApplyOutcome;

const createOutcome = (status: ApplyOutcome['outcome'], reason: string): ApplyOutcome => ({outcome: status, reason});

/** Maps a Secret's `stringData` path to the `data` path under which the API server returns it. */
export const toLivePath = (path: FieldPath, document: JsonValue): FieldPath => path[0] === 'stringData' && isMapping(document) && document['kind'] === 'Secret'
	? ['data', ...path.slice(1)]
	: path;

/** Returns why the API server would reject the resulting resource, or null. Only built-in kinds are checked. */
export const predictValidationError = (method: HelmApplyMethod, write: RevisionApply, context: ApplyContext): string | null => {
	if (!context.typed) {
		return null;
	}

	const desired = encodeStringData(write.desired);
	const simulate = createApplySimulator(method, write, context);
	const after = (path: FieldPath): ReturnType<typeof simulate>['after'] => simulate(path).after;
	return validateImmutableFields(desired, context.live)
		?? validateExclusiveFields(desired, context.live, after)
		?? validateResourceRequests(desired, context.live, after)
		?? validateKindConstraints(desired, context.live, after);
};

const createMethodPredictor = (method: HelmApplyMethod, write: RevisionApply, context: ApplyContext): OutcomePredictor => {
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
		const path = toLivePath(change.path, write.desired);
		if (conflicts.length > 0) {
			return createOutcome('fails', explainConflict(path));
		}

		if (validationError !== null) {
			return createOutcome('fails', validationError);
		}

		const {after, reason} = simulate(path);
		if (isOwnershipUnknown && (!write.forced || after === null)) {
			return createOutcome('unknown', 'The live resource has no managedFields, so the owner of this field is unknown.');
		}

		if (areLookupsEqual(after, lookupField(context.live, path))) {
			return createOutcome('survives', reason);
		}

		if (path.length === 0) {
			return createOutcome('restored', write.revision === null ? 'The resource is in the chart, so Helm applies it.' : `Revision ${write.revision} includes the resource, so it becomes part of the release again.`);
		}

		const immutableError = context.typed ? validateImmutableChange(desired, context.live, path, after) : null;
		return immutableError === null ? createOutcome('restored', reason) : createOutcome('fails', immutableError);
	};
};

const createUnknownMethodPredictor = (write: RevisionApply, context: ApplyContext): OutcomePredictor => {
	const [server, client] = [createMethodPredictor('ssa', write, context), createMethodPredictor('csa', write, context)];
	return change => {
		const [serverOutcome, clientOutcome] = [server(change), client(change)];
		return serverOutcome.outcome === clientOutcome.outcome ? serverOutcome : createOutcome('unknown', `No Helm binary was found, and the result depends on the version. Helm 4: ${serverOutcome.outcome}. Helm 3: ${clientOutcome.outcome}.`);
	};
};

const createOutcomePredictor = (write: RevisionApply, context: ApplyContext): OutcomePredictor => write.method === null ? createUnknownMethodPredictor(write, context) : createMethodPredictor(write.method, write, context);

/**
 * Creates a function that predicts, for each difference in one resource, whether an upgrade with the same chart or a
 * rollback would revert it, keep it or fail. A missing or unlisted resource is a change with an empty path.
 *
 * The resource is validated once, on first use, because a rejection affects all of its fields. The cause can be a
 * server-side apply conflict or an invalid result, such as a manually added `maxUnavailable` next to the stored
 * `minAvailable`. Helm still applies the release's other resources (verified on Helm 3.22.0 and 4.3.1).
 */
export const createApplyPredictor = (context: ApplyContext): ((change: FieldDifference) => ApplyPredictions) => {
	let predictors: {readonly upgrade: OutcomePredictor; readonly rollback: OutcomePredictor} | null = null;
	return change => {
		predictors ??= {
			upgrade: createOutcomePredictor({...context.upgrade, revision: null}, context),
			rollback: context.rollback === null ? () => createOutcome('unknown', 'There is no revision to roll back to.') : createOutcomePredictor(context.rollback, context),
		};
		return {upgrade: predictors.upgrade(change), rollback: predictors.rollback(change)};
	};
};

/** Predicts the upgrade and rollback outcomes for a single difference. */
export const predictApplyOutcomes = (change: FieldDifference, context: ApplyContext): ApplyPredictions => createApplyPredictor(context)(change);

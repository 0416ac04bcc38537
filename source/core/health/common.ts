/**
 * The generic kstatus rules (`checkGenericProperties` and `checkReadyCondition`), plus conditions that many controllers
 * use.
 */
import {getObjectField, type ApiObject} from '../object/api-value.ts';
import {evaluateDeletion} from './deletion.ts';
import {getConditions, getIntegerField, hasStatus, getResourceStatus} from './read.ts';
import type {HealthResult} from './types.ts';
import {reportFailed, reportProgressing, reportReady, formatStatusReason} from './words.ts';

const evaluateGeneration = (object: ApiObject): HealthResult | null => {
	const generation = getIntegerField(getObjectField(object, 'metadata'), 'generation');
	const observed = getIntegerField(getResourceStatus(object), 'observedGeneration');
	return generation === null || observed === null || generation === observed
		? null
		: reportProgressing(`the controller has not observed the latest change (generation ${generation}, observed ${observed})`);
};

/**
 * Checks that precede the kind-specific rules: deletion, a stale `observedGeneration`, and the `Reconciling` and
 * `Stalled` conditions. Returns null if none applies.
 */
export const evaluateGenericStatus = (object: ApiObject): HealthResult | null => {
	const metadataHealth = evaluateDeletion(object) ?? evaluateGeneration(object);
	if (metadataHealth !== null) {
		return metadataHealth;
	}

	const found = getConditions(object).find(condition => (condition.type === 'Reconciling' || condition.type === 'Stalled') && hasStatus(condition, 'True'));
	if (found === undefined) {
		return null;
	}

	return found.type === 'Stalled' ? reportFailed(formatStatusReason('reconciliation is stalled', found)) : reportProgressing(formatStatusReason('reconciliation is in progress', found));
};

/** Conditions that indicate a failure when True. */
const failureConditionTypes = new Set(['Failed', 'Degraded']);
/** Conditions that operators, Crossplane and the Gateway API set to True on healthy resources. */
const healthyConditionTypes = new Set(['Available', 'Healthy', 'Synced', 'Programmed', 'Accepted']);

/**
 * Evaluates a kind that has no specific rule. Returns null if no known condition applies.
 * As in kstatus, `Ready` takes precedence, and False or Unknown means progressing because the controller may still be
 * working. Other conditions count only when `Ready` is absent.
 */
export const evaluateConditions = (object: ApiObject): HealthResult | null => {
	const conditions = getConditions(object);
	const readyCondition = conditions.find(({type}) => type === 'Ready');
	if (readyCondition !== undefined) {
		return hasStatus(readyCondition, 'True') ? reportReady() : reportProgressing(formatStatusReason(hasStatus(readyCondition, 'False') ? 'it is not ready' : 'its Ready condition is Unknown', readyCondition));
	}

	const failureCondition = conditions.find(condition => (failureConditionTypes.has(condition.type) && hasStatus(condition, 'True')) || condition.reason === 'ProgressDeadlineExceeded');
	if (failureCondition !== undefined) {
		return reportFailed(formatStatusReason(`condition ${failureCondition.type} is ${failureCondition.status}`, failureCondition));
	}

	const unmetCondition = conditions.find(condition => healthyConditionTypes.has(condition.type) && (hasStatus(condition, 'False') || hasStatus(condition, 'Unknown')));
	return unmetCondition === undefined ? null : reportProgressing(formatStatusReason(`condition ${unmetCondition.type} is ${unmetCondition.status}`, unmetCondition));
};

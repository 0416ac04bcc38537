/**
 * The generic kstatus rules (`checkGenericProperties` and `checkReadyCondition`), plus conditions that many controllers
 * use.
 */
import {objectAt, type ApiObject} from '../object/api-value.ts';
import {judgeDeletion} from './deletion.ts';
import {conditionsOf, countAt, hasStatus, statusOf} from './read.ts';
import type {Judgement} from './types.ts';
import {failed, progressing, ready, saying} from './words.ts';

const judgeGeneration = (object: ApiObject): Judgement | null => {
	const generation = countAt(objectAt(object, 'metadata'), 'generation');
	const observed = countAt(statusOf(object), 'observedGeneration');
	return generation === null || observed === null || generation === observed
		? null
		: progressing(`the controller has not observed the latest change (generation ${generation}, observed ${observed})`);
};

/**
 * Checks that precede the kind-specific rules: deletion, a stale `observedGeneration`, and the `Reconciling` and
 * `Stalled` conditions. Returns null if none applies.
 */
export const judgeFirst = (object: ApiObject): Judgement | null => {
	const early = judgeDeletion(object) ?? judgeGeneration(object);
	if (early !== null) {
		return early;
	}

	const found = conditionsOf(object).find(condition => (condition.type === 'Reconciling' || condition.type === 'Stalled') && hasStatus(condition, 'True'));
	if (found === undefined) {
		return null;
	}

	return found.type === 'Stalled' ? failed(saying('reconciliation is stalled', found)) : progressing(saying('reconciliation is in progress', found));
};

/** Conditions that indicate a failure when True. */
const bad = new Set(['Failed', 'Degraded']);
/** Conditions that operators, Crossplane and the Gateway API set to True on healthy resources. */
const good = new Set(['Available', 'Healthy', 'Synced', 'Programmed', 'Accepted']);

/**
 * Evaluates a kind that has no specific rule. Returns null if no known condition applies.
 * As in kstatus, `Ready` takes precedence, and False or Unknown means progressing because the controller may still be
 * working. Other conditions count only when `Ready` is absent.
 */
export const judgeConditions = (object: ApiObject): Judgement | null => {
	const conditions = conditionsOf(object);
	const isReady = conditions.find(({type}) => type === 'Ready');
	if (isReady !== undefined) {
		return hasStatus(isReady, 'True') ? ready() : progressing(saying(hasStatus(isReady, 'False') ? 'it is not ready' : 'its Ready condition is Unknown', isReady));
	}

	const wrong = conditions.find(condition => (bad.has(condition.type) && hasStatus(condition, 'True')) || condition.reason === 'ProgressDeadlineExceeded');
	if (wrong !== undefined) {
		return failed(saying(`condition ${wrong.type} is ${wrong.status}`, wrong));
	}

	const missing = conditions.find(condition => good.has(condition.type) && (hasStatus(condition, 'False') || hasStatus(condition, 'Unknown')));
	return missing === undefined ? null : progressing(saying(`condition ${missing.type} is ${missing.status}`, missing));
};

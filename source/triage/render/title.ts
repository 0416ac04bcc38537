/** Joins Helm's operation, the cause and its explanation into a title, and divides one that is too long. */
import {getLastRevision} from '../../release/history/revisions.ts';
import {lowercaseFirst} from '../detect/operations/failure.ts';
import {summarizeLogError} from '../detect/pods/crash-output.ts';
import {lockRuleIds} from '../link/rank.ts';
import type {Diagnosis} from '../link/types.ts';
import {formatOperation} from '../revisions.ts';
import type {Facts, Finding} from '../types.ts';
import type {Explanation} from './headline.ts';

/** Two lines at 80 columns, with room for the confidence. */
const maxHeadlineLength = 135;

type Operation = {readonly text: string; readonly isOutcome: boolean};

function describeOperation({history}: Facts, {states}: Diagnosis): Operation | null {
	const [state] = states;
	const last = getLastRevision(history);
	if (state && (lockRuleIds.includes(state.rule) || state.rule === 'sequence-stuck')) {
		return {text: state.summary, isOutcome: false};
	}

	if (state === undefined || last?.status !== 'failed') {
		return null;
	}

	const outcome = states.some(({rule}) => rule === 'wait-timed-out') ? 'timed out' : 'failed';
	return {text: `${formatOperation(last)} ${outcome}`, isOutcome: true};
}

function joinTitle(operation: Operation | null, cause: string, {root}: Diagnosis): string {
	if (operation?.isOutcome) {
		return `${operation.text}: ${root.startsWithWord ? lowercaseFirst(cause) : cause}`;
	}

	return operation === null ? cause : `${operation.text}. ${cause}`;
}

/** The operation leaves the headline first, and then either the explanation or the quoted log line. */
export function renderTitle(
	facts: Facts,
	diagnosis: Diagnosis,
	summary: string,
	explanation: Explanation | null,
): Pick<Finding, 'title' | 'split'> {
	const operation = describeOperation(facts, diagnosis);
	const cause = `${summary}${explanation?.text ?? ''}.`;
	const title = joinTitle(operation, cause, diagnosis);
	// That Helm may still be running decides what to do, so it stays first.
	if (title.length <= maxHeadlineLength || diagnosis.rule === 'operation-in-progress') {
		return {title};
	}

	const {confidence, quote, unquoted, code} = diagnosis.root;
	const split = {headline: cause, confidence, operation: operation?.text ?? null, logged: null};
	const canMoveQuote = quote !== undefined && unquoted !== undefined && diagnosis.duplicateCount === 0;
	if (cause.length <= maxHeadlineLength || explanation === null || !canMoveQuote) {
		return {title, split};
	}

	// The log says more than a new image or a mere candidate, and the timeline marks those.
	const [change] = diagnosis.changes;
	if (
		explanation.setting === undefined &&
		code !== 'dependency-changed' &&
		(change?.confidence === 'cannot-tell' || change?.path.endsWith('.image'))
	) {
		return {title, split: {...split, headline: `${summary}.`}};
	}

	const headline = `${unquoted}${explanation.text}.`;
	return {title, split: {...split, headline, logged: summarizeLogError(quote)}};
}

import type {History} from '../../core/ledger/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {selectReadableRevision, type ReadableRevision} from '../choose-revision.ts';

export type DiffRevisions = {readonly before: ReadableRevision; readonly after: ReadableRevision};

const maxOrNull = (numbers: readonly number[]): number | null => numbers.length === 0 ? null : Math.max(...numbers);

/**
 * Selects the revisions to compare. Defaults to the two newest release records, regardless of their status.
 *
 * Errors: `not-found`, `record-fault`, `forbidden`.
 */
export const selectDiffRevisions = (history: History, {before, after}: {readonly before: number | null; readonly after: number | null}): Result<DiffRevisions> => {
	const {name} = history.release;
	const numbers = history.revisions.map(({revision}) => revision).filter(revision => revision !== null);
	const afterNumber = after ?? maxOrNull(numbers);
	if (afterNumber === null) {
		return fail('not-found', `No release record of ${name} has a valid revision number.`, `Run \`helm-triage history ${name}\` to see the error for each record.`);
	}

	const beforeNumber = before ?? maxOrNull(numbers.filter(number => number < afterNumber));
	if (beforeNumber === null) {
		return fail('not-found', `Release ${name} has no revision before revision ${afterNumber} to compare with.`, `Run \`helm-triage show ${name}@${afterNumber} manifest\` to see its manifest.`);
	}

	const beforeResult = selectReadableRevision(history, beforeNumber);
	if (!beforeResult.ok) {
		return beforeResult;
	}

	const afterResult = selectReadableRevision(history, afterNumber);
	return afterResult.ok ? ok({before: beforeResult.value, after: afterResult.value}) : afterResult;
};

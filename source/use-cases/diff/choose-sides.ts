import type {History} from '../../core/ledger/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {chooseReadable, type ReadableRevision} from '../choose-revision.ts';

export type Sides = {readonly before: ReadableRevision; readonly after: ReadableRevision};

const highest = (numbers: readonly number[]): number | null => numbers.length === 0 ? null : Math.max(...numbers);

/**
 * Selects the revisions to compare. Defaults to the two newest release records, regardless of their status.
 *
 * Errors: `not-found`, `record-fault`, `forbidden`.
 */
export const chooseSides = (history: History, {before, after}: {readonly before: number | null; readonly after: number | null}): Result<Sides> => {
	const {name} = history.release;
	const numbers = history.revisions.map(({revision}) => revision).filter(revision => revision !== null);
	const second = after ?? highest(numbers);
	if (second === null) {
		return fail('not-found', `No release record of ${name} has a valid revision number.`, `Run \`helm-triage history ${name}\` to see the error for each record.`);
	}

	const first = before ?? highest(numbers.filter(number => number < second));
	if (first === null) {
		return fail('not-found', `Release ${name} has no revision before revision ${second} to compare with.`, `Run \`helm-triage show ${name}@${second} manifest\` to see its manifest.`);
	}

	const one = chooseReadable(history, first);
	if (!one.ok) {
		return one;
	}

	const other = chooseReadable(history, second);
	return other.ok ? ok({before: one.value, after: other.value}) : other;
};

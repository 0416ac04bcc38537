import {tellDiff, tellDiffSummary} from '../../core/diff/tell.ts';
import {separated, told} from '../../core/print/told.ts';
import {ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {diffOfHistory} from '../../use-cases/compare-revisions.ts';
import {inside} from '../../use-cases/progress.ts';
import type {DiffText, Uses} from '../state/effect.ts';

/** After this time, a diff falls back to a summary. The field diff and the line diff each get the full budget. */
const limit = 2000;

/**
 * Diffs two revisions and formats the result. Values are redacted here because the screen does not know their field
 * paths.
 */
export async function * readDiff(session: Session, {history, before, after, all}: Uses['read-diff']['input'], signal: AbortSignal): Steps<DiffText> {
	const compared = yield * inside(diffOfHistory(session, {history}, {
		before, after, all, limit,
	}, signal));
	if (!compared.ok) {
		return compared;
	}

	const diff = compared.value;
	const end = performance.now() + limit;
	const lines = tellDiff(diff, {redactor: session.redactor, isLate: () => performance.now() >= end});
	const faults = diff.faults.map(({revision, message}) => [told(`Revision ${revision ?? '·'}: ${message}`, 'bad')]);
	return ok({
		before: diff.before, after: diff.after, summary: tellDiffSummary(diff.summary), lines: separated([...faults, ...lines.length === 0 ? [] : [lines]]),
	});
}

import {formatRevisionDiff, formatDiffSummary} from '../../core/diff/tell.ts';
import {joinLineBlocks, createStyledLine} from '../../core/print/told.ts';
import {ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {compareLoadedRevisions} from '../../use-cases/compare-revisions.ts';
import {forwardProgress} from '../../use-cases/progress.ts';
import type {DiffText, EffectSignatures} from '../state/effect.ts';

/** After this time, a diff falls back to a summary. The field diff and the line diff each get the full budget. */
const diffTimeoutMs = 2000;

/**
 * Diffs two revisions and formats the result. Values are redacted here because the screen does not know their field
 * paths.
 */
export async function * loadRevisionDiff(session: Session, {history, before, after, all}: EffectSignatures['read-diff']['input'], signal: AbortSignal): AsyncTask<DiffText> {
	const result = yield * forwardProgress(compareLoadedRevisions(session, {history}, {
		before, after, all, limit: diffTimeoutMs,
	}, signal));
	if (!result.ok) {
		return result;
	}

	const diff = result.value;
	const deadline = performance.now() + diffTimeoutMs;
	const lines = formatRevisionDiff(diff, {redactor: session.redactor, isLate: () => performance.now() >= deadline});
	const errorLines = diff.faults.map(({revision, message}) => [createStyledLine(`Revision ${revision ?? '·'}: ${message}`, 'bad')]);
	return ok({
		before: diff.before, after: diff.after, summary: formatDiffSummary(diff.summary), lines: joinLineBlocks([...errorLines, ...lines.length === 0 ? [] : [lines]]),
	});
}

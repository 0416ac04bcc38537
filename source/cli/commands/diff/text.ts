import {formatDiffSummary} from '../../../core/diff/tell.ts';
import type {RevisionDiff} from '../../../core/diff/types.ts';
import type {StyledLine} from '../../../core/print/told.ts';
import {joinSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {formatReleaseReference} from '../../output/release.ts';
import {renderStyledLines} from '../../output/told.ts';

/** Formats a diff of two revisions with a heading and summary. `-` marks the old side and `+` the new one. */
export const formatDiffOutput = (diff: RevisionDiff, styledLines: readonly StyledLine[], output: Output): SafeText => {
	const lines = renderStyledLines(styledLines, output);
	return joinSafeText([
		safeText`${formatReleaseReference(diff.release, output)}, revision ${diff.before ?? 0} (-) vs. revision ${diff.after ?? 0} (+)`,
		output.line(formatDiffSummary(diff.summary)),
		...(lines.length === 0 ? [] : [safeLiteral(''), ...lines]),
	], safeLiteral('\n'));
};

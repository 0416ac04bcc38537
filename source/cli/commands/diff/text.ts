import {tellDiffSummary} from '../../../core/diff/tell.ts';
import type {RevisionDiff} from '../../../core/diff/types.ts';
import type {ToldLine} from '../../../core/print/told.ts';
import {joinShown, shown, words, type Shown} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {releaseWords} from '../../output/release.ts';
import {toldLines} from '../../output/told.ts';

/** Formats a diff of two revisions with a heading and summary. `-` marks the old side and `+` the new one. */
export const diffText = (diff: RevisionDiff, told: readonly ToldLine[], output: Output): Shown => {
	const lines = toldLines(told, output);
	return joinShown([
		shown`${releaseWords(diff.release, output)}, revision ${diff.before ?? 0} (-) vs. revision ${diff.after ?? 0} (+)`,
		output.line(tellDiffSummary(diff.summary)),
		...(lines.length === 0 ? [] : [words(''), ...lines]),
	], words('\n'));
};

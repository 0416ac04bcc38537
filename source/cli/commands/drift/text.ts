import {tellDrift, tellSummary} from '../../../core/drift/tell.ts';
import type {DriftReport} from '../../../core/drift/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {joinShown, shown, words, type Shown} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {releaseWords} from '../../output/release.ts';
import {toldLines} from '../../output/told.ts';

/** `all` includes ignored differences and fields added by other field managers. */
type DriftTextOptions = {readonly output: Output; readonly redactor: Redactor; readonly all: boolean};

/**
 * Formats drift as a diff of stored (`-`) and live (`+`) values. Each field lists its manager and the effect of the
 * next upgrade or rollback.
 */
export const driftText = (report: DriftReport, {output, redactor, all}: DriftTextOptions): Shown => {
	const {release, method, summary} = report;
	const isFolded = !all && summary.folded + summary.extras > 0;
	const lines = toldLines(tellDrift(report, redactor, all), output);
	return joinShown([
		shown`${releaseWords(release, output)}, live state vs. revision ${release.revision ?? 0} (${words(method)} method)`,
		joinShown([output.line(tellSummary(summary)), ...(isFolded ? [words('--all shows them')] : [])], words('; ')),
		...(lines.length === 0 ? [] : [words(''), ...lines]),
	], words('\n'));
};

import {formatDriftReport, formatDriftSummary} from '../../../core/drift/tell.ts';
import type {DriftReport} from '../../../core/drift/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {joinSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {formatReleaseReference} from '../../output/release.ts';
import {renderStyledLines} from '../../output/told.ts';

/** `all` includes ignored differences and fields added by other field managers. */
type DriftTextOptions = {readonly output: Output; readonly redactor: Redactor; readonly all: boolean};

/**
 * Formats drift as a diff of stored (`-`) and live (`+`) values. Each field lists its manager and the effect of the
 * next upgrade or rollback.
 */
export const formatDriftOutput = (report: DriftReport, {output, redactor, all}: DriftTextOptions): SafeText => {
	const {release, method, summary} = report;
	const hasHiddenDifferences = !all && summary.folded + summary.extras > 0;
	const lines = renderStyledLines(formatDriftReport(report, redactor, all), output);
	return joinSafeText([
		safeText`${formatReleaseReference(release, output)}, live state vs. revision ${release.revision ?? 0} (${safeLiteral(method)} method)`,
		joinSafeText([output.line(formatDriftSummary(summary)), ...(hasHiddenDifferences ? [safeLiteral('--all shows them')] : [])], safeLiteral('; ')),
		...(lines.length === 0 ? [] : [safeLiteral(''), ...lines]),
	], safeLiteral('\n'));
};

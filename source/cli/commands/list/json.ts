import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {sanitizeReleaseStatus} from '../../output/status.ts';
import {toUtcTimestamp} from '../../output/time.ts';

/**
 * The documented format of `list -o json`. `source` is `record` if the status comes from the decoded record, or `label`
 * if only its label was read.
 */
export const serializeReleaseList = (rows: readonly ReleaseRow[], output: Output): SafeJson => ({
	releases: rows.map(({namespace, name, revision, status, updated, source, faults}) => ({
		namespace: namespace === null ? null : output.name(namespace),
		name: output.name(name),
		revision,
		status: sanitizeReleaseStatus(status, output),
		updated: toUtcTimestamp(updated),
		source: safeLiteral(source),
		faults: faults.map(({code, message}) => ({code: output.name(code), message: output.text(message)})),
	})),
});

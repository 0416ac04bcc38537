import path from 'node:path';
import {describeFinding} from '../../source/explain/causes.ts';
import {explainLog} from '../../source/explain/explain-log.ts';
import {explainUnrecognized} from '../../source/explain/fallbacks.ts';

export type RecordedErrors = Record<string, {readonly expected: string; readonly text: string}>;

export const recordedErrorsFile = path.join(import.meta.dirname, '../../fixtures/errors/recorded.json');

/** The distinct codes in the headings that `explain` prints for a log. */
export function listExplanations(log: string): readonly string[] {
	const found = explainLog(log);
	const {findings, chartError} = found.length > 0 ? {findings: found} : explainUnrecognized(log);
	const codes = findings.map(finding => describeFinding(finding, String)?.code ?? finding.row);
	return chartError === undefined ? [...new Set(codes)] : [chartError.code];
}

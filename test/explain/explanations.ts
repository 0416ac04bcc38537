import path from 'node:path';
import {describeFinding} from '../../source/explain/causes.ts';
import {explainLog} from '../../source/explain/explain-log.ts';
import {explainRemainder} from '../../source/explain/line-errors.ts';

export type RecordedErrors = Record<string, {readonly expected: string; readonly text: string}>;

export const recordedErrorsFile = path.join(import.meta.dirname, '../../fixtures/errors/recorded.json');

/** The distinct codes in the headings that `explain` prints for a log. */
export function listExplanations(log: string): readonly string[] {
	const {findings, otherErrors} = explainRemainder(log, explainLog(log));
	const codes = findings.map(finding => describeFinding(finding, String)?.code ?? finding.row);
	return [...new Set([...codes, ...otherErrors.flatMap(({cause}) => cause?.code ?? [])])];
}

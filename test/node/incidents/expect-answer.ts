import {expect} from 'vitest';
import type {Triage} from '../../../source/triage/types.ts';
import type {Incident} from './incidents.ts';

/** Checks the output of `triage -o json` against an incident's answer. Returns the recommended command. */
export function expectAnswer(
	json: string,
	{headline, change, isCandidate = false, fix, needsManualFix}: Incident,
): string {
	const {findings, recommended} = JSON.parse(json) as Pick<Triage, 'findings' | 'recommended'>;
	expect(findings[0]?.title).toMatch(headline);
	expect(findings[0]?.changes?.[0]?.summary ?? '').toMatch(change ?? /^$/v);
	expect(findings[0]?.changes?.[0]?.confidence === 'cannot-tell').toBe(isCandidate);
	expect(recommended?.title ?? '').toMatch(fix ?? /^$/v);
	expect(json).not.toContain('-Pw-');
	if (needsManualFix) {
		expect(
			findings.flatMap(({options}) => options).filter(({id, risk}) => id === 'rollback' && risk === 'low'),
		).toEqual([]);
	}

	return recommended?.command ?? '';
}

import {expect, it} from 'vitest';
import {shortenError} from '../../source/triage/detect/pods/crash-output.ts';
import {listKeyEvidence} from '../../source/triage/render/key-evidence.ts';
import type {Evidence} from '../../source/triage/types.ts';

const see = (what: string, kind: NonNullable<Evidence['kind']>): Evidence => ({
	what,
	kind,
	where: 'web',
	seen: true,
	revision: null,
});
const quote = (logMessage: string): Evidence => ({...see(`log: ${logMessage}`, 'log'), logMessage});
const other = quote('no pool section');
const match = see('3 of 3 resources match revision 2', 'match');

it('shows other log entries instead of the one in the title and a count of resources', () => {
	const evidence = [quote('disk full'), other, match];
	expect(listKeyEvidence({title: 'Deployment/web keeps crashing: disk full.', evidence})).toEqual([other]);
});

it('shows the whole of an entry that the title shortens, after the others', () => {
	const error = `${'opening the store: '.repeat(15)}disk full`;
	const whole = quote(error);
	expect(listKeyEvidence({title: `${shortenError(error)}.`, evidence: [whole, other]})).toEqual([other, whole]);
});

it('keeps the count of resources if there is no log', () => {
	expect(listKeyEvidence({title: 'Upgrade failed.', evidence: [match]})).toEqual([match]);
});

import {expect, it} from 'vitest';
import {buildAuditEntries} from '../../source/audit/entries.ts';
import {parseJournal} from '../../source/audit/journal-format.ts';
import {findPartialProgress} from '../../source/audit/unfinished.ts';

const intent = {changingSteps: 3, deletes: ['a'], latestRevision: 1};

/** Each line is `STEP: RESULT`, or only the result of the whole action. */
function readProgress(lines: readonly string[], recorded: unknown) {
	const base = {time: '2026-11-02T03:00:00Z', action: 'upgrade', digest: 'd'};
	const entries = lines.map(line => {
		const [result, step = null] = line.split(': ').toReversed();
		return {...base, step, result};
	});
	const text = [{...base, result: 'started', intent: recorded}, ...entries]
		.map(entry => JSON.stringify(entry))
		.join('\n');
	return findPartialProgress(buildAuditEntries(parseJournal(text).entries)[0]!);
}

const written = (address: string) => [`write ${address}: started`, `write ${address}: done`];
const rejected = (address: string) => [`write ${address}: started`, `write ${address}: failed`];

it.each([
	['was killed before its first write', ['backup: done'], null],
	['was killed during a write', ['write a: started'], {completed: 0, written: ['a']}],
	['failed at its first write', [...rejected('a'), 'failed'], null],
	['failed at its second write', [...written('a'), ...rejected('b'), 'failed'], {completed: 1, written: ['a']}],
	['put back what it had deleted', [...written('a'), ...rejected('a'), ...written('a'), 'failed'], null],
	['was killed after its last change', [...written('a'), ...written('b'), 'run: started', 'run: exit 0'], null],
	['skipped a step that was not needed', [...written('a'), 'succeeded'], null],
])('reads the progress of an action that %s', (_, lines, expected) => {
	expect(readProgress(lines, intent)).toEqual(expected);
});

it.each([undefined, {...intent, deletes: 'a'}, {...intent, invocation: {command: 1}}])(
	'reads an entry whose intent is %j as having none',
	recorded => {
		expect(readProgress(written('a'), recorded)).toBeNull();
	},
);

import {describe, expect, it} from 'vitest';
import {compareRevisions, type CompareQuery} from '../../source/diff/collect.ts';
import {formatDiffSummary, formatRevisionDiff} from '../../source/diff/format.ts';
import {buildStored, type RecordInput} from '../support/builders/record.ts';
import {buildSession, drain, type SessionInput} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const defaultQuery: CompareQuery = {namespace: 'shop', name: 'web', before: null, after: null, all: false, limit: 2000};

const compare = async (
	records: readonly RecordInput[],
	input: Partial<CompareQuery> = {},
	sessionInput: SessionInput = {},
) => {
	const {session} = buildSession(
		records.map(record => buildStored(record)),
		sessionInput,
	);
	return {session, ...(await drain(compareRevisions(session, {...defaultQuery, ...input}, signal)))};
};

const text = (data: string): string =>
	`---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata: {text: "${data}"}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: same}\n`;

const twoRevisions: readonly RecordInput[] = [
	{revision: 1, status: 'superseded', manifest: text(String.raw`one\ntwo\n`), config: {a: 1}},
	{revision: 2, manifest: text(String.raw`one\nthree\n`), config: {a: 2}},
];

describe('comparing revisions', () => {
	it('reports changed values and resources', async () => {
		const {result, steps} = await compare(twoRevisions);
		expect(result).toMatchObject({
			ok: true,
			value: {
				release: {name: 'web', revision: 2},
				before: 1,
				after: 2,
				values: {changes: [{before: 1, after: 2}], why: null},
				summary: {differs: 1, equal: 1, complete: true},
			},
		});
		expect(steps.every(({kind}) => kind === 'progress')).toBe(true);
	});

	it('falls back to text comparison at the time limit', async () => {
		const {result, session} = await compare(twoRevisions, {limit: 0});
		expect(result).toMatchObject({
			ok: true,
			value: {
				values: {changes: [], why: wording()},
				objects: [
					{state: 'differs', changes: [], why: wording()},
					{state: 'equal', why: null},
				],
				summary: {differs: 1, equal: 1, complete: false},
			},
		});
		if (!result.ok) {
			return;
		}

		expect(formatDiffSummary(result.value.summary)).toEqual(wording());
		expect(
			formatRevisionDiff(result.value, {redactor: session.redactor, isLate: () => false}).map(
				({text: line}) => line,
			),
		).toEqual(wording());
	});

	it('skips line diffs after the time limit', async () => {
		const {result, session} = await compare(twoRevisions);
		const lines = (late: boolean) =>
			result.ok
				? formatRevisionDiff(result.value, {redactor: session.redactor, isLate: () => late}).map(
						({text: line}) => line,
					)
				: [];
		expect(lines(false)).toContain('- two\n+ three');
		expect(lines(true)).toEqual(wording());
	});

	it('returns forbidden when a record cannot be read', async () => {
		const {result} = await compare(
			twoRevisions,
			{before: 1, after: 2},
			{
				refuse: ({name}) =>
					name.endsWith('v1')
						? {code: 'forbidden', message: 'You may not get secrets in shop.', hint: null}
						: null,
			},
		);
		expect(result).toMatchObject({ok: false, problem: {code: 'forbidden'}});
	});

	it('stops when aborted', async () => {
		const controller = new AbortController();
		const {session} = buildSession(twoRevisions.map(record => buildStored(record)));
		const steps = compareRevisions(session, defaultQuery, controller.signal);
		for (;;) {
			const step = await steps.next();
			if (step.done) {
				expect(step.value).toMatchObject({ok: false, problem: {code: 'interrupted'}});
				return;
			}

			if (step.value.kind === 'progress' && step.value.what === 'comparing two revisions') {
				controller.abort();
			}
		}
	});
});

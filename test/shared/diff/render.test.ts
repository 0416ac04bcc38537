import {diffArrays} from 'diff';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {alignTexts} from '../../../source/shared/diff/align.ts';
import {createFieldChange, getChangeType, type FieldChange} from '../../../source/shared/diff/change.ts';
import {formatFieldChanges, realignLists} from '../../../source/shared/diff/fields.ts';
import {layOutDiff} from '../../../source/shared/diff/layout.ts';
import {formatFieldPath} from '../../../source/shared/field-path.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import type {LineDiff} from '../../../source/shared/styled-line.ts';
import {getDisplayWidth} from '../../../source/shared/text-layout.ts';
import {wording} from '../../support/wording.ts';

const redactor = createRedactor(new Uint8Array(16));

/** Draws changes as a front end does, with highlighted words in guillemets. */
const draw = (changes: readonly FieldChange[], columns = 80, context = 0): readonly string[] =>
	formatFieldChanges(changes, {redactor, context}).flatMap(({text, diff}) =>
		diff === undefined
			? [text]
			: layOutDiff(diff as LineDiff<SafeText>, columns).map(spans =>
					spans
						.map(span => (span.isHighlighted ? `«${span.text}»` : span.text))
						.join('')
						.replaceAll('»«', ''),
				),
	);

const field = (name: string, before?: JsonValue, after?: JsonValue): FieldChange => ({
	path: [name],
	change: getChangeType(before === undefined ? null : name, after === undefined ? null : name),
	before: before ?? null,
	after: after ?? null,
});

describe('fields', () => {
	it('aligns short values and highlights the changed words', () => {
		expect(
			draw([
				field('memory', '1Gi', '64Mi'),
				field('tag', '1.8.3', '1.9.0'),
				field('port', 80, '80'),
				field('verbs', ['get'], ['get', 'list']),
				field('new', undefined, 'on'),
				field('old', null),
			]),
		).toEqual([
			'    memory: «1Gi» → «64Mi»',
			'    tag:    1.«8.3» → 1.«9.0»',
			'    port:   80 → «"»80«"»',
			'    verbs:  [get] → [get«, list»]',
			'  + new:    "on"',
			'  - old:    null',
		]);
	});

	it('moves long values below their name', () => {
		expect(
			draw([field('host', 'pgbouncer.payments.svc.cluster.local', 'postgres.data.svc.cluster.local')], 50),
		).toEqual([
			'    host:',
			'  -   «pgbouncer.payments».svc.cluster.local',
			'  +   «postgres.data».svc.cluster.local',
		]);
	});

	it('shows every character of both values within any width', () => {
		const value = fc.string({
			unit: fc.constantFrom('a', 'b', '1', '.', '/', '界'),
			minLength: 1,
			maxLength: 200,
			size: 'max',
		});
		fc.assert(
			fc.property(value, value, fc.integer({min: 30, max: 200}), (before, after, columns) => {
				const rows = draw([field('name', before, after)], columns).map(row => row.replaceAll(/[«»]/gv, ''));
				expect(rows.filter(row => getDisplayWidth(row) > columns)).toEqual([]);
				expect(rows.join('').replaceAll(/[ →+\-]/gv, '')).toBe(`name:${before}${after}`);
			}),
		);
	});
});

describe('files', () => {
	const lines = Array.from({length: 80}, (_, index) => `option${index + 1} on`);
	const edited = field('conf', lines.join('\n'), lines.with(9, 'option10 off').toSpliced(69, 0, 'debug').join('\n'));

	it('shows only the changed lines, with their numbers', () => {
		expect(draw([edited])).toEqual([
			'    conf:',
			'  - 10 │ option10 «on»',
			'  + 10 │ option10 «off»',
			'    ⋮ 59 unchanged lines',
			'  + 70 │ debug',
		]);
	});

	it('puts both sides next to each other when there is room', () => {
		expect(draw([edited], 120, 1).slice(1, 3)).toEqual([
			`${'     9 │ option9 on'.padEnd(60)}     9 │ option9 on`,
			`${'  - 10 │ option10 «on»'.padEnd(62)}  + 10 │ option10 «off»`,
		]);
	});

	it('pairs an edited line with its old version when a line is inserted above it', () => {
		expect(draw([field('conf', 'a\nlog level info\n', 'a\n# Temporary\nlog level debug\n')]).slice(1)).toEqual([
			'  + 2 │ # Temporary',
			'  - 2 │ log level «info»',
			'  + 3 │ log level «debug»',
		]);
	});

	it.each([
		['a\nb\n', 'a\nb', wording()],
		['a\nb\n', 'a\nb \n', '  + 2 │ "b« »"'],
		['a\nb\n', 'a\nb\r\n', String.raw`  + 2 │ "b«\r»"`],
		['a\n⟨#1234⟩', 'a\n⟨#1234⟩', wording()],
	])('makes an invisible change from %j to %j visible', (before, after, expected) => {
		expect(draw([field('conf', before, after)]).at(-1)).toEqual(expected);
	});

	it('shows every edit of a very long line', () => {
		const panels = Array.from({length: 500}, (_, index) => `"p${index}":1`);
		const rows = draw([
			field('json', panels.join(','), panels.with(20, '"p20":2').with(400, '"p400":3').join(',')),
		]);
		expect(rows.filter(row => row.startsWith('  +'))).toEqual(['  + "p20":«2»,', '  + "p400":«3»,']);
		expect(rows.length).toBeLessThan(12);
	});

	it('redacts a secret before splitting the line that contains it', () => {
		redactor.learn('horse-battery,staple');
		for (let offset = 90; offset < 250; offset++) {
			const text = `${'x'.repeat(offset)} horse-battery,staple ${'y'.repeat(200)}`;
			expect(draw([field('a', 'short', text), field('b', undefined, text)]).join('')).not.toMatch(
				/horse|staple/v,
			);
		}
	});

	it('lists each line of both sides once and in order, and keeps as many as a minimal diff', () => {
		const texts = fc.array(fc.constantFrom('a', 'b', '', 'a b', 'a b c'), {maxLength: 14});
		fc.assert(
			fc.property(texts, texts, (before, after) => {
				const pairs = alignTexts(before, after);
				expect(pairs.flatMap(pair => pair.before ?? [])).toEqual([...before.keys()]);
				expect(pairs.flatMap(pair => pair.after ?? [])).toEqual([...after.keys()]);
				expect(pairs.filter(pair => before[pair.before ?? -1] === after[pair.after ?? -1])).toHaveLength(
					diffArrays(before, after).flatMap(run => (run.added || run.removed ? [] : run.value)).length,
				);
			}),
			{numRuns: 1000},
		);
	});
});

it('keeps unchanged lines together when more than 1,000 others differ', () => {
	const file = (word: string): string[] =>
		Array.from({length: 3000}, (_, index) => (index % 2 === 0 ? `key ${index}` : `${word} ${index}`));
	const lines = draw([field('file', file('old').join('\n'), ['header', ...file('new')].join('\n'))]);
	expect(lines.filter(line => /^ +[+\-] /v.test(line))).toHaveLength(3001);
	expect(lines.at(-1)).toBe('  + 3001 │ «new» 2999');
});

describe('lists without keys', () => {
	const rule = (resource: string, verb = 'get'): JsonValue => ({resources: [resource], verbs: [verb]});
	const inserted = ['  + rules[0]:', '  +   resources:', '  +     - jobs', '  +   verbs:', '  +     - list'];

	it('shows an insertion that was reported as a replacement', () => {
		const lists = field('rules', [rule('pods')], [rule('jobs', 'list'), rule('pods')]);
		const reported = [createFieldChange(['rules', 0], rule('pods'), rule('jobs', 'list'))];
		expect(draw(realignLists(reported, () => lists))).toEqual(inserted);
	});

	it('separates an insertion from an edit of the next item', () => {
		expect(
			draw([
				field(
					'rules',
					[rule('pods'), rule('nodes')],
					[rule('jobs', 'list'), rule('pods', 'watch'), rule('nodes')],
				),
			]),
		).toEqual([...inserted, '    rules[1].verbs[0]: «get» → «watch»']);
	});

	it('leaves out the defaults that the comparison ignored, but not a field that it reported', () => {
		const port = (number: number): JsonValue => ({port: number, protocol: 'TCP'});
		const lists = field('ports', [{port: 80}, {port: 443}], [port(22), port(80), {port: 443, protocol: 'UDP'}]);
		const reported = [
			createFieldChange(['ports', 0, 'port'], 80, 22),
			createFieldChange(['ports', 1, 'port'], 443, 80),
			createFieldChange(['ports', 2], null, {port: 443, protocol: 'UDP'}),
		];
		expect(realignLists(reported, () => lists).map(({path}) => formatFieldPath(path))).toEqual([
			'ports[0]',
			'ports[2].protocol',
		]);
	});

	it('keeps the reported change if the whole lists also differ in defaults', () => {
		const reported = [createFieldChange(['ports', 0, 'port'], 80, 81)];
		expect(realignLists(reported, () => field('ports', [{port: 80}], [{port: 81, protocol: 'TCP'}]))).toEqual(
			reported,
		);
	});
});

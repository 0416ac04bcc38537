import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {cleanLog, countLogLines} from '../../source/explain/clean.ts';
import {wording} from '../support/wording.ts';

const getCleanedLines = (log: string): readonly string[] =>
	cleanLog(log)
		.map(({text}) => text)
		.filter(text => text !== '')
		.toArray();

describe('cleanLog', () => {
	it.each([
		['color codes', '\u{1B}[31mError:\u{1B}[0m it \u{1B}[1mbroke\u{1B}[22m', ['Error: it broke']],
		['color codes without the escape character', '[31mError: it broke[0m', ['Error: it broke']],
		['brackets that resemble color codes', 'rate(x[5m]) is [max]', ['rate(x[5m]) is [max]']],
		['timestamps', '2026-11-30T10:00:00.1234567Z it broke', ['it broke']],
		['bracketed timestamps', '[10:00:00] [main] it broke', ['it broke']],
		['syslog prefixes', 'Nov 30 10:00:00 ci-7 helm[42]: it broke', ['it broke']],
		['klog prefixes', 'E1130 10:00:00.000000       1 controller.go:324] it broke', ['it broke']],
		['Helm debug prefixes', 'helm.go:88: [debug] it broke', ['it broke']],
		[
			'Helm debug prefixes with timestamps',
			'upgrade.go:490: 2026-11-30 08:59:10.123456789 +0000 UTC m=+0.285519054 [debug] it broke',
			['it broke'],
		],
		['GitHub Actions annotations', '2026-11-30T10:00:00.1234567Z ##[error]it broke', ['it broke']],
		['GitHub Actions workflow commands', '::error file=a.yaml,line=1::it broke', ['it broke']],
		['GitLab section markers', 'section_start:1764496800:step_script\r\u{1B}[0Kit broke', ['it broke']],
		['GitLab stream prefixes', '2026-11-30T10:00:00.000000Z 01E it broke', ['it broke']],
		['container runtime prefixes', '2026-11-30T10:00:00.000000000Z stderr F it broke', ['it broke']],
		[
			'Terraform error boxes',
			'╷\n│ Error: it broke\n│ \n│   with helm_release.a,\n╵',
			['Error: it broke', 'with helm_release.a,'],
		],
		['pod name prefixes', 'api-7d8f-x2v7k | it broke', ['it broke']],
		['log levels', '2026-11-30T10:00:00.000Z\tERROR\tit broke', ['it broke']],
		['words that resemble log levels', 'error while it ran', ['error while it ran']],
		['CRLF line endings', 'it broke\r\nagain\r\n', ['it broke', 'again']],
		['progress bars', '10 %\r99 %\rit broke', ['10 %', '99 %', 'it broke']],
		[
			'logfmt',
			String.raw`time="2026-11-30T10:00:00Z" level=error msg="it \"really\" broke" app=a`,
			['it "really" broke', 'app=a'],
		],
		['logfmt without escapes', 'level=info msg="it broke" app=a', ['it broke app=a']],
		[
			'an error in logfmt',
			'level=WARN msg="upgrade failed" name=a error="it broke: badly"',
			[wording('name=a'), 'it broke: badly'],
		],
		['truncated logfmt', 'level=error msg="it broke and', ['it broke and']],
		[
			'JSON',
			String.raw`{"level":"error","ts":1,"msg":"failed","error":"it broke:\nbadly","n":2}`,
			['failed n=2', 'it broke:', 'badly'],
		],
		[
			'JSON in JSON',
			JSON.stringify({log: JSON.stringify({msg: 'it "broke"'}), stream: 'stderr'}),
			['stream=stderr', 'it "broke"'],
		],
		['truncated JSON', String.raw`{"msg":"it \"broke\" and`, ['{"msg":"it "broke" and']],
		['single-quoted YAML', "    message: 'it ''really'' broke'", ["it 'really' broke"]],
		['double-quoted YAML', String.raw`  - message: "it \"really\"\nbroke"`, ['it "really"', 'broke']],
		['folded YAML strings', 'message: "it\\\n  \\ broke"', ['it', 'broke"']],
		['HTML entities', 'Error: &quot;a&quot; &lt;b&gt; broke', ['Error: "a" <b> broke']],
	])('handles %s', (_, log, texts) => {
		expect(getCleanedLines(log)).toEqual(texts);
	});

	it('keeps the line number and width of each segment', () => {
		expect(
			cleanLog('a\n\n\n\u{1B}[1m  b  \u{1B}[0m\n{"msg":"c\\nd"}')
				.map(({text, line, width, after}) => ({text, line, width, after}))
				.toArray(),
		).toEqual([
			{text: 'a', line: 1, width: 1, after: 'line'},
			{text: '', line: 2, width: 0, after: 'line'},
			{text: 'b', line: 4, width: 3, after: 'line'},
			{text: 'c', line: 5, width: 1, after: 'line'},
			{text: 'd', line: 5, width: 1, after: 'escape'},
		]);
	});

	it('extracts the release from Flux and Helm log entries', () => {
		const getReleases = (log: string) => [...new Set(cleanLog(log).map(segment => segment.about))];
		expect(
			getReleases('{"msg":"x failed","controller":"helmrelease","HelmRelease":{"name":"a","namespace":"b"}}'),
		).toEqual([{release: 'a', namespace: 'b'}]);
		expect(getReleases('level=WARN msg="upgrade failed" name=a error="it broke: badly"')).toEqual([
			{release: 'a', namespace: null},
		]);
		expect(getReleases('{"msg":"x failed","controller":"widget","name":"a","namespace":"b"}')).toEqual([null]);
	});

	it('preserves plain words and never throws', () => {
		fc.assert(
			fc.property(fc.string({unit: 'grapheme', maxLength: 200}), text => {
				expect(() => cleanLog(text).toArray()).not.toThrow();
			}),
		);
		fc.assert(
			fc.property(
				fc.array(fc.string({unit: fc.constantFrom(...'abcxyz'), minLength: 1, maxLength: 12}), {
					minLength: 1,
					maxLength: 20,
				}),
				words => {
					expect(getCleanedLines(words.join(' ')).join(' ')).toBe(words.join(' '));
				},
			),
		);
	});

	it('splits a very long line', () => {
		const segments = cleanLog('x'.repeat(1_000_000)).toArray();
		expect(segments.map(({text}) => text).join('')).toHaveLength(1_000_000);
		expect(segments.slice(1).map(({after}) => after)).toEqual(segments.slice(1).map(() => 'cut'));
	});
});

describe('countLogLines', () => {
	it.each([
		['', 0],
		['a', 1],
		['a\n', 1],
		['a\nb', 2],
		['a\n\n\nb\n', 4],
		['\n', 1],
	])('counts the lines in %j', (log, count) => {
		expect(countLogLines(log)).toBe(count);
	});
});

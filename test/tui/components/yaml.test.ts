import {describe, expect, it} from 'vitest';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import {renderDiffRow} from '../../../source/tui/components/diff.ts';
import {highlightYaml} from '../../../source/tui/components/yaml.ts';

const mark = (line: string, rows = [line], isScrolled = false): string =>
	highlightYaml(line as SafeText, rows as SafeText[], isScrolled)
		.map(row => row.map(({text, tone}) => (tone === 'plain' ? text : `${tone}(${text})`)).join(''))
		.join('|');

describe('highlightYaml', () => {
	it.each([
		['  - port: 80 # http', '  - progress(port: )odd(80)quiet( # http)'],
		['"a b": "1 # 2"', 'progress("a b": )"1 # 2"'],
		['- http://host:80/#top', '- http://host:80/#top'],
		['# Source: web.yaml', 'quiet(# Source: web.yaml)'],
		['kind: Job', 'progress(kind: )strong(Job)'],
		['', ''],
	])('highlights %j', (line, expected) => {
		expect(mark(line)).toBe(expected);
	});

	it('colors both sides of an unchanged line in a comparison', () => {
		const text = 'port: 80' as SafeText;
		const position = {beforeNumber: null, afterNumber: null, numberWidth: 0};
		const diff = {
			kind: 'line',
			before: text,
			after: text,
			isChanged: false,
			isIgnored: false,
			...position,
		} as const;
		const [row] = renderDiffRow({text, tone: 'plain', diff}, 140, true);
		expect(row!.filter(({tone}) => tone === 'progress').map(part => part.text)).toEqual(['port: ', 'port: ']);
	});

	it('keeps the tones of wrapped and scrolled text', () => {
		expect(mark('# note a: 1', ['# note', 'a: 1'])).toBe('quiet(# note)|quiet(a: 1)');
		expect(mark('replicas: 3', ['as: 3'], true)).toBe('progress(as: )odd(3)');
	});
});

import {describe, expect, it} from 'vitest';
import {
	escapeMarkdownInline,
	formatMarkdownCodeBlock,
	formatMarkdownList,
	renderSafeMarkdownTable,
} from '../../../source/shared/markdown.ts';
import {safeLiteral, type SafeText} from '../../../source/shared/safe-text.ts';

const asSafeText = (text: string): SafeText => text as SafeText;

describe('Markdown', () => {
	it.each([
		['a *b* _c_ `d`', String.raw`a \*b\* \_c\_ \`d\``],
		['$HOST:$PORT', String.raw`\$HOST:\$PORT`],
		['a | b', String.raw`a \| b`],
		['<script>', String.raw`\<script\>`],
		['&lt;', '&amp;lt;'],
		['# no head', String.raw`\# no head`],
		['- no list', String.raw`\- no list`],
		['1. no list', String.raw`1\. no list`],
		['[x](https://example.test)', String.raw`\[x\](https://example.test)`],
		['two\nlines\t here ', 'two lines here'],
		[String.raw`a\b`, String.raw`a\\b`],
	])('escapes %j', (text, expected) => {
		expect(escapeMarkdownInline(asSafeText(text))).toBe(expected);
	});

	it('uses a code fence longer than any backtick run in the content', () => {
		expect(formatMarkdownCodeBlock([asSafeText('echo ```')])).toBe('````sh\necho ```\n````');
		expect(formatMarkdownCodeBlock([asSafeText('helm list')])).toBe('```sh\nhelm list\n```');
	});

	it('renders tables and lists', () => {
		expect(
			renderSafeMarkdownTable([safeLiteral('A'), safeLiteral('B')], [[safeLiteral('1'), safeLiteral('2')]]),
		).toBe('| A | B |\n| --- | --- |\n| 1 | 2 |');
		expect(formatMarkdownList([safeLiteral('a'), safeLiteral('b')])).toBe('- a\n- b');
	});
});

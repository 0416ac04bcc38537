import {joinSafeText, repeatSafeText, safeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';

/**
 * Escapes Markdown syntax and collapses whitespace to one line. Redact first, since added backslashes could hide a
 * secret from the redactor.
 */
export const escapeMarkdownInline = (text: SafeText): SafeText => text.replaceAll(/\s+/gv, ' ').trim()
	.replaceAll('&', '&amp;')
	.replaceAll(/[#*<>\[\\\]_`\{\|\}~]/gv, String.raw`\$&`)
	.replace(/^(?<mark>[+\-]|\d+[\).])(?= )/v, String.raw`\$<mark>`) as SafeText;

/** The fence is longer than any run of backticks in the commands, so none of them can close it. */
export const formatMarkdownCodeBlock = (lines: readonly SafeText[]): SafeText => {
	const longest = Math.max(2, ...lines.flatMap(line => line.match(/`+/gv) ?? []).map(ticks => ticks.length));
	const fence = repeatSafeText(safeLiteral('`'), longest + 1);
	return joinSafeText([safeText`${fence}sh`, ...lines, fence], safeLiteral('\n'));
};

/** Cells must already be escaped with `escapeMarkdownInline`. */
export const renderSafeMarkdownTable = (headers: readonly SafeText[], rows: ReadonlyArray<readonly SafeText[]>): SafeText => {
	const line = (cells: readonly SafeText[]): SafeText => safeText`| ${joinSafeText(cells, safeLiteral(' | '))} |`;
	return joinSafeText([line(headers), line(headers.map(() => safeLiteral('---'))), ...rows.map(row => line(row))], safeLiteral('\n'));
};

export const formatMarkdownList = (items: readonly SafeText[]): SafeText => joinSafeText(items.map(item => safeText`- ${item}`), safeLiteral('\n'));

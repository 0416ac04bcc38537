import {
	joinSafeText,
	repeatSafeText,
	safeLiteral,
	safeText,
	stripControlCharacters,
	type SafeText,
} from './safe-text.ts';

/**
 * Escapes Markdown syntax and collapses whitespace to one line. Redact first, since added backslashes could hide a
 * secret from the redactor.
 */
export const escapeMarkdownInline = (text: SafeText): SafeText =>
	text
		.replaceAll(/\s+/gu, ' ')
		.trim()
		.replaceAll('&', '&amp;')
		.replaceAll(/[#$*<>[\\\]_`{|}~]/gu, String.raw`\$&`)
		.replace(/^[+-]|(?<=^\d+)[).](?= )/u, String.raw`\$&`) as SafeText;

/** The fence is longer than any run of backticks in the commands, so none of them can close it. */
export const formatMarkdownCodeBlock = (lines: readonly SafeText[]): SafeText => {
	const longest = Math.max(2, ...lines.flatMap(line => line.match(/`+/gu) ?? []).map(ticks => ticks.length));
	const fence = repeatSafeText(safeLiteral('`'), longest + 1);
	return joinSafeText([safeText`${fence}sh`, ...lines, fence], safeLiteral('\n'));
};

/** Cells must already be escaped with `escapeMarkdownInline`. */
export const renderSafeMarkdownTable = (
	headers: readonly SafeText[],
	rows: ReadonlyArray<readonly SafeText[]>,
): SafeText => {
	const line = (cells: readonly SafeText[]): SafeText => safeText`| ${joinSafeText(cells, safeLiteral(' | '))} |`;
	return joinSafeText(
		[line(headers), line(headers.map(() => safeLiteral('---'))), ...rows.map(row => line(row))],
		safeLiteral('\n'),
	);
};

export const formatMarkdownList = (items: readonly SafeText[]): SafeText =>
	joinSafeText(
		items.map(item => safeText`- ${item}`),
		safeLiteral('\n'),
	);

export type MarkdownWriter = {
	readonly heading: (level: number, text: string) => void;
	/** Skips null. Like lists, tables and commands, it writes nothing if it has no content. */
	readonly paragraph: (text: string | null) => void;
	readonly list: (items: readonly string[]) => void;
	readonly task: (text: string) => void;
	readonly table: (headers: readonly string[], rows: ReadonlyArray<ReadonlyArray<string | number | null>>) => void;
	/** Commands contain only names and flags, and redacting a name would change the command. */
	readonly commands: (lines: readonly string[]) => void;
	readonly toText: () => SafeText;
};

/** Builds a document from plain text, which is redacted and then escaped. */
export const createMarkdownWriter = (redact: (text: string) => SafeText): MarkdownWriter => {
	const blocks: SafeText[] = [];
	const escape = (text: string | number | null): SafeText => escapeMarkdownInline(redact(String(text ?? '·')));
	return {
		heading(level, text) {
			blocks.push(safeText`${repeatSafeText(safeLiteral('#'), level)} ${escape(text)}`);
		},
		paragraph(text) {
			blocks.push(escape(text ?? ''));
		},
		list(items) {
			blocks.push(formatMarkdownList(items.map(escape)));
		},
		task(text) {
			blocks.push(safeText`- [ ] ${escape(text)}`);
		},
		table(headers, rows) {
			if (rows.length > 0) {
				blocks.push(
					renderSafeMarkdownTable(
						headers.map(escape),
						rows.map(row => row.map(escape)),
					),
				);
			}
		},
		commands(lines) {
			if (lines.length > 0) {
				blocks.push(
					formatMarkdownCodeBlock(lines.map(line => stripControlCharacters(line, 'mark') as SafeText)),
				);
			}
		},
		toText: () =>
			joinSafeText(
				blocks.filter(block => block !== ''),
				safeLiteral('\n\n'),
			),
	};
};

import type {TeamNote, TeamNotes} from '../../config/types.ts';
import {listRuleSections} from '../../explain/catalog/runbook.ts';
import type {CauseEntries, Rule} from '../../explain/catalog/types.ts';

const escapeTableCell = (text: string): string =>
	text
		.replaceAll('|', String.raw`\|`)
		.split('\n')
		.map(line => line.trim())
		.join(' ');

/** Cells may contain Markdown. Pipes are escaped and line breaks become spaces. */
export const formatMarkdownTable = (head: readonly string[], body: ReadonlyArray<readonly string[]>): string =>
	[head, head.map(() => '---'), ...body]
		.map(line => `| ${line.map(text => escapeTableCell(text)).join(' | ')} |`)
		.join('\n');

/** Formats the rule index as a Markdown table. The documentation includes the same table. */
export const formatRuleIndexMarkdown = (rules: readonly Rule[], notes: TeamNotes): string =>
	formatMarkdownTable(
		['rule', 'severity', 'situation', ...(notes.size === 0 ? [] : ['team notes'])],
		rules.map(({id, severity, title}) => [
			`\`${id}\``,
			severity,
			title,
			...(notes.size === 0 ? [] : [notes.get(id)?.note ?? '']),
		]),
	);

/** Wraps lines in a code fence that is longer than any run of backticks they contain. */
const formatShellCodeBlock = (lines: readonly string[]): string => {
	const longest = Math.max(
		2,
		...lines.flatMap(line =>
			line
				.matchAll(/`+/gu)
				.map(([ticks]) => ticks.length)
				.toArray(),
		),
	);
	const fence = '`'.repeat(longest + 1);
	return [`${fence}sh`, ...lines, fence].join('\n');
};

const formatTeamNoteMarkdown = ({note, links, commands}: TeamNote): readonly string[] => [
	'## Team notes',
	...(note === null ? [] : [note]),
	...(links.length === 0 ? [] : [links.map(link => `- <${link}>`).join('\n')]),
	...(commands.length === 0 ? [] : [formatShellCodeBlock(commands)]),
];

/** Formats a rule's runbook page, including the team's notes. */
export const formatRuleMarkdown = (rule: Rule, note: TeamNote | null): string =>
	[
		`# ${rule.title}`,
		`\`${rule.id}\`, ${rule.severity}`,
		...(note === null ? [] : formatTeamNoteMarkdown(note)),
		...listRuleSections(rule).flatMap(([label, text]) => [`## ${label}`, text]),
		'## Sources',
		rule.page.sources.map(source => `- ${source}`).join('\n'),
	].join('\n\n');

/** Formats the catalogue of causes for the reference page, one table for each subject. */
export const formatCauseIndexMarkdown = (catalog: Readonly<Record<string, CauseEntries>>): string =>
	Object.entries(catalog)
		.flatMap(([subject, entries]) => [
			`### ${subject}`,
			formatMarkdownTable(
				['code', 'situation', 'fix'],
				Object.entries(entries).map(([code, {title, fix}]) => [`\`${code}\``, title, fix]),
			),
		])
		.join('\n\n');

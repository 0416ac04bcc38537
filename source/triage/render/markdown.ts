import type {TeamNote, TeamNotes} from '../../config/types.ts';
import type {Rule} from '../types.ts';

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
				.matchAll(/`+/gv)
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
export const formatRuleMarkdown = ({id, severity, title, page}: Rule, note: TeamNote | null): string =>
	[
		`# ${title}`,
		`\`${id}\`, ${severity}`,
		...(note === null ? [] : formatTeamNoteMarkdown(note)),
		'## Meaning',
		page.meaning,
		'## Impact',
		page.impact,
		'## Diagnosis',
		page.evidence,
		'## Mitigation',
		page.safe,
		'## Avoid',
		page.dangerous,
		'## Sources',
		page.sources.map(source => `- ${source}`).join('\n'),
	].join('\n\n');

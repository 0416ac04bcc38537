import type {TeamNote, TeamNotes} from './team-note.ts';
import type {Row} from './types.ts';

const cell = (text: string): string => text.replaceAll('|', String.raw`\|`).split('\n').map(line => line.trim()).join(' ');

/** Cells may contain Markdown. Pipes are escaped and line breaks become spaces. */
export const markdownTable = (head: readonly string[], body: ReadonlyArray<readonly string[]>): string => [head, head.map(() => '---'), ...body]
	.map(line => `| ${line.map(text => cell(text)).join(' | ')} |`)
	.join('\n');

/** Formats the rule index as a Markdown table. The documentation includes the same table. */
export const rowsMarkdown = (rows: readonly Row[], notes: TeamNotes): string => markdownTable(
	['rule', 'severity', 'situation', ...notes.size === 0 ? [] : ['team notes']],
	rows.map(({id, severity, title}) => [`\`${id}\``, severity, title, ...notes.size === 0 ? [] : [notes.get(id)?.note ?? '']]),
);

/** Wraps lines in a code fence that is longer than any run of backticks they contain. */
const fenced = (lines: readonly string[]): string => {
	const longest = Math.max(2, ...lines.flatMap(line => line.matchAll(/`+/gv).map(([ticks]) => ticks.length).toArray()));
	const fence = '`'.repeat(longest + 1);
	return [`${fence}sh`, ...lines, fence].join('\n');
};

const noteMarkdown = ({note, links, commands}: TeamNote): readonly string[] => [
	'## Team notes',
	...note === null ? [] : [note],
	...links.length === 0 ? [] : [links.map(link => `- <${link}>`).join('\n')],
	...commands.length === 0 ? [] : [fenced(commands)],
];

/** Formats a rule's runbook page, including the team's notes. */
export const rowMarkdown = ({id, severity, title, words}: Row, note: TeamNote | null): string => [
	`# ${title}`,
	`\`${id}\`, ${severity}`,
	...note === null ? [] : noteMarkdown(note),
	'## Meaning',
	words.meaning,
	'## Impact',
	words.impact,
	'## Diagnosis',
	words.evidence,
	'## Mitigation',
	words.safe,
	'## Avoid',
	words.dangerous,
	'## Sources',
	words.sources.map(source => `- ${source}`).join('\n'),
].join('\n\n');

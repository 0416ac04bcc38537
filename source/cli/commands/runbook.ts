import {summarizeTeamNote, type TeamNote, type TeamNotes} from '../../config/types.ts';
import {listRuleSections, runbookRules} from '../../explain/catalog/runbook.ts';
import type {Rule} from '../../explain/catalog/types.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {suggestClosestMatch} from '../../shared/suggest.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {formatRuleIndexMarkdown, formatRuleMarkdown} from '../../triage/render/markdown.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {severityTones} from '../output/color.ts';
import {formatTeamNote, serializeTeamNote} from '../output/findings.ts';
import {joinBlocks} from '../output/layout.ts';
import type {Output} from '../output/output.ts';
import {createTableCell, formatTerminalTable, type Column} from '../output/table.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

export const runbookCommand: Command = {
	name: 'runbook',
	summary: 'List known problems, or read the runbook page for one',
	usage: ['runbook', 'runbook RULE'],
	examples: ['runbook stale-upgrade-lock', 'runbook -o markdown'],
	notes: [
		'Team notes, links and commands from the `runbook` section of the config file appear on these pages and in triage findings.',
	],
	flags: [],
	outputs: ['text', 'json', 'markdown'],
	async run(context) {
		const positionals = checkArgumentCount(context.positionals, 0, 1, runbookCommand);
		const config = unwrap(await context.openConfig());
		const [id] = positionals;
		const {runbook: notes} = config;
		return id === undefined ? printRuleList(context, notes) : printRule(id, context, notes);
	},
};

const printRuleList = ({output, format}: CommandContext, notes: TeamNotes): ExitCode => {
	if (format === 'json') {
		output.json({
			rows: runbookRules.map(({id, severity, title}) => ({
				row: output.name(id),
				severity: safeLiteral(severity),
				title: output.text(title),
				team: serializeTeamNote(notes.get(id) ?? null, output),
			})),
		});
		return 0;
	}

	if (format === 'markdown') {
		output.print(output.text(formatRuleIndexMarkdown(runbookRules, notes)));
		return 0;
	}

	const columns: ReadonlyArray<Column<Rule>> = [
		{title: 'RULE', cell: ({id}) => createTableCell(output.name(id), 'strong')},
		{title: 'SEVERITY', cell: ({severity}) => createTableCell(safeLiteral(severity), severityTones[severity])},
		{title: 'TITLE', minWidth: 20, cell: ({title}) => output.line(title)},
		{title: 'TEAM NOTES', cell: ({id}) => output.line(formatTeamNoteCell(notes.get(id)))},
	];
	output.print(formatTerminalTable(notes.size === 0 ? columns.slice(0, -1) : columns, runbookRules, output));
	return 0;
};

const formatTeamNoteCell = (note: TeamNote | undefined): string => (note === undefined ? '' : summarizeTeamNote(note));

const printRule = (id: string, {output, format}: CommandContext, notes: TeamNotes): ExitCode => {
	const rule = runbookRules.find(candidate => candidate.id === id);

	if (rule === undefined) {
		const suggestion = suggestClosestMatch(
			id,
			runbookRules.map(candidate => candidate.id),
		);
		throw new CommandError(
			'not-found',
			`The runbook has no rule "${id}".`,
			suggestion === null ? '`helm-triage runbook` lists all rules.' : `Did you mean ${suggestion}?`,
		);
	}

	const note = notes.get(id) ?? null;

	if (format === 'json') {
		output.json({
			row: output.name(rule.id),
			severity: safeLiteral(rule.severity),
			title: output.text(rule.title),
			meaning: output.text(rule.page.meaning),
			impact: output.text(rule.page.impact),
			evidence: output.text(rule.page.evidence),
			safe: output.text(rule.page.safe),
			dangerous: output.text(rule.page.dangerous),
			sources: rule.page.sources.map(output.text),
			team: serializeTeamNote(note, output),
		});
	} else {
		output.print(
			format === 'markdown' ? output.text(formatRuleMarkdown(rule, note)) : formatRunbookPage(rule, note, output),
		);
	}

	return 0;
};

const formatRunbookPage = (rule: Rule, note: TeamNote | null, output: Output): SafeText => {
	const {id, title, severity, page} = rule;
	const width = output.columns ?? 80;
	const sections = [...listRuleSections(rule), ['Sources', page.sources.join('\n')] as const];
	return joinBlocks(
		[safeText`${output.name(id)} (${safeLiteral(severity)}): ${output.text(title)}`],
		note === null ? [] : [formatTeamNote(note, output, width)],
		...sections.map(([label, text]) => [
			output.name(label),
			...indentLines(wrapText(output.text(text), width - 2)),
		]),
	);
};

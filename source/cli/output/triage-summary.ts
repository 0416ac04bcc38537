import type {TeamNotes} from '../../config/types.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, indentLines, wrapText} from '../../shared/text-layout.ts';
import {summarizeChanges} from '../../triage/revisions.ts';
import {supportingRuleIds} from '../../triage/link/rank.ts';
import type {Finding, Triage} from '../../triage/types.ts';
import {formatFindingHeading, formatFindingTeamNote, formatTriage, getTextWidth} from './findings.ts';
import {formatReleaseReference} from './json.ts';
import type {Output} from './output.ts';

const labelWidth = 13;
const emptyLine = safeLiteral('');

/** Lists whole items up to `maxLines` and counts the rest. The first item is never dropped or cut. */
function formatRow(label: SafeText, items: readonly string[], maxLines: number, output: Output): readonly SafeText[] {
	const lines: SafeText[] = [];
	for (const [index, item] of items.entries()) {
		const [first = emptyLine, ...rest] = wrapText(output.text(item), getTextWidth(output) - labelWidth - 2);
		const remaining = items.length - index;
		if (index > 0 && lines.length + rest.length + Math.min(remaining, 2) > maxLines) {
			lines.push(safeText`(${remaining} more)`);
			break;
		}

		lines.push(first, ...indentLines(rest));
	}

	return lines.map((line, index) => safeText`${fitToWidth(index === 0 ? label : emptyLine, labelWidth)}${line}`);
}

/** Explains the recommended option, or else the first. Every command keeps its prerequisites and high-risk warning. */
function formatOptions({options, recommended}: Finding, output: Output): readonly SafeText[] {
	const wrap = (text: string): readonly SafeText[] => wrapText(output.text(text), getTextWidth(output) - 4);
	const lines = options
		.toSorted((a, b) => Number(b.id === recommended) - Number(a.id === recommended))
		.flatMap(({id, title, risk, command, needs, effect}, index) => [
			...wrap(`${title} (risk ${risk}${id === recommended ? ', recommended' : ''})`),
			...indentLines([
				...(command === null ? [] : [output.command(command)]),
				...(needs !== null && (index === 0 || command !== null) ? wrap(`requires: ${needs}`) : []),
				...(index === 0 || (risk === 'high' && command !== null) ? wrap(effect) : []),
			]),
		]);
	return lines.length === 0 ? [] : [safeLiteral('Options'), ...indentLines(lines)];
}

/** Fits the most important finding on one screen, and lists the others by title. */
export function formatTriageSummary(triage: Triage, output: Output, notes: TeamNotes): SafeText {
	const {
		release,
		findings: [finding, ...others],
		unknown,
	} = triage;
	if (finding === undefined) {
		return formatTriage(triage, output, notes);
	}

	const name = formatReleaseReference(release, output);
	const otherTitles = others
		.filter(({row, symptomOf}) => symptomOf === undefined && !supportingRuleIds.includes(row))
		.map(({title, row}) => `${title} (${row})`);
	const unchecked = [
		...unknown.map(({what, verb}) => (verb === null ? what : `${what} (${verb})`)),
		...finding.evidence.filter(({seen}) => !seen).map(({what}) => what),
	];
	const blocks = [
		[release.revision === null ? name : safeText`${name}, latest revision ${release.revision}`],
		[
			formatFindingHeading(finding, output),
			...formatRow(safeLiteral('Impact'), [finding.meaning], 2, output),
			...formatRow(safeLiteral('Changed'), summarizeChanges(finding), 4, output),
			...formatRow(
				safeLiteral('Evidence'),
				finding.evidence
					.filter(({seen}) => seen)
					.map(({what, where, revision}) => (revision === null ? what : `${where}: ${what}`)),
				6,
				output,
			),
			...formatRow(safeLiteral('Not checked'), unchecked, 2, output),
		],
		[...formatOptions(finding, output), ...formatFindingTeamNote(finding, notes, output)],
		[
			...formatRow(safeLiteral('Avoid'), finding.avoid.slice(0, 1), 2, output),
			...formatRow(safeLiteral('Also'), otherTitles, 4, output),
			safeLiteral('Use --full for all findings, evidence and options.'),
		],
	];
	return joinSafeText(
		blocks.filter(lines => lines.length > 0).map(lines => joinSafeText(lines, safeLiteral('\n'))),
		safeLiteral('\n\n'),
	);
}

import type {TeamNotes} from '../../config/types.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, indentLines} from '../../shared/text-layout.ts';
import {formatNeeds} from '../../triage/prerequisites.ts';
import {describeChanges, describeChecks, formatUnchecked, isListed, listOptions} from '../../triage/render/view.ts';
import {listKeyEvidence} from '../../triage/render/key-evidence.ts';
import type {Finding, Option, Triage} from '../../triage/types.ts';
import {
	formatBlocks,
	formatFindingHeading,
	formatFindingTeamNote,
	formatHealth,
	formatLastUpgrade,
	formatOptions,
} from './findings.ts';
import {formatSection, wrapLine} from './layout.ts';
import type {Output} from './output.ts';

const maxSummarizedChanges = 5;
const labelWidth = 13;
const emptyLine = safeLiteral('');

/** Lists whole items up to `maxLines` and counts the rest. The first item is never dropped or cut. */
function formatRow(label: string, items: readonly string[], maxLines: number, output: Output): readonly SafeText[] {
	const lines: SafeText[] = [];
	for (const [index, item] of items.entries()) {
		const [first = emptyLine, ...rest] = wrapLine(item, output, labelWidth + 2);
		const remaining = items.length - index;
		if (index > 0 && lines.length + rest.length + Math.min(remaining, 2) > maxLines) {
			lines.push(safeText`(${remaining} more)`);
			break;
		}

		lines.push(first, ...indentLines(rest));
	}

	return lines.map(
		(line, index) => safeText`${fitToWidth(index === 0 ? output.name(label) : emptyLine, labelWidth)}${line}`,
	);
}

/** Explains the first option. Every command keeps its prerequisites and high-risk warning. */
const describeBriefly = ({risk, command, needs, effect}: Option, index: number): readonly string[] => [
	...(needs.length > 0 && (index === 0 || command !== null) ? [`requires: ${formatNeeds(needs)}`] : []),
	...(index === 0 || (risk === 'high' && command !== null) ? [effect] : []),
];

const listTitles = (findings: readonly Finding[]): readonly string[] =>
	findings.filter(finding => isListed(finding)).map(({title, row}) => `${title} (${row})`);

/** Fits the most important finding on one screen, and lists the others by title. */
export function formatTriageSummary(triage: Triage, output: Output, notes: TeamNotes): SafeText {
	const [finding, ...others] = triage.findings;
	const health = formatHealth(triage, output);
	const unchecked = formatUnchecked(triage);
	if (finding === undefined || health.length > 0) {
		return formatBlocks(
			triage,
			[
				health,
				formatSection('Notes (--full has details)', listTitles(triage.findings), output),
				formatLastUpgrade(triage, output, maxSummarizedChanges),
				formatSection('Not checked', unchecked, output),
			],
			output,
		);
	}

	const unseen = finding.evidence.filter(({seen}) => !seen);
	const evidence = listKeyEvidence(finding).map(({what, where, revision}) =>
		revision === null ? what : `${where}: ${what}`,
	);
	const checked = finding.severity === 'info' && triage.lock === null ? describeChecks(triage) : null;
	const blocks = [
		[
			...formatFindingHeading(finding, output),
			...formatRow('Impact', [finding.meaning], 2, output),
			...formatRow('Changed', describeChanges(finding), 5, output),
			...formatRow('Evidence', evidence, 6, output),
			...formatRow('Checked', checked === null ? [] : [checked], 2, output),
			...formatRow('Not checked', [...unchecked, ...unseen.map(({what}) => what)], 2, output),
		],
		[
			...formatOptions(listOptions(finding), describeBriefly, output),
			...formatFindingTeamNote(finding, notes, output),
		],
		// A pod that is starting needs time, not a list of suspects.
		finding.severity === 'info' && finding.row !== 'not-ready'
			? formatLastUpgrade(triage, output, maxSummarizedChanges)
			: [],
		[
			...formatRow('Avoid', finding.avoid.slice(0, 1), 2, output),
			...formatRow('Also', listTitles(others), 4, output),
			safeLiteral('Use --full for all findings, evidence and options.'),
		],
	];
	return formatBlocks(triage, blocks, output);
}

import type {TeamNotes} from '../../config/types.ts';
import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {formatNeeds} from '../../triage/prerequisites.ts';
import {describeChecks, hasLead, isListed, listOptions} from '../../triage/render/view.ts';
import type {Finding, Option, Triage} from '../../triage/types.ts';
import {formatCount} from '../../shared/format.ts';
import {fitRows, listRows} from '../../triage/render/rows.ts';
import {formatRow, formatRows} from './evidence.ts';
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

/** The lines of a 24-line screen that are left for the headline and the evidence, after the release and the options. */
const diagnosisHeight = 16;
const maxOtherFindings = 2;

/** Explains the first option. Every command keeps its prerequisites and high-risk warning. */
const describeBriefly = ({risk, command, needs, effect}: Option, index: number): readonly string[] => [
	...(needs.length > 0 && (index === 0 || command !== null) ? [`requires: ${formatNeeds(needs)}`] : []),
	...(index === 0 || (risk === 'high' && command !== null) ? [effect] : []),
];

const listTitles = (findings: readonly Finding[]): readonly string[] =>
	findings.filter(finding => isListed(finding)).map(({title, row}) => `${title} (${row})`);

function formatEvidence(
	triage: Triage,
	finding: Finding | undefined,
	headline: readonly SafeText[],
	output: Output,
): readonly SafeText[] {
	const rows = fitRows(
		listRows(triage, finding),
		diagnosisHeight - headline.length,
		row => formatRow(row, output).length,
	);
	return formatRows(rows, output);
}

function formatOthers(others: readonly Finding[], output: Output): readonly SafeText[] {
	const titles = listTitles(others);
	const rest =
		titles.length > maxOtherFindings + 1 ? [formatCount(titles.length - maxOtherFindings, 'more finding')] : [];
	return formatSection('Also', rest.length === 0 ? titles : [...titles.slice(0, maxOtherFindings), ...rest], output);
}

/** Fits the most important finding on one screen, and lists the others by title. */
export function formatTriageSummary(triage: Triage, output: Output, notes: TeamNotes): SafeText {
	const [finding, ...others] = triage.findings;
	const health = formatHealth(triage, output);
	if (finding === undefined || health.length > 0) {
		const isQuiet = !hasLead(triage) && triage.unknown.length === 0;
		return formatBlocks(
			triage,
			[
				health,
				isQuiet ? [] : formatEvidence(triage, undefined, health, output),
				formatSection('Notes (--full has details)', listTitles(triage.findings), output),
				formatLastUpgrade(triage, output),
			],
			output,
		);
	}

	const checked = finding.severity === 'info' && triage.lock === null ? describeChecks(triage) : null;
	const headline = [
		...formatFindingHeading(finding, output),
		...(checked === null ? [] : wrapLine(`Checked: ${checked}.`, output)),
	];
	const options = formatOptions(listOptions(finding), describeBriefly, output);
	const blocks = [
		[...headline, ...formatEvidence(triage, finding, headline, output)],
		[
			...(options.length === 0 && finding.severity !== 'info' ? [safeLiteral('No fix is known.')] : options),
			...formatFindingTeamNote(finding, notes, output),
		],
		// A pod that is starting needs time, not a rollback.
		finding.severity === 'info' && finding.row !== 'not-ready' ? formatLastUpgrade(triage, output) : [],
		[
			...formatSection('Avoid', finding.avoid.slice(0, 1), output),
			...formatOthers(others, output),
			safeLiteral('Use --full for all findings, evidence and options.'),
		],
	];
	return formatBlocks(triage, blocks, output);
}

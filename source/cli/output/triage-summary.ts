/** The first screen of a diagnosis: the state, the cause, the evidence and the options. */
import type {TeamNotes} from '../../config/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth} from '../../shared/text-layout.ts';
import {splitNeeds} from '../../triage/prerequisites.ts';
import {getLead} from '../../triage/render/lead.ts';
import {fitRows, listRows, type Row} from '../../triage/render/rows.ts';
import {describeChecks, hasLead, isListed, listOptions} from '../../triage/render/view.ts';
import type {Finding, Option, Triage} from '../../triage/types.ts';
import {formatRow, formatRows} from './evidence.ts';
import {formatFindingTeamNote, formatHeader, formatHealth} from './findings.ts';
import {formatSection, joinBlocks, wrapLine, type Lines} from './layout.ts';
import {formatOptions, needsCluster, type Detail} from './options.ts';
import type {Output} from './output.ts';

/** The last line of a 24-line terminal is left for the prompt, unless the evidence is short of room. */
const screenHeight = 23;

/** Rows after the mark where the failure began are only context. */
const maxKeyPriority = 3.5;

/** Key rows get up to this many lines before a second option is shown, and the larger number before anything else. */
const evidenceHeights = {least: 9, enough: 11};
const maxOtherFindings = 3;

export type SummaryContext = {
	readonly output: Output;
	readonly notes: TeamNotes;
	/** How the argument led to the release. */
	readonly preface?: Lines;
};

type Summary = {
	readonly headline: Lines;
	readonly rows: readonly Row[];
	/** The lines that depend on planning. */
	readonly advice: Lines;
};

/** Explains the first option. Every command keeps its prerequisites and high-risk warning. */
function describeBriefly({risk, command, needs, effect}: Option, index: number): readonly Detail[] {
	const {steps, command: next} = splitNeeds(index === 0 || command !== null ? needs : []);
	return [
		...steps.map(step => `requires: ${step}`),
		...(next === null ? [] : [{command: `then run: ${next}`}]),
		...(index === 0 || (risk === 'high' && command !== null) ? [effect] : []),
	];
}

/** Counts the blank line after each block, and the lines that a terminal adds by wrapping a command. */
function measure(blocks: readonly Lines[], {columns}: Output): number {
	const heights = blocks.flat().map(line => Math.max(1, Math.ceil(getDisplayWidth(line) / (columns ?? Infinity))));
	return heights.reduce((sum, height) => sum + height, blocks.filter(lines => lines.length > 0).length);
}

/** Undefined if no finding deserves the headline. */
const getMainFinding = (triage: Triage, output: Output): Finding | undefined =>
	formatHealth(triage, output).length > 0 ? undefined : triage.findings[0];

function formatHeadline(triage: Triage, finding: Finding | undefined, output: Output): Lines {
	if (finding === undefined) {
		return formatHealth(triage, output);
	}

	const {headline, doubt} = getLead(triage, finding);
	const checked = finding.severity === 'info' && triage.lock === null ? describeChecks(triage) : null;
	return compact([
		doubt === null ? headline : `${headline} (${doubt})`,
		checked !== null && `Checked: ${checked}.`,
	]).flatMap(text => wrapLine(text, output));
}

/** `extras` is how many options and other findings follow the first option. The footer counts the rest. */
function formatAdvice(
	triage: Triage,
	finding: Finding | undefined,
	extras: number,
	{output, notes}: SummaryContext,
): Lines {
	// A pod that is starting needs time, not a rollback.
	const isQuiet = finding === undefined || (finding.severity === 'info' && finding.row !== 'not-ready');
	const rollback = isQuiet ? triage.lastUpgrade?.rollback : null;
	const options = listOptions({
		options: (finding?.options ?? []).toSpliced(1, 0, ...(rollback ? [rollback] : [])),
		recommended: finding?.recommended ?? null,
	});
	const others = triage.findings.filter(other => other !== finding && isListed(other));
	// Another problem is worth less than a second option, and more than a third.
	const secondOption = Number(options.length > 1 && extras > 0);
	const shownOthers = others.slice(0, Math.min(extras - secondOption, maxOtherFindings));
	const shownOptions = options.slice(0, 1 + extras - shownOthers.length);
	const hidden = compact([
		options.length > shownOptions.length && formatCount(options.length - shownOptions.length, 'more option'),
		others.length > shownOthers.length && formatCount(others.length - shownOthers.length, 'more finding'),
	]);
	const full = hidden.length === 0 ? 'triage --full' : `triage --full (${hidden.join(', ')})`;
	const footer = finding === undefined ? `More: ${full}` : `More: ${full}, runbook ${finding.row}`;
	const isUnsolved = options.length === 0 && finding !== undefined && finding.severity !== 'info';
	const label = needsCluster(shownOptions)
		? safeLiteral('Options (commands need the cluster that these files came from)')
		: undefined;
	const titles = shownOthers.map(({title, row}) => `${title} (${row})`);
	return [
		...(isUnsolved
			? [safeLiteral('No fix is known.')]
			: formatOptions(shownOptions, describeBriefly, output, label)),
		...(finding === undefined ? [] : formatFindingTeamNote(finding, notes, output)),
		...formatSection(finding === undefined ? 'Notes' : 'Also', titles, output),
		...(triage.findings.length === 0 ? [] : wrapLine(footer, output)),
	];
}

const listSummaryRows = (triage: Triage, finding: Finding | undefined): readonly Row[] => [
	...(finding === undefined ? [] : getLead(triage, finding).rows),
	...listRows(triage, finding),
];

const maxExtras = 6;

function layOutSummary(triage: Triage, context: SummaryContext): Summary {
	const {output, preface = []} = context;
	const finding = getMainFinding(triage, output);
	const headline = [...preface, formatHeader(triage, output), ...formatHeadline(triage, finding, output)];
	const isBare = finding === undefined && !hasLead(triage) && triage.unknown.length === 0;
	const rows = isBare ? [] : listSummaryRows(triage, finding);
	const fit = (candidates: readonly Row[], height: number): readonly Row[] =>
		fitRows(candidates, height, row => formatRow(row, output).length);
	const keyRows = rows.filter(({priority}) => priority <= maxKeyPriority);
	const least = formatRows(fit(keyRows, evidenceHeights.least), output).length;
	const enough = formatRows(fit(keyRows, evidenceHeights.enough), output).length;
	const getRoom = (advice: Lines): number => screenHeight - measure([headline, advice], output);
	const shortest = formatAdvice(triage, finding, 0, context);
	for (let extras = maxExtras; extras > 0; extras--) {
		const advice = formatAdvice(triage, finding, extras, context);
		if (advice.length > shortest.length && getRoom(advice) >= (extras === 1 ? least : enough)) {
			return {headline, rows: fit(rows, getRoom(advice)), advice};
		}
	}

	const room = getRoom(shortest);
	return {headline, rows: fit(rows, room < enough ? Math.max(room + 1, least) : room), advice: shortest};
}

/** Fits the most important finding on one screen, and lists the others by title. */
export function formatTriageSummary(triage: Triage, context: SummaryContext): SafeText {
	const {headline, rows, advice} = layOutSummary(triage, context);
	return joinBlocks(headline, formatRows(rows, context.output), advice);
}

/** The part of the summary that can be printed before the options are planned. `formatRest` completes it. */
export function formatUnplanned(triage: Triage, context: SummaryContext): SafeText {
	const {headline, rows} = layOutSummary(triage, context);
	return joinBlocks(headline, formatRows(rows, context.output));
}

/** What a diagnosis asserts. A render may add the value behind a change, which does not make it another change. */
function identifyClaim({state, findings: [finding]}: Triage): string {
	const blamed = finding?.changes?.map(({revision, resource, path}) => [revision, resource, path]);
	return JSON.stringify([
		state.name,
		finding?.row,
		finding?.cause?.summary ?? finding?.title,
		finding?.confidence,
		blamed,
	]);
}

/** Continues `formatUnplanned` with the options, or with a whole new summary if the diagnosis has changed. */
export function formatRest(unplanned: Triage, triage: Triage, context: SummaryContext): SafeText {
	const {output} = context;
	if (identifyClaim(unplanned) !== identifyClaim(triage)) {
		const notice = wrapLine(
			'Correction: further checks changed the diagnosis. This replaces the one above.',
			output,
		);
		return formatTriageSummary(triage, {...context, preface: notice});
	}

	const {rows, advice} = layOutSummary(triage, context);
	const known = new Set(listSummaryRows(unplanned, getMainFinding(unplanned, output)).map(({text}) => text));
	const added = rows.filter(({section, text}) => section !== 'Timeline' && !known.has(text));
	return joinBlocks(formatRows(added, output), advice);
}

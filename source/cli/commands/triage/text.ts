import type {Confidence} from '../../../core/explain/confidence.ts';
import {formatLiveSummary} from '../../../core/runbook/live-words.ts';
import type {TeamNotes} from '../../../core/runbook/team-note.ts';
import type {Finding, Option, Severity, Triage} from '../../../core/runbook/types.ts';
import {joinSafeText, repeatSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {indentLines, wrapText} from '../../../core/text/wrap.ts';
import {colorize, type Tone} from '../../output/colour.ts';
import type {Output} from '../../output/output.ts';
import {formatReleaseReference} from '../../output/release.ts';
import {formatTeamNote} from '../../output/team-note.ts';
import {formatRevisionMatches, formatRollbackTargetLines} from './match.ts';

const confidenceLabels: Readonly<Record<Confidence, SafeText>> = {certain: safeLiteral('certain'), likely: safeLiteral('likely'), 'cannot-tell': safeLiteral('uncertain')};

const severityTones: Readonly<Record<Severity, Tone>> = {critical: 'bad', warning: 'attention', info: 'plain'};

const newline = safeLiteral('\n');
const recommendedSuffix = safeLiteral(', recommended');
const emptyText = safeLiteral('');
const fourSpaces = repeatSafeText(safeLiteral(' '), 4);

/**
 * Formats each finding with its evidence, options and team notes. Commands are never wrapped, so they can be pasted.
 */
export const formatTriage = (triage: Triage, output: Output, notes: TeamNotes): SafeText => {
	const {release, findings, unknown} = triage;
	const name = formatReleaseReference(release, output);
	return joinSafeText([
		release.revision === null ? name : safeText`${name}, latest revision ${release.revision}`,
		...(findings.length === 0 ? [formatHealthySummary(triage, output)] : findings.map(finding => joinSafeText([formatTriageFinding(finding, triage.recommended, output), ...formatFindingTeamNote(finding, notes, output)], newline))),
		...formatOptionalTriageSection(safeLiteral('Revisions compared with live state'), formatRevisionMatches(triage.match, output), output),
		...formatOptionalTriageSection(safeLiteral('Rollback target'), formatRollbackTargetLines(triage, output), output),
		...(unknown.length === 0 ? [] : [formatTriageSection(safeLiteral('Could not determine'), unknown.map(({what, verb}) => verb === null ? output.text(what) : safeText`${output.text(what)} (${output.text(verb)})`), output)]),
	], safeLiteral('\n\n'));
};

const formatHealthySummary = (triage: Triage, output: Output): SafeText => {
	const live = formatLiveSummary(triage);
	return live === null ? safeLiteral('Nothing to do, based on the release records.') : safeText`Nothing to do: ${output.text(live)}.`;
};

const getTextWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const wrapParagraph = (text: SafeText, output: Output): SafeText => joinSafeText(wrapText(text, getTextWidth(output)), newline);

const formatTriageSection = (title: SafeText, lines: readonly SafeText[], output: Output): SafeText => joinSafeText([title, ...lines.flatMap(line => indentLines(wrapText(line, getTextWidth(output) - 2)))], newline);

const formatOptionalTriageSection = (title: SafeText, lines: readonly SafeText[], output: Output): readonly SafeText[] => lines.length === 0 ? [] : [formatTriageSection(title, lines, output)];

const formatTriageFinding = ({row: ruleId, severity, confidence, title, meaning, evidence, options, avoid}: Finding, recommended: Option | null, output: Output): SafeText => {
	const heading = wrapParagraph(safeText`${output.text(title)} (${safeLiteral(severity)}, ${confidenceLabels[confidence]}, ${output.name(ruleId)})`, output);
	const seen = evidence.filter(({seen: wasSeen}) => wasSeen);
	const unchecked = evidence.filter(({seen: wasSeen}) => !wasSeen);
	const line = ({what, where}: {readonly what: string; readonly where: string}): SafeText => safeText`${output.text(what)} (${output.text(where)})`;
	return joinSafeText([
		output.color ? colorize(heading, severityTones[severity]) : heading,
		wrapParagraph(output.text(meaning), output),
		...(seen.length === 0 ? [] : [formatTriageSection(safeLiteral('Evidence'), seen.map(line), output)]),
		...(unchecked.length === 0 ? [] : [formatTriageSection(safeLiteral('Not checked'), unchecked.map(line), output)]),
		...(options.length === 0 ? [] : [joinSafeText([safeLiteral('Options'), ...options.map(option => formatTriageOption(option, isRecommendedOption(option, recommended), output))], newline)]),
		...(avoid.length === 0 ? [] : [formatTriageSection(safeLiteral('Avoid'), avoid.map(output.text), output)]),
	], newline);
};

const formatFindingTeamNote = ({row: ruleId}: Finding, notes: TeamNotes, output: Output): readonly SafeText[] => {
	const note = notes.get(ruleId);
	return note === undefined ? [] : [formatTeamNote(note, output, getTextWidth(output))];
};

const isRecommendedOption = (option: Option, recommended: Option | null): boolean => recommended !== null && option.id === recommended.id && option.command === recommended.command;

const formatTriageOption = ({title, risk, command, needs, effect, undo}: Option, isRecommended: boolean, output: Output): SafeText => {
	const line = (text: SafeText): readonly SafeText[] => indentLines(wrapText(text, getTextWidth(output) - 4), fourSpaces);
	return joinSafeText([
		safeText`  ${output.text(title)} (risk ${safeLiteral(risk)}${isRecommended ? recommendedSuffix : emptyText})`,
		...(command === null ? [] : [safeText`    ${output.command(command)}`]),
		...(needs === null ? [] : line(safeText`requires: ${output.text(needs)}`)),
		...line(output.text(effect)),
		...line(safeText`undo: ${output.text(undo)}`),
	], newline);
};

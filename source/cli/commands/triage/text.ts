import type {Confidence} from '../../../core/explain/confidence.ts';
import {liveInWords} from '../../../core/runbook/live-words.ts';
import type {TeamNotes} from '../../../core/runbook/team-note.ts';
import type {Finding, Option, Severity, Triage} from '../../../core/runbook/types.ts';
import {joinShown, repeatShown, shown, words, type Shown} from '../../../core/text/shown.ts';
import {indent, wrap} from '../../../core/text/wrap.ts';
import {paint, type Tone} from '../../output/colour.ts';
import type {Output} from '../../output/output.ts';
import {releaseWords} from '../../output/release.ts';
import {teamText} from '../../output/team-note.ts';
import {matchLines, targetLines} from './match.ts';

const confidences: Readonly<Record<Confidence, Shown>> = {certain: words('certain'), likely: words('likely'), 'cannot-tell': words('uncertain')};

const tones: Readonly<Record<Severity, Tone>> = {critical: 'bad', warning: 'attention', info: 'plain'};

const newline = words('\n');
const best = words(', recommended');
const nothing = words('');
const fourSpaces = repeatShown(words(' '), 4);

/**
 * Formats each finding with its evidence, options and team notes. Commands are never wrapped, so they can be pasted.
 */
export const triageText = (triage: Triage, output: Output, notes: TeamNotes): Shown => {
	const {release, findings, unknown} = triage;
	const name = releaseWords(release, output);
	return joinShown([
		release.revision === null ? name : shown`${name}, latest revision ${release.revision}`,
		...(findings.length === 0 ? [atRest(triage, output)] : findings.map(finding => joinShown([findingText(finding, triage.recommended, output), ...noteOn(finding, notes, output)], newline))),
		...block(words('Revisions compared with live state'), matchLines(triage.match, output), output),
		...block(words('Rollback target'), targetLines(triage, output), output),
		...(unknown.length === 0 ? [] : [section(words('Could not determine'), unknown.map(({what, verb}) => verb === null ? output.text(what) : shown`${output.text(what)} (${output.text(verb)})`), output)]),
	], words('\n\n'));
};

const atRest = (triage: Triage, output: Output): Shown => {
	const live = liveInWords(triage);
	return live === null ? words('Nothing to do, based on the release records.') : shown`Nothing to do: ${output.text(live)}.`;
};

const width = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const prose = (text: Shown, output: Output): Shown => joinShown(wrap(text, width(output)), newline);

const section = (title: Shown, lines: readonly Shown[], output: Output): Shown => joinShown([title, ...lines.flatMap(line => indent(wrap(line, width(output) - 2)))], newline);

const block = (title: Shown, lines: readonly Shown[], output: Output): readonly Shown[] => lines.length === 0 ? [] : [section(title, lines, output)];

const findingText = ({row, severity, confidence, title, meaning, evidence, options, avoid}: Finding, recommended: Option | null, output: Output): Shown => {
	const head = prose(shown`${output.text(title)} (${words(severity)}, ${confidences[confidence]}, ${output.name(row)})`, output);
	const seen = evidence.filter(({seen: wasSeen}) => wasSeen);
	const missing = evidence.filter(({seen: wasSeen}) => !wasSeen);
	const line = ({what, where}: {readonly what: string; readonly where: string}): Shown => shown`${output.text(what)} (${output.text(where)})`;
	return joinShown([
		output.colour ? paint(head, tones[severity]) : head,
		prose(output.text(meaning), output),
		...(seen.length === 0 ? [] : [section(words('Evidence'), seen.map(line), output)]),
		...(missing.length === 0 ? [] : [section(words('Not checked'), missing.map(line), output)]),
		...(options.length === 0 ? [] : [joinShown([words('Options'), ...options.map(option => optionText(option, isSame(option, recommended), output))], newline)]),
		...(avoid.length === 0 ? [] : [section(words('Avoid'), avoid.map(output.text), output)]),
	], newline);
};

const noteOn = ({row}: Finding, notes: TeamNotes, output: Output): readonly Shown[] => {
	const note = notes.get(row);
	return note === undefined ? [] : [teamText(note, output, width(output))];
};

const isSame = (option: Option, recommended: Option | null): boolean => recommended !== null && option.id === recommended.id && option.command === recommended.command;

const optionText = ({title, risk, command, needs, effect, undo}: Option, isBest: boolean, output: Output): Shown => {
	const line = (text: Shown): readonly Shown[] => indent(wrap(text, width(output) - 4), fourSpaces);
	return joinShown([
		shown`  ${output.text(title)} (risk ${words(risk)}${isBest ? best : nothing})`,
		...(command === null ? [] : [shown`    ${output.command(command)}`]),
		...(needs === null ? [] : line(shown`requires: ${output.text(needs)}`)),
		...line(output.text(effect)),
		...line(shown`undo: ${output.text(undo)}`),
	], newline);
};

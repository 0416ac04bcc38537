import type {TeamNote, TeamNotes} from '../../config/types.ts';
import type {Confidence} from '../../explain/types.ts';
import type {Recommendation} from '../../release/history/rollback-target.ts';
import {joinSafeText, repeatSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {compareImages, formatLiveSummary} from '../../triage/detect/live-state.ts';
import {getImpact} from '../../triage/link/rank.ts';
import type {Finding, Option, ResourceReference, Severity, Triage} from '../../triage/types.ts';
import {colorize, sanitizeReleaseStatus, type Tone} from './color.ts';
import {serializeLock} from './history.ts';
import {formatReleaseReference, serializeReleaseReference} from './json.ts';
import type {Output, SafeJson} from './output.ts';

type LiveRevisionMatch = Triage['match'][number];

const countMatchingImages = ({images}: LiveRevisionMatch): number =>
	images.filter(({stored, live, running}) => (running ?? [live]).includes(stored)).length;

const serializeRevisionMatches = (match: Triage['match'], output: Output): SafeJson =>
	match.map(score => ({
		revision: score.revision,
		status: sanitizeReleaseStatus(score.status, output),
		objects: score.objects,
		equal: score.equal,
		differs: score.differs,
		missing: score.missing,
		unknown: score.unknown,
		ready: score.ready,
		images: score.images.map(({address, container, stored, live, running}) => ({
			object: output.name(address),
			container: output.name(container),
			stored: output.text(stored),
			live: live === null ? null : output.text(live),
			running: running?.map(image => output.text(image)) ?? null,
		})),
	}));

/** Formats one line per revision, or nothing if only one revision was compared with live state. */
const formatRevisionMatches = (match: Triage['match'], output: Output): readonly SafeText[] =>
	match.length < 2
		? []
		: match.map(score => {
				const {revision, status, objects, equal, differs, missing, unknown, ready, images} = score;
				const counts: ReadonlyArray<readonly [number, SafeText]> = [
					[differs, safeLiteral('differ')],
					[missing, safeLiteral('missing')],
					[unknown, safeLiteral('unknown')],
				];
				return joinSafeText(
					[
						safeText`revision ${revision} (${sanitizeReleaseStatus(status, output) ?? safeLiteral('no status')}): ${equal} of ${objects} resources match`,
						...counts.filter(([count]) => count > 0).map(([count, label]) => safeText`${count} ${label}`),
						safeText`${ready} ready`,
						...(compareImages(match).length === 0
							? []
							: [safeText`${countMatchingImages(score)} of ${images.length} images match`]),
					],
					safeLiteral(', '),
				);
			});

const serializeRollbackTarget = ({revision, why, passedOver}: Recommendation, output: Output): SafeJson => ({
	revision,
	why: output.text(why),
	passedOver: passedOver.map(({revision: skippedRevision, why: reason}) => ({
		revision: skippedRevision,
		why: output.text(reason),
	})),
});

/** Explains the rollback target, but only if a rollback is offered and a newer revision was skipped. */
const formatRollbackTargetLines = (
	{findings, target}: Pick<Triage, 'findings' | 'target'>,
	output: Output,
): readonly SafeText[] =>
	target.passedOver.length === 0 || findings.every(({options}) => options.every(({id}) => id !== 'rollback'))
		? []
		: [
				target.revision === null
					? safeText`none: ${output.text(target.why)}`
					: safeText`revision ${target.revision}: ${output.text(target.why)}`,
				...target.passedOver.map(
					({revision, why}) => safeText`skipped revision ${revision}: ${output.text(why)}`,
				),
			];

export const serializeTeamNote = (note: TeamNote | null, output: Output): SafeJson =>
	note === null
		? null
		: {
				note: note.note === null ? null : output.text(note.note),
				links: note.links.map(link => output.text(link)),
				commands: note.commands.map(command => output.text(command)),
			};

/** Links and commands each get their own line and are never wrapped. */
export const formatTeamNote = ({note, links, commands}: TeamNote, output: Output, columns: number): SafeText =>
	joinSafeText(
		[
			safeLiteral('Team notes'),
			...(note === null ? [] : indentLines(wrapText(output.text(note), columns - 2))),
			...indentLines([...links, ...commands].map(line => output.line(line))),
		],
		safeLiteral('\n'),
	);

/**
 * Builds the documented `triage -o json` output. `recommended` is null if no action is needed or the diagnosis is
 * inconclusive. An option without a `command` explains why in `needs`. `target` is the rollback target. `match`
 * compares recent revisions with live resources, and is empty if those were not read.
 */
export const serializeTriage = (
	{release, verdict, lock, findings, recommended, target, match, unknown}: Triage,
	output: Output,
	notes: TeamNotes,
): SafeJson => ({
	release: serializeReleaseReference(release, output),
	verdict: safeLiteral(verdict),
	findings: findings.map(finding => serializeTriageFinding(finding, output, notes.get(finding.row) ?? null)),
	recommended: recommended === null ? null : serializeTriageOption(recommended, output),
	unknown: unknown.map(({what, verb}) => ({what: output.text(what), verb: verb === null ? null : output.text(verb)})),
	lock: serializeLock(lock, output),
	target: serializeRollbackTarget(target, output),
	match: serializeRevisionMatches(match, output),
});

const serializeResource = ({kind, namespace, name}: ResourceReference, output: Output): SafeJson => ({
	kind: output.name(kind),
	namespace: namespace === null ? null : output.name(namespace),
	name: output.name(name),
});

const serializeTriageFinding = (finding: Finding, output: Output, note: TeamNote | null): SafeJson => {
	const {
		row: ruleId,
		severity,
		confidence,
		title,
		cause,
		changes = [],
		symptomOf = null,
		evidence,
		options,
		avoid,
	} = finding;
	const impact = getImpact(finding);
	const optional = (text: string | null): SafeText | null => (text === null ? null : output.text(text));
	return {
		row: output.name(ruleId),
		severity: safeLiteral(severity),
		confidence: safeLiteral(confidence),
		title: output.text(title),
		cause:
			cause === undefined
				? null
				: {
						code: output.name(cause.code),
						reason: optional(cause.reason),
						summary: output.text(cause.summary),
						resource: serializeResource(cause.resource, output),
					},
		impact: {level: safeLiteral(impact.level), summary: output.text(impact.summary)},
		changes: changes.map(change => ({
			revision: change.revision,
			manager: optional(change.manager),
			time: optional(change.time),
			resource: serializeResource(change.resource, output),
			path: output.text(change.path),
			valuePath: optional(change.valuePath),
			before: optional(change.before),
			after: optional(change.after),
			summary: output.text(change.summary),
		})),
		symptomOf: optional(symptomOf),
		evidence: evidence.map(({what, where, seen}) => ({what: output.text(what), where: output.text(where), seen})),
		options: options.map(option => serializeTriageOption(option, output)),
		avoid: avoid.map(output.text),
		team: serializeTeamNote(note, output),
	};
};

const serializeTriageOption = ({id, title, risk, command, needs, effect, undo}: Option, output: Output): SafeJson => ({
	id: safeLiteral(id),
	title: output.text(title),
	risk: safeLiteral(risk),
	command: command === null ? null : output.command(command),
	needs: needs === null ? null : output.text(needs),
	effect: output.text(effect),
	undo: output.text(undo),
});

const confidenceLabels: Readonly<Record<Confidence, SafeText>> = {
	certain: safeLiteral('certain'),
	likely: safeLiteral('likely'),
	'cannot-tell': safeLiteral('uncertain'),
};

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
	return joinSafeText(
		[
			release.revision === null ? name : safeText`${name}, latest revision ${release.revision}`,
			...(findings.length === 0
				? [formatHealthySummary(triage, output)]
				: findings.map(finding =>
						joinSafeText(
							[
								formatTriageFinding(finding, triage.recommended, output),
								...formatFindingTeamNote(finding, notes, output),
							],
							newline,
						),
					)),
			...formatOptionalTriageSection(
				safeLiteral('Revisions compared with live state'),
				formatRevisionMatches(triage.match, output),
				output,
			),
			...formatOptionalTriageSection(
				safeLiteral('Rollback target'),
				formatRollbackTargetLines(triage, output),
				output,
			),
			...(unknown.length === 0
				? []
				: [
						formatTriageSection(
							safeLiteral('Could not determine'),
							unknown.map(({what, verb}) =>
								verb === null
									? output.text(what)
									: safeText`${output.text(what)} (${output.text(verb)})`,
							),
							output,
						),
					]),
		],
		safeLiteral('\n\n'),
	);
};

const formatHealthySummary = (triage: Triage, output: Output): SafeText => {
	const live = formatLiveSummary(triage);
	return live === null
		? safeLiteral('Nothing to do, based on the release records.')
		: safeText`Nothing to do: ${output.text(live)}.`;
};

export const getTextWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const wrapParagraph = (text: SafeText, output: Output): SafeText =>
	joinSafeText(wrapText(text, getTextWidth(output)), newline);

const formatTriageSection = (title: SafeText, lines: readonly SafeText[], output: Output): SafeText =>
	joinSafeText([title, ...lines.flatMap(line => indentLines(wrapText(line, getTextWidth(output) - 2)))], newline);

const formatOptionalTriageSection = (
	title: SafeText,
	lines: readonly SafeText[],
	output: Output,
): readonly SafeText[] => (lines.length === 0 ? [] : [formatTriageSection(title, lines, output)]);

export const formatFindingHeading = ({row: ruleId, severity, confidence, title}: Finding, output: Output): SafeText => {
	const heading = wrapParagraph(
		safeText`${output.text(title)} (${safeLiteral(severity)}, ${confidenceLabels[confidence]}, ${output.name(ruleId)})`,
		output,
	);
	return output.color ? colorize(heading, severityTones[severity]) : heading;
};

const formatTriageFinding = (finding: Finding, recommended: Option | null, output: Output): SafeText => {
	const {meaning, changes = [], evidence, options, avoid} = finding;
	const seen = evidence.filter(({seen: wasSeen}) => wasSeen);
	const unchecked = evidence.filter(({seen: wasSeen}) => !wasSeen);
	const line = ({what, where}: {readonly what: string; readonly where: string}): SafeText =>
		safeText`${output.text(what)} (${output.text(where)})`;
	return joinSafeText(
		[
			formatFindingHeading(finding, output),
			wrapParagraph(output.text(meaning), output),
			...formatOptionalTriageSection(
				safeLiteral('Changed'),
				changes.map(({summary}) => output.text(summary)),
				output,
			),
			...(seen.length === 0 ? [] : [formatTriageSection(safeLiteral('Evidence'), seen.map(line), output)]),
			...(unchecked.length === 0
				? []
				: [formatTriageSection(safeLiteral('Not checked'), unchecked.map(line), output)]),
			...(options.length === 0
				? []
				: [
						joinSafeText(
							[
								safeLiteral('Options'),
								...options.map(option =>
									formatTriageOption(option, isRecommendedOption(option, recommended), output),
								),
							],
							newline,
						),
					]),
			...(avoid.length === 0 ? [] : [formatTriageSection(safeLiteral('Avoid'), avoid.map(output.text), output)]),
		],
		newline,
	);
};

export const formatFindingTeamNote = (
	{row: ruleId}: Finding,
	notes: TeamNotes,
	output: Output,
): readonly SafeText[] => {
	const note = notes.get(ruleId);
	return note === undefined ? [] : [formatTeamNote(note, output, getTextWidth(output))];
};

const isRecommendedOption = (option: Option, recommended: Option | null): boolean =>
	recommended !== null && option.id === recommended.id && option.command === recommended.command;

const formatTriageOption = (
	{title, risk, command, needs, effect, undo}: Option,
	isRecommended: boolean,
	output: Output,
): SafeText => {
	const line = (text: SafeText): readonly SafeText[] =>
		indentLines(wrapText(text, getTextWidth(output) - 4), fourSpaces);
	return joinSafeText(
		[
			safeText`  ${output.text(title)} (risk ${safeLiteral(risk)}${isRecommended ? recommendedSuffix : emptyText})`,
			...(command === null ? [] : [safeText`    ${output.command(command)}`]),
			...(needs === null ? [] : line(safeText`requires: ${output.text(needs)}`)),
			...line(output.text(effect)),
			...line(safeText`undo: ${output.text(undo)}`),
		],
		newline,
	);
};

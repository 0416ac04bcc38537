import type {TeamNote, TeamNotes} from '../../config/types.ts';
import {formatStateName, stateStyles} from '../../health/release-state.ts';
import type {Recommendation} from '../../release/history/rollback-target.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {formatNeeds} from '../../triage/prerequisites.ts';
import {
	confidenceLabels,
	describeChecks,
	getHealthVerdict,
	listFindingSections,
	listOptions,
} from '../../triage/render/view.ts';
import type {Finding, Option, Triage} from '../../triage/types.ts';
import {colorize, sanitizeReleaseStatus, severityTones} from './color.ts';
import {serializeLock, serializeVerdict} from './history.ts';
import {formatReleaseReference, serializeReleaseReference} from './json.ts';
import {wrapLine, joinLines, joinBlocks, getTextWidth, formatSection, type Lines} from './layout.ts';
import {formatOptions, needsCluster} from './options.ts';
import type {Output, SafeJson} from './output.ts';
import {countHiddenChanges, listRows} from '../../triage/render/rows.ts';
import {formatRows, serializeChange, serializeEvidence, serializeResource} from './evidence.ts';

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
			live: output.text(live),
			running: running?.map(image => output.text(image)) ?? null,
		})),
	}));

/** Formats one line per revision, or nothing if only one revision was compared with live state. */
const formatRevisionMatches = (match: Triage['match']): readonly string[] =>
	(match.length < 2 ? [] : match).map(score => {
		const {revision, status, objects, equal, differs, missing, unknown, ready, images} = score;
		return [
			`revision ${revision} (${status ?? 'no status'}): ${equal} of ${objects} resources match`,
			...Object.entries({differ: differs, missing, unknown})
				.filter(([, count]) => count > 0)
				.map(([label, count]) => `${count} ${label}`),
			`${ready} ready`,
			...(images.length === 0 ? [] : [`${countMatchingImages(score)} of ${images.length} images match`]),
		].join(', ');
	});

export const serializeRollbackTarget = (
	{revision, why, passedOver}: Pick<Recommendation, 'revision' | 'why' | 'passedOver'>,
	output: Output,
): SafeJson => ({
	revision,
	why: output.text(why),
	passedOver: passedOver.map(skipped => ({revision: skipped.revision, why: output.text(skipped.why)})),
});

/** Explains the rollback target, but only if a rollback is offered and a newer revision was skipped. */
const formatRollbackTarget = ({findings, target}: Triage): readonly string[] =>
	target.passedOver.length === 0 || findings.every(({options}) => options.every(({id}) => id !== 'rollback'))
		? []
		: [
				`${target.revision === null ? 'none' : `revision ${target.revision}`}: ${target.why}`,
				...target.passedOver.map(({revision, why}) => `skipped revision ${revision}: ${why}`),
			];

export const serializeTeamNote = (note: TeamNote | null, output: Output): SafeJson =>
	note && {
		note: output.text(note.note),
		links: note.links.map(link => output.text(link)),
		commands: note.commands.map(command => output.text(command)),
	};

/** Links and commands each get their own line and are never wrapped. */
export const formatTeamNote = ({note, links, commands}: TeamNote, output: Output, columns: number): SafeText =>
	joinLines([
		safeLiteral('Team notes'),
		...(note === null ? [] : indentLines(wrapText(output.text(note), columns - 2))),
		...indentLines([...links, ...commands].map(line => output.line(line))),
	]);

/**
 * Builds the documented `triage -o json` output. `recommended` is null if no action is needed or the diagnosis is
 * inconclusive. An option without a `command` explains why in `needs`. `target` is the rollback target. `match`
 * compares recent revisions with live resources, and is empty if those were not read.
 */
export function serializeTriage(triage: Triage, output: Output, notes: TeamNotes): Readonly<Record<string, SafeJson>> {
	const {findings, recommended, lastUpgrade} = triage;
	return {
		release: serializeReleaseReference(triage.release, output),
		state: {name: safeLiteral(triage.state.name), problem: output.text(triage.state.problem)},
		verdict: safeLiteral(triage.verdict),
		observed: serializeVerdict(triage.observed, output),
		workloads: triage.workloads.map(workload => ({
			resource: serializeResource(workload, output),
			observed: serializeVerdict(workload, output),
		})),
		findings: findings.map(finding => serializeTriageFinding(finding, output, notes.get(finding.row) ?? null)),
		evidence: serializeEvidence(triage.evidence, output),
		recommended: recommended && serializeTriageOption(recommended, output),
		unknown: triage.unknown.map(({what, verb}) => ({what: output.text(what), verb: output.text(verb)})),
		lock: serializeLock(triage.lock, output),
		target: serializeRollbackTarget(triage.target, output),
		match: serializeRevisionMatches(triage.match, output),
		checked: triage.checked.map(text => output.text(text)),
		unproven: triage.unproven.map(text => output.text(text)),
		lastUpgrade: lastUpgrade && {
			revision: lastUpgrade.revision,
			changes: lastUpgrade.changes.map(change => serializeChange(change, output)),
			rollback: lastUpgrade.rollback && serializeTriageOption(lastUpgrade.rollback, output),
		},
	};
}

const serializeTriageFinding = (finding: Finding, output: Output, note: TeamNote | null): SafeJson => {
	const {row, severity, confidence, title, cause, impact, changes = [], upstream, evidence, options, avoid} = finding;
	return {
		row: output.name(row),
		severity: safeLiteral(severity),
		confidence: safeLiteral(confidence),
		title: output.text(title),
		cause:
			cause === undefined
				? null
				: {
						code: output.name(cause.code),
						reason: output.text(cause.reason),
						summary: output.text(cause.summary),
						resource: serializeResource(cause.resource, output),
					},
		impact: {level: safeLiteral(impact.level), summary: output.text(impact.summary)},
		changes: changes.map(change => serializeChange(change, output)),
		symptomOf: output.text(finding.symptomOf ?? null),
		upstream: upstream ? {namespace: output.name(upstream.namespace), name: output.name(upstream.name)} : null,
		evidence: evidence.map(({what, where, seen}) => ({what: output.text(what), where: output.text(where), seen})),
		options: options.map(option => serializeTriageOption(option, output)),
		avoid: avoid.map(output.text),
		team: serializeTeamNote(note, output),
	};
};

const serializeTriageOption = (
	{id, title, risk, command, helmCommand, needs, effect, undo, isGuess = false}: Option,
	output: Output,
): SafeJson => ({
	id: safeLiteral(id),
	title: output.text(title),
	risk: safeLiteral(risk),
	command: output.command(helmCommand ?? command),
	guidedCommand: output.command(command),
	needs: output.text(formatNeeds(needs)),
	effect: output.text(effect),
	undo: output.text(undo),
	guess: isGuess,
});

const stateMarks = {down: '✖ ', degraded: '✖ ', blocked: '▲ ', 'at-risk': '▲ ', unknown: '', working: ''} as const;

/** Example: `payments/fraud, revision 4: ✖ down`. */
export function formatHeader({release, state}: Triage, output: Output): SafeText {
	const name = formatReleaseReference(release, output);
	const label = output.line(stateMarks[state.name] + formatStateName(state.name));
	const {tone} = stateStyles[state.name];
	const styled = output.color ? colorize(label, tone === 'fine' ? 'good' : tone) : label;
	return release.revision === null
		? safeText`${name}: ${styled}`
		: safeText`${name}, revision ${release.revision}: ${styled}`;
}

export function formatHealth(triage: Triage, output: Output): Lines {
	const [verdict, checks] = [getHealthVerdict(triage), describeChecks(triage)];
	const basis = checks === null ? ', based on the release records' : `: ${checks}`;
	return verdict === null ? [] : [`${verdict}${basis}.`, ...triage.unproven].flatMap(line => wrapLine(line, output));
}

function formatFindingHeading({row, severity, confidence, title}: Finding, output: Output): Lines {
	const heading = safeText`${output.text(title)} (${safeLiteral(severity)}, ${safeLiteral(confidenceLabels[confidence])}, ${output.name(row)})`;
	return wrapText(heading, getTextWidth(output)).map(line =>
		output.color ? colorize(line, severityTones[severity]) : line,
	);
}

export const formatFindingTeamNote = (
	{row: ruleId}: Finding,
	notes: TeamNotes,
	output: Output,
): readonly SafeText[] => {
	const note = notes.get(ruleId);
	return note === undefined ? [] : [formatTeamNote(note, output, getTextWidth(output))];
};

const describeInFull = ({needs, effect, undo}: Option): readonly string[] => [
	...(needs.length === 0 ? [] : [`requires: ${formatNeeds(needs)}`]),
	effect,
	`undo: ${undo}`,
];

/** If nothing visible fails, the rollback of the last upgrade is offered but not recommended. */
function formatLastUpgrade({lastUpgrade}: Triage, output: Output): Lines {
	const options = listOptions({options: lastUpgrade?.rollback ? [lastUpgrade.rollback] : [], recommended: null});
	return formatOptions(options, option => describeInFull(option).slice(0, -1), output);
}

/** Formats each finding with all of its evidence and options. */
export function formatTriage(triage: Triage, output: Output, notes: TeamNotes): SafeText {
	const findings = triage.findings.map((finding, index) => [
		...formatFindingHeading(finding, output),
		...wrapLine(finding.meaning, output),
		...listFindingSections(finding).flatMap(({label, lines}) => formatSection(label, lines, output)),
		...formatOptions(
			listOptions({...finding, recommended: index === 0 ? (triage.recommended?.id ?? null) : null}),
			describeInFull,
			output,
		),
		...formatSection('Avoid', finding.avoid, output),
		...formatFindingTeamNote(finding, notes, output),
	]);
	const options = [...triage.findings.flatMap(finding => finding.options), triage.lastUpgrade?.rollback ?? []].flat();
	return joinBlocks(
		[formatHeader(triage, output)],
		formatHealth(triage, output),
		...findings,
		formatRows(countHiddenChanges(listRows(triage, triage.findings[0], true)), output),
		formatLastUpgrade(triage, output),
		formatSection('Revisions compared with live state', formatRevisionMatches(triage.match), output),
		formatSection('Rollback target', formatRollbackTarget(triage), output),
		needsCluster(options) ? wrapLine('Commands need the cluster that these files came from.', output) : [],
	);
}

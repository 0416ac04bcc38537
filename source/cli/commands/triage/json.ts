import type {TeamNote, TeamNotes} from '../../../core/runbook/team-note.ts';
import type {Finding, Option, Triage} from '../../../core/runbook/types.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {serializeTeamNote} from '../../output/team-note.ts';
import {serializeLock} from '../history/json.ts';
import {serializeRevisionMatches, serializeRollbackTarget} from './match.ts';

/**
 * Builds the documented `triage -o json` output. `recommended` is null if no action is needed or the diagnosis is
 * inconclusive. An option without a `command` explains why in `needs`. `target` is the rollback target. `match`
 * compares recent revisions with live resources, and is empty if those were not read.
 */
export const serializeTriage = ({
	release, verdict, lock, findings, recommended, target, match, unknown,
}: Triage, output: Output, notes: TeamNotes): SafeJson => ({
	release: serializeReleaseReference(release, output),
	verdict: safeLiteral(verdict),
	findings: findings.map(finding => serializeTriageFinding(finding, output, notes.get(finding.row) ?? null)),
	recommended: recommended === null ? null : serializeTriageOption(recommended, output),
	unknown: unknown.map(({what, verb}) => ({what: output.text(what), verb: verb === null ? null : output.text(verb)})),
	lock: serializeLock(lock, output),
	target: serializeRollbackTarget(target, output),
	match: serializeRevisionMatches(match, output),
});

const serializeTriageFinding = ({row: ruleId, severity, confidence, title, evidence, options, avoid}: Finding, output: Output, note: TeamNote | null): SafeJson => ({
	row: output.name(ruleId),
	severity: safeLiteral(severity),
	confidence: safeLiteral(confidence),
	title: output.text(title),
	evidence: evidence.map(({what, where, seen}) => ({what: output.text(what), where: output.text(where), seen})),
	options: options.map(option => serializeTriageOption(option, output)),
	avoid: avoid.map(output.text),
	team: serializeTeamNote(note, output),
});

const serializeTriageOption = ({id, title, risk, command, needs, effect, undo}: Option, output: Output): SafeJson => ({
	id: safeLiteral(id),
	title: output.text(title),
	risk: safeLiteral(risk),
	command: command === null ? null : output.command(command),
	needs: needs === null ? null : output.text(needs),
	effect: output.text(effect),
	undo: output.text(undo),
});

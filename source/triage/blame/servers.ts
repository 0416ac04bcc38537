/** Ranks the changes to what a failing application calls, in any release or in none. */
import {formatReleaseAddress} from '../../release/address.ts';
import {notRequested} from '../../shared/result.ts';
import type {Blame, Cause, ServerQuery} from '../causes/types.ts';
import {listNeeds, type Need} from '../evidence/calls.ts';
import {isRestart} from '../evidence/edits.ts';
import {listFieldChanges, type SuspectChange} from '../evidence/field-changes.ts';
import {listUnreadWrites} from '../evidence/settings/unread-writes.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {isSameResource} from '../facts/workloads.ts';
import {findWorkload, isInManifest} from '../resources/lookup.ts';
import {listRecentRevisions, maxFailureDelayMs} from '../revisions.ts';
import type {EditEntry, RevisionEntry, TimelineEntry} from '../timeline-entry.ts';
import type {Facts} from '../types.ts';
import {findLead, getError, noBlame, weighEvidence, type Candidate} from './candidate.ts';
import {describeRevisionChanges} from './describe.ts';
import {describeEditedField, describeEntry, listEntryFields} from './entries.ts';
import {findMigration} from './migrations.ts';
import {rankChanges, type RankedChange} from './rank.ts';
import {rankByRisk} from './risk.ts';
import {listServerSuspects} from './scope.ts';
import {entryWeights, thresholds, weights} from './weights.ts';

const maxCandidates = 3;
const closeReason = 'it came just before the failure';

/** A server is blamed on evidence from the error, or else for its riskiest changes if the failure began just after. */
function rankServerChanges(fields: readonly SuspectChange[], text: string, isClose: boolean): readonly RankedChange[] {
	const asNeighbors = fields.map(field => ({...field, suspect: {...field.suspect, relation: 'neighbor' as const}}));
	const named = rankChanges(asNeighbors, {text, isApplication: true}).filter(({score}) => score >= thresholds.likely);
	if (named.length > 0 || !isClose) {
		return named;
	}

	return rankByRisk(fields)
		.filter(({score}) => score > weights.risk.routine)
		.slice(0, maxCandidates)
		.map(field => ({...field, score: weights.input.changed, reason: closeReason}));
}

type Ranking = {readonly blame: Blame; readonly best: RankedChange};

function blameRevision(
	entry: RevisionEntry,
	services: readonly string[],
	text: string,
	isClose: boolean,
): Ranking | null {
	const {facts, release, revision, baseline} = entry;
	if (baseline === null || baseline.revision.seenFailing !== undefined) {
		return null;
	}

	const suspects = services.flatMap(name => listServerSuspects(name, [revision.release, baseline.release]));
	const ranked = rankServerChanges(
		listFieldChanges(facts.redactor, suspects, baseline.release, revision.release),
		text,
		isClose,
	);
	if (ranked.length === 0) {
		return null;
	}

	const later = listRecentRevisions(facts.history).filter(
		item => item.revision.revision! > baseline.revision.revision!,
	);
	const {changes, values} = describeRevisionChanges(facts, ranked, baseline, later);
	const blame = {
		...noBlame,
		changes: changes.map(change => ({...change, ...(release && {release})})),
		values,
		baselines: [baseline],
		survivesRollback: findMigration(release === null ? facts : {...facts, health: notRequested}, baseline, later),
	};
	return {blame, best: ranked[0]!};
}

function blameEdit(entry: EditEntry, needs: readonly Need[], text: string, isClose: boolean): Ranking | null {
	const onPath = entry.edits.filter(
		edit => !isRestart(edit) && (entry.release !== null || needs.some(need => isSameResource(need, edit.resource))),
	);
	const ranked = rankServerChanges(listEntryFields({...entry, edits: onPath}), text, isClose);
	const edits = onPath.filter(({resource}) => ranked.some(({suspect}) => isSameResource(suspect.resource, resource)));
	const changes = ranked.map(field => describeEditedField(entry, field));
	return ranked.length === 0 ? null : {blame: {...noBlame, changes, edits}, best: ranked[0]!};
}

const isLatest = ({facts, revision}: RevisionEntry): boolean =>
	revision.revision.revision === facts.history.helmView.last;

const isCalled = (need: Need | undefined): boolean =>
	need?.distance === 1 && !['ConfigMap', 'Secret'].includes(need.kind);

type OutsideChange = {readonly entry: Extract<TimelineEntry, {source: 'write' | 'rollout'}>; readonly leadMs: number};

/** Nothing but its time speaks for a change that no release records. */
function blameOutsideChange(
	facts: Facts,
	cause: Cause,
	needs: readonly Need[],
	{entry, leadMs}: OutsideChange,
): Candidate | null {
	const need = needs.find(item => isSameResource(item, entry.resource));
	const isUnread = listUnreadWrites(facts).some(write => write.entry === entry && write.isFrozen);
	const isChange =
		entry.source === 'write' ? !entry.isCreation && !isUnread : !entry.changes.every(field => isRestart(field));
	if (need === undefined || !isChange) {
		return null;
	}

	const changes = describeEntry(facts, entry)
		.changes.slice(0, maxCandidates)
		.map(change => ({...change, confidence: 'cannot-tell' as const, reason: closeReason}));
	const isOwn = isSameResource(need, cause.resource);
	const blame = {
		...noBlame,
		changes,
		isByElimination: true,
		...(!isOwn && {server: {resource: entry.resource, release: null, isDirect: isCalled(need), leadMs}}),
	};
	return {blame, weight: entryWeights.candidate, time: entry.time};
}

function blameEntry(facts: Facts, cause: Cause, needs: readonly Need[], entry: TimelineEntry): Candidate | null {
	const leadMs = findLead(facts, cause, entry.time);
	if (entry.source === 'write' || entry.source === 'rollout') {
		return leadMs === null ? null : blameOutsideChange(facts, cause, needs, {entry, leadMs});
	}

	if (entry.source !== 'edit' && (entry.source !== 'revision' || !isLatest(entry))) {
		return null;
	}

	const servers = needs.filter(({distance}) => distance > 0);
	const services = servers.filter(need => need.kind === 'Service' && isInManifest(entry.facts, need));
	const delay = (cause.since ?? facts.now ?? 0) - (entry.time ?? 0);
	// A deletion has no time, but is newer than the latest revision.
	const isClose = leadMs !== null || (entry.source === 'edit' && entry.time === null);
	if (services.length === 0 || (!isClose && (delay < 0 || delay > maxFailureDelayMs))) {
		return null;
	}

	const {text} = getError(cause);
	const ranking =
		entry.source === 'edit'
			? blameEdit(entry, servers, text, isClose)
			: blameRevision(
					entry,
					services.map(({name}) => name),
					text,
					isClose,
				);
	if (ranking === null) {
		return null;
	}

	const {resource} = ranking.best.suspect;
	const need = entry.release === null ? servers.find(item => isSameResource(item, resource)) : services[0];
	const isOwnRevision = entry.source === 'revision' && entry.release === null;
	const weight = weighEvidence(cause, ranking.best);
	return {
		blame: {
			...ranking.blame,
			isByElimination: weight <= 0,
			...(!isOwnRevision && {server: {resource, release: entry.release, isDirect: isCalled(need), leadMs}}),
		},
		weight,
		time: entry.time,
	};
}

export function listServerCandidates(facts: Facts, cause: Cause): readonly Candidate[] {
	const workload = getError(cause).isApplication ? findWorkload(facts, cause.resource) : undefined;
	const needs = workload === undefined ? [] : listNeeds(facts, workload);
	return needs.length === 0 ? [] : getTimeline(facts).flatMap(entry => blameEntry(facts, cause, needs, entry) ?? []);
}

/** For a Service that is missing or has no pods, and so is on no path. Only evidence from the error counts. */
export function blameServer(facts: Facts, {release, service, error, since}: ServerQuery): Blame | null {
	const entry = getTimeline(facts)
		.filter(item => item.source === 'revision')
		.find(item => item.release !== null && formatReleaseAddress(item.release) === formatReleaseAddress(release));
	return entry === undefined || Math.abs((since ?? facts.now ?? 0) - (entry.time ?? 0)) > maxFailureDelayMs
		? null
		: (blameRevision(entry, [service.name], error, false)?.blame ?? null);
}

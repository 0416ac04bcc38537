/** Searches the timeline for the changes that fit a failure. */
import {formatFieldPath} from '../../shared/field-path.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {listSettings} from '../evidence/settings/settings.ts';
import {isSameResource, listLiveResources} from '../facts/workloads.ts';
import {formatResource} from '../causes/cause.ts';
import type {Cause, Suspect, Blame, ChangeSearch} from '../causes/types.ts';
import {
	isRollback,
	getCreationTime,
	listRecentRevisions,
	maxFailureDelayMs,
	type DecodedRevision,
} from '../revisions.ts';
import type {Facts} from '../types.ts';
import {addBreakingChanges} from './breaking-changes.ts';
import {describeRevisionChanges} from './describe.ts';
import {authenticationErrorPattern, dataVersionErrorPattern} from '../facts/failure-kinds.ts';
import {listFieldChanges, type SuspectChange, type ScopedSuspect} from '../evidence/field-changes.ts';
import {chooseCandidate, getError, noBlame, weighEvidence, type Candidate} from './candidate.ts';
import {blameEdits, listMergedEdits} from './edits.ts';
import {describeEntry} from './entries.ts';
import {blameRollouts} from './rollouts.ts';
import {blameServer, listServerCandidates} from './servers.ts';
import {findMigration, findUnfinishedMigration, servesOnlyOldVersion} from './migrations.ts';
import {rankChanges, type RankedChange} from './rank.ts';
import {listApplicationSuspects} from './scope.ts';
import {thresholds} from './weights.ts';

const isBaseline = ({revision}: DecodedRevision): boolean =>
	revision.completed === true && revision.seenFailing === undefined;

/** A controller, such as a Canary, also fails when the workload that it rolls out does not work. */
function listSuspects(cause: Cause, revisions: readonly DecodedRevision[]): readonly ScopedSuspect[] {
	const error = getError(cause);
	const releases = revisions.map(({release}) => release);
	const workloads = error.isApplication ? [cause.resource] : (cause.controlled ?? []);
	return [...cause.suspects, ...workloads.flatMap(workload => listApplicationSuspects(workload, error, releases))];
}

/** An edit of a neighbor counts only if the error points at that resource. */
function listEditSuspects(facts: Facts, cause: Cause): readonly ScopedSuspect[] {
	const words = new Set(getError(cause).text.split(/[^\w-]+/u));
	return listSuspects(cause, listRecentRevisions(facts.history).slice(0, 1)).filter(
		({relation, isSidecar = false, resource: {kind, name}}) =>
			relation !== 'neighbor' ||
			isSidecar ||
			(kind === 'Service' && words.has(name)) ||
			(kind.includes('Role') && words.has('forbidden')),
	);
}

/** A change that Helm never applied, or that was overwritten, cannot be the cause. */
const isLive = (facts: Facts, {suspect, path}: SuspectChange): boolean =>
	!listLiveResources(facts).some(
		resource =>
			isSameResource(resource, suspect.resource) &&
			resource.changes.some(change => formatFieldPath(change.path) === formatFieldPath(path)),
	);

type Comparison = {readonly baseline: DecodedRevision; readonly ranked: readonly RankedChange[]};

/**
 * Compares the first revision with the nearest successful one that differs. A harmless revision may have followed the
 * bad one, so the search continues through that day for a change that the error names.
 */
function findComparison(facts: Facts, cause: Cause, revisions: readonly DecodedRevision[]): Comparison | null {
	const [latest, ...earlier] = revisions;
	const error = getError(cause);
	let nearest: Comparison | null = null;
	for (const baseline of earlier.filter(revision => isBaseline(revision))) {
		const suspects = listSuspects(cause, [latest!, baseline]);
		const fields = listFieldChanges(facts.redactor, suspects, baseline.release, latest!.release);
		const pair = {before: baseline.release, after: latest!.release};
		const candidates = error.isApplication ? addBreakingChanges(facts, fields, cause, pair) : fields;
		const ranked = rankChanges(
			candidates.filter(field => isLive(facts, field)),
			{...error, text: `${error.text}\n${cause.reason ?? ''}`},
		);
		if ((ranked[0]?.score ?? 0) >= (nearest === null ? thresholds.likely : thresholds.specific)) {
			return {baseline, ranked};
		}

		// Routine changes yield to an earlier one that can break something.
		const isBetter: boolean = nearest === null || (nearest.ranked[0]!.score === 0 && (ranked[0]?.score ?? 0) > 0);
		if (ranked.length > 0 && isBetter) {
			nearest = {baseline, ranked};
		}

		if (nearest !== null && getCreationTime(latest!) - getCreationTime(baseline) > maxFailureDelayMs) {
			break;
		}
	}

	return nearest;
}

function searchRevisions(facts: Facts, cause: Cause): Candidate | null {
	const {since = null, wasHealthy = false} = cause;
	const revisions = listRecentRevisions(facts.history, since);
	const comparison = findComparison(facts, cause, revisions);
	if (comparison === null) {
		return null;
	}

	const {baseline, ranked} = comparison;
	const index = revisions.indexOf(baseline);
	const later = revisions.slice(0, index);
	const described = describeRevisionChanges(facts, ranked, baseline, later);
	const changes = described.changes.filter(
		({time}) => !wasHealthy || (since ?? facts.now ?? 0) - (parseTimestamp(time) ?? Infinity) <= maxFailureDelayMs,
	);
	if (changes.length === 0) {
		return null;
	}

	const causedByRollback =
		index === 1 &&
		isRollback(later[0]!.revision) &&
		[dataVersionErrorPattern, authenticationErrorPattern].some(pattern => pattern.test(getError(cause).text));
	const migration =
		causedByRollback || servesOnlyOldVersion(facts, cause, baseline) ? null : findMigration(facts, baseline, later);
	const unfinished = findUnfinishedMigration(facts, baseline);
	const isUnsafeDowngrade = migration !== null && changes.some(({path}) => path.endsWith('.image'));
	// Of several candidates, or of routine changes, most are harmless, and none is offered for restoring.
	const isRoutine = ranked[0]!.score === 0 && ranked[0]!.confidence === 'cannot-tell';
	const isSingledOut =
		!isRoutine &&
		(changes.every(({confidence}) => confidence !== 'cannot-tell') || described.changedValueCount === 1);
	const blame = {
		changes,
		edits: [],
		values:
			changes.length === described.changes.length && !isUnsafeDowngrade && isSingledOut ? described.values : [],
		baselines: revisions.slice(index).filter(revision => isBaseline(revision)),
		survivesRollback: migration,
		...(unfinished && {
			caution: `${formatResource(unfinished)} did not finish its migration, but any steps that it completed stay applied.`,
		}),
		causedByRollback,
		isByElimination: ranked[0]!.score < thresholds.likely,
		isRoutine,
	};
	return {blame, weight: weighEvidence(cause, ranked[0]!), time: parseTimestamp(changes[0]!.time) ?? 0};
}

function blameRejection(facts: Facts, suspect: Suspect): Blame {
	const revisions = listRecentRevisions(facts.history);
	const index = revisions.findIndex(({revision}) => revision.completed === true);
	const baseline = revisions[index];
	if (baseline === undefined || index === 0) {
		return noBlame;
	}

	const fields = listFieldChanges(facts.redactor, [suspect], baseline.release, revisions[0]!.release);
	const ranked = rankChanges(fields, {text: '', isApplication: false});
	const {changes, values} = describeRevisionChanges(facts, ranked, baseline, revisions.slice(0, index));
	return {...noBlame, changes: [...listMergedEdits(facts, suspect), ...changes], values, baselines: [baseline]};
}

/** A Service without pods, or one whose variable the error quotes, rules out a guess at the workload's own fields. */
const isExplainedByService = (facts: Facts, cause: Cause, {changes}: Blame): boolean =>
	changes.every(({resource, path}) => path !== '' && isSameResource(resource, cause.resource)) &&
	listSettings(facts).some(
		({topic, resource, isMismatch, isDecisive = false}) =>
			['call', 'service-link'].includes(topic) &&
			isDecisive &&
			!isMismatch &&
			isSameResource(resource, cause.resource),
	);

function findLatestChanges(facts: Facts, cause: Cause): Blame {
	if (cause.blame !== undefined) {
		return cause.blame;
	}

	if (cause.changes !== undefined || (cause.suspects.length === 0 && !getError(cause).isApplication)) {
		return {...noBlame, changes: cause.changes ?? []};
	}

	const suspects = listEditSuspects(facts, cause);
	const candidates = [
		blameEdits(facts, cause, suspects),
		...blameRollouts(facts, cause, suspects),
		searchRevisions(facts, cause),
		...listServerCandidates(facts, cause),
	];
	const blame = chooseCandidate(
		facts,
		cause,
		candidates.filter(candidate => candidate !== null),
	);
	const isOwnGuess = blame.isByElimination === true && blame.server === undefined;
	return isOwnGuess && isExplainedByService(facts, cause, blame) ? {...blame, values: [], isRoutine: true} : blame;
}

// Several stages ask about the same cause, which belongs to one set of facts.
const searchCache = new WeakMap<Cause, Blame>();

function searchChanges(facts: Facts, cause: Cause): Blame {
	const found = searchCache.get(cause) ?? findLatestChanges(facts, cause);
	searchCache.set(cause, found);
	return found;
}

/** Blames the changes that fit a root cause. No value is offered for restoring if the cause outlasts a rollback. */
function blameCause(facts: Facts, cause: Cause): Blame {
	const found = searchChanges(facts, cause);
	const {survivesRollback} = cause;
	return survivesRollback === undefined || found.edits.length > 0 ? found : {...found, values: [], survivesRollback};
}

export const createChangeSearch = (facts: Facts): ChangeSearch => ({
	blameCause: cause => blameCause(facts, cause),
	listLikelyChanges(cause) {
		const {changes, isByElimination = false} = searchChanges(facts, cause);
		return isByElimination ? [] : changes;
	},
	blameRejection: suspect => blameRejection(facts, suspect),
	describeEntry: entry => describeEntry(facts, entry).changes,
	blameServer: query => blameServer(facts, query),
});

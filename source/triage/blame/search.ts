/** Searches revisions and manual edits for the changes that fit a failure. */
import {getSidePath} from '../../drift/location.ts';
import {isPersonManager} from '../../drift/managed-fields/managers.ts';
import {createDriftRedactors} from '../../drift/redact.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {notRequested} from '../../shared/result.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {isSameResource, listLiveResources} from '../facts/workloads.ts';
import {formatResource} from '../causes/cause.ts';
import {wasDeletedByPlan} from '../facts/unfinished-plan.ts';
import type {Cause, Suspect, Blame, ManualEdit, ChangeSearch} from '../causes/types.ts';
import {
	isRollback,
	getCreationTime,
	listRecentRevisions,
	maxFailureDelayMs,
	type DecodedRevision,
} from '../revisions.ts';
import type {Change, Facts, ResourceReference} from '../types.ts';
import {addBreakingChanges} from './breaking-changes.ts';
import {describeRevisionChanges, formatField, formatTransition, formatChangeAge} from './describe.ts';
import {authenticationErrorPattern, dataVersionErrorPattern} from '../facts/failure-kinds.ts';
import {formatValue, listFieldChanges, touches, type SuspectChange, type ScopedSuspect} from './field-changes.ts';
import {findMigration, findUnfinishedMigration, servesOnlyOldVersion} from './migrations.ts';
import {rankChanges, type RankedChange} from './rank.ts';
import {listApplicationSuspects, listServerSuspects} from './scope.ts';
import {thresholds} from './weights.ts';

const noBlame: Blame = {
	changes: [],
	edits: [],
	baselines: [],
	values: [],
	survivesRollback: null,
	causedByRollback: false,
};

const isBaseline = ({revision}: DecodedRevision): boolean =>
	revision.completed === true && revision.seenFailing === undefined;

const getError = ({error, summary}: Cause): NonNullable<Cause['error']> =>
	error ?? {text: summary, pod: null, container: null, isApplication: false};

function listSuspects(cause: Cause, revisions: readonly DecodedRevision[]): readonly ScopedSuspect[] {
	const error = getError(cause);
	const releases = revisions.map(({release}) => release);
	return [
		...cause.suspects,
		...(error.isApplication ? listApplicationSuspects(cause.resource, error, releases) : []),
	];
}

function findManualEdits(facts: Facts, cause: Cause): readonly ManualEdit[] {
	const {since} = cause;
	const words = new Set(getError(cause).text.split(/[^\w-]+/u));
	const suspects = listSuspects(cause, listRecentRevisions(facts.history).slice(0, 1)).filter(
		({relation, resource: {kind, name}}) =>
			relation !== 'neighbor' ||
			(kind === 'Service' && words.has(name)) ||
			(kind.includes('Role') && words.has('forbidden')),
	);
	// After a failed operation, a difference may only mean that Helm did not get to the resource.
	const isApplied = getLastRevision(facts.history)?.status === 'deployed';
	const resources = listLiveResources(facts).filter(resource => !wasDeletedByPlan(facts, resource));
	return resources.flatMap(resource => {
		const edits: ReadonlyArray<Omit<ManualEdit, 'resource'>> =
			resource.state === 'missing'
				? [{path: [], change: 'removed', before: null, after: null, blame: null}]
				: [
						...resource.changes,
						...resource.extras.filter(
							({blame, after}) =>
								isPersonManager(blame?.manager) && !JSON.stringify(after).includes('/restartedAt'),
						),
					];
		return edits
			.filter(
				({path, blame}) =>
					(isApplied || isPersonManager(blame?.manager)) &&
					blame?.manager !== 'helm' &&
					(parseTimestamp(blame?.time ?? null) ?? 0) <= (since ?? Infinity) &&
					suspects.some(
						suspect => isSameResource(suspect.resource, resource) && touches(suspect, path, resource.live),
					),
			)
			.map(edit => ({...edit, resource}));
	});
}

function describeManualEdit(facts: Facts, edit: ManualEdit): Change {
	const {resource, path, blame} = edit;
	const redact = createDriftRedactors(facts.redactor, resource);
	const [before, after] = [
		formatValue(redact.stored(getSidePath(edit, 'before'), edit.before)),
		formatValue(redact.live(getSidePath(edit, 'after'), edit.after)),
	];
	const {kind, namespace, name} = resource;
	const time = blame?.time ?? null;
	return {
		revision: null,
		manager: blame?.manager ?? null,
		time,
		resource: {kind, namespace, name},
		path: formatFieldPath(path),
		valuePath: null,
		before,
		after,
		author: blame?.label ?? blame?.manager ?? 'Outside Helm',
		age: formatChangeAge(facts, time),
		description: `${formatField(resource, path)} ${path.length === 0 ? 'deleted' : formatTransition(before, after)}`,
	};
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

		nearest ??= ranked.length === 0 ? null : {baseline, ranked};
		if (nearest !== null && getCreationTime(latest!) - getCreationTime(baseline) > maxFailureDelayMs) {
			break;
		}
	}

	return nearest;
}

function searchRevisions(facts: Facts, cause: Cause): Blame {
	const {since = null, wasHealthy = false} = cause;
	const revisions = listRecentRevisions(facts.history, since);
	const comparison = findComparison(facts, cause, revisions);
	if (comparison === null) {
		return noBlame;
	}

	const {baseline, ranked} = comparison;
	const index = revisions.indexOf(baseline);
	const later = revisions.slice(0, index);
	const described = describeRevisionChanges(facts, ranked, baseline, later);
	const changes = described.changes.filter(
		({time}) => !wasHealthy || (since ?? facts.now ?? 0) - (parseTimestamp(time) ?? Infinity) <= maxFailureDelayMs,
	);
	if (changes.length === 0) {
		return noBlame;
	}

	const causedByRollback =
		index === 1 &&
		isRollback(later[0]!.revision) &&
		[dataVersionErrorPattern, authenticationErrorPattern].some(pattern => pattern.test(getError(cause).text));
	const migration =
		causedByRollback || servesOnlyOldVersion(facts, cause, baseline) ? null : findMigration(facts, baseline, later);
	const unfinished = findUnfinishedMigration(facts, baseline);
	const isUnsafeDowngrade = migration !== null && changes.some(({path}) => path.endsWith('.image'));
	return {
		changes,
		edits: [],
		values: changes.length === described.changes.length && !isUnsafeDowngrade ? described.values : [],
		baselines: revisions.slice(index).filter(revision => isBaseline(revision)),
		survivesRollback: migration,
		...(unfinished && {
			caution: `${formatResource(unfinished)} did not finish its migration, but any steps that it completed stay applied.`,
		}),
		causedByRollback,
		isByElimination: ranked[0]!.score < thresholds.likely,
	};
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
	return {
		...noBlame,
		...describeRevisionChanges(facts, ranked, baseline, revisions.slice(0, index)),
		baselines: [baseline],
	};
}

function findLatestChanges(facts: Facts, cause: Cause): Blame {
	if (cause.changes !== undefined || (cause.suspects.length === 0 && !getError(cause).isApplication)) {
		return {...noBlame, changes: cause.changes ?? []};
	}

	const revision = searchRevisions(facts, cause);
	const revisionTime = parseTimestamp(revision.changes[0]?.time ?? null) ?? 0;
	const edits = findManualEdits(facts, cause).filter(
		({blame}) => (parseTimestamp(blame?.time ?? null) ?? Infinity) >= revisionTime,
	);
	return edits.length > 0
		? {...noBlame, changes: edits.map(edit => describeManualEdit(facts, edit)), edits}
		: revision;
}

// Several stages ask about the same cause, which belongs to one set of facts.
const searchCache = new WeakMap<Cause, Blame>();

/** Finds the most recent revision or manual edit that touched a cause's suspect fields before the problem began. */
function searchChanges(facts: Facts, cause: Cause): Blame {
	const found = searchCache.get(cause) ?? findLatestChanges(facts, cause);
	searchCache.set(cause, found);
	return found;
}

function blameServer(facts: Facts, service: ResourceReference, error: string, since: number | null): Blame | null {
	const revisions = listRecentRevisions(facts.history);
	const index = revisions.findIndex((revision, position) => position > 0 && isBaseline(revision));
	const [latest, baseline] = [revisions[0], revisions[index]];
	if (
		latest === undefined ||
		baseline === undefined ||
		Math.abs((since ?? facts.now ?? 0) - getCreationTime(latest)) > maxFailureDelayMs
	) {
		return null;
	}

	const suspects = listServerSuspects(service.name, [latest.release, baseline.release]);
	const fields = listFieldChanges(facts.redactor, suspects, baseline.release, latest.release);
	// Another release is blamed only on evidence from the error.
	const ranked = rankChanges(fields, {text: error, isApplication: true}).filter(
		({score}) => score >= thresholds.likely,
	);
	const later = revisions.slice(0, index);
	return ranked.length === 0
		? null
		: {
				...noBlame,
				...describeRevisionChanges(facts, ranked, baseline, later),
				baselines: [baseline],
				survivesRollback: findMigration({...facts, health: notRequested}, baseline, later),
			};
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
	blameServer: (history, service, error, since) => blameServer({...facts, history}, service, error, since),
});

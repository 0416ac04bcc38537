/** One list of what changed, whatever made the change. */
import {findRolloutSync} from '../../gitops/syncs.ts';
import {listBindings} from '../../graph/permissions.ts';
import {getName, getTransitionTime, timeAt} from '../../kubernetes/fields.ts';
import {findConditionWithStatus} from '../../kubernetes/object-fields.ts';
import type {ReleaseAddress} from '../../release/address.ts';
import type {ApiObject} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {toReference} from '../causes/cause.ts';
import {getSyncs} from '../facts/gitops.ts';
import {getWorkloads, isSameResource} from '../facts/workloads.ts';
import {isInManifest, listReleaseResources} from '../resources/lookup.ts';
import {listRecentRevisions} from '../revisions.ts';
import type {Facts, ResourceReference} from '../types.ts';
import {getPodOwner, getWideGraph, listCalls, listNeeds, referTo} from './calls.ts';
import {listCertificates} from './certificates.ts';
import {listManualEdits, nameWriter} from './edits.ts';
import {listRollouts, listWrites} from './outside-changes.ts';
import {listActingOn, listOutsideActors} from './outside.ts';
import {perFacts} from './per-facts.ts';
import {listSymptoms} from './symptoms.ts';
import type {EditEntry, Occurrence, RevisionEntry, Rollout, TimelineEntry} from '../timeline-entry.ts';

/** What happened outside the release longer ago than this is not listed. */
const maxOutsideAgeMs = 7 * 24 * 60 * 60_000;

/** A rollout follows its change, and a new pod its rollout, within this time. */
const maxReactionMs = 5000;

/** Without --wait, Helm is done before a busy controller has begun. */
const minRevisionSeconds = 15;

function listReleaseEntries(facts: Facts, release: ReleaseAddress | null): ReadonlyArray<RevisionEntry | EditEntry> {
	const revisions = facts.release.standIn ? [] : listRecentRevisions(facts.history);
	const edits = Map.groupBy(listManualEdits(facts), ({blame}) => `${nameWriter(blame)} ${blame?.time}`);
	return [
		...revisions.map((revision, index): RevisionEntry => ({
			source: 'revision',
			time: parseTimestamp(revision.revision.record.object.createdAt),
			facts,
			release,
			revision,
			baseline: revisions.slice(index + 1).find(earlier => earlier.revision.completed === true) ?? null,
		})),
		...Array.from(edits.values(), (group): EditEntry => ({
			source: 'edit',
			time: parseTimestamp(group[0]!.blame?.time ?? null),
			facts,
			release,
			author: nameWriter(group[0]!.blame),
			edits: group,
		})),
	];
}

/** A release that was read has its changes listed as revisions and edits. */
function isInKnownRelease(facts: Facts, resource: ResourceReference): boolean {
	return [facts, ...(facts.upstreams?.values() ?? []).map(upstream => upstream.facts)].some(known =>
		isInManifest(known, resource),
	);
}

/** Whatever applies to the release's pods or is read by them, and whatever a failing workload calls or is bound to. */
function listOutsideObjects(facts: Facts): readonly ApiObject[] {
	const graph = getWideGraph(facts);
	const calls = listSymptoms(facts).flatMap(({workload}) => listCalls(facts, workload));
	const configs = listReleaseResources(facts)
		.flatMap(({live}) => graph.edgesFrom(live, 'config', 'tls-secret'))
		.flatMap(({targets}) => targets);
	const bindings = listSymptoms(facts).flatMap(({workload}) => listBindings(graph, workload.live));
	const objects = new Set([
		...listOutsideActors(facts),
		...configs,
		...bindings,
		...bindings.flatMap(binding => graph.edgesFrom(binding, 'role')).flatMap(({targets}) => targets),
		...calls.map(({service}) => service),
		...listActingOn(
			facts,
			calls.flatMap(({pods}) => pods ?? []),
		).filter(({kind}) => kind === 'NetworkPolicy'),
	]);
	return [...objects].filter(object => !isInKnownRelease(facts, referTo(object)));
}

/** Whether a revision or an edit accounts for what happened to a workload. Hooks can delay a revision's rollout. */
function isAccountedFor(
	entries: readonly TimelineEntry[],
	{time, resource}: Pick<Rollout, 'time' | 'resource'>,
): boolean {
	return entries.some(entry => {
		if (entry.source === 'revision') {
			const duration = Math.max(entry.revision.revision.took ?? 0, minRevisionSeconds) * 1000;
			const delay = time - (entry.time ?? 0);
			return isInManifest(entry.facts, resource) && delay >= 0 && delay <= duration + maxReactionMs;
		}

		return (
			entry.source === 'edit' &&
			Math.abs(time - (entry.time ?? 0)) <= maxReactionMs &&
			entry.edits.some(edit => isSameResource(edit.resource, resource))
		);
	});
}

function listOtherRollouts(facts: Facts, changes: readonly TimelineEntry[]): readonly TimelineEntry[] {
	const graph = getWideGraph(facts);
	const workloads = [
		...getWorkloads(facts),
		...listSymptoms(facts).flatMap(({workload}) => listNeeds(facts, workload)),
	];
	const versions = [
		...(facts.health.known ? (facts.health.value.replicaSets ?? []) : []),
		...graph.list('ControllerRevision'),
	];
	// A pruned revision may have started an earlier rollout.
	const oldest = facts.release.standIn
		? 0
		: Math.min(...changes.flatMap(({time, source}) => (source === 'revision' ? (time ?? []) : [])));
	const isWanted = (rollout: Pick<Rollout, 'time' | 'resource'>): boolean =>
		rollout.time >=
			Math.max((facts.now ?? 0) - maxOutsideAgeMs, isInManifest(facts, rollout.resource) ? oldest : 0) &&
		workloads.some(workload => isSameResource(workload, rollout.resource)) &&
		!isAccountedFor(changes, rollout);
	const syncs = getSyncs(facts);
	const rollouts = listRollouts(facts, versions, isWanted).map(rollout => {
		const own = getWorkloads(facts).find(workload => isSameResource(workload, rollout.resource));
		return {...rollout, source: 'rollout' as const, sync: own && findRolloutSync(syncs, own.live, rollout.time)};
	});
	const otherSyncs = syncs.filter(sync => rollouts.every(rollout => rollout.sync !== sync));
	return [...rollouts, ...otherSyncs.map(sync => ({source: 'sync' as const, time: sync.startedAt, sync}))];
}

const maxRolloutMs = 10 * 60_000;

/** Lists the newest pod of each failing or called workload, if no rollout, revision or edit came just before it. */
function listReplacedPods(facts: Facts, changes: readonly TimelineEntry[]): readonly Occurrence[] {
	const pods = listSymptoms(facts)
		.filter(({workload}) => !workload.kind.endsWith('Job') && !workload.isHook)
		.flatMap(({workload}) => [
			...(workload.pods ?? []),
			...listCalls(facts, workload).flatMap(call => call.pods ?? []),
		]);
	const getCreated = (pod: ApiObject): number => timeAt(pod, 'metadata.creationTimestamp') ?? 0;
	// The metadata of a pod does not name a custom workload that owns it through a ReplicaSet.
	const getOwner = (pod: ApiObject): ResourceReference =>
		toReference(getWorkloads(facts).find(workload => workload.pods?.includes(pod)) ?? getPodOwner(pod));
	const byOwner = Map.groupBy(
		pods.toSorted((a, b) => getCreated(b) - getCreated(a)),
		pod => JSON.stringify(getOwner(pod)),
	);
	return [...byOwner.values()].flatMap(([pod, ...older]) => {
		const [time, resource] = [getCreated(pod!), getOwner(pod!)];
		// The pods of one rollout start one after the other.
		const first = Math.min(
			time,
			...older.map(item => getCreated(item)).filter(other => time - other <= maxRolloutMs),
		);
		const hasRollout = changes.some(
			entry =>
				entry.source === 'rollout' &&
				isSameResource(entry.resource, resource) &&
				Math.abs(first - entry.time) <= maxReactionMs,
		);
		const isExplained = hasRollout || [time, first].some(item => isAccountedFor(changes, {time: item, resource}));
		return isExplained ? [] : {source: 'pod', time, resource, subject: getName(pod)};
	});
}

const nodeProblems = [
	['Ready', 'False'],
	['Ready', 'Unknown'],
	['MemoryPressure', 'True'],
	['DiskPressure', 'True'],
	['PIDPressure', 'True'],
	['NetworkUnavailable', 'True'],
] as const;

const listNodeConditions = (node: ApiObject): readonly Occurrence[] =>
	nodeProblems.flatMap(([type, status]) => {
		const time = findConditionWithStatus(node, type, status) && getTransitionTime(node, type);
		return time === null ? [] : {source: 'node', time, resource: referTo(node), subject: `${type}=${status}`};
	});

function listOccurrences(facts: Facts, changes: readonly TimelineEntry[]): readonly Occurrence[] {
	return [
		...listReplacedPods(facts, changes),
		...getWideGraph(facts)
			.list('Node')
			.flatMap(node => listNodeConditions(node)),
		...listCertificates(facts)
			.filter(({notAfter}) => notAfter <= (facts.now ?? 0))
			.map(({notAfter, resource, key}): Occurrence => ({
				source: 'certificate',
				time: notAfter,
				resource,
				subject: key,
			})),
		...(facts.surroundings?.actions ?? []).map(({action, began, result}): Occurrence => ({
			source: 'action',
			time: Date.parse(began),
			resource: null,
			subject: action,
			result,
		})),
	];
}

/** Without a release record, no revision accounts for what was created together with a workload. */
function isFirstDeploy(facts: Facts, entry: TimelineEntry): boolean {
	const isCreation = entry.source === 'pod' || (entry.source === 'write' && entry.isCreation);
	return (
		isCreation &&
		facts.release.standIn !== undefined &&
		getWorkloads(facts).some(
			({live}) =>
				Math.abs(entry.time - (timeAt(live, 'metadata.creationTimestamp') ?? 0)) <= minRevisionSeconds * 1000,
		)
	);
}

/** Newest first. An entry without a time, such as a deletion, comes first, because it is newer than the revision. */
export const getTimeline = perFacts((facts): readonly TimelineEntry[] => {
	const isRecent = ({time}: TimelineEntry): boolean => (time ?? Infinity) >= (facts.now ?? 0) - maxOutsideAgeMs;
	const inReleases = [
		...listReleaseEntries(facts, null),
		...[...(facts.upstreams?.values() ?? [])].flatMap(upstream =>
			listReleaseEntries(upstream.facts, upstream.release),
		),
	];
	const changes = [...inReleases, ...listOtherRollouts(facts, inReleases)];
	const others = [
		...listOutsideObjects(facts)
			.flatMap(object => listWrites(object))
			.map((write): TimelineEntry => ({...write, source: 'write'})),
		...listOccurrences(facts, changes),
	];
	return [
		...changes.filter(
			entry => ('release' in entry && entry.release === null) || entry.source === 'sync' || isRecent(entry),
		),
		...others.filter(entry => isRecent(entry) && !isFirstDeploy(facts, entry)),
	].toSorted((a, b) => getSortTime(b) - getSortTime(a));
});

const getSortTime = ({time, source}: TimelineEntry): number =>
	time ?? (source === 'edit' ? Number.MAX_SAFE_INTEGER : 0);

import {shortenAddress} from '../../diff/condense.ts';
import type {MatchScore} from '../../drift/match-score.ts';
import type {RolloutCompleteness} from '../../release/history/lock.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {getRemovedApisForRevision} from '../../release/history/rollback-target.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {formatRevisionList, joinWithAnd} from '../../shared/format.ts';
import {notRequested} from '../../shared/result.ts';
import {parseTimestamp} from '../../shared/time.ts';
import type {Evidence, Facts, LiveHealth} from '../types.ts';
import {createEvidence, createUncheckedEvidence, limitEvidence} from '../causes/evidence.ts';
import {getPendingOperation, getPostHookStatus} from '../facts/hook-runs.ts';
import {listRunningImages} from '../facts/workloads.ts';

const maxListedContainers = 3;

/** A container's image in the live workload spec and in each revision. */
type ImageComparison = {
	readonly address: string;
	readonly container: string;
	readonly live: string | null;
	readonly stored: ReadonlyArray<{readonly revision: number; readonly image: string}>;
};

/** Returns one comparison for each container that appears in any of the revisions. */
const compareImages = (scores: readonly MatchScore[]): readonly ImageComparison[] => {
	const all = scores.flatMap(({revision, images}) => images.map(image => ({...image, revision})));
	return Map.groupBy(all, ({address, container}) => JSON.stringify([address, container]))
		.values()
		.map(rows => ({
			address: rows[0]!.address,
			container: rows[0]!.container,
			live: rows[0]!.live,
			stored: rows.map(({revision, stored: image}) => ({revision, image})),
		}))
		.toArray();
};

const formatImageComparison = (
	{address, container, live, stored}: ImageComparison,
	running: readonly string[] | null,
): string => {
	const images = running ?? [live ?? ''];
	const current = images.map(name => {
		const revisions = stored.filter(({image}) => image === name).map(({revision}) => revision);
		return `${name} from ${revisions.length === 0 ? 'none of these revisions' : formatRevisionList(revisions)}`;
	});
	const others = stored
		.filter(({image}) => !images.includes(image))
		.map(({revision, image}) => `revision ${revision} has ${image}`);
	const state =
		current.length === 0 ? 'is not running' : `${running === null ? 'specifies' : 'runs'} ${joinWithAnd(current)}`;
	return `container ${container} of ${shortenAddress(address)} ${state}${others.length === 0 ? '' : `; ${joinWithAnd(others)}`}`;
};

/** Says what the pods run, for each container whose image differs in at least one of the revisions. */
const describeImageDifferences = (
	facts: Pick<Facts, 'drift' | 'health'>,
	scores: readonly MatchScore[],
): readonly Evidence[] => {
	const rows = compareImages(scores).filter(
		({live, stored}) => live !== null && stored.some(({image}) => image !== live),
	);
	const lines = rows.map(row =>
		createEvidence(formatImageComparison(row, listRunningImages(facts, row.address, row.container))),
	);
	return limitEvidence(lines, maxListedContainers, 'with an image that differs from one of these revisions');
};

type ResourceHealthEntry = LiveHealth['objects'][number];

const maxListedUnreadyResources = 3;

const formatResourceRatio = (count: number, total: number): string =>
	`${count} of ${total} ${total === 1 ? 'resource' : 'resources'}`;

/** Examples: `5 of 7 resources match`, `1 of 7 resources matches`. */
const formatMatchCount = (count: number, total: number, adverb = ''): string =>
	`${formatResourceRatio(count, total)} ${adverb}${count === 1 ? 'matches' : 'match'}`;

const formatMismatchCounts = ({differs, missing, unknown}: MatchScore): string =>
	[
		differs === 0 ? null : `${differs} ${differs === 1 ? 'differs' : 'differ'}`,
		missing === 0 ? null : `${missing} missing`,
		unknown === 0 ? null : `${unknown} unknown`,
	]
		.filter(part => part !== null)
		.join(', ');

const formatMatchScore = (score: MatchScore, previous: MatchScore | undefined): string => {
	const outdatedCount = previous?.equalTo.filter(address => !score.equalTo.includes(address)).length ?? 0;
	const mismatches = formatMismatchCounts(score);
	return [
		`${formatMatchCount(score.equal, score.objects, 'already ')} revision ${score.revision}`,
		...(mismatches === '' ? [] : [mismatches]),
		...(outdatedCount === 0
			? []
			: [`${outdatedCount} ${outdatedCount === 1 ? 'is' : 'are'} still at revision ${previous?.revision}`]),
	].join(', ');
};

const rankHealth = ({health}: ResourceHealthEntry): number =>
	['failed', 'progressing', 'unknown', 'ready'].indexOf(health.status);

/** Returns the resources that are not ready, failed ones first. */
export const findUnreadyResources = ({health}: Pick<Facts, 'health'>): readonly ResourceHealthEntry[] =>
	health.known
		? health.value.objects
				.filter(({health: {status}}) => status === 'failed' || status === 'progressing')
				.toSorted((a, b) => rankHealth(a) - rankHealth(b))
		: [];

/** Explains why a resource is not ready. The worst pod's reason comes before the controller's status. */
export const describeUnreadyReason = ({health}: ResourceHealthEntry): string => {
	const pod = health.pods.find(({reason, status}) => reason !== null && status !== 'ready') ?? null;
	return pod === null
		? (health.reason ?? 'no reason reported')
		: `pod ${pod.name}: ${pod.reason ?? ''}${health.reason === null || health.reason.includes(pod.name) ? '' : `; ${health.reason}`}`;
};

/** Explains why resources are not ready, worst first. Empty if all are ready or health was not checked. */
export function buildUnreadyEvidence(facts: Pick<Facts, 'health'>): readonly Evidence[] {
	const items = findUnreadyResources(facts).map(object => {
		const {kind, name, address, health} = object;
		const what = `${kind}/${name} is ${health.status === 'failed' ? 'failing' : 'not ready'}`;
		return {...createEvidence(`${what}: ${describeUnreadyReason(object)}`, address), unready: {kind, name}};
	});
	return limitEvidence(items, maxListedUnreadyResources, 'not ready');
}

/** Says that a question stays open if live resources were not read. */
export const noteIfNotLive = ({drift}: Facts, question: string): Evidence | null =>
	drift.known ? null : createUncheckedEvidence(question);

const buildReadyCountEvidence = ({drift}: Pick<Facts, 'drift'>): readonly Evidence[] => {
	const newest = drift.known ? drift.value.scores[0] : undefined;
	return newest === undefined || newest.objects === 0
		? []
		: [createEvidence(`${formatResourceRatio(newest.ready, newest.objects)} ready in revision ${newest.revision}`)];
};

/** Reports how closely the live resources match the latest revision and the other compared revisions. */
export const buildMatchEvidence = (facts: Pick<Facts, 'drift' | 'health'>): readonly Evidence[] => {
	const scores = facts.drift.known ? facts.drift.value.scores : [];
	const [newest, ...others] = scores;
	return newest === undefined
		? []
		: [
				createEvidence(formatMatchScore(newest, others[0])),
				...others.map(score =>
					createEvidence(`${formatMatchCount(score.equal, score.objects)} revision ${score.revision}`),
				),
				...buildReadyCountEvidence(facts),
				...describeImageDifferences(facts, scores),
			].map(evidence => ({...evidence, kind: 'match'}));
};

export const buildLiveEvidence = (facts: Pick<Facts, 'drift' | 'health'>): readonly Evidence[] => [
	...buildMatchEvidence(facts),
	...(facts.drift.known ? buildUnreadyEvidence(facts) : []),
];

const hookOutcomeLabels: Readonly<Record<string, string>> = {
	running: 'is still running',
	succeeded: 'succeeded',
	failed: 'failed',
	absent: 'does not exist',
};

/** Reports the live state of a pending operation's hooks and whether its post hooks finished. */
export const buildHookEvidence = (
	{health, history}: Pick<Facts, 'health' | 'history'>,
	pending: Revision,
): readonly Evidence[] => {
	if (!health.known) {
		return [];
	}

	const created = parseTimestamp(pending.record.object.createdAt);
	const operation = getPendingOperation(pending);
	const postHookStatus = getPostHookStatus(history, pending, health.value.hooks);
	return [
		...health.value.hooks
			.filter(
				({outcome, events}) =>
					outcome !== 'unknown' &&
					events.some(event => event === `pre-${operation}` || event === `post-${operation}`),
			)
			.map(({kind, name, outcome, created: hookCreatedAt}) =>
				createEvidence(
					`hook ${kind}/${name} ${hookOutcomeLabels[outcome] ?? outcome}` +
						(hookCreatedAt !== null && created !== null && hookCreatedAt < created
							? ' (from an earlier run)'
							: ''),
					'live hooks',
				),
			),
		...(postHookStatus === 'open' ? [createEvidence(`a post-${operation} hook did not finish`, 'live hooks')] : []),
	];
};

type LiveStateFacts = Pick<Facts, 'drift' | 'health'> & Partial<Pick<Facts, 'apis'>>;

/** Returns null if the revision was not compared with live resources. */
export const getMatchScore = ({drift}: Pick<Facts, 'drift'>, revision: number | null): MatchScore | null =>
	drift.known ? (drift.value.scores.find(score => score.revision === revision) ?? null) : null;

const formatMissingPermissionsSuffix = ({drift, health}: LiveStateFacts): string => {
	const verbs = [
		...[drift, health].map(fact => (fact.known ? null : (fact.verb ?? null))),
		...(drift.known ? drift.value.report.unknown.map(({verb}) => verb) : []),
	].filter(verb => verb !== null);
	return verbs.length === 0 ? '' : ` (missing permissions: ${[...new Set(verbs)].join(', ')})`;
};

const createUnreadableResult = (revision: number | null, live: LiveStateFacts): RolloutCompleteness => ({
	whole: 'unknown',
	why:
		`Some live resources could not be read${formatMissingPermissionsSuffix(live)}. ` +
		`Ask someone with access whether revision ${revision} is fully applied and ready, then mark it deployed or ` +
		'roll back.',
});

/**
 * Checks whether the latest revision is fully applied and ready and its hooks finished, as input to the lock verdict.
 * Returns null if live resources were not requested.
 *
 * Unreadable resources matter only if everything else is complete. A manifest with a removed API never counts as
 * complete: something else applied those resources, and marking it deployed would block the next upgrade.
 */
export const checkFullyApplied = (
	history: History,
	{drift, health, apis = notRequested}: LiveStateFacts,
): RolloutCompleteness | null => {
	const last = getLastRevision(history);
	if (last === null || (!drift.known && drift.why === 'not-asked')) {
		return null;
	}

	if (getRemovedApisForRevision({apis}, last.revision).length > 0) {
		return {whole: 'no', why: null};
	}

	const score = getMatchScore({drift}, last.revision);
	if (score === null || (score.whole !== 'no' && !health.known)) {
		return createUnreadableResult(last.revision, {drift, health});
	}

	if (score.whole === 'no') {
		return {whole: 'no', why: null};
	}

	const hooks = getPostHookStatus(history, last, health.known ? health.value.hooks : []);
	if (hooks === 'open') {
		return {whole: 'no', why: null};
	}

	return score.whole === 'yes' && hooks !== 'unknown'
		? {whole: 'yes', why: null}
		: score.whole === 'yes'
			? {
					whole: 'unknown',
					why:
						`All resources of revision ${last.revision} are applied and ready, but its ` +
						`post-${getPendingOperation(last)} hooks were deleted or could not be read. ` +
						'Check manually whether they ran.',
				}
			: createUnreadableResult(last.revision, {drift, health});
};

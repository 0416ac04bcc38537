import type {MatchScore} from '../drift/match-score.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {createEvidence} from './evidence.ts';
import {describeImageDifferences} from './image-evidence.ts';
import {getPendingOperation, getPostHookStatus} from './live-hooks.ts';
import type {Evidence, Facts, LiveHealth} from './types.ts';

type ResourceHealthEntry = LiveHealth['objects'][number];

const maxListedUnreadyResources = 3;

const formatResourceRatio = (count: number, total: number): string => `${count} of ${total} ${total === 1 ? 'resource' : 'resources'}`;

/** Examples: `5 of 7 resources match`, `1 of 7 resources matches`. */
const formatMatchCount = (count: number, total: number, adverb = ''): string => `${formatResourceRatio(count, total)} ${adverb}${count === 1 ? 'matches' : 'match'}`;

const formatMismatchCounts = ({differs, missing, unknown}: MatchScore): string => [
	differs === 0 ? null : `${differs} ${differs === 1 ? 'differs' : 'differ'}`,
	missing === 0 ? null : `${missing} missing`,
	unknown === 0 ? null : `${unknown} unknown`,
].filter(part => part !== null).join(', ');

const formatMatchScore = (score: MatchScore, previous: MatchScore | undefined): string => {
	const outdatedCount = previous?.equalTo.filter(address => !score.equalTo.includes(address)).length ?? 0;
	const mismatches = formatMismatchCounts(score);
	return [
		`${formatMatchCount(score.equal, score.objects, 'already ')} revision ${score.revision}`,
		...(mismatches === '' ? [] : [mismatches]),
		...(outdatedCount === 0 ? [] : [`${outdatedCount} ${outdatedCount === 1 ? 'is' : 'are'} still at revision ${previous?.revision}`]),
	].join(', ');
};

const rankHealth = ({health}: ResourceHealthEntry): number => ['failed', 'progressing', 'unknown', 'ready'].indexOf(health.status);

/** Returns the resources that are not ready, failed ones first. */
export const findUnreadyResources = ({health}: Pick<Facts, 'health'>): readonly ResourceHealthEntry[] => health.known
	? health.value.objects.filter(({health: {status}}) => status === 'failed' || status === 'progressing').toSorted((a, b) => rankHealth(a) - rankHealth(b))
	: [];

/** Explains why a resource is not ready. The worst pod's reason comes before the controller's status. */
export const describeUnreadyReason = ({health}: ResourceHealthEntry): string => {
	const pod = health.pods.find(({reason, status}) => reason !== null && status !== 'ready') ?? null;
	return pod === null ? health.reason ?? 'no reason reported' : `pod ${pod.name}: ${pod.reason ?? ''}${health.reason === null || health.reason.includes(pod.name) ? '' : `; ${health.reason}`}`;
};

export const formatKindAndName = ({kind, name}: Pick<ResourceHealthEntry, 'kind' | 'name'>): string => `${kind}/${name}`;

/** Explains why resources are not ready, worst first. Empty if all are ready or health was not checked. */
export const buildUnreadyEvidence = (facts: Pick<Facts, 'health'>): readonly Evidence[] => {
	const objects = findUnreadyResources(facts);
	return [
		...objects.slice(0, maxListedUnreadyResources).map(object => createEvidence(`${formatKindAndName(object)} is ${object.health.status === 'failed' ? 'failing' : 'not ready'}: ${describeUnreadyReason(object)}`, object.address)),
		...(objects.length > maxListedUnreadyResources ? [createEvidence(`${objects.length - maxListedUnreadyResources} more ${objects.length - maxListedUnreadyResources === 1 ? 'resource is' : 'resources are'} not ready`)] : []),
	];
};

const buildReadyCountEvidence = ({drift}: Pick<Facts, 'drift'>): readonly Evidence[] => {
	const newest = drift.known ? drift.value.scores[0] : undefined;
	return newest === undefined || newest.objects === 0 ? [] : [createEvidence(`${formatResourceRatio(newest.ready, newest.objects)} ready in revision ${newest.revision}`)];
};

/** Reports how closely the live resources match the latest revision and the other compared revisions. */
export const buildMatchEvidence = (facts: Pick<Facts, 'drift'>): readonly Evidence[] => {
	const scores = facts.drift.known ? facts.drift.value.scores : [];
	const [newest, ...others] = scores;
	return newest === undefined
		? []
		: [
			createEvidence(formatMatchScore(newest, others[0])),
			...others.map(score => createEvidence(`${formatMatchCount(score.equal, score.objects)} revision ${score.revision}`)),
			...buildReadyCountEvidence(facts),
			...describeImageDifferences(scores).map(what => createEvidence(what)),
		];
};

export const buildLiveEvidence = (facts: Pick<Facts, 'drift' | 'health'>): readonly Evidence[] => [...buildMatchEvidence(facts), ...(facts.drift.known ? buildUnreadyEvidence(facts) : [])];

const hookOutcomeLabels: Readonly<Record<string, string>> = {running: 'is still running', succeeded: 'succeeded', failed: 'failed', absent: 'does not exist'};

/** Reports the live state of a pending operation's hooks and whether its post hooks finished. */
export const buildHookEvidence = ({health, history}: Pick<Facts, 'health' | 'history'>, pending: Revision): readonly Evidence[] => {
	if (!health.known) {
		return [];
	}

	const created = parseTimestamp(pending.record.object.createdAt);
	const operation = getPendingOperation(pending);
	const postHookStatus = getPostHookStatus(history, pending, health.value.hooks);
	return [
		...health.value.hooks.filter(({outcome, events}) => outcome !== 'unknown' && events.some(event => event === `pre-${operation}` || event === `post-${operation}`)).map(({kind, name, outcome, created: hookCreatedAt}) => createEvidence(`hook ${kind}/${name} ${hookOutcomeLabels[outcome] ?? outcome}${hookCreatedAt !== null && created !== null && hookCreatedAt < created ? ' (from an earlier run)' : ''}`, 'live hooks')),
		...(postHookStatus === 'open' ? [createEvidence(`a post-${operation} hook did not finish`, 'live hooks')] : []),
	];
};

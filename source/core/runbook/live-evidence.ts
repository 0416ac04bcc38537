import type {MatchScore} from '../drift/match-score.ts';
import {millisecondsOf} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {seenAt} from './evidence.ts';
import {imageEvidence} from './image-evidence.ts';
import {operationOf, postHooksOf} from './live-hooks.ts';
import type {Evidence, Facts, LiveHealth} from './types.ts';

type HealthOf = LiveHealth['objects'][number];

const most = 3;

const share = (count: number, of: number): string => `${count} of ${of} ${of === 1 ? 'resource' : 'resources'}`;

/** Examples: `5 of 7 resources match`, `1 of 7 resources matches`. */
const equals = (count: number, of: number, before = ''): string => `${share(count, of)} ${before}${count === 1 ? 'matches' : 'match'}`;

const rest = ({differs, missing, unknown}: MatchScore): string => [
	differs === 0 ? null : `${differs} ${differs === 1 ? 'differs' : 'differ'}`,
	missing === 0 ? null : `${missing} missing`,
	unknown === 0 ? null : `${unknown} unknown`,
].filter(part => part !== null).join(', ');

const scoreLine = (score: MatchScore, beside: MatchScore | undefined): string => {
	const still = beside?.equalTo.filter(address => !score.equalTo.includes(address)).length ?? 0;
	const left = rest(score);
	return [
		`${equals(score.equal, score.objects, 'already ')} revision ${score.revision}`,
		...(left === '' ? [] : [left]),
		...(still === 0 ? [] : [`${still} ${still === 1 ? 'is' : 'are'} still at revision ${beside?.revision}`]),
	].join(', ');
};

const severity = ({health}: HealthOf): number => ['failed', 'progressing', 'unknown', 'ready'].indexOf(health.status);

/** Returns the resources that are not ready, failed ones first. */
export const notReady = ({health}: Pick<Facts, 'health'>): readonly HealthOf[] => health.known
	? health.value.objects.filter(({health: {status}}) => status === 'failed' || status === 'progressing').toSorted((a, b) => severity(a) - severity(b))
	: [];

/** Explains why a resource is not ready. The worst pod's reason comes before the controller's status. */
export const whyNotReady = ({health}: HealthOf): string => {
	const pod = health.pods.find(({reason, status}) => reason !== null && status !== 'ready') ?? null;
	return pod === null ? health.reason ?? 'no reason reported' : `pod ${pod.name}: ${pod.reason ?? ''}${health.reason === null || health.reason.includes(pod.name) ? '' : `; ${health.reason}`}`;
};

export const objectName = ({kind, name}: Pick<HealthOf, 'kind' | 'name'>): string => `${kind}/${name}`;

/** Explains why resources are not ready, worst first. Empty if all are ready or health was not checked. */
export const reasonsNotReady = (facts: Pick<Facts, 'health'>): readonly Evidence[] => {
	const objects = notReady(facts);
	return [
		...objects.slice(0, most).map(object => seenAt(`${objectName(object)} is ${object.health.status === 'failed' ? 'failing' : 'not ready'}: ${whyNotReady(object)}`, object.address)),
		...(objects.length > most ? [seenAt(`${objects.length - most} more ${objects.length - most === 1 ? 'resource is' : 'resources are'} not ready`)] : []),
	];
};

const readiness = ({drift}: Pick<Facts, 'drift'>): readonly Evidence[] => {
	const newest = drift.known ? drift.value.scores[0] : undefined;
	return newest === undefined || newest.objects === 0 ? [] : [seenAt(`${share(newest.ready, newest.objects)} ready in revision ${newest.revision}`)];
};

/** Reports how closely the live resources match the latest revision and the other compared revisions. */
export const scoreEvidence = (facts: Pick<Facts, 'drift'>): readonly Evidence[] => {
	const scores = facts.drift.known ? facts.drift.value.scores : [];
	const [newest, ...others] = scores;
	return newest === undefined
		? []
		: [
			seenAt(scoreLine(newest, others[0])),
			...others.map(score => seenAt(`${equals(score.equal, score.objects)} revision ${score.revision}`)),
			...readiness(facts),
			...imageEvidence(scores).map(what => seenAt(what)),
		];
};

export const liveEvidence = (facts: Pick<Facts, 'drift' | 'health'>): readonly Evidence[] => [...scoreEvidence(facts), ...(facts.drift.known ? reasonsNotReady(facts) : [])];

const outcomes: Readonly<Record<string, string>> = {running: 'is still running', succeeded: 'succeeded', failed: 'failed', absent: 'does not exist'};

/** Reports the live state of a pending operation's hooks and whether its post hooks finished. */
export const hookEvidence = ({health, history}: Pick<Facts, 'health' | 'history'>, pending: Revision): readonly Evidence[] => {
	if (!health.known) {
		return [];
	}

	const created = millisecondsOf(pending.record.object.createdAt);
	const operation = operationOf(pending);
	const stands = postHooksOf(history, pending, health.value.hooks);
	return [
		...health.value.hooks.filter(({outcome, events}) => outcome !== 'unknown' && events.some(event => event === `pre-${operation}` || event === `post-${operation}`)).map(({kind, name, outcome, created: made}) => seenAt(`hook ${kind}/${name} ${outcomes[outcome] ?? outcome}${made !== null && created !== null && made < created ? ' (from an earlier run)' : ''}`, 'live hooks')),
		...(stands === 'open' ? [seenAt(`a post-${operation} hook did not finish`, 'live hooks')] : []),
	];
};

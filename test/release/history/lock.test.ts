import {describe, expect, it} from 'vitest';
import {
	emptyLockSignals,
	evaluateLock,
	getSecondsUntilStale,
	type LockInput,
	type LockSignals,
} from '../../../source/release/history/lock.ts';
import {estimateEffectiveTimeout} from '../../../source/release/history/timeout.ts';
import {at, buildHistory, buildHistoryFromRecords, buildUnread, start} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';

const input = (seconds: number | null, overrides: Partial<LockInput> = {}): LockInput => ({
	now: seconds === null ? null : start + seconds * 1000,
	nowIsFloor: false,
	staleAfter: 900,
	clientDead: null,
	...overrides,
});

const pending = buildHistory({revision: 1}, {revision: 2, status: 'pending-upgrade', created: 100});

describe('evaluateLock', () => {
	it.each(['deployed', 'failed', 'uninstalling', 'superseded', 'uninstalled'])(
		'finds no lock when the latest revision is %s',
		status => {
			expect(
				evaluateLock(
					buildHistory({revision: 1, status: 'pending-upgrade'}, {revision: 2, status}),
					input(9999),
				),
			).toBeNull();
		},
	);

	it('reports a held lock below the stale threshold', () => {
		expect(evaluateLock(pending, input(100 + 899))).toMatchObject({revision: 2, verdict: 'held', since: at(100)});
	});

	it('reports a stale lock at the threshold', () => {
		const lock = evaluateLock(pending, input(100 + 900));
		expect(lock).toMatchObject({verdict: 'stale', reasons: [wording('15'), wording('15', '--stale-after')]});
	});

	it('raises the threshold to three times the timeout', () => {
		expect(evaluateLock(pending, input(100 + 900, {staleAfter: 60}))?.verdict).toBe('stale');
		expect(evaluateLock(pending, input(100 + 899, {staleAfter: 60}))?.verdict).toBe('held');
		expect(evaluateLock(pending, input(100 + 3000, {timeout: 1200}))?.verdict).toBe('held');
		expect(evaluateLock(pending, input(100 + 3600, {timeout: 1200}))?.verdict).toBe('stale');
		expect(evaluateLock(pending, input(100 + 3000, {staleAfter: 7200}))?.verdict).toBe('held');
	});

	it('reports a stale lock at any age with --client-dead', () => {
		const lock = evaluateLock(pending, input(101, {clientDead: 'runner 7 was preempted'}));
		expect(lock).toMatchObject({verdict: 'stale', reasons: [wording('preempted'), wording()]});
	});

	it('is inconclusive for a dump taken before the threshold', () => {
		expect(evaluateLock(pending, input(100 + 899, {nowIsFloor: true}))?.verdict).toBe('cannot-tell');
		expect(evaluateLock(pending, input(100 + 900, {nowIsFloor: true}))).toMatchObject({
			verdict: 'stale',
			reasons: [wording('15'), expect.any(String)],
		});
	});

	it('is inconclusive without timestamps', () => {
		expect(evaluateLock(pending, input(null))?.verdict).toBe('cannot-tell');
		expect(
			evaluateLock(buildHistory({revision: 1, status: 'pending-install', created: null}), input(9999)),
		).toMatchObject({verdict: 'cannot-tell', since: null});
	});

	it('treats a creation time in the future as a held lock', () => {
		expect(evaluateLock(pending, input(0))?.verdict).toBe('held');
	});

	it('finds a lock behind an unreadable newer record', () => {
		const history = buildHistory(
			{revision: 1},
			{revision: 2, status: 'pending-upgrade', created: 100},
			{revision: 3, payload: ''},
		);
		const lock = evaluateLock(history, input(9999));
		expect(lock).toMatchObject({revision: 2, verdict: 'stale'});
		expect(lock?.reasons).toEqual(wording('revision 3', 'revision 2'));
	});

	it('uses the status in the body instead of the label', () => {
		expect(
			evaluateLock(
				buildHistory({revision: 2, status: 'pending-upgrade', labels: {status: 'failed'}}),
				input(9999),
			)?.verdict,
		).toBe('stale');
		expect(evaluateLock(buildHistory({revision: 2, labels: {status: 'pending-upgrade'}}), input(9999))).toBeNull();
	});

	it('notes when the status comes from the label', () => {
		expect(
			evaluateLock(buildHistoryFromRecords(buildUnread({revision: 2, status: 'pending-upgrade'})), input(9999))
				?.reasons,
		).toEqual(wording());
	});
});

describe('client activity', () => {
	const withSignals = (overrides: Partial<LockSignals>): Partial<LockInput> => ({
		signals: {...emptyLockSignals, ...overrides},
	});
	const old = 100 + 5000;

	it('ignores age and --client-dead when Helm activity was observed', () => {
		const activity = withSignals({
			activity: {label: 'helm wrote ConfigMap/shop/web, 3 s ago, while it was watched', byHelm: true},
		});
		expect(evaluateLock(pending, input(old, activity))).toMatchObject({
			verdict: 'held',
			reasons: wording('ConfigMap/shop/web'),
		});
		expect(evaluateLock(pending, input(old, {...activity, clientDead: 'runner gone'}))?.verdict).toBe('held');
	});

	it("treats another client's activity as a held lock unless --client-dead is set", () => {
		const activity = withSignals({activity: {label: 'kubectl-edit wrote it', byHelm: false}});
		expect(evaluateLock(pending, input(old, activity))?.verdict).toBe('held');
		expect(evaluateLock(pending, input(old, {...activity, clientDead: 'runner gone'}))?.verdict).toBe('stale');
	});

	it('reports a held lock while the client pod is running', () => {
		const running = withSignals({alive: 'pod ci/runner works on this release'});
		expect(evaluateLock(pending, input(old, running))).toMatchObject({
			verdict: 'held',
			reasons: wording('ci/runner'),
		});
		expect(evaluateLock(pending, input(old, {...running, clientDead: 'it hangs'}))?.verdict).toBe('held');
	});

	it('reports a stale lock immediately when the client pod has terminated', () => {
		const ended = withSignals({ended: 'pod ci/runner ended'});
		expect(evaluateLock(pending, input(100 + 60))?.verdict).toBe('held');
		expect(evaluateLock(pending, input(100 + 60, ended))).toMatchObject({
			verdict: 'stale',
			reasons: expect.arrayContaining(['Pod ci/runner ended.']) as string[],
		});
		expect(evaluateLock(pending, input(100 + 60, {...ended, nowIsFloor: true}))?.verdict).toBe('stale');
	});

	it("reports a held lock for one timeout after Helm's last write", () => {
		const recent = withSignals({lastWrite: {what: 'Deployment.apps/shop/web', at: start + (old - 120) * 1000}});
		const lock = evaluateLock(pending, input(old, recent))!;
		expect(lock).toMatchObject({verdict: 'held', reasons: wording('Deployment.apps/shop/web')});
		expect(getSecondsUntilStale(lock, input(old, recent))).toBe(180);
		expect(
			evaluateLock(pending, input(old, withSignals({lastWrite: {what: 'it', at: start + (old - 300) * 1000}})))
				?.verdict,
		).toBe('stale');
		expect(evaluateLock(pending, input(old, {...recent, nowIsFloor: true}))?.verdict).toBe('cannot-tell');
	});

	it('explains how to resolve an unknown lock age', () => {
		expect(evaluateLock(pending, input(null))?.reasons.at(-1)).toEqual(wording());
		expect(evaluateLock(pending, input(100 + 60, {nowIsFloor: true}))?.reasons.at(-1)).toEqual(wording());
	});
});

describe('effective timeout', () => {
	const historyWithTimeout = buildHistory(
		{revision: 1},
		{
			revision: 2,
			status: 'failed',
			description: 'Upgrade "web" failed: context deadline exceeded',
			created: 100,
			written: 1300,
		},
		{revision: 3, status: 'pending-upgrade', created: 2000},
	);

	it('infers a longer timeout from an earlier timed-out revision', () => {
		expect(estimateEffectiveTimeout(historyWithTimeout)).toEqual({seconds: 1200, of: 2, from: null});
		const lock = evaluateLock(historyWithTimeout, input(2000 + 3000))!;
		expect(lock).toMatchObject({verdict: 'held', reasons: wording('revision 2', '20')});
		expect(getSecondsUntilStale(lock, input(2000 + 3000), historyWithTimeout)).toBe(600);
		expect(evaluateLock(historyWithTimeout, input(2000 + 3600))?.verdict).toBe('stale');
	});

	it('uses the policy timeout when it is longer', () => {
		const policyTimeout = {seconds: 1800, from: 'config.yaml:2 release.timeout'};
		expect(estimateEffectiveTimeout(historyWithTimeout, policyTimeout)).toEqual({
			seconds: 1800,
			of: null,
			from: 'config.yaml:2 release.timeout',
		});
		expect(estimateEffectiveTimeout(historyWithTimeout, {...policyTimeout, seconds: 60})).toEqual({
			seconds: 1200,
			of: 2,
			from: null,
		});
		const lock = evaluateLock(historyWithTimeout, {...input(2000 + 3600), policyTimeout})!;
		expect(lock).toMatchObject({verdict: 'held', reasons: wording('30', 'config.yaml:2', 'release.timeout')});
		expect(getSecondsUntilStale(lock, {...input(2000 + 3600), policyTimeout}, historyWithTimeout)).toBe(1800);
		expect(evaluateLock(historyWithTimeout, {...input(2000 + 5400), policyTimeout})?.verdict).toBe('stale');
	});

	it("falls back to Helm's default and ignores other failures", () => {
		expect(estimateEffectiveTimeout(pending)).toEqual({seconds: 300, of: null, from: null});
		expect(
			estimateEffectiveTimeout(
				buildHistory(
					{revision: 1},
					{
						revision: 2,
						status: 'failed',
						description: 'Upgrade "web" failed: conflict occurred',
						created: 100,
						written: 1300,
					},
				),
			),
		).toEqual({seconds: 300, of: null, from: null});
	});
});

describe('stale locks with live state', () => {
	const fullyApplied = {live: {whole: 'yes', why: null}} as const;
	const unknown = {live: {whole: 'unknown', why: 'Live objects could not all be read.'}} as const;
	const rollback = buildHistory({revision: 1}, {revision: 2}, {revision: 3, status: 'pending-rollback'});
	const install = buildHistory({revision: 1, status: 'pending-install'});

	it.each([
		['an upgrade', pending, 'final-write-lost', 'cannot-tell'],
		['a rollback', rollback, 'final-write-lost', 'stale'],
		['a first install', install, 'stale', 'stale'],
	] as const)('classifies %s with fully applied or unreadable resources', (_, history, done, unread) => {
		expect(evaluateLock(history, input(9999, fullyApplied))?.verdict).toBe(done);
		expect(evaluateLock(history, input(9999, unknown))?.verdict).toBe(unread);
	});
});

describe('getSecondsUntilStale', () => {
	it('counts down to zero', () => {
		const lock = evaluateLock(pending, input(100))!;
		expect(getSecondsUntilStale(lock, input(100 + 60))).toBe(840);
		expect(getSecondsUntilStale(lock, input(100 + 6000))).toBe(0);
		expect(getSecondsUntilStale(lock, input(null))).toBeNull();
	});
});

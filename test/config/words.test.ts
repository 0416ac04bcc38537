import {describe, expect, it} from 'vitest';
import {buildPolicyNotes} from '../../source/actions/plan/policy.ts';
import {buildUpgradePolicyFlags, describeExpiredTimeout} from '../../source/config/describe-policy.ts';
import {parseConfig} from '../../source/config/parse.ts';
import {emptyReleasePolicies, type PolicyFlags, type ReleasePolicies} from '../../source/config/policy.ts';
import {resolveAllPolicies, resolvePolicy, type PolicyRelease} from '../../source/config/resolve-policy.ts';
import {notRequested, toKnown} from '../../source/shared/result.ts';
import {formatGoDuration} from '../../source/shared/time.ts';
import {applyUpgradePolicy} from '../../source/triage/evaluate.ts';
import {buildUpgradeOption} from '../../source/triage/options.ts';
import type {ExternalOwner} from '../../source/triage/ownership/owner.ts';
import type {Finding} from '../../source/triage/types.ts';
import {helm3, helm4} from '../support/builders/facts.ts';

const policiesOf = (text: string): ReleasePolicies => {
	const parsed = parseConfig(text, {file: '/etc/team/config.yaml', rows: []});
	return parsed.ok ? parsed.value.policies : emptyReleasePolicies;
};

const web: PolicyRelease = {context: 'prod-eu', namespace: 'shop', name: 'web', isOwned: false};

type Told = {
	readonly helm?: typeof helm3 | null;
	readonly flags?: PolicyFlags;
	readonly owners?: readonly ExternalOwner[];
};

const notesOf = (text: string, {helm = helm4, flags = {}, owners = []}: Told = {}): readonly string[] => {
	const policies = policiesOf(text);
	return buildPolicyNotes('rollback', {
		release: {name: 'web'},
		cluster: {context: 'prod-eu', namespace: 'shop'},
		helm,
		owners,
		policies,
		policy: resolvePolicy('rollback', {...web, isOwned: owners.length > 0}, policies, flags),
	});
};

const flux: ExternalOwner = {tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'Deployment.apps/shop/web'};

describe('buildPolicyNotes', () => {
	it('adds no notes when settings apply as written', () => {
		expect(notesOf('')).toEqual([]);
		expect(notesOf('', {helm: helm3})).toEqual([]);
		expect(notesOf('release: {timeout: 5m, wait: {strategy: legacy, jobs: true}}', {helm: helm3})).toEqual([]);
	});

	it('explains how each Helm version treats a zero timeout', () => {
		const text = 'release:\n  timeout: 0s';
		expect(notesOf(text, {helm: helm3})).toEqual([
			'The timeout is zero (config.yaml:2 release.timeout): Helm 3 times out immediately on resources and waits indefinitely for hooks.',
		]);
		expect(notesOf(text)).toEqual([
			'The timeout is zero (config.yaml:2 release.timeout): Helm 4 uses 30s instead, for each wait and each hook.',
		]);
		expect(notesOf(`${text}\n  wait: {strategy: legacy}`)).toEqual([
			'The timeout is zero (config.yaml:2 release.timeout): Helm 4 with --wait=legacy times out immediately on resources and waits indefinitely for hooks.',
		]);
		expect(notesOf('', {flags: {timeout: 0}, helm: null})).toEqual([
			expect.stringMatching(/^The timeout is zero \(flag --timeout\): Helm 3 .+; Helm 4 uses 30s/v),
		]);
		expect(notesOf('', {flags: {timeout: 0.5}})).toEqual([]);
	});

	it('notes a wait strategy that Helm 3 does not support', () => {
		expect(notesOf('release:\n  wait: {strategy: watcher}', {helm: helm3})).toEqual([
			expect.stringContaining('(config.yaml:2 release.wait.strategy)'),
		]);
	});

	it('warns when --wait=hookOnly disables waiting for Jobs', () => {
		expect(notesOf('release: {wait: {jobs: true}}', {flags: {wait: 'hookOnly'}})).toEqual([
			'Helm will not wait for Jobs as requested by config.yaml:1 release.wait.jobs: flag --wait sets hookOnly, with which Helm silently ignores --wait-for-jobs.',
		]);
	});

	it('notes that a matching policy does not apply to a Flux release', () => {
		expect(notesOf('release: {timeout: 1m}', {owners: [flux]})).toEqual([
			'The policy in /etc/team/config.yaml does not apply: Flux manages this release (helm.toolkit.fluxcd.io/name in Deployment.apps/shop/web) with its own Helm settings. Only built-in defaults and flags are used.',
		]);
		expect(notesOf('releases: [{match: {name: api}, timeout: 1m}]', {owners: [flux]})).toEqual([]);
	});
});

describe('describeExpiredTimeout', () => {
	const causeIn = (text: string, printed: string, flags: PolicyFlags = {}): string | null =>
		describeExpiredTimeout(resolvePolicy('rollback', web, policiesOf(text), flags), printed);

	it.each([
		'Error: timed out waiting for the condition',
		'Error: context deadline exceeded',
		'Error: client rate limiter Wait returned an error: context deadline exceeded',
		'Error: resource Deployment/shop/web not ready. status: InProgress, message: Available: 0/2\ncontext deadline exceeded',
	])('names the source of the timeout for %j', printed => {
		expect(causeIn('release:\n  rollback:\n    timeout: 5m', printed)).toBe(
			'The timeout of 5m0s from config.yaml:3 release.rollback.timeout expired; it applies to each wait and each hook.',
		);
		expect(causeIn('', printed, {timeout: 90})).toBe(
			'The timeout of 1m30s from flag --timeout expired; it applies to each wait and each hook.',
		);
		expect(causeIn('', printed)).toBe(
			'The default timeout of 5m0s expired; it applies to each wait and each hook.',
		);
	});

	it.each([
		'',
		'Error: resource Pod/shop/web not ready. status: Failed, message: Containers in CrashLoop state: a',
		'Error: job migrate failed: BackoffLimitExceeded',
		'Error: Kubernetes cluster unreachable: Get "https://10.0.0.1/version": context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
	])('returns null for %j', printed => {
		expect(causeIn('release: {timeout: 5m}', printed)).toBeNull();
	});
});

describe('suggested upgrade flags', () => {
	const shapeIn = (text: string, helm: typeof helm3 | null = helm4) =>
		buildUpgradePolicyFlags(resolvePolicy('upgrade', web, policiesOf(text), {}), helm);

	it('adds no flags without upgrade settings', () => {
		expect(shapeIn('')).toBeNull();
		expect(shapeIn('release: {rollback: {timeout: 1m}}')).toBeNull();
	});

	it.each([
		['timeout: 90s', ['--timeout=1m30s'], ['--timeout=1m30s']],
		['chart_hooks: false', ['--no-hooks'], ['--no-hooks']],
		['chart_hooks: true', [], []],
		['wait: {strategy: legacy}', ['--wait=legacy'], ['--wait']],
		['wait: {strategy: hookOnly}', [], []],
		['wait: {jobs: true}', ['--wait=watcher', '--wait-for-jobs'], ['--wait', '--wait-for-jobs']],
		['history: {max: 0}', ['--history-max=0'], ['--history-max=0']],
		['upgrade: {on_failure: rollback}', ['--rollback-on-failure'], ['--atomic']],
		['upgrade: {on_failure: keep}', [], []],
		['upgrade: {cleanup_on_failure: true}', ['--cleanup-on-fail'], ['--cleanup-on-fail']],
	])('maps %s to %j on Helm 4 and %j on Helm 3', (text, of4, of3) => {
		expect(shapeIn(`release: {${text}}`)?.flags).toEqual(of4);
		expect(shapeIn(`release: {${text}}`, helm3)?.flags).toEqual(of3);
		expect(shapeIn(`release: {${text}}`, null)?.flags).toEqual(of3);
	});

	it('warns about implied waiting and a zero timeout', () => {
		const text = 'release: {wait: {strategy: hookOnly}, upgrade: {on_failure: rollback}}';
		expect(shapeIn(text)?.notes).toEqual([
			'--rollback-on-failure makes Helm wait (watcher) even though config.yaml:1 release.wait.strategy sets hookOnly',
		]);
		expect(shapeIn(text, helm3)?.notes).toEqual([
			'--atomic makes Helm wait (--wait) even though config.yaml:1 release.wait.strategy sets hookOnly',
		]);
		expect(shapeIn('release: {upgrade: {on_failure: rollback}}')?.notes).toEqual([]);
		expect(shapeIn('release: {timeout: 0}')).toMatchObject({
			flags: ['--timeout=0m0s'],
			notes: [
				'the timeout is zero (config.yaml:1 release.timeout): Helm 4 uses 30s instead, for each wait and each hook',
			],
		});
	});

	const finding = (needs: string): Finding => ({
		row: 'drift',
		severity: 'warning',
		confidence: 'certain',
		title: '',
		meaning: '',
		evidence: [],
		options: [{...buildUpgradeOption('It runs.'), needs}],
		recommended: 'upgrade',
		avoid: [],
	});
	const needsIn = (text: string, needs: string): string | null =>
		applyUpgradePolicy(finding(needs), {policies: resolveAllPolicies(web, policiesOf(text)), helm: toKnown(helm4)})
			.options[0]!.needs;

	it('adds policy flags and their sources to the upgrade option', () => {
		expect(needsIn('release:\n  timeout: 10m\n  upgrade: {on_failure: rollback}', 'the chart')).toBe(
			'the chart; your policy adds --timeout=10m0s --rollback-on-failure (config.yaml:2 release.timeout; config.yaml:3 release.upgrade.on_failure)',
		);
		expect(needsIn('release: {history: {max: 5}}', 'helm upgrade with --history-max=10')).toBe(
			'helm upgrade with --history-max=10',
		);
		expect(needsIn('', 'the chart')).toBe('the chart');
	});

	it('uses portable flags when the Helm version is unknown', () => {
		const shaped = applyUpgradePolicy(finding('the chart'), {
			policies: resolveAllPolicies(web, policiesOf('release: {upgrade: {on_failure: rollback}}')),
			helm: notRequested,
		});
		expect(shaped.options[0]!.needs).toContain('--atomic');
	});
});

describe('formatGoDuration', () => {
	it.each([
		[0, '0m0s'],
		[300, '5m0s'],
		[90.5, '1m30.5s'],
		[0.25, '0m0.25s'],
		[0.0001, '0m0.001s'],
		[59.9999, '1m0s'],
		[9_223_372_036, '153722867m16s'],
	])('formats %d seconds as %s', (seconds, text) => {
		expect(formatGoDuration(seconds)).toBe(text);
	});
});

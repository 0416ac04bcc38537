import {describe, expect, it} from 'vitest';
import {buildPolicyNotes} from '../../source/actions/plan/policy.ts';
import {buildUpgradePolicyFlags, describeExpiredTimeout} from '../../source/config/describe-policy.ts';
import {parseConfig} from '../../source/config/parse.ts';
import {emptyReleasePolicies, type PolicyFlags, type ReleasePolicies} from '../../source/config/policy.ts';
import {resolveAllPolicies, resolvePolicy, type PolicyRelease} from '../../source/config/resolve-policy.ts';
import {notRequested, toKnown} from '../../source/shared/result.ts';
import {formatGoDuration} from '../../source/shared/time.ts';
import type {ExternalOwner} from '../../source/triage/owners.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {assessOption} from '../../source/triage/recommend/assess.ts';
import {buildUpgradeOption} from '../../source/triage/options/options.ts';
import type {UpgradeOptions} from '../../source/triage/request.ts';
import type {Facts} from '../../source/triage/types.ts';
import {buildFacts, helm3, helm4} from '../support/builders/facts.ts';
import {buildHistory} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

const parsePolicies = (text: string): ReleasePolicies => {
	const parsed = parseConfig(text, {file: '/etc/team/config.yaml', rows: []});
	return parsed.ok ? parsed.value.policies : emptyReleasePolicies;
};

const web: PolicyRelease = {context: 'prod-eu', namespace: 'shop', name: 'web', isOwned: false};

type NoteOptions = {
	readonly helm?: typeof helm3 | null;
	readonly flags?: PolicyFlags;
	readonly owners?: readonly ExternalOwner[];
};

const getNotes = (text: string, {helm = helm4, flags = {}, owners = []}: NoteOptions = {}): readonly string[] => {
	const policies = parsePolicies(text);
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
		expect(getNotes('')).toEqual([]);
		expect(getNotes('', {helm: helm3})).toEqual([]);
		expect(getNotes('release: {timeout: 5m, wait: {strategy: legacy, jobs: true}}', {helm: helm3})).toEqual([]);
	});

	it('explains how each Helm version treats a zero timeout', () => {
		const text = 'release:\n  timeout: 0s';
		expect(getNotes(text, {helm: helm3})).toMatchInlineSnapshot(`
			[
			  "The timeout is zero (config.yaml:2 release.timeout): Helm 3 times out immediately on resources and waits indefinitely for hooks.",
			]
		`);
		expect(getNotes(text)).toMatchInlineSnapshot(`
			[
			  "The timeout is zero (config.yaml:2 release.timeout): Helm 4 uses 30s instead, for each wait and each hook.",
			]
		`);
		expect(getNotes(`${text}\n  wait: {strategy: legacy}`)).toMatchInlineSnapshot(`
			[
			  "The timeout is zero (config.yaml:2 release.timeout): Helm 4 with --wait=legacy times out immediately on resources and waits indefinitely for hooks.",
			]
		`);
		expect(getNotes('', {flags: {timeout: 0}, helm: null})).toEqual([wording('--timeout', '30s')]);
		expect(getNotes('', {flags: {timeout: 0.5}})).toEqual([]);
	});

	it('notes a wait strategy that Helm 3 does not support', () => {
		expect(getNotes('release:\n  wait: {strategy: watcher}', {helm: helm3})).toEqual([
			expect.stringContaining('(config.yaml:2 release.wait.strategy)'),
		]);
	});

	it('warns when --wait=hookOnly disables waiting for Jobs', () => {
		expect(getNotes('release: {wait: {jobs: true}}', {flags: {wait: 'hookOnly'}})).toMatchInlineSnapshot(`
			[
			  "Helm will not wait for Jobs as requested by config.yaml:1 release.wait.jobs: flag --wait sets hookOnly, with which Helm silently ignores --wait-for-jobs.",
			]
		`);
	});

	it('notes that a matching policy does not apply to a Flux release', () => {
		expect(getNotes('release: {timeout: 1m}', {owners: [flux]})).toMatchInlineSnapshot(`
			[
			  "The policy in /etc/team/config.yaml does not apply: Flux manages this release (helm.toolkit.fluxcd.io/name in Deployment.apps/shop/web) with its own Helm settings. Only built-in defaults and flags are used.",
			]
		`);
		expect(getNotes('releases: [{match: {name: api}, timeout: 1m}]', {owners: [flux]})).toEqual([]);
	});
});

describe('describeExpiredTimeout', () => {
	const describeTimeout = (text: string, output: string, flags: PolicyFlags = {}): string | null =>
		describeExpiredTimeout(resolvePolicy('rollback', web, parsePolicies(text), flags), output);

	it.each([
		'Error: timed out waiting for the condition',
		'Error: context deadline exceeded',
		'Error: client rate limiter Wait returned an error: context deadline exceeded',
		'Error: resource Deployment/shop/web not ready. status: InProgress, message: Available: 0/2\ncontext deadline exceeded',
	])('names the source of the timeout for %j', output => {
		expect(describeTimeout('release:\n  rollback:\n    timeout: 5m', output)).toEqual(
			wording('5m0s', 'config.yaml:3', 'release.rollback.timeout'),
		);
		expect(describeTimeout('', output, {timeout: 90})).toEqual(wording('1m30s', '--timeout'));
		expect(describeTimeout('', output)).toEqual(wording('5m0s'));
	});

	it.each([
		'',
		'Error: resource Pod/shop/web not ready. status: Failed, message: Containers in CrashLoop state: a',
		'Error: job migrate failed: BackoffLimitExceeded',
		'Error: Kubernetes cluster unreachable: Get "https://10.0.0.1/version": context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
	])('returns null for %j', output => {
		expect(describeTimeout('release: {timeout: 5m}', output)).toBeNull();
	});
});

describe('suggested upgrade flags', () => {
	const getUpgradeFlags = (text: string, helm: typeof helm3 | null = helm4) =>
		buildUpgradePolicyFlags(resolvePolicy('upgrade', web, parsePolicies(text), {}), helm);

	it('adds no flags without upgrade settings', () => {
		expect(getUpgradeFlags('')).toBeNull();
		expect(getUpgradeFlags('release: {rollback: {timeout: 1m}}')).toBeNull();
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
	])('maps %s to %j on Helm 4 and %j on Helm 3', (text, helm4Flags, helm3Flags) => {
		expect(getUpgradeFlags(`release: {${text}}`)?.flags).toEqual(helm4Flags);
		expect(getUpgradeFlags(`release: {${text}}`, helm3)?.flags).toEqual(helm3Flags);
		expect(getUpgradeFlags(`release: {${text}}`, null)?.flags).toEqual(helm3Flags);
	});

	it('warns about implied waiting and a zero timeout', () => {
		const text = 'release: {wait: {strategy: hookOnly}, upgrade: {on_failure: rollback}}';
		expect(getUpgradeFlags(text)?.notes).toMatchInlineSnapshot(`
			[
			  "--rollback-on-failure makes Helm wait (watcher) even though config.yaml:1 release.wait.strategy sets hookOnly",
			]
		`);
		expect(getUpgradeFlags(text, helm3)?.notes).toMatchInlineSnapshot(`
			[
			  "--atomic makes Helm wait (--wait) even though config.yaml:1 release.wait.strategy sets hookOnly",
			]
		`);
		expect(getUpgradeFlags('release: {upgrade: {on_failure: rollback}}')?.notes).toEqual([]);
		expect(getUpgradeFlags('release: {timeout: 0}')).toMatchObject({
			flags: ['--timeout=0m0s'],
			notes: [wording('config.yaml:1', 'release.timeout', '30s')],
		});
	});

	const getRequirements = (
		text: string,
		needs: string,
		options: UpgradeOptions = {},
		helm: Facts['helm'] = toKnown(helm4),
	): string | null =>
		formatNeeds(
			assessOption(
				buildFacts(buildHistory({revision: 1}), {policies: resolveAllPolicies(web, parsePolicies(text)), helm}),
				{...buildUpgradeOption('It runs.'), needs: [needs], request: {action: 'upgrade', ...options}},
				{rule: 'drift'},
			).option.needs,
		);

	it('adds policy flags and their sources to the upgrade option', () => {
		expect(
			getRequirements('release:\n  timeout: 10m\n  upgrade: {on_failure: rollback}', 'the chart'),
		).toMatchInlineSnapshot(
			`"the chart; your policy adds --timeout=10m0s --rollback-on-failure (config.yaml:2 release.timeout; config.yaml:3 release.upgrade.on_failure)"`,
		);
		expect(
			getRequirements('release: {history: {max: 5}}', 'helm upgrade with --history-max=10', {historyMax: 10}),
		).toBe('helm upgrade with --history-max=10');
		expect(getRequirements('', 'the chart')).toBe('the chart');
	});

	it('uses portable flags when the Helm version is unknown', () => {
		expect(getRequirements('release: {upgrade: {on_failure: rollback}}', 'the chart', {}, notRequested)).toContain(
			'--atomic',
		);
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

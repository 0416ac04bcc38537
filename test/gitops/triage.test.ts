import {describe, expect, it} from 'vitest';
import type {Mapping} from '../../source/shared/json.ts';
import {wording} from '../support/wording.ts';
import {openRecording, withSpec, type Variation} from './recordings.ts';

const missingRepository = {
	apiVersion: 'source.toolkit.fluxcd.io/v1',
	kind: 'HelmRepository',
	metadata: {namespace: 'shop', name: 'charts'},
	status: {conditions: [{type: 'Ready', status: 'False', reason: 'Failed', message: '401 Unauthorized'}]},
};

describe('failures before a revision', () => {
	it.each<[string, string, RegExp, Variation?]>([
		['db', 'flux-source', /HelmChart shop\/shop-db.*9\.9\.9/v],
		['db', 'flux-source', /HelmRepository shop\/charts: 401/v, {added: [missingRepository]}],
		['db', 'flux-source', /9\.9\.9/v, {denied: 'HelmChart'}],
		['api', 'flux-values-missing', /api-values/v],
		['cart', 'flux-release-failed', /spec\/absent/v],
		['web', 'flux-release-failed', /tag is required/v],
		['feed', 'flux-dependency', /HelmRelease shop\/db.*9\.9\.9/v],
		['feed', 'flux-dependency', /cycle/v, withSpec({dependsOn: [{name: 'feed'}]}, 'blog')],
		['blog', 'flux-dependency', /shop\/gone: not found/v, withSpec({dependsOn: [{name: 'gone'}]}, 'blog')],
	])('reports %s as %s: %s', async (name, code, title, variation) => {
		const {triage} = await openRecording('no-revision', variation);
		const result = await triage(name);
		expect(result.code).toBe(3);
		expect(result.findings[0]).toMatchObject({cause: {code}, title: expect.stringMatching(title) as string});
	});

	it.each(['db', 'api', 'cart', 'web', 'feed'])('recommends nothing for %s, whose fix is not known', async name => {
		const {triage} = await openRecording('no-revision');
		expect(await triage(name)).toMatchObject({code: 3, recommended: null});
	});

	it('reports a spec that the controller has not processed for long', async () => {
		const {triage, clock} = await openRecording('ignored-drift', {
			patches: {'HelmRelease/web': {metadata: {generation: 9}}},
		});
		expect(await triage()).toMatchObject({code: 0});
		await clock.pass(600_000);
		expect(await triage()).toMatchObject({
			code: 3,
			findings: [{cause: {code: 'flux-not-reconciling'}, options: [{id: 'inspect'}]}],
			recommended: null,
		});
	});
});

describe('recommendations', () => {
	it.each<[string, RegExp, string, Variation?]>([
		['failed-upgrade', /cannot pull/v, 'Suspend Flux and roll back to revision 1'],
		['retry-loop', /retry loop.*tag \(unset\) → missing.*cannot pull/v, 'Suspend HelmRelease shop/web'],
		[
			'retry-loop',
			/retry loop/v,
			'Revert the change in Git',
			withSpec({upgrade: {remediation: {strategy: 'uninstall'}}}),
		],
		[
			'retry-loop',
			/retry loop/v,
			'Suspend HelmRelease shop/web',
			withSpec({upgrade: {strategy: {name: 'RetryOnFailure'}, remediation: {strategy: 'uninstall'}}}),
		],
		['retries-exhausted', /stopped retrying after 2 failed upgrades.*missing/v, 'Revert the change in Git'],
		['slow-upgrade', /now fully applied and ready/v, 'Reset HelmRelease shop/web'],
		['target-namespace-failed', /cannot pull/v, 'Undo the rollout of Deployment/web'],
	])('%s: %s leads to "%s"', async (name, title, recommendation, variation) => {
		const {triage} = await openRecording(name, variation);
		const {code, findings, recommended} = await triage();
		expect(findings[0]?.title).toMatch(title);
		expect([code, recommended?.title]).toEqual([3, recommendation]);
		const commands = findings.flatMap(({options}) => options.map(({command}) => command));
		expect(commands.join('\n')).not.toMatch(/^helm |^helm-triage upgrade|aside/mv);
	});

	it('names the fields that a revert in Git would leave behind', async () => {
		const {triage} = await openRecording('failed-upgrade');
		const {findings} = await triage();
		expect(findings[0]?.options.find(({id}) => id === 'upgrade')?.effect).toContain(
			'added: spec.template.metadata.annotations of Deployment/web',
		);
	});

	it('leaves the lock of a dead controller to its successor', async () => {
		const {triage} = await openRecording('controller-killed');
		const {recommended, findings} = await triage('web --client-dead=killed');
		expect(recommended).toBeNull();
		expect(findings[0]?.options[0]?.command).toEqual(wording());
	});

	it('only reminds of the suspension after a rollback', async () => {
		const {run} = await openRecording('suspended');
		const {code, stdout} = await run('triage web');
		expect(code).toBe(0);
		expect(stdout).toEqual(wording('HelmRelease', 'shop/web'));
		expect(stdout).toContain('ConfigMap shop/values');
	});

	it('finds an unreadable HelmRelease by its labels, and names the permission once', async () => {
		const {triage} = await openRecording('failed-upgrade', {denied: 'HelmRelease'});
		const {recommended, unknown} = await triage();
		expect(recommended?.command).toMatch(/^kubectl patch helmreleases\S+\/web .*suspend/v);
		expect(unknown.filter(({verb}) => verb === 'list helmreleases.helm.toolkit.fluxcd.io')).toHaveLength(1);
	});
});

describe('a target namespace', () => {
	it.each(['triage shop/web', 'triage apps/web', 'drift apps/web', 'history apps/web', 'scan'])(
		'is healthy in %s',
		async line => {
			const {run} = await openRecording('target-namespace');
			expect(await run(line)).toMatchObject({code: 0, stdout: expect.not.stringContaining('copied') as string});
		},
	);

	it('is recognized without the HelmRelease', async () => {
		const {triage} = await openRecording('target-namespace', {denied: 'HelmRelease'});
		expect(await triage()).toMatchObject({code: 0});
	});

	it('is found by the name of the HelmRelease', async () => {
		const spec = {releaseName: 'web', storageNamespace: 'shop', targetNamespace: 'apps'};
		const added = [
			{
				apiVersion: 'helm.toolkit.fluxcd.io/v2',
				kind: 'HelmRelease',
				metadata: {namespace: 'ops', name: 'site'},
				spec,
			},
		];
		const {triage} = await openRecording('target-namespace', {added});
		expect(await triage('ops/site')).toMatchObject({release: {namespace: 'shop', name: 'web', revision: 1}});
	});
});

describe('drift detection', () => {
	const ignore = (target: Mapping): Mapping => ({ignore: [{paths: ['/spec/replicas'], target}]});

	it.each<[Mapping, number]>([
		[{}, 0],
		[ignore({kind: '(Deployment|StatefulSet)', name: 'w.*'}), 0],
		[ignore({labelSelector: 'helm.toolkit.fluxcd.io/name=web'}), 0],
		[ignore({name: 'we'}), 3],
		[ignore({name: '('}), 3],
		[ignore({annotationSelector: 'scaled'}), 3],
		[{mode: 'disabled'}, 3],
	])('with %j exits %i for a scaled Deployment', async (driftDetection, code) => {
		const {run} = await openRecording('ignored-drift', withSpec({driftDetection}));
		expect(await run('drift web')).toMatchObject({code});
	});

	it.each([
		['enabled', true],
		['warn', false],
		['disabled', false],
	])('in mode %s predicts a revert: %s', async (mode, reverts) => {
		const {run} = await openRecording('ignored-drift', withSpec({driftDetection: {mode, ignore: []}}));
		const {stdout} = await run('triage web');
		expect(stdout.includes('Flux reverts')).toBe(reverts);
	});
});

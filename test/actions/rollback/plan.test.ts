import {describe, expect, it} from 'vitest';
import {formatHookLabel} from '../../../source/actions/plan/hooks.ts';
import {matchesDigest} from '../../../source/actions/plan/build.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {looksLikeProduction} from '../../../source/config/protected.ts';
import {
	absentEntry,
	buildManifestDocument,
	buildApplyFacts,
	buildStoredHook,
	buildTestHistory,
	configMaps,
	liveEntry,
	ownershipAnnotations,
	type RevisionSpec,
	type RollbackFactOverrides,
} from '../plan/release.ts';
import {buildRollbackPlan} from './setup.ts';
import {wording} from '../../support/wording.ts';

const defaultRevisions: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'deployed', manifest: configMaps('web') + buildManifestDocument('v1', 'Service', 'web')},
	{
		revision: 3,
		status: 'pending-upgrade',
		manifest: `${configMaps('web')}data: {a: b}\n${buildManifestDocument('v1', 'Service', 'web')}${configMaps('new', 'kept', 'gone')}`,
	},
];

const buildPlan = (
	to: number,
	changes?: RollbackFactOverrides,
	records: readonly RevisionSpec[] = defaultRevisions,
): Plan => {
	const history = buildTestHistory(...records);
	return buildRollbackPlan(buildApplyFacts(history, to, changes));
};

describe('planned resources', () => {
	it('lists the change to each resource, deletions first', () => {
		const live = new Map([
			liveEntry('ConfigMap/shop/kept', {...ownershipAnnotations, 'helm.sh/resource-policy': 'keep'}),
			absentEntry('ConfigMap/shop/gone'),
			liveEntry('ConfigMap/shop/new'),
		]);
		expect(buildPlan(2, {live}).objects.map(({address, change}) => [address, change])).toEqual([
			['ConfigMap/shop/new', 'delete'],
			['ConfigMap/shop/web', 'patch'],
			['ConfigMap/shop/kept', 'keep'],
			['ConfigMap/shop/gone', 'same'],
			['Service/shop/web', 'same'],
		]);
	});

	it('creates a resource that only the target has, or patches it if it exists', () => {
		const created = (changes?: RollbackFactOverrides): unknown =>
			buildPlan(1, changes).objects.find(({address}) => address === 'ConfigMap/shop/old');
		expect(created()).toMatchObject({change: 'create'});
		expect(created({live: new Map([liveEntry('ConfigMap/shop/old', {})])})).toMatchObject({change: 'patch'});
		expect(created({live: new Map([absentEntry('ConfigMap/shop/old')])})).toMatchObject({change: 'create'});
	});

	it('matches a resource across API versions', () => {
		const records: readonly RevisionSpec[] = [
			{
				revision: 1,
				status: 'superseded',
				manifest: buildManifestDocument('autoscaling/v1', 'HorizontalPodAutoscaler', 'web'),
			},
			{
				revision: 2,
				status: 'deployed',
				manifest: buildManifestDocument('autoscaling/v2', 'HorizontalPodAutoscaler', 'web'),
			},
		];
		expect(buildPlan(1, {}, records).objects).toMatchObject([
			{address: 'HorizontalPodAutoscaler.autoscaling/shop/web', change: 'patch'},
		]);
	});

	it('recreates resources after an uninstall and marks them unknown after a partial one', () => {
		const records = (status: string): readonly RevisionSpec[] => [
			{revision: 1, status: 'superseded'},
			{revision: 2, status},
		];
		expect(buildPlan(1, {}, records('uninstalled')).objects).toMatchObject([
			{address: 'ConfigMap/shop/web', change: 'create'},
		]);
		expect(buildPlan(1, {}, records('uninstalling')).objects).toMatchObject([
			{address: 'ConfigMap/shop/web', change: 'unknown'},
		]);
	});

	it('plans to delete an unreadable resource and notes that it was not checked', () => {
		expect(
			buildPlan(2, {
				live: new Map([['ConfigMap/shop/new', {known: false, why: 'forbidden', verb: 'get ConfigMap'}]]),
			}).objects[0],
		).toMatchObject({change: 'delete', why: wording()});
	});
});

describe('planned hooks', () => {
	it("lists the target's rollback hooks in execution order", () => {
		const hooks = [
			buildStoredHook('zebra', 'post-rollback'),
			buildStoredHook('b', 'pre-rollback'),
			buildStoredHook('a', 'pre-rollback'),
			buildStoredHook('first', 'pre-rollback', {weight: -5}),
			buildStoredHook('not', 'pre-upgrade'),
		];
		expect(
			buildPlan(2, {}, [defaultRevisions[0]!, {...defaultRevisions[1]!, hooks}, defaultRevisions[2]!]).hooks.map(
				run => formatHookLabel(run),
			),
		).toEqual(['pre-rollback Job/first', 'pre-rollback Job/a', 'pre-rollback Job/b', 'post-rollback Job/zebra']);
	});
});

describe('plan steps', () => {
	it('adds a watch step only when a revision is pending', () => {
		expect(buildPlan(2).steps.map(({id}) => id)).toEqual(['backup', 'run', 'check', 'watch']);
		expect(buildPlan(1, {}, defaultRevisions.slice(0, 2)).steps.map(({id}) => id)).toEqual([
			'backup',
			'run',
			'check',
		]);
	});

	it('shows the exact Helm command with all connection flags', () => {
		const helm = {path: '/opt/helm 4/helm', version: 'v4.3.1', major: 4, minor: 3, supported: true};
		expect(
			buildPlan(2, {helm, helmFlags: ['--kubeconfig=/tmp/k', '--kube-context=kind', '--kube-as-user=ann']})
				.steps[1]!.command,
		).toEqual([
			'/opt/helm 4/helm',
			'rollback',
			'web',
			'2',
			'--kube-context=kind',
			'--namespace=shop',
			'--kubeconfig=/tmp/k',
			'--kube-as-user=ann',
			'--history-max=0',
			'--wait=watcher',
			'--timeout=5m0s',
		]);
	});

	it('describes the effect, precondition and reversal of each step', () => {
		for (const {title, effect, precondition, reverse} of buildPlan(2).steps) {
			expect([title, effect, precondition, reverse].every(text => text.length > 10)).toBe(true);
		}

		expect(buildPlan(2).steps[1]!.effect).toMatchInlineSnapshot(
			`"Helm creates revision 4, patches 1 resource, deletes 3"`,
		);
	});
});

describe('plan digest', () => {
	const {digest} = buildPlan(2);

	it('is a hex-encoded SHA-256 hash', () => {
		expect(digest).toMatch(/^[0-9a-f]{64}$/v);
	});

	it('ignores acknowledgments, the time and read-only mode', () => {
		expect(buildPlan(2, {acknowledge: ['same-manifest'], now: 0, readOnly: true, clientDead: 'it is'}).digest).toBe(
			digest,
		);
	});

	it('changes with the cluster, records, command or resources', () => {
		const {cluster} = buildApplyFacts(buildTestHistory(...defaultRevisions), 2);
		const others = [
			buildPlan(1),
			buildPlan(2, {cluster: {...cluster, uid: 'another'}}),
			buildPlan(2, {cluster: {...cluster, server: 'https://another'}}),
			buildPlan(2, {helmFlags: ['--kube-as-user=ann']}),
			buildPlan(2, {live: new Map([liveEntry('ConfigMap/shop/new', {'helm.sh/resource-policy': 'keep'})])}),
			buildPlan(2, {}, [...defaultRevisions, {revision: 4, status: 'failed'}]),
		];
		expect(new Set([digest, ...others.map(plan => plan.digest)]).size).toBe(others.length + 1);
	});

	it("changes with each record's resourceVersion and UID", () => {
		const history = buildTestHistory(...defaultRevisions);
		const digestWith = (change: {readonly uid?: string; readonly resourceVersion?: string}): string => {
			const revisions = history.revisions.map((revision, index) =>
				index === 1
					? {...revision, record: {...revision.record, object: {...revision.record.object, ...change}}}
					: revision,
			);
			return buildRollbackPlan(buildApplyFacts({...history, revisions}, 2)).digest;
		};

		expect(new Set([digestWith({}), digestWith({uid: 'x'}), digestWith({resourceVersion: '9'})]).size).toBe(3);
		expect(digestWith({})).toBe(digest);
	});

	it('accepts a digest prefix of at least 16 characters', () => {
		expect(matchesDigest(digest, digest)).toBe(true);
		expect(matchesDigest(digest.slice(0, 16), digest)).toBe(true);
		expect(matchesDigest(digest.slice(0, 16).toUpperCase(), digest)).toBe(true);
		expect(matchesDigest(digest.slice(0, 15), digest)).toBe(false);
		expect(matchesDigest(`${digest.slice(0, 16)}x`, digest)).toBe(false);
		expect(matchesDigest(`${digest}0`, digest)).toBe(false);
	});
});

describe('production protection', () => {
	it('matches names with a word that starts or ends with prod, prd or live', () => {
		expect(
			[
				'prod',
				'prod-eu',
				'eu_production',
				'eu.prd.1',
				'preprod',
				'live2',
				'eksProdEu',
				'arn:aws:eks:eu-west-1:1:cluster/prod',
				'go-live',
				'PROD',
			].filter(name => !looksLikeProduction(name)),
		).toEqual([]);
		expect(
			['kind', 'staging', 'delivery', 'default', '', 'deliver-e2e', 'reproduce'].filter(name =>
				looksLikeProduction(name),
			),
		).toEqual([]);
	});

	it('checks both the context and the namespace', () => {
		const {cluster} = buildApplyFacts(buildTestHistory(...defaultRevisions), 2);
		expect(buildPlan(2).protectedContext).toBe(false);
		expect(buildPlan(2, {cluster: {...cluster, context: 'prod-eu'}}).protectedContext).toBe(true);
		expect(buildPlan(2, {cluster: {...cluster, namespace: 'shop-live'}}).protectedContext).toBe(true);
	});
});

describe('plan summary', () => {
	it('shows the context or server, namespace and release', () => {
		const {cluster} = buildApplyFacts(buildTestHistory(...defaultRevisions), 2);
		expect(buildPlan(2).where).toBe('kind › shop › web');
		expect(buildPlan(2, {cluster: {...cluster, context: null}}).where).toBe('https://127.0.0.1:6443 › shop › web');
	});

	it('marks the plan unavailable in a read-only or offline session', () => {
		expect(buildPlan(2)).toMatchObject({verdict: 'go', unavailable: null});
		expect(buildPlan(2, {readOnly: true})).toMatchObject({verdict: 'go', unavailable: {code: 'read-only'}});
		expect(buildPlan(2, {backend: 'folder'})).toMatchObject({unavailable: {code: 'folder'}});
	});

	it('explains why the target revision was chosen', () => {
		expect(
			buildPlan(2, {
				recommendation: {
					revision: 2,
					why: 'the last successful revision',
					passedOver: [{revision: 3, why: 'it was interrupted'}],
				},
			}).notes[0],
		).toMatchInlineSnapshot(`"Skipped: revision 3 (it was interrupted)."`);
	});

	it('warns when the cluster UID cannot be read', () => {
		const {cluster} = buildApplyFacts(buildTestHistory(...defaultRevisions), 2);
		expect(buildPlan(2, {cluster: {...cluster, uid: null}}).notes.join('\n')).toContain('kube-system');
	});

	it('warns about generateName resources and multiple deployed revisions', () => {
		const generated = '---\napiVersion: batch/v1\nkind: Job\nmetadata:\n  generateName: run-\n';
		const notes = buildPlan(1, {}, [
			{revision: 1, status: 'deployed', manifest: generated},
			{revision: 2, status: 'deployed'},
		]).notes.join('\n');
		expect(notes).toContain('generateName');
		expect(notes).toEqual(wording());
	});
});

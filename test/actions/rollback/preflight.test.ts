/** Tests what raises each rollback blocker and whether it can be acknowledged. */
import {describe, expect, it} from 'vitest';
import {listOwnersToConfirm} from '../../../source/actions/plan/build.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {acknowledgeableBlockerCodes, blockerCodes} from '../../../source/actions/plan/blocker.ts';
import {notRequested, toKnown} from '../../../source/shared/result.ts';
import {
	absentEntry,
	buildManifestDocument,
	buildApplyFacts,
	buildStoredHook,
	buildTestHistory,
	configMaps,
	liveEntry,
	type RevisionSpec,
	type RollbackFactOverrides,
} from '../plan/release.ts';
import {buildRollbackPlan} from './setup.ts';
import {wording} from '../../support/wording.ts';

const stuck: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'deployed', manifest: configMaps('web', 'extra')},
	{revision: 3, status: 'pending-upgrade', manifest: configMaps('web', 'extra', 'new')},
];

const buildPlan = (revisions: readonly RevisionSpec[], to: number, changes?: RollbackFactOverrides): Plan => {
	const history = buildTestHistory(...revisions);
	return buildRollbackPlan(buildApplyFacts(history, to, changes));
};

const getBlockerCodes = (plan: Plan): string[] => plan.reasons.map(({code}) => code);

const findBlockerCodes = (revisions: readonly RevisionSpec[], to: number, changes?: RollbackFactOverrides): string[] =>
	getBlockerCodes(buildPlan(revisions, to, changes));

const live = (address: string, annotations: Readonly<Record<string, string>> | null): RollbackFactOverrides => ({
	live: new Map([annotations === null ? absentEntry(address) : liveEntry(address, annotations)]),
});

/** Revision 2, deployed, with one more object than revision 1. */
const withExtraResource = (object: string): readonly RevisionSpec[] => [
	{revision: 1, status: 'superseded'},
	{revision: 2, status: 'deployed', manifest: configMaps('web') + object},
];

describe('a rollback without blockers', () => {
	it('allows a rollback from a stale pending-upgrade', () => {
		expect(buildPlan(stuck, 2)).toMatchObject({verdict: 'go', reasons: []});
	});

	it('allows a rollback from failed, pending-rollback and uninstalled', () => {
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'failed', manifest: configMaps('other')},
				],
				1,
			),
		).toEqual([]);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'deployed'},
					{revision: 2, status: 'pending-rollback', manifest: configMaps('other')},
				],
				1,
			),
		).toEqual([]);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded', manifest: configMaps('other')},
					{revision: 2, status: 'uninstalled'},
				],
				1,
			),
		).toEqual([]);
	});
});

describe('name validation', () => {
	it('blocks an invalid release name and builds no command', () => {
		const plan = buildPlan(stuck, 2, {
			release: {namespace: 'shop', name: '--kube-token=x', revision: 3, driver: 'secret'},
		});
		expect(getBlockerCodes(plan)).toEqual(['bad-name']);
		expect(plan.steps.find(({id}) => id === 'run')!.command).toBeNull();
	});

	it('blocks a context or flag that contains a control character', () => {
		const {cluster} = buildApplyFacts(buildTestHistory(...stuck), 2);
		expect(findBlockerCodes(stuck, 2, {cluster: {...cluster, context: 'a\nb'}})).toEqual(['bad-name']);
		expect(findBlockerCodes(stuck, 2, {helmFlags: ['--kubeconfig=a\u{1B}b']})).toEqual(['bad-name']);
	});
});

describe('target revision', () => {
	it('blocks a target revision that does not exist', () => {
		expect(findBlockerCodes(stuck, 7)).toContain('target-missing');
	});

	it('blocks a target revision that Helm cannot decode', () => {
		expect(
			findBlockerCodes(
				[{revision: 1, status: 'superseded', broken: 'bm90IGEgcmVsZWFzZQ=='}, ...stuck.slice(1)],
				1,
			),
		).toContain('target-undecodable');
	});

	it('blocks a target without an info field, which would crash Helm', () => {
		expect(
			findBlockerCodes([{revision: 1, status: 'superseded', body: {info: undefined}}, ...stuck.slice(1)], 1),
		).toContain('record-without-info');
	});

	it('blocks a target whose status or description shows that it never succeeded', () => {
		expect(findBlockerCodes([{revision: 1, status: 'failed'}, ...stuck.slice(1)], 1)).toEqual([
			'target-not-completed',
		]);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded', description: 'Upgrade "web" failed: timed out'},
					...stuck.slice(1),
				],
				1,
			),
		).toEqual(['target-not-completed']);
		expect(findBlockerCodes(stuck, 3)).toEqual(['target-not-completed']);
	});

	it('allows an uninstalled or uninstalling revision as the target', () => {
		expect(findBlockerCodes([{revision: 1, status: 'uninstalled'}], 1)).toEqual([]);
		expect(findBlockerCodes([{revision: 1, status: 'uninstalling', at: 0}], 1)).toEqual([]);
	});

	it('blocks a target with the same manifest as the deployed revision', () => {
		const same: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded'},
			{revision: 2, status: 'deployed'},
		];
		expect(findBlockerCodes(same, 1)).toEqual(['same-manifest']);
		expect(findBlockerCodes(same, 2)).toEqual(['same-manifest']);
	});

	it('allows an identical manifest when the latest revision is failed or pending', () => {
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'deployed'},
					{revision: 2, status: 'pending-upgrade'},
				],
				1,
			),
		).toEqual([]);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'deployed'},
					{revision: 2, status: 'failed'},
				],
				1,
			),
		).toEqual([]);
	});
});

describe('undecodable records', () => {
	it('blocks when Helm cannot decode the latest revision', () => {
		expect(findBlockerCodes([...stuck, {revision: 4, status: 'deployed', broken: 'AAAA'}], 2)).toContain(
			'newest-undecodable',
		);
	});

	it('only warns about an undecodable older revision', () => {
		const plan = buildPlan([{revision: 1, status: 'superseded', broken: 'AAAA'}, ...stuck.slice(1)], 2);
		expect(plan.verdict).toBe('go');
		expect(plan.notes.join('\n')).toContain('sh.helm.release.v1.web.v1');
	});
});

describe('misplaced records', () => {
	it.each([
		['namespace', {revision: 1, status: 'superseded', body: {namespace: 'other'}}],
		['name', {revision: 1, status: 'superseded', body: {name: 'other'}}],
		['revision', {revision: 1, status: 'superseded', body: {version: 9}}],
	] satisfies ReadonlyArray<[string, RevisionSpec]>)(
		'blocks a record whose payload has a different %s',
		(_, revisions) => {
			expect(findBlockerCodes([revisions, ...stuck.slice(1)], 2)).toContain('record-elsewhere');
		},
	);
});

describe('pending revisions', () => {
	const held: RollbackFactOverrides = {
		lock: {revision: 3, verdict: 'held', since: null, reasons: ['It was created 12 s ago.']},
	};

	it.each(['held', 'cannot-tell', 'final-write-lost'] as const)('blocks when the lock verdict is %s', verdict => {
		const plan = buildPlan(stuck, 2, {lock: {...held.lock!, verdict}});
		expect(getBlockerCodes(plan)).toEqual(['lock-not-stale']);
		expect(plan.reasons[0]).toMatchObject({acknowledge: null, acknowledged: false});
	});

	it('blocks despite --client-dead when the Helm client is known to be running', () => {
		expect(findBlockerCodes(stuck, 2, {...held, clientDead: 'my ssh died'})).toEqual(['lock-not-stale']);
	});

	it('overrides the lock with --client-dead but not with --acknowledge', () => {
		expect(findBlockerCodes(stuck, 2, {...held, acknowledge: ['lock-not-stale']})).toEqual(['lock-not-stale']);
		const plan = buildPlan(stuck, 2, {
			lock: {...held.lock!, verdict: 'cannot-tell'},
			clientDead: 'the runner was evicted',
		});
		expect(plan.verdict).toBe('go');
		expect(plan.notes.join('\n')).toContain('the runner was evicted');
	});

	it('blocks a recent pending revision unless --client-dead is set', () => {
		const recent = [...stuck.slice(0, 2), {...stuck[2]!, at: 3590}];
		expect(findBlockerCodes(recent, 2)).toEqual(['lock-not-stale']);
		expect(findBlockerCodes(recent, 2, {clientDead: 'it was me'})).toEqual([]);
	});
});

describe('an uninstall in progress', () => {
	const uninstalling = (at: number): readonly RevisionSpec[] => [
		{revision: 1, status: 'superseded', manifest: configMaps('other')},
		{revision: 2, status: 'uninstalling', at},
	];

	it('blocks while the uninstall may still be running', () => {
		expect(findBlockerCodes(uninstalling(3595), 1)).toEqual(['uninstall-may-run']);
		expect(findBlockerCodes(uninstalling(100), 1)).toEqual([]);
		expect(findBlockerCodes(uninstalling(100), 1, {now: null})).toEqual(['uninstall-may-run']);
		expect(findBlockerCodes(uninstalling(3595), 1, {clientDead: 'I stopped it'})).toEqual([]);
	});
});

describe('releases managed by another tool', () => {
	const owners = [
		{tool: 'flux', mark: 'helm.toolkit.fluxcd.io/name', where: 'record 3'},
		{tool: 'terraform', mark: 'written by terraform-provider-helm', where: 'record 3'},
	] as const;

	it('raises one blocker per tool and explains how to pause it', () => {
		const plan = buildPlan(stuck, 2, {owners});
		expect(plan).toMatchObject({
			verdict: 'stop',
			reasons: [
				{code: 'owned-elsewhere', acknowledge: 'owned-elsewhere', object: 'flux', message: wording()},
				{code: 'owned-elsewhere', acknowledge: 'owned-elsewhere', object: 'terraform'},
			],
		});
		expect(listOwnersToConfirm(plan)).toEqual([]);
	});

	it('asks to confirm each acknowledged tool and explains how to resume it', () => {
		const plan = buildPlan(stuck, 2, {owners, acknowledge: ['owned-elsewhere']});
		expect(plan.verdict).toBe('go');
		expect(listOwnersToConfirm(plan)).toEqual(['flux', 'terraform']);
		expect(plan.notes.filter(note => note.startsWith('Afterward, '))).toEqual([
			expect.stringContaining('flux resume helmrelease'),
			expect.stringContaining('next apply'),
		]);
	});
});

describe('API availability', () => {
	const widget = buildManifestDocument('example.com/v1', 'Widget', 'w');

	it('blocks an unserved kind in the latest or the target manifest', () => {
		expect(findBlockerCodes(withExtraResource(widget), 1)).toEqual(['kind-not-served']);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded', manifest: widget},
					{revision: 2, status: 'deployed'},
				],
				1,
			),
		).toEqual(['kind-not-served']);
	});

	it('reports each unserved kind once, with its revision and line', () => {
		const plan = buildPlan(
			[
				{revision: 1, status: 'superseded', manifest: widget},
				{revision: 2, status: 'deployed', manifest: widget + configMaps('web')},
			],
			1,
		);
		expect(plan.reasons).toMatchObject([{code: 'kind-not-served', object: 'example.com/v1 Widget'}]);
		expect(plan.reasons[0]!.message).toEqual(wording());
	});

	it('blocks a removed API version of a served kind', () => {
		expect(
			findBlockerCodes(withExtraResource(buildManifestDocument('apps/v1beta1', 'Deployment', 'w')), 1),
		).toEqual(['kind-not-served']);
	});

	it('checks the API versions of rollback hooks but not of other hooks', () => {
		const hooks = [
			buildStoredHook('a', 'pre-rollback', {apiVersion: 'batch/v1beta1'}),
			buildStoredHook('b', 'pre-upgrade', {apiVersion: 'batch/v2alpha1'}),
		];
		expect(buildPlan([{revision: 1, status: 'superseded', hooks}, ...stuck.slice(1)], 1).reasons).toMatchObject([
			{
				code: 'kind-not-served',
				object: 'batch/v1beta1 Job',
				message: wording('helm-triage repair shop/web --fix=apis --in-place --record=1'),
			},
		]);
	});

	it('distinguishes an unavailable API group from an unserved kind', () => {
		expect(
			findBlockerCodes(withExtraResource(widget), 1, {
				served: toKnown({kinds: [], unavailableGroups: ['example.com/v1', 'v1']}),
			}),
		).toEqual(['kind-unanswered', 'kind-unanswered']);
	});

	it('blocks when API discovery fails, but only warns when working from files', () => {
		expect(findBlockerCodes(stuck, 2, {served: {known: false, why: 'failed'}})).toEqual(['discovery-failed']);
		expect(buildPlan(stuck, 2, {served: notRequested, backend: 'folder'}).notes.join('\n')).toContain(
			'Not checked',
		);
	});
});

describe('invalid manifests', () => {
	it('blocks an invalid document in the latest or the target manifest', () => {
		expect(findBlockerCodes(withExtraResource('---\n# Source: web/templates/bad.yaml\nkind: [\n'), 1)).toEqual([
			'manifest-unreadable',
		]);
		expect(
			findBlockerCodes(
				[
					{
						revision: 1,
						status: 'superseded',
						manifest: `${configMaps('web')}---apiVersion: v1\nkind: ConfigMap\nmetadata: {name: glued}\n`,
					},
					{revision: 2, status: 'deployed'},
				],
				1,
			),
		).toEqual(['manifest-unreadable']);
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded', manifest: buildManifestDocument('v1', 'ConfigMap', 'y')},
					{revision: 2, status: 'deployed'},
				],
				1,
			),
		).toEqual(['manifest-unreadable']);
	});
});

describe('resources that the rollback deletes', () => {
	const pvc = buildManifestDocument('v1', 'PersistentVolumeClaim', 'data');
	const address = 'PersistentVolumeClaim/shop/data';

	it.each([
		['a PVC', pvc, address],
		['a namespace', buildManifestDocument('v1', 'Namespace', 'data'), 'Namespace/data'],
		[
			'a CRD',
			buildManifestDocument('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.com'),
			'CustomResourceDefinition.apiextensions.k8s.io/widgets.example.com',
		],
	])('blocks deleting %s, whether or not the live resource was read', (_, manifest, object) => {
		expect(buildPlan(withExtraResource(manifest), 1).reasons).toMatchObject([
			{code: 'deletes-data', object, acknowledge: object === address ? 'deletes-data' : null},
		]);
		expect(buildPlan(withExtraResource(manifest), 1, live(object, {})).reasons).toMatchObject([
			{code: 'deletes-data', object},
			{code: 'deletes-unmarked', object},
		]);
	});

	it('honors a live resource policy only when it is exactly "keep"', () => {
		expect(findBlockerCodes(withExtraResource(pvc), 1, live(address, {'helm.sh/resource-policy': 'keep'}))).toEqual(
			[],
		);
		expect(
			findBlockerCodes(withExtraResource(pvc), 1, live(address, {'helm.sh/resource-policy': ' Keep '})),
		).toEqual(['deletes-data', 'deletes-unmarked']);
	});

	it('ignores a keep policy that is only in the manifest, as Helm does', () => {
		expect(
			findBlockerCodes(
				withExtraResource(`${pvc}  annotations:\n    helm.sh/resource-policy: keep\n`),
				1,
				live(address, {}),
			),
		).toEqual(['deletes-data', 'deletes-unmarked']);
	});

	it('allows acknowledging the deletion of a PVC that no longer exists', () => {
		expect(buildPlan(withExtraResource(pvc), 1, live(address, null)).reasons).toMatchObject([
			{code: 'deletes-data-absent', acknowledge: 'deletes-data-absent'},
		]);
		expect(
			buildPlan(withExtraResource(pvc), 1, {...live(address, null), acknowledge: ['deletes-data-absent']})
				.verdict,
		).toBe('go');
	});

	it('does not block a PVC that the target revision also has', () => {
		expect(
			findBlockerCodes(
				[
					{revision: 1, status: 'superseded', manifest: pvc},
					{revision: 2, status: 'deployed', manifest: pvc + configMaps('web')},
				],
				1,
			),
		).toEqual([]);
	});

	it('blocks deleting a resource that another release now owns', () => {
		const otherOwner = {'meta.helm.sh/release-name': 'api', 'meta.helm.sh/release-namespace': 'shop'};
		const revisions = withExtraResource(configMaps('extra'));
		expect(findBlockerCodes(revisions, 1, live('ConfigMap/shop/extra', otherOwner))).toEqual(['deletes-foreign']);
		expect(
			findBlockerCodes(
				revisions,
				1,
				live('ConfigMap/shop/extra', {...otherOwner, 'meta.helm.sh/release-name': 'web'}),
			),
		).toEqual([]);
		expect(
			findBlockerCodes(
				revisions,
				1,
				live('ConfigMap/shop/extra', {...otherOwner, 'helm.sh/resource-policy': 'keep'}),
			),
		).toEqual([]);
		expect(
			findBlockerCodes(
				revisions,
				1,
				live('ConfigMap/shop/extra', {
					'meta.helm.sh/release-name': 'web',
					'meta.helm.sh/release-namespace': 'other',
				}),
			),
		).toEqual(['deletes-foreign']);
	});
});

describe('resources that the rollback restores', () => {
	it('requires acknowledgment to take over a resource of another release', () => {
		const revisions: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
			{revision: 2, status: 'deployed'},
		];
		const changes = live('ConfigMap/shop/old', {
			'meta.helm.sh/release-name': 'api',
			'meta.helm.sh/release-namespace': 'shop',
		});
		expect(buildPlan(revisions, 1, changes).reasons).toMatchObject([
			{code: 'takes-over', acknowledge: 'takes-over'},
		]);
	});
});

describe('Helm version', () => {
	const helm3 = {path: 'helm', version: 'v3.22.0', major: 3, minor: 22, supported: true};

	it('requires acknowledgment to use Helm 3 on a release applied by Helm 4', () => {
		const revisions = stuck.map(spec => ({...spec, applyMethod: 'ssa'}));
		expect(buildPlan(revisions, 2, {helm: helm3})).toMatchObject({
			verdict: 'stop',
			reasons: [{code: 'helm3-drops-apply-method', acknowledge: 'helm3-drops-apply-method', acknowledged: false}],
		});
		expect(buildPlan(revisions, 2, {helm: helm3, acknowledge: ['helm3-drops-apply-method']})).toMatchObject({
			verdict: 'go',
			reasons: [{acknowledged: true}],
		});
		expect(findBlockerCodes(revisions, 2)).toEqual([]);
		expect(findBlockerCodes(stuck, 2, {helm: helm3})).toEqual([]);
	});

	it('blocks a rollback of a release that uses resource sequencing', () => {
		expect(findBlockerCodes([...stuck.slice(0, 2), {...stuck[2]!, body: {sequenced: true}}], 2)).toEqual([
			'helm-drops-sequence',
		]);
	});

	it('blocks when Helm is missing or unsupported but still shows the command', () => {
		const plan = buildPlan(stuck, 2, {
			helm: null,
			helmProblem: {code: 'helm-missing', message: 'No Helm was found in PATH.', hint: null},
		});
		expect(getBlockerCodes(plan)).toEqual(['helm-missing']);
		expect(plan.steps[1]!.command).toEqual([
			'helm',
			'rollback',
			'web',
			'2',
			'--kube-context=kind',
			'--namespace=shop',
			'--history-max=0',
			'--wait',
			'--timeout=5m0s',
		]);
		expect(findBlockerCodes(stuck, 2, {helm: {...helm3, version: 'v3.13.3', minor: 13, supported: false}})).toEqual(
			['helm-unsupported'],
		);
		expect(
			findBlockerCodes(stuck, 2, {
				helm: null,
				helmProblem: {code: 'helm-unsupported', message: 'helm named no version.', hint: null},
			}),
		).toEqual(['helm-unsupported']);
	});

	it('allows acknowledging an old Helm 3, but not Helm 2 or an unknown version', () => {
		const acknowledge = ['helm-unsupported'];
		expect(
			buildPlan(stuck, 2, {acknowledge, helm: {...helm3, version: 'v3.13.3', minor: 13, supported: false}})
				.verdict,
		).toBe('go');
		expect(
			buildPlan(stuck, 2, {acknowledge, helm: {...helm3, version: 'v2.17.0', major: 2, supported: false}})
				.verdict,
		).toBe('stop');
		expect(
			buildPlan(stuck, 2, {
				acknowledge,
				helm: null,
				helmProblem: {code: 'helm-unsupported', message: 'No version.', hint: null},
			}).verdict,
		).toBe('stop');
	});

	it.each([
		[0, true],
		[1, true],
		[2, false],
	])('blocks an apiVersion change with Helm 4.%i: %s', (minor, isBlocked) => {
		const history: readonly RevisionSpec[] = [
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
		expect(
			findBlockerCodes(history, 1, {helm: {...helm3, version: `v4.${minor}.0`, major: 4, minor}}).includes(
				'helm-unsupported',
			),
		).toBe(isBlocked);
	});

	it('does not require Helm when working from files', () => {
		expect(findBlockerCodes(stuck, 2, {helm: null, backend: 'folder', served: notRequested})).toEqual([]);
	});
});

describe('--acknowledge', () => {
	it('clears only the named blockers', () => {
		const revisions = [
			{revision: 1, status: 'failed', manifest: configMaps('web')},
			{revision: 2, status: 'deployed', body: {sequenced: true}},
		];
		expect(findBlockerCodes(revisions, 1).toSorted()).toEqual([
			'helm-drops-sequence',
			'same-manifest',
			'target-not-completed',
		]);
		expect(buildPlan(revisions, 1, {acknowledge: ['same-manifest', 'target-not-completed']}).verdict).toBe('stop');
		expect(
			buildPlan(revisions, 1, {acknowledge: ['same-manifest', 'target-not-completed', 'helm-drops-sequence']})
				.verdict,
		).toBe('go');
	});

	it('offers only known blocker codes', () => {
		expect([...acknowledgeableBlockerCodes].every(code => blockerCodes.includes(code))).toBe(true);
	});
});

describe('unread release records', () => {
	it('blocks when the required record payloads were not read', () => {
		const history = buildTestHistory(...stuck);
		const unread = {
			...history,
			revisions: history.revisions.map(revision => ({...revision, record: {...revision.record, decoded: null}})),
		};
		expect(getBlockerCodes(buildRollbackPlan(buildApplyFacts(unread, 2)))).toEqual(
			expect.arrayContaining(['record-unread']),
		);
	});
});

/** How ownership, API discovery and permissions affect the order of findings and the recommendation. */
import {describe, expect, it} from 'vitest';
import {toKnown} from '../../source/shared/result.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import type {Facts, Finding, Triage} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive} from '../support/builders/live.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';
import {
	blockedDeletion,
	createLeftover,
	createOwnedResource,
	createRemovedApi,
	otherReleaseOwner,
	partialPermissions,
	withDiscovery,
	withLeftovers,
	withOwnership,
	withPermissions,
} from './states/live-cases.ts';

const getRuleIds = ({findings}: Triage): readonly string[] => findings.map(({row}) => row);
const interruptedUpgrade: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];
const interruptedRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];

const findOption = ({options}: Finding, wanted: string) => options.find(({id}) => id === wanted);

describe('resource owned by another release', () => {
	const withForeignOwner = (facts: Facts): Facts => ({
		...facts,
		ownership: toKnown([
			createOwnedResource(otherReleaseOwner('yes'), {
				address: 'Deployment.apps/shop/web-0',
				kind: 'Deployment',
				name: 'web-0',
			}),
		]),
	});

	it('reports the ownership conflict instead of drift', () => {
		const facts = withForeignOwner(
			buildFacts(buildHistory({revision: 1, status: 'superseded'}, {revision: 2}), buildLive({2: ['foreign']})),
		);
		expect(getRuleIds(triage(facts))).toEqual(['stolen-object']);
		expect(getRuleIds(triage({...facts, ownership: {known: false, why: 'failed'}}))).toEqual(['drift']);
	});

	it('still reports drift in other resources', () => {
		expect(
			getRuleIds(
				triage(
					withForeignOwner(
						buildFacts(
							buildHistory({revision: 1, status: 'superseded'}, {revision: 2}),
							buildLive({2: ['foreign', 'missing']}),
						),
					),
				),
			),
		).toEqual(['stolen-object', 'drift']);
	});

	it('does not recommend a rollback that would take over the resource', () => {
		const baseline = triage(withOwnership([createOwnedResource({kind: 'this-release'})], interruptedUpgrade));
		expect(baseline.findings[0]).toMatchObject({row: 'stale-upgrade-lock', recommended: 'rollback'});
		const {findings, recommended} = triage(
			withOwnership([createOwnedResource(otherReleaseOwner('yes'))], interruptedUpgrade),
		);
		const [lock] = findings;
		expect(lock).toMatchObject({row: 'stale-upgrade-lock', recommended: 'mark-failed'});
		expect(recommended?.id).toBe('mark-failed');
		expect(findOption(lock!, 'rollback')).toMatchObject({
			risk: 'high',
			effect: wording('ConfigMap/web-config', 'shop/other'),
		});
	});

	it('requires removing the resource from the chart before an upgrade and warns about uninstalling', () => {
		const {findings} = triage(
			withOwnership(
				[createOwnedResource(otherReleaseOwner('yes'), {revisions: [1]})],
				[{revision: 1, status: 'failed', description: 'Upgrade "web" failed: context deadline exceeded'}],
			),
		);
		const found = findings.find(({row}) => row !== 'stolen-object')!;
		expect(formatNeeds(findOption(found, 'upgrade')?.needs)).toEqual(wording('ConfigMap/web-config', 'shop/other'));
		const [stuck] = triage(
			withOwnership(
				[createOwnedResource(otherReleaseOwner('yes'), {revisions: [1]})],
				[{revision: 1, status: 'uninstalling', description: 'Deletion in progress (or silently failed)'}],
			),
		).findings;
		expect(findOption(stuck!, 'uninstall')?.effect).toEqual(wording('4.3', 'ConfigMap/web-config'));
	});
});

describe('removed API', () => {
	it('reports the removed API instead of the stuck rollback and offers no rollback', () => {
		const found = triage(withDiscovery({gone: [createRemovedApi([3, 1])]}, interruptedRollback));
		expect(getRuleIds(found)).toEqual(['removed-api']);
		expect(found.findings[0]?.options.map(({id}) => id)).toEqual(['mark-failed', 'repair', 'upgrade']);
		expect(found.recommended).toMatchObject({
			id: 'mark-failed',
			command: expect.stringMatching(/^helm-triage unlock \S+ --to=failed /v) as string,
		});
		expect(getRuleIds(triage(withDiscovery({}, interruptedRollback)))).toEqual(['pending-rollback']);
	});

	it('skips rollback targets that use the removed API', () => {
		const {target} = triage(
			withDiscovery({gone: [createRemovedApi([2])]}, [
				{revision: 1, status: 'superseded', manifest: '---\na: 1\n'},
				{revision: 2, status: 'superseded', manifest: '---\na: 2\n'},
				{revision: 3},
			]),
		);
		expect(target).toMatchObject({
			revision: 1,
			passedOver: [
				{revision: 2, why: expect.stringContaining('uses shop.example.test/v1beta1 Widget') as string},
			],
		});
	});

	it('reports only the pending rollback when API discovery fails', () => {
		const found = triage({...withDiscovery({}, interruptedRollback), apis: {known: false, why: 'failed'}});
		expect(getRuleIds(found)).toEqual(['pending-rollback']);
		expect(found.unknown).toContainEqual({what: wording('APIs'), verb: null});
	});

	it('offers to migrate or remove the affected manifest documents', () => {
		const effect = (facts: Facts): string => findOption(triage(facts).findings[0]!, 'repair')?.effect ?? '';
		expect(effect(withDiscovery({gone: [createRemovedApi([2])]}))).toEqual(
			wording('shop.example.test/v1beta1', 'Widget'),
		);
		expect(
			effect(
				withDiscovery({
					gone: [
						createRemovedApi([2], {
							apiVersion: 'policy/v1beta1',
							kind: 'PodSecurityPolicy',
							successor: null,
						}),
					],
				}),
			),
		).toEqual(wording('policy/v1beta1', 'PodSecurityPolicy'));
		expect(
			findOption(triage(withDiscovery({gone: [createRemovedApi([2])]})).findings[0]!, 'repair')?.command,
		).toMatch(/^helm-triage repair \S+ --fix=apis /v);
		const lost = triage(withDiscovery({gone: [createRemovedApi([2], {successor: null})]})).findings[0]!;
		expect(findOption(lost, 'wait')).toMatchObject({title: wording(), command: null});
	});
});

describe('missing permissions', () => {
	it('lists each missing permission and its impact', () => {
		const {unknown} = triage(withPermissions(partialPermissions));
		expect(unknown).toContainEqual({what: wording(), verb: 'list pods'});
		expect(unknown).toContainEqual({what: wording('deployments.apps'), verb: 'patch deployments.apps'});
		expect(unknown.map(({what}) => what).join('\n')).not.toMatch(/secrets|events/v);
	});

	it('prints a minimal Role that grants them', () => {
		const [found] = triage(withPermissions(partialPermissions)).findings;
		expect(findOption(found!, 'wait')?.effect).toContain(
			'{"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"helm-release","namespace":"shop"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["list"]},{"apiGroups":[""],"resources":["pods/log"],"verbs":["get"]}]}',
		);
	});

	it('lists cluster checks that were forbidden or failed', () => {
		const {unknown} = triage(
			buildFacts(buildHistory({revision: 1}), {
				clusterContext: toKnown({
					namespace: {known: false, why: 'forbidden', verb: 'get namespaces'},
					quotas: {known: false, why: 'not-asked'},
					webhooks: {known: false, why: 'failed'},
				}),
			}),
		);
		expect(unknown).toContainEqual({what: wording(), verb: 'get namespaces'});
		expect(unknown).toContainEqual({what: wording('webhook'), verb: null});
		expect(unknown.map(({what}) => what)).toMatchInlineSnapshot(`
			[
			  "drift from the stored manifest: skipped",
			  "resource readiness and hook Jobs: skipped",
			  "your permissions: skipped",
			  "whether the namespace is being deleted: permission denied",
			  "whether required admission webhooks are available: read failed",
			]
		`);
	});
});

describe('release without records', () => {
	it('diagnoses the release from its leftover resources', () => {
		expect(getRuleIds(triage(withLeftovers([createLeftover('web')])))).toEqual(['history-hole']);
		expect(
			getRuleIds(
				triage(withLeftovers([createLeftover('web', {deletion: blockedDeletion}), createLeftover('more')])),
			),
		).toEqual(['uninstall-stuck']);
		expect(getRuleIds(triage(withLeftovers([])))).toEqual([]);
	});

	it('reports the missing permission when leftover resources cannot be listed', () => {
		const found = triage(
			buildFacts(buildHistory(), {leftovers: {known: false, why: 'forbidden', verb: 'list ConfigMap'}}),
		);
		expect(found.findings).toEqual([]);
		expect(found.unknown).toContainEqual({what: wording(), verb: 'list ConfigMap'});
	});
});

describe('latest revision that uses a removed API', () => {
	it('finds no rollback target, because Helm builds the latest manifest for every rollback', () => {
		const {target} = triage(withDiscovery({gone: [createRemovedApi([3, 1])]}, interruptedRollback));
		expect(target).toEqual({
			revision: null,
			why: wording('revision 3', 'shop.example.test/v1beta1', 'Widget'),
			passedOver: [],
		});
	});
});

describe('informational findings', () => {
	const upgraded: readonly RecordInput[] = [
		{revision: 1, status: 'superseded', config: {mode: 'blue'}},
		{revision: 2, config: {mode: 'green'}},
	];

	it('omits upgrade changes unless there is a problem to explain', () => {
		expect(getRuleIds(triage(withPermissions(partialPermissions, upgraded)))).toEqual(['forbidden']);
		expect(
			getRuleIds(
				triage({
					...withPermissions(partialPermissions, upgraded),
					ownership: toKnown([createOwnedResource(otherReleaseOwner('yes'))]),
				}),
			),
		).toEqual(['stolen-object', 'forbidden', 'values-changed-alone']);
	});
});

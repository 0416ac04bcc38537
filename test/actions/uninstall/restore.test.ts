import {describe, expect, it} from 'vitest';
import {buildCancelUninstallPlan} from '../../../source/actions/uninstall/restore.ts';
import {
	absentEntry,
	buildTestHistory,
	configMaps,
	liveEntry,
	ownershipAnnotations,
	type RevisionSpec,
} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {buildUninstallFacts, listBlockers, type UninstallFactOverrides} from './facts.ts';

const live = new Map([liveEntry('ConfigMap/shop/web'), liveEntry('ConfigMap/shop/more')]);
const stuck: RevisionSpec = {
	revision: 2,
	status: 'uninstalling',
	manifest: configMaps('web', 'more'),
	body: {
		info: {
			status: 'uninstalling',
			description: 'Deletion in progress (or silently failed)',
			deleted: '2026-11-02T03:02:00Z',
			first_deployed: '2026-11-02T03:00:00Z',
			last_deployed: '2026-11-02T03:01:00Z',
		},
	},
};
const buildPlan = (revisions: readonly RevisionSpec[], changes: UninstallFactOverrides = {}) =>
	buildCancelUninstallPlan(buildUninstallFacts(buildTestHistory(...revisions), {live, ...changes}));

describe('buildCancelUninstallPlan', () => {
	it('marks the latest revision deployed and clears its deletion time', () => {
		const plan = buildPlan([{revision: 1, status: 'superseded'}, stuck]);
		expect([plan.verdict, plan.action, plan.policy !== null, plan.steps.map(({id}) => id)]).toEqual([
			'go',
			'uninstall',
			false,
			['backup', 'write', 'check', 'watch'],
		]);
		expect(plan.steps[1]?.patch).toEqual({
			subject: 'record',
			object: 'Secret/shop/sh.helm.release.v1.web.v2',
			operation: 'patch',
			changes: [
				{path: 'info.status', from: 'uninstalling', to: 'deployed'},
				{path: 'info.description', from: 'Deletion in progress (or silently failed)', to: wording()},
				{path: 'metadata.labels.status', from: 'uninstalling', to: 'deployed'},
				{path: 'info.deleted', from: '2026-11-02T03:02:00Z', to: ''},
			],
		});
	});

	it('marks the latest revision failed when an older one is deployed', () => {
		const changes = buildPlan([{revision: 1, status: 'deployed'}, stuck]).steps[1]?.patch?.changes;
		expect(changes?.map(({to}) => to)).toEqual(['failed', wording(), 'failed', '']);
	});

	it('blocks and suggests a rollback when a resource is missing, terminating or unreadable', () => {
		const [web] = liveEntry('ConfigMap/shop/web');
		const findBlockers = (changed: readonly [string, unknown]) =>
			buildPlan([stuck], {live: new Map([...live, changed as [string, never]])}).reasons;
		expect(findBlockers(absentEntry(web))).toMatchObject([
			{code: 'objects-gone', message: wording('ConfigMap/shop/web')},
		]);
		expect(
			findBlockers(
				liveEntry(web, ownershipAnnotations, {metadata: {deletionTimestamp: '2026-11-02T03:02:01Z'}}),
			)[0]?.message,
		).toEqual(wording('2026-11-02T03:02:01Z'));
		expect(findBlockers([web, {known: false, why: 'failed'}])[0]?.message).toEqual(wording());
	});

	it('blocks when there is no uninstall, it may still be running or Flux manages the release', () => {
		expect(listBlockers(buildPlan([{revision: 1, status: 'deployed'}]))).toEqual([
			'not-uninstalling sh.helm.release.v1.web.v1',
		]);
		expect(listBlockers(buildPlan([{revision: 1, status: 'deployed', broken: 'H4sI'}]))).toEqual([
			'not-uninstalling',
		]);
		expect(listBlockers(buildPlan([{...stuck, at: 3590}]))).toEqual(['uninstall-may-run']);
		expect(listBlockers(buildPlan([stuck], {owners: [{tool: 'flux', mark: 'label', where: 'record'}]}))).toEqual([
			'owned-elsewhere flux',
		]);
	});

	it('lists resources that another release now owns', () => {
		const plan = buildPlan([stuck], {
			live: new Map([
				...live,
				liveEntry('ConfigMap/shop/web', {
					'meta.helm.sh/release-name': 'other',
					'meta.helm.sh/release-namespace': 'shop',
				}),
			]),
		});
		expect(plan.notes.join(' ')).toEqual(wording('ConfigMap/shop/web', 'shop/other'));
	});
});

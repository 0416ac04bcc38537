import {describe, expect, it} from 'vitest';
import {buildCancelUninstallPlan} from '../../../source/actions/uninstall/restore.ts';
import {isUninstallPlan} from '../../../source/actions/uninstall/types.ts';
import {absentAt, configMaps, historyOf, liveAt, marks, type Told} from '../plan/release.ts';
import {codesOf, factsOf, type Changes} from './facts.ts';

const live = new Map([liveAt('ConfigMap/shop/web'), liveAt('ConfigMap/shop/more')]);
const stuck: Told = {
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
const planOf = (told: readonly Told[], changes: Changes = {}) =>
	buildCancelUninstallPlan(factsOf(historyOf(...told), {live, ...changes}));

describe('buildCancelUninstallPlan', () => {
	it('marks the latest revision deployed and clears its deletion time', () => {
		const plan = planOf([{revision: 1, status: 'superseded'}, stuck]);
		expect([plan.verdict, plan.action, isUninstallPlan(plan), plan.steps.map(({id}) => id)]).toEqual([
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
				{
					path: 'info.description',
					from: 'Deletion in progress (or silently failed)',
					to: 'Brought back by helm-triage, was uninstalling',
				},
				{path: 'metadata.labels.status', from: 'uninstalling', to: 'deployed'},
				{path: 'info.deleted', from: '2026-11-02T03:02:00Z', to: ''},
			],
		});
	});

	it('marks the latest revision failed when an older one is deployed', () => {
		const changes = planOf([{revision: 1, status: 'deployed'}, stuck]).steps[1]?.patch?.changes;
		expect(changes?.map(({to}) => to)).toEqual([
			'failed',
			'Marked failed by helm-triage, was uninstalling',
			'failed',
			'',
		]);
	});

	it('blocks and suggests a rollback when a resource is missing, terminating or unreadable', () => {
		const [web] = liveAt('ConfigMap/shop/web');
		const message = (changed: readonly [string, unknown]) =>
			planOf([stuck], {live: new Map([...live, changed as [string, never]])}).reasons;
		expect(message(absentAt(web))).toMatchObject([
			{
				code: 'objects-gone',
				message: expect.stringContaining(
					'ConfigMap/shop/web was deleted. Recreate missing resources with `helm-triage rollback shop/web 2`',
				) as string,
			},
		]);
		expect(
			message(liveAt(web, marks, {metadata: {deletionTimestamp: '2026-11-02T03:02:01Z'}}))[0]?.message,
		).toContain('has been terminating since 2026-11-02T03:02:01Z');
		expect(message([web, {known: false, why: 'failed'}])[0]?.message).toContain('could not be read');
	});

	it('blocks when there is no uninstall, it may still be running or Flux manages the release', () => {
		expect(codesOf(planOf([{revision: 1, status: 'deployed'}]))).toEqual([
			'not-uninstalling sh.helm.release.v1.web.v1',
		]);
		expect(codesOf(planOf([{revision: 1, status: 'deployed', broken: 'H4sI'}]))).toEqual(['not-uninstalling']);
		expect(codesOf(planOf([{...stuck, at: 3590}]))).toEqual(['uninstall-may-run']);
		expect(codesOf(planOf([stuck], {owners: [{tool: 'flux', mark: 'label', where: 'record'}]}))).toEqual([
			'owned-elsewhere flux',
		]);
	});

	it('lists resources that another release now owns', () => {
		const plan = planOf([stuck], {
			live: new Map([
				...live,
				liveAt('ConfigMap/shop/web', {
					'meta.helm.sh/release-name': 'other',
					'meta.helm.sh/release-namespace': 'shop',
				}),
			]),
		});
		expect(plan.notes.join(' ')).toContain('Now owned by another release: ConfigMap/shop/web (shop/other).');
	});
});

import {expect, it} from 'vitest';
import {buildPlanOverview} from '../../../source/actions/plan/overview.ts';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {planAction} from '../../../source/actions/registry.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {createActionFixture} from '../rollback/setup.ts';

const configMap = (data: Readonly<Record<string, string>>): string =>
	`---\n${JSON.stringify({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'web'}, data})}\n`;

const describeDeletions = (plan: Plan): string | undefined =>
	buildPlanOverview(plan).find(({label}) => label === 'Deletes')?.text;

it('says that nothing is deleted only if that is known', async () => {
	const {session} = createActionFixture([
		{revision: 1, status: 'superseded', manifest: configMap({mode: 'blue'})},
		{revision: 2, status: 'deployed', manifest: configMap({mode: 'green'})},
	]);
	const result = await drainSteps(
		planAction(
			session,
			{kind: 'rollback', to: 1},
			{namespace: 'shop', name: 'web', acknowledge: []},
			new AbortController().signal,
		),
	);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	const plan = result.value;
	const object = plan.objects[0]!;
	const removedKey = {
		path: ['data', 'mode'],
		change: 'removed',
		before: 'green',
		after: null,
		outcome: 'restored',
		reason: '',
		owner: null,
		taken: false,
	} as const;
	const loss = {
		kind: 'pod-storage',
		impact: 'data-loss',
		resource: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web'},
		isDeleted: false,
		isDirect: false,
		message: '',
	} as const;
	expect(describeDeletions(plan)).toBe('nothing');
	expect(describeDeletions({...plan, objects: [{...object, change: 'unknown'}]})).toMatchInlineSnapshot(
		`"not fully checked"`,
	);
	expect(describeDeletions({...plan, objects: [{...object, fields: [removedKey]}]})).toMatchInlineSnapshot(
		`"keys of a Secret or ConfigMap"`,
	);
	expect(describeDeletions({...plan, consequences: [loss]})).toMatchInlineSnapshot(
		`"no resource, but data may be lost"`,
	);
});

import {expect, it} from 'vitest';
import {nameConfigBackups} from '../../../source/actions/plan/build.ts';
import {formatPlan, type FormattedPlan} from '../../../source/actions/plan/overview.ts';
import {planAction} from '../../../source/actions/registry.ts';
import {listPlanRows} from '../../../source/actions/view/rows.ts';
import {cli} from '../../cli/command-line.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {wording} from '../../support/wording.ts';
import {configMaps} from '../plan/release.ts';
import {createActionFixture} from '../rollback/setup.ts';

async function planRollback(): Promise<FormattedPlan> {
	const {session} = await demoSession();
	const target = {namespace: 'payments', name: 'ledger', acknowledge: []};
	const plan = await valueOf(planAction(session, {kind: 'rollback', to: 1}, target, new AbortController().signal));
	return formatPlan(plan, session.redactor);
}

const listSections = (plan: FormattedPlan, isFull: boolean): readonly string[] => [
	...new Set(listPlanRows(plan, isFull).map(({section}) => section)),
];

it('leaves steps, settings and standard notes to the full view', async () => {
	const plan = await planRollback();
	expect(listSections(plan, false)).toEqual(['risk', 'overview', 'changes', 'run']);
	expect(listSections(plan, true)).toEqual(['risk', 'overview', 'resources', 'steps', 'notes']);
});

it('shows every warning and note', async () => {
	const warnings = Array.from({length: 20}, (_, index) => `Warning ${index}.`);
	const rows = listPlanRows({...(await planRollback()), warnings, notes: ['A note.']}, false);
	expect(rows.map(({text}) => text)).toEqual(expect.arrayContaining([...warnings, 'A note.']));
});

it('does not say that nothing is deleted if a resource is recreated', async () => {
	const plan = await planRollback();
	const rows = listPlanRows({...plan, objects: [{...plan.objects[0]!, change: 'recreate'}]}, false);
	expect(rows.find(({cells}) => cells?.[0] === 'Deletes')?.text).toContain('ConfigMap/ledger-config');
});

it('folds version labels into one row', async () => {
	const {session} = await demoSession();
	const plan = await planRollback();
	const object = plan.objects[0]!;
	const label = {...object.fields[0]!, path: ['metadata', 'labels', 'helm.sh/chart'], before: 'a-2', after: 'a-1'};
	const relabeled = Array.from({length: 40}, (_, index) => ({
		...object,
		address: `ConfigMap/payments/item${index}`,
		fields: [label],
	}));
	const rows = listPlanRows(formatPlan({...plan, objects: [...relabeled, object]}, session.redactor), false);
	expect(rows.filter(({section}) => section === 'changes').map(({cells}) => cells)).toEqual([
		['ConfigMap/ledger-config'],
		['40 resources'],
	]);
});

it('names the backed-up resources once when a plan is extended', async () => {
	const plan = await planRollback();
	expect(plan.steps[0]?.title).toContain('ConfigMap/ledger-config');
	expect(nameConfigBackups(plan)).toEqual(plan.steps);
});

it('fits one screen, and prints the flags that run it', async () => {
	const backend = createActionFixture([
		{revision: 1, status: 'superseded', manifest: configMaps('old')},
		{revision: 2, status: 'deployed', manifest: configMaps('new')},
	]);
	const {stdout} = await cli(['rollback', 'shop/web', '--dry-run'], backend);
	expect(stdout.split('\n').length).toBeLessThan(24);
	expect(stdout).toEqual(wording('risk', 'helm rollback'));
	const flags = /--confirm \S+ --digest \S+/v.exec(stdout)![0].split(' ');
	expect(await cli(['rollback', 'shop/web', ...flags], backend)).toMatchObject({code: 0});
});

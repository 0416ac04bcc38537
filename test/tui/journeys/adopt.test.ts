import {describe, expect, it} from 'vitest';
import {buildRevisionRecord, configMaps} from '../../actions/plan/release.ts';
import {finishedRun, modal, planVerdict} from '../../support/ui/conditions.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import {inputError, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

const unownedConfigMap = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'loose'} as const;

/** Creates a session with release web and a manually created ConfigMap. */
const createAdoptSession = async (): Promise<DemoSession> =>
	demoSession({}, scenario => ({
		...scenario,
		records: [buildRevisionRecord({revision: 1, status: 'deployed', manifest: configMaps('web')})],
		objects: [
			{
				...unownedConfigMap,
				value: {
					apiVersion: 'v1',
					kind: 'ConfigMap',
					metadata: {
						name: 'loose',
						namespace: 'shop',
						uid: 'uid-loose',
						resourceVersion: '7',
						managedFields: [
							{
								manager: 'kubectl-create',
								operation: 'Update',
								apiVersion: 'v1',
								time: '2026-11-02T03:02:30Z',
								fieldsType: 'FieldsV1',
								fieldsV1: {'f:data': {'.': {}, 'f:a': {}}},
							},
						],
					},
					data: {a: 'one'},
				},
			},
		],
	}));

describe('adopt in the UI', () => {
	it.each([
		[80, 24],
		[160, 50],
	])('prompts for a resource, adopts it and undoes the adoption at %ix%i', async (columns, rows) => {
		const {session, clock, memory} = await createAdoptSession();
		const isAdopted = (): boolean =>
			JSON.stringify(memory.live.get(unownedConfigMap)).includes('meta.helm.sh/release-name');
		const ui = openInTest(session, {size: {columns, rows}});
		await ui.see('shop/web');
		ui.press('open');
		await ui.see('1 Triage', '● live');
		ui.press('adopt');
		await ui.see(modal('adopt'));
		ui.type('loose\r');
		await ui.see(inputError('loose'));
		ui.key('ctrl-u');
		ui.type('cm/loose\r');
		await ui.see(planVerdict('go'), 'ConfigMap/loose', 'meta.helm.sh/release-name', 'H keep on uninstall');
		ui.press('keep-history');
		await ui.see('helm.sh/resource-policy', 'H without keep');
		ui.press('keep-history');
		await ui.gone('helm.sh/resource-policy');
		expect(isAdopted()).toBe(false);
		ui.press('run');
		ui.type('web\r');
		await ui.see(finishedRun, 'cm/loose', 'Z undo', screenText);
		expect(isAdopted()).toBe(true);
		expect(ui.terminal.rows()).toHaveLength(rows);
		await clock.pass(1000);
		ui.press('undo');
		await ui.see(planVerdict('go'), screenText);
		ui.press('run');
		ui.type('web\r');
		await ui.see(finishedRun);
		expect(isAdopted()).toBe(false);
	});
});

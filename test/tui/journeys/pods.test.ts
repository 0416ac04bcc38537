import {describe, expect, it} from 'vitest';
import {finishedRun, planVerdict, question, workingRelease} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, notice} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('pod actions in the UI', () => {
	it('lets the user select a pod, and deletes only the confirmed one', async () => {
		const {session, memory} = await demoSession();
		const listPods = () =>
			memory.live
				.all()
				.filter(({kind, name}) => kind === 'Pod' && name.startsWith('catalog-'))
				.map(({name}) => name);
		const [pod, ...others] = listPods();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/catalog');
		await ui.see(workingRelease);
		await ui.frame();
		ui.type('P');
		await ui.see(notice('pod', 'P'), `▸✔ ├ ${pod!}`);
		ui.type('P');
		await ui.see(planVerdict('go'), `delete ${pod}`);
		ui.press('run');
		await ui.see(question);
		expect(listPods()).toContain(pod);
		ui.type('catalog\r');
		await ui.see(lineWith('✔', pod!), finishedRun);
		expect(listPods()).toEqual(others);
	});

	it('lets the user select a workload, and restarts only after confirmation', async () => {
		const {session, memory} = await demoSession();
		const readDeployment = () =>
			JSON.stringify(
				memory.live.get({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'catalog'}),
			);
		const ui = openInTest(session);
		await openRelease(ui, 'shop/catalog');
		await ui.see(workingRelease);
		ui.type('T');
		await ui.see(notice('workload', 'T'), '▸✔ Deployment/catalog');
		ui.type('T');
		await ui.see(planVerdict('go'), 'restart deployment/catalog');
		ui.press('run');
		await ui.see(question);
		expect(readDeployment()).not.toContain('kubectl.kubernetes.io/restartedAt');
		ui.type('catalog\r');
		await ui.see(lineWith('deployment/catalog'), finishedRun);
		expect(readDeployment()).toContain('kubectl.kubernetes.io/restartedAt');
	});
});

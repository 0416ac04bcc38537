import {describe, expect, it} from 'vitest';
import {demoSession} from '../../support/ui/demo-session.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

describe('pod actions in the UI', () => {
	it('asks for a pod, lists the choices after a typo and deletes only the confirmed pod', async () => {
		const {session, memory} = await demoSession();
		const listPods = () =>
			memory.live
				.all()
				.filter(({kind, name}) => kind === 'Pod' && name.startsWith('catalog-'))
				.map(({name}) => name);
		const [pod, ...others] = listPods();
		const ui = openInTest(session);
		await openRelease(ui, 'shop/catalog');
		await ui.see('Nothing to do');
		ui.type('P');
		await ui.see('Which pod of', 'pod:');
		ui.type('typo\r');
		await ui.see('The release has no pod "typo".', `Pod/${pod!}`);
		ui.press('back');
		await ui.see('1 Triage');
		ui.type(`P${pod!}\r`);
		await ui.see('GO', 'delete pods', pod!);
		ui.press('run');
		await ui.see('Type the release name');
		expect(listPods()).toContain(pod);
		ui.type('catalog\r');
		await ui.see(`Deleted ${pod!}`);
		expect(listPods()).toEqual(others);
	});

	it('asks for a workload, cancels on Escape and restarts only after confirmation', async () => {
		const {session, memory} = await demoSession();
		const readDeployment = () =>
			JSON.stringify(
				memory.live.get({apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'catalog'}),
			);
		const ui = openInTest(session);
		await openRelease(ui, 'shop/catalog');
		await ui.see('Nothing to do');
		ui.type('T');
		await ui.see('Which workload of', 'workload:');
		ui.key('escape');
		await ui.gone('Which workload of');
		ui.type('Tdeployment/catalog\r');
		await ui.see('GO', 'restart workloads', 'Deployment/catalog');
		ui.press('run');
		await ui.see('Type the release name');
		expect(readDeployment()).not.toContain('kubectl.kubernetes.io/restartedAt');
		ui.type('catalog\r');
		await ui.see('Restarted deployment/catalog');
		expect(readDeployment()).toContain('kubectl.kubernetes.io/restartedAt');
	});
});

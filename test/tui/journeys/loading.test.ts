import {expect, it} from 'vitest';
import {planVerdict, queuedRollback} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

const pressRollbackWhileLoading = async () => {
	const {session} = await demoSession();
	const loading = Promise.withResolvers<void>();
	const ui = openInTest({
		...session,
		store: {
			...session.store,
			async *list(scope, signal) {
				if (scope.name !== null) {
					await loading.promise;
				}

				return yield* session.store.list(scope, signal);
			},
		},
	});
	await openRelease(ui, 'payments/api');
	ui.press('rollback');
	await ui.see(lineWith('plan'), queuedRollback);
	return {ui, finishLoading: loading.resolve};
};

it('opens the rollback plan once, when the release has loaded', async () => {
	const {ui, finishLoading} = await pressRollbackWhileLoading();
	finishLoading();
	await ui.see(planVerdict('go'), 'helm rollback api 1');
	await ui.gone(queuedRollback);
	ui.press('back');
	await ui.see('1 Triage', 'Options');
	ui.press('reload');
	expect(await ui.frame()).not.toContain('Preflight');
});

it('forgets the rollback key when another key follows it', async () => {
	const {ui, finishLoading} = await pressRollbackWhileLoading();
	ui.press('tab-history');
	await ui.gone(queuedRollback);
	finishLoading();
	await ui.see('Install complete');
	expect(await ui.frame()).not.toContain('Preflight');
});

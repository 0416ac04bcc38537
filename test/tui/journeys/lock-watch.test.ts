import {describe, expect, it} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import {ok} from '../../../source/shared/result.ts';
import {simulateWrite} from '../../support/builders/rewritten.ts';
import {
	evidence,
	finding,
	heldLock,
	lockWatch,
	option,
	question,
	releaseState,
	screen,
} from '../../support/ui/conditions.ts';
import {demoSession, type DemoSession} from '../../support/ui/demo-session.ts';
import type {Driver} from '../../support/ui/drive.ts';
import {lineWith, refusal, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';

/** Opens the demo's pending release and waits for the watch to start. */
const watchApi = async (
	changes: (demo: DemoSession) => Partial<Session> = () => ({}),
): Promise<{readonly demo: DemoSession; readonly driver: Driver}> => {
	const demo = await demoSession({watchFor: 20});
	const ui = openInTest({...demo.session, ...changes(demo)});
	await ui.see('payments/api');
	ui.press('filter');
	ui.type('payments/api\r');
	await ui.see('1 of 23');
	ui.press('open');
	await ui.see(lockWatch, '20 s');
	return {demo, driver: ui};
};

/** Advances one second at a time, because the countdown starts a new sleep after each tick. */
const advanceSeconds = async ({clock}: DemoSession, count: number): Promise<void> => {
	for (let second = 0; second < count; second++) {
		await clock.pass(1000);
	}
};

describe('watching a pending release', () => {
	it('shows the finding immediately, counts down and reports no activity', async () => {
		const {demo, driver} = await watchApi();
		await driver.see(finding('stale-upgrade-lock'), option('rollback', 1), 'S stop watching');
		await advanceSeconds(demo, 3);
		await driver.see(lockWatch, '17 s');
		await advanceSeconds(demo, 17);
		await driver.gone(lockWatch);
		await driver.see(finding('stale-upgrade-lock'));
		await driver.see(evidence('activity'), lineWith('4 resources', '20 s'));
	});

	it('keeps the finding when the watch is skipped', async () => {
		const {driver} = await watchApi();
		driver.press('skip-watch');
		await driver.gone(lockWatch, 'S stop watching');
		await driver.see(finding('stale-upgrade-lock'), option('rollback', 1));
		expect(driver.holds(evidence('activity'))).toBe(false);
	});

	it('reports a running upgrade when Helm writes during the watch', async () => {
		const state = {written: false};
		const {demo, driver} = await watchApi(({session: {cluster}}) => ({
			cluster: {
				...cluster!,
				async read(targets, signal) {
					const answers = await cluster!.read(targets, signal);
					return answers.map((answer, index) =>
						state.written &&
						targets[index]!.kind === 'ConfigMap' &&
						answer.ok &&
						answer.value.found === 'here'
							? ok({
									found: 'here',
									value: simulateWrite(answer.value.value, {
										manager: 'helm',
										operation: 'Apply',
										time: '2026-11-02T03:14:05Z',
									}),
								} as const)
							: answer,
					);
				},
			},
		}));
		state.written = true;
		await advanceSeconds(demo, 20);
		await driver.see(heldLock, option('wait'), screenText);
		driver.press('fold', 'last');
		await driver.see(screen('evidence'), screenText);
	});

	it('stops on leaving the release and restarts on reopening it', async () => {
		const {driver} = await watchApi();
		driver.press('back');
		await driver.see('1 of 23');
		await driver.gone(lockWatch);
		driver.press('open');
		await driver.see(lockWatch, '20 s');
	});

	it('keeps watching after the user declares the client dead', async () => {
		const {demo, driver} = await watchApi();
		driver.press('client-dead');
		await driver.see(question);
		driver.type('runner 7 was preempted\r');
		await driver.see(evidence('statement'), 'runner 7', 'preempted', lockWatch);
		await advanceSeconds(demo, 20);
		await driver.gone(lockWatch);
		await driver.see('runner 7', 'preempted');
	});
});

describe('release that is not pending', () => {
	it('starts no watch and reports that there is none to skip', async () => {
		const {session} = await demoSession({watchFor: 20});
		const ui = openInTest(session);
		await ui.see('payments/api');
		ui.press('filter');
		ui.type('payments/ledger\r');
		await ui.see('1 of 23');
		ui.press('open');
		await ui.see(releaseState('working'));
		ui.press('skip-watch');
		await ui.see(refusal('skip-watch'));
		expect(ui.holds(lockWatch)).toBe(false);
	});
});

it('calls a locked release whose pods work blocked, not failing', async () => {
	const {session} = await demoSession({}, undefined, 'lost-final-write-helm4');
	const ui = openInTest({...session, staleAfter: 1});
	await ui.see('payments/api');
	ui.press('open');
	await ui.see('Options', '▲ blocked');
	expect(ui.terminal.rows()[0]).toContain('▲ blocked');
});

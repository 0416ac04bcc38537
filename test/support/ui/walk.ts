import {
	anyPlan,
	finding,
	finishedRun,
	groupMembers,
	heldLock,
	modal,
	option,
	planVerdict,
	question,
	recordPart,
	releaseList,
	resultWatch,
	runningHelm,
	screen,
	tab,
	workingRelease,
} from './conditions.ts';
import type {Driver, Expectation} from './drive.ts';
import type {ManualClock} from './manual-clock.ts';

export type Capture = (name: string) => Promise<void>;

/** Opens a release from the list by its name. */
export const openRelease = async (ui: Driver, name: string): Promise<void> => {
	ui.press('filter');
	ui.key('ctrl-u');
	ui.type(`${name}\r`);
	await ui.see('1 of 23', name);
	ui.press('open');
	await ui.see('1 Triage', name.split('/')[1]!);
};

export const backToList = async (ui: Driver): Promise<void> => {
	ui.press('back');
	await ui.see('RELEASE', 'REV');
};

/** Advances the clock in small steps until the expectation holds, so that displayed durations are deterministic. */
export const passUntil = async (ui: Driver, clock: ManualClock, expected: Expectation): Promise<void> => {
	const deadline = clock.now() + 120_000;
	await ui.frame();
	while (!ui.holds(expected) && clock.now() < deadline) {
		await clock.pass(250);
		await ui.frame();
	}

	await ui.see(expected);
};

const visitTriageScreens = async (ui: Driver, capture: Capture): Promise<void> => {
	const decisions: ReadonlyArray<readonly [string, string, Expectation]> = [
		['decision-held', 'shop/cart', heldLock],
		['decision-unreadable', 'legacy/crm', finding('corrupt-record')],
		['decision-mismatch', 'legacy/billing', finding('ledger-mismatch')],
		['decision-rollback-stuck', 'data/postgres', finding('pending-rollback')],
		['decision-owned-by-flux', 'monitoring/prometheus', 'Flux'],
		['decision-several-deployed', 'shop/checkout', finding('ledger-mismatch')],
		['decision-uninstalled', 'batch/reports', finding('uninstalled-kept')],
		['decision-healthy', 'shop/catalog', workingRelease],
	];
	for (const [name, release, expected] of decisions) {
		await openRelease(ui, release);
		await ui.see(expected);
		await capture(name);
		await backToList(ui);
	}
};

const visitTabs = async (ui: Driver, capture: Capture): Promise<void> => {
	await openRelease(ui, 'payments/api');
	await ui.see(option('rollback', 1));
	await capture('decision');
	for (const [command, name, text] of [
		['fold', 'finding', screen('evidence')],
		['rules', 'runbook', 'SITUATION'],
		['namespace', 'namespaces', 'Namespace:'],
		['events', 'events', 'event'],
		['logs', 'logs-none', 'No logs'],
	] as const) {
		ui.press(command);
		await ui.see(text);
		await ui.gone('Options', 'Loading');
		await capture(name);
		ui.press('back');
		await ui.see('Options');
	}

	ui.press('tab-history');
	await ui.see('WHEN', 'Install complete');
	await capture('history');
	ui.press('machine');
	await ui.see(modal('machine'));
	await capture('machine');
	ui.press('back');
	ui.press('tab-record');
	await ui.see('user-supplied', 'mode');
	await capture('values');
	ui.press('all');
	await ui.see(recordPart('values', 2));
	await capture('values-computed');
	ui.press('part-manifest');
	await ui.see(recordPart('manifest', 2), 'kind: Secret');
	ui.press('filter');
	ui.type('image\r');
	await ui.see('match 1 of');
	await capture('manifest-search');
	ui.press('part-metadata');
	await ui.see(recordPart('metadata', 2));
	await capture('record');
	await backToList(ui);
	await openRelease(ui, 'payments/ledger');
	ui.press('part-hooks');
	await ui.see(recordPart('hooks', 2), '# events:');
	await capture('hooks');
	ui.press('part-order');
	await ui.see('[Order]', 'Job/');
	await capture('order');
	await backToList(ui);
	await openRelease(ui, 'shop/web');
	ui.press('tab-history');
	await ui.see('WHEN', 'mode-25');
	await capture('history-long');
	ui.press('mark', 'down', 'down');
	await ui.see('diff rev 25');
	await capture('history-marked');
	ui.press('mark');
	await ui.see('Revision 23 → 25', 'mode-25');
	await capture('diff');
	ui.press('back');
	await ui.see('2 History');
	await backToList(ui);
	await openRelease(ui, 'shop/orders');
	ui.press('tab-drift');
	await ui.see('by-hand');
	await capture('drift');
	ui.press('open');
	await ui.see(screen('repairs'), 'ConfigMap/orders-config');
	await capture('drift-options');
	ui.press('back');
	await ui.see(tab('drift'));
	ui.press('next', 'next', 'next', 'fold', ...Array.from({length: 8}, () => 'down' as const));
	await ui.see('Ignored: ');
	await capture('drift-unfolded');
	ui.press('yaml');
	await ui.see('kind: Deployment');
	ui.press('next');
	await ui.see('replicas: 5');
	await capture('object');
	ui.press('back');
	await ui.see('4 Drift');
	await backToList(ui);
	await openRelease(ui, 'payments/fraud');
	await ui.see('Failing');
	await capture('decision-outage');
	ui.press('logs');
	await ui.see('following');
	await capture('logs');
	ui.press('back');
	await ui.see('Failing');
	ui.press('tab-live');
	await ui.see('CrashLoopBackOff');
	await capture('live');
	await backToList(ui);
	await openRelease(ui, 'data/kafka');
	await ui.see(option('mark-failed'));
	ui.press('open');
	await ui.see('mark failed', anyPlan);
	await capture('plan-unlock');
	ui.press('back');
	await ui.see('Triage');
	await backToList(ui);
	await openRelease(ui, 'legacy/crm');
	await ui.see(finding('corrupt-record'));
	ui.press('tab-record');
	await ui.see(recordPart('metadata', 2), 'byte');
	await capture('record-unreadable');
	ui.press('tab-history');
	await ui.see('unreadable');
	await capture('history-unreadable');
	await backToList(ui);
	await openRelease(ui, 'shop/checkout');
	ui.press('tab-history');
	await ui.see('▲ ');
	await capture('history-anomalies');
	await backToList(ui);
};

const rollBack = async (ui: Driver, clock: ManualClock, capture: Capture): Promise<void> => {
	await openRelease(ui, 'monitoring/prometheus');
	await ui.see('Flux');
	ui.press('rollback');
	await ui.see(planVerdict('stop'));
	await capture('plan-stopped');
	ui.press('back');
	await ui.see('1 Triage');
	await backToList(ui);
	await openRelease(ui, 'payments/api');
	await ui.see(option('rollback', 1));
	ui.press('runbook');
	await ui.see('Meaning');
	await capture('runbook-page');
	ui.press('back');
	await ui.see('Options');
	ui.press('open');
	await ui.see(planVerdict('go'));
	await capture('plan');
	ui.press('options');
	await ui.see(modal('options'));
	await capture('plan-options');
	ui.press('back');
	await ui.gone(modal('options'));
	ui.press('run');
	await ui.see(question);
	ui.type('ap');
	await ui.see('ap▏');
	await capture('plan-confirm');
	ui.type('i\r');
	await ui.see(runningHelm, 'helm rollback');
	await capture('run');
	await clock.pass(10_000);
	await ui.see(resultWatch, '3 deployed');
	await capture('run-watch');
	ui.press('skip-watch');
	await ui.see(finishedRun, 'revision 1');
	await capture('run-done');
	ui.press('back');
	await ui.see('1 Triage', '3 deployed');
	ui.press('tab-history');
	await ui.see('Rollback to 1');
	await capture('history-rolled-back');
	await backToList(ui);
};

/** Toggles the mark on a release in the list. */
const markRelease = async (ui: Driver, name: string): Promise<void> => {
	ui.press('filter');
	ui.key('ctrl-u');
	ui.type(`${name}\r`);
	await ui.see(`/ ${name}`);
	ui.press('mark', 'back');
	await ui.gone(`/ ${name}`);
};

const rollBackGroup = async (ui: Driver, clock: ManualClock, capture: Capture): Promise<void> => {
	await markRelease(ui, 'search/indexer');
	await markRelease(ui, 'monitoring/prometheus');
	await ui.see('2 marked');
	await capture('releases-marked');
	ui.press('rollback');
	await ui.see(planVerdict('stop'), '1 of 2');
	await capture('group-stopped');
	ui.press('back');
	await ui.see('RELEASE');
	await markRelease(ui, 'monitoring/prometheus');
	await markRelease(ui, 'legacy/wiki');
	ui.press('rollback');
	await ui.see(planVerdict('go'), '2 releases in legacy and search');
	await capture('group');
	ui.press('run');
	await ui.see(question);
	await capture('group-confirm');
	ui.type('2 releases in legacy and search\r');
	await ui.see(groupMembers('running'));
	await capture('group-run');
	await passUntil(ui, clock, finishedRun);
	await capture('group-done');
	ui.press('back');
	await ui.see('RELEASE', '2 marked');
	ui.press('back');
	await ui.gone('2 marked');
};

const repairAndUndo = async (ui: Driver, clock: ManualClock, capture: Capture): Promise<void> => {
	await openRelease(ui, 'shop/checkout');
	await ui.see(finding('ledger-mismatch'));
	ui.press('repair');
	await ui.see(screen('repairs'), 'revision 3');
	await capture('repairs');
	ui.press('open');
	await ui.see(planVerdict('go'), 'repair');
	await capture('plan-repair');
	ui.press('run');
	ui.type('checkout\r');
	await ui.see(finishedRun);
	await capture('run-repair');
	await clock.pass(1000);
	ui.press('undo');
	await ui.see(planVerdict('go'), 'restore');
	await capture('plan-undo');
	ui.press('back');
	await ui.see(finishedRun);
	ui.press('back');
	await ui.see(screen('repairs'));
	ui.press('back');
	await ui.see('1 Triage');
	ui.press('tab-history');
	await ui.see('WHEN');
	ui.press('undo');
	await ui.see(screen('backups'));
	await capture('backups');
	ui.press('back');
	await ui.see('2 History', 'WHEN');
	await backToList(ui);
};

const visitOtherActions = async (ui: Driver, capture: Capture): Promise<void> => {
	await openRelease(ui, 'preview/web-pr-1482');
	await ui.see(finding('uninstall-stuck'));
	ui.press('uninstall');
	await ui.see(planVerdict('stop'), 'finalizer-may-hang');
	await capture('plan-uninstall');
	ui.press('back');
	await ui.see('1 Triage');
	await backToList(ui);
	await openRelease(ui, 'shop/catalog');
	await ui.see(workingRelease);
	ui.press('undo');
	await ui.see(screen('backups'));
	await capture('backups-none');
	ui.press('back');
	await ui.see('1 Triage');
	ui.press('adopt');
	await ui.see(modal('adopt'));
	await capture('adopt-question');
	ui.key('escape');
	await ui.gone(modal('adopt'));
	await backToList(ui);
};

/** Visits every screen of the demo and calls `capture` with a name for each. */
export const visitAllScreens = async (ui: Driver, clock: ManualClock, capture: Capture): Promise<void> => {
	// Labels load first. A record shows as unreadable only after its payload has been fetched.
	await ui.see(releaseList, 'unreadable');
	// The preview loads only after the cursor has stopped moving.
	await clock.pass(200);
	await capture('releases');
	ui.press('changes');
	await ui.see(screen('changes'), '1h', 'payments/api rev 2');
	await capture('changes');
	ui.press('back');
	await ui.see('q quit');
	ui.press('help');
	await ui.see(modal('help'));
	await capture('help');
	ui.press('back');
	await ui.see('RELEASE');
	ui.press('palette');
	ui.type('so');
	await ui.see(modal('palette'), 'sort');
	await capture('palette');
	ui.press('back');
	await ui.see('RELEASE');
	ui.press('filter');
	ui.type('pending');
	await ui.see('/ pending▏');
	await capture('releases-filter');
	ui.press('back');
	await visitTriageScreens(ui, capture);
	await visitTabs(ui, capture);
	await rollBack(ui, clock, capture);
	await rollBackGroup(ui, clock, capture);
	await repairAndUndo(ui, clock, capture);
	await visitOtherActions(ui, capture);
};

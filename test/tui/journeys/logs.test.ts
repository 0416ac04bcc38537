import {describe, expect, it} from 'vitest';
import type {Cluster} from '../../../source/kubernetes/types.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {screen, tab} from '../../support/ui/conditions.ts';
import {demoSession} from '../../support/ui/demo-session.ts';
import {lineWith, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {openRelease} from '../../support/ui/walk.ts';

const start = async (release: string, change: (cluster: Cluster) => Partial<Cluster>) => {
	const {session, clock} = await demoSession();
	const ui = openInTest({...session, cluster: {...session.cluster!, ...change(session.cluster!)}});
	await openRelease(ui, release);
	await ui.see(tab('decision'));
	return {ui, clock};
};

describe('logs', () => {
	it('opens the crashed run, switches run and container, and redacts before searching', async () => {
		const {ui} = await start('payments/fraud', () => ({
			log: async ({pod, previous}) =>
				ok([
					`${previous ? 'crashed' : 'started'} in ${pod}`,
					'\u{1B}[2Jdsn postgres://app:hunter2hunter2@db/app',
				]),
		}));
		ui.press('logs');
		await ui.see('(previous run)', 'crashed in fraud-', 'CrashLoopBackOff', 'dsn postgres://');
		const [pod] = /fraud-\w+-\w+/v.exec(await ui.frame())!;
		ui.press('previous-container');
		await ui.see(`started in ${pod}`);
		ui.type('/hunter\r');
		await ui.see(lineWith('hunter'));
		ui.press('container');
		await ui.see('Container:', '(current)');
		ui.type('\t\r');
		await ui.see(' in fraud-');
		expect(await ui.frame()).not.toContain(pod);
		expect(ui.terminal.written()).not.toContain('hunter2');
	});

	it('follows, pauses when scrolled back and keeps the lines of a deleted pod', async () => {
		let count = 50;
		const {ui, clock} = await start('payments/fraud', () => ({
			log: async ({previous}) =>
				ok(previous || count === 0 ? null : Array.from({length: count}, (_, index) => `request ${index + 1}.`)),
		}));
		ui.press('logs');
		await ui.see('following', 'request 50.');
		count = 60;
		await clock.pass(1000);
		await ui.see('request 60.');
		ui.press('first');
		await ui.see('paused', 'request 1.');
		count = 70;
		await clock.pass(1000);
		expect(await ui.frame()).toContain('of 60');
		ui.press('follow');
		await ui.see('following', 'request 70.');
		count = 0;
		await clock.pass(1000);
		await ui.see(lineWith('deleted'), 'request 70.');
	});

	it('quotes the last line in the headline, the others as evidence, and all in the details', async () => {
		const {ui} = await start('payments/fraud', () => ({
			log: async () => ok(['2026-11-02T15:13:27Z compiled rules', '2026-11-02T15:13:28Z loading model']),
		}));
		await ui.see(lineWith('loading model'), 'compiled rules');
		const frame = await ui.frame();
		expect(frame.match(/loading model/gv)).toHaveLength(1);
		ui.press('fold');
		await ui.see('log: loading model', 'log: compiled rules');
	});

	it('merges the replicas of a workload by time, and says which log could not be read', async () => {
		const pods: string[] = [];
		let isDenied = false;
		const {ui, clock} = await start('payments/fraud', () => ({
			async log({pod}) {
				pods.push(...(pods.includes(pod) ? [] : [pod]));
				const first = pods.indexOf(pod) + 1;
				const lines = [first, first + 2].map(step => `2026-11-02T15:13:0${step}.000000000Z step ${step}`);
				return isDenied && first === 2 ? fail('forbidden', 'Denied.') : ok(lines);
			},
		}));
		ui.press('logs');
		await ui.see('following');
		ui.press('merge');
		await ui.see('Deployment/fraud, 2 containers');
		const frame = await ui.frame();
		const order = Array.from(frame.matchAll(/\[(\S+)\] step (\d)/gv), ([, pod, step]) => `${pod} ${step}`);
		expect(order).toEqual([`${pods[0]} 1`, `${pods[1]} 2`, `${pods[0]} 3`, `${pods[1]} 4`]);
		isDenied = true;
		await clock.pass(1000);
		await ui.see(lineWith(`[${pods[1]}]`, 'Denied.'), 'step 3');
	});

	it('opens the pod of a failed hook', async () => {
		const {session} = await demoSession({}, undefined, 'pre-upgrade-hook-failed-helm4');
		const ui = openInTest({...session, cluster: {...session.cluster!, log: async () => ok(['relation exists'])}});
		await ui.see('failed');
		ui.press('open');
		await ui.see(tab('decision'));
		ui.press('logs');
		await ui.see('following', 'relation exists');
		expect(await ui.frame()).toContain('hook Job/');
	});

	it('reports missing permissions instead of empty results', async () => {
		const {ui} = await start('payments/fraud', cluster => ({
			log: async () => fail('forbidden', 'Cannot get pods/log.'),
			list: async (query, signal) =>
				query.kind === 'Event' ? fail('forbidden', 'Denied.') : cluster.list(query, signal),
		}));
		ui.press('logs');
		await ui.see('Cannot get pods/log.');
		ui.press('events');
		await ui.see(screen('events'), screenText);
	});
});

describe('events', () => {
	it("lists only the release's events, warnings first", async () => {
		const event = (name: string, type: string, message: string) => ({
			type,
			message,
			reason: 'Test',
			involvedObject: {kind: 'Deployment', namespace: 'payments', name},
		});
		const events = [
			event('fraud', 'Normal', 'scaled up'),
			event('fraud', 'Warning', 'over quota'),
			event('api', 'Warning', 'unrelated'),
		];
		const {ui} = await start('payments/fraud', cluster => ({
			list: async (query, signal) => (query.kind === 'Event' ? ok(events) : cluster.list(query, signal)),
		}));
		ui.press('events');
		await ui.see(lineWith('1 warning', '1 normal'));
		expect(await ui.frame()).toMatch(/over quota.*scaled up/sv);
	});
});

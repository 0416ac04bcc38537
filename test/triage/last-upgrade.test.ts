import {expect, it} from 'vitest';
import {getHealthVerdict} from '../../source/triage/render/view.ts';
import {runCli} from '../cli/host.ts';
import {workload} from '../support/builders/manifests.ts';
import {wording} from '../support/wording.ts';
import {diagnose, run, waiting} from './causes/situation.ts';

const before = [workload({container: {args: ['--mode=a'], resources: {requests: {cpu: '1'}}}})];
const after = workload({tag: '2', container: {args: ['--mode=b'], resources: {requests: {cpu: '2'}}}});

it('lists the changes riskiest first, and offers the rollback without recommending it', async () => {
	const result = await diagnose({before, live: run(after)});
	expect(result.lastUpgrade?.changes.map(({description}) => description)).toEqual([
		expect.stringContaining('--mode=b'),
		expect.stringContaining('image'),
		expect.stringContaining('requests.cpu'),
	]);
	expect(result.lastUpgrade?.rollback).toMatchObject({id: 'rollback', revision: 1});
	expect(result.recommended).toBeNull();
	expect(getHealthVerdict({...result, observed: {status: 'working', reason: ''}})).toMatchInlineSnapshot(
		`"No failure found"`,
	);
});

const withSettings = (settings: Readonly<Record<string, string>>) =>
	workload({container: {env: Object.entries(settings).map(([name, value]) => ({name, value}))}});

it.each([
	['8080', '8081', wording('Deployment/web', '8080')],
	['orders', 'ordrs', wording('ordrs')],
	['a;\nb "c";', 'a;\nb "c', wording()],
	['fast', 'safe', wording()],
])('lists a change from %j to %j above a tuned number', async (from, to, reason) => {
	const {lastUpgrade} = await diagnose({
		before: [withSettings({BATCH: '10', SETTING: from})],
		live: run(withSettings({BATCH: '20', SETTING: to})),
	});
	expect(lastUpgrade?.changes).toMatchObject([{after: to, reason}, {after: '20'}]);
});

it.each([
	['something fails', {before, live: run(after, waiting('CrashLoopBackOff'))}],
	['nothing changed', {live: run(after)}],
	['the release was just installed', {revisions: [{}], live: run(after)}],
	['the latest revision is a rollback', {before, revisions: [{}, {description: 'Rollback to 1'}], live: run(after)}],
])('lists nothing if %s', async (_, situation) => {
	const {lastUpgrade} = await diagnose(situation);
	expect(lastUpgrade).toBeNull();
});

it('prints the changes in the default output, and exits 0', async () => {
	const {code, stdout} = await runCli(['triage', 'shop/web', '--from=fixtures/demo/recording']);
	expect(code).toBe(0);
	expect(stdout).toEqual(wording());
});

import {expect, it} from 'vitest';
import {getHealthVerdict, listLastChanges} from '../../source/triage/render/view.ts';
import {runCli} from '../cli/host.ts';
import {workload} from '../support/builders/manifests.ts';
import {diagnose, run, waiting} from './causes/situation.ts';

const before = [workload({container: {args: ['--mode=a'], resources: {requests: {cpu: '1'}}}})];
const after = workload({tag: '2', container: {args: ['--mode=b'], resources: {requests: {cpu: '2'}}}});

it('lists the changes riskiest first, and offers the rollback without recommending it', async () => {
	const result = await diagnose({before, live: run(after)});
	expect(listLastChanges(result)?.lines).toEqual([
		expect.stringContaining('--mode=b'),
		expect.stringContaining('image'),
		expect.stringContaining('requests.cpu'),
	]);
	expect(result.lastUpgrade?.rollback).toMatchObject({id: 'rollback', revision: 1});
	expect(result.recommended).toBeNull();
	expect(getHealthVerdict({...result, observed: {status: 'working', reason: ''}})).toBe('No failure found');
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
	expect(stdout).toMatch(/check what revision \d+ changed/v);
});

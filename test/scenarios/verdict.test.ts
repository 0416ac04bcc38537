import {expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {wording} from '../support/wording.ts';
import {runOnRecording, type Observed, type Row} from './properties/verdicts.ts';

it.each([
	['payments/fraud', 'failing', 'OOMKilled'],
	['shop/reviews', 'failing', expect.stringContaining('Ingress')],
	['shop/orders', 'working', ''],
	['shop/catalog', 'working', ''],
])('finds %s of the demo %s', async (release, status, reason: unknown) => {
	const {observed} = await runOnRecording<Observed>('fixtures/demo/recording', 'triage', release);
	expect(observed).toEqual({status, reason});
});

it('does not list a release as working because its pods are ready', async () => {
	const {releases} = await runOnRecording<{releases: Row[]}>('fixtures/demo/recording', 'list', '--namespace=shop');
	expect(releases.find(({name}) => name === 'reviews')?.observed).toEqual({status: 'unknown', reason: wording()});
});

it('says in the history that a deployed revision fails', async () => {
	const history = async (...flags: string[]): Promise<string> => {
		const {stdout} = await runCli(['history', 'payments/fraud', '--from=fixtures/demo/recording', ...flags]);
		return stdout;
	};

	expect(await history()).toEqual(wording('down', 'OOMKilled'));
	expect(await history('--no-health')).not.toContain('OOMKilled');
});

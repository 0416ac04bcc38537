import {describe, expect, it} from 'vitest';
import type {HelmRunner} from '../../source/helm/types.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {helm4} from '../support/builders/facts.ts';
import {readRecordedRecords, sinceCreated} from '../support/builders/recording.ts';
import {buildSession, drain, type SessionInput} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
/** Revision 1 is deployed and revision 2 was interrupted. */
const locked = readRecordedRecords('upgrade-killed-helm4');
/** Sets the server time to the given number of seconds after the pending record was created. */
const withLockAge = (seconds: number): Pick<SessionInput, 'listing'> => ({
	listing: {serverTime: sinceCreated(locked[1]!, seconds)},
});
const createHelmRunner = (find: HelmRunner['find']): HelmRunner => ({
	find,
	running: async () => [],
	// eslint-disable-next-line require-yield
	async *run() {
		throw new Error('Unexpected Helm invocation');
	},
});

const triage = async (input: SessionInput) => {
	const {result} = await drain(
		triageRelease(
			buildSession(locked, {...withLockAge(3600), ...input}).session,
			{namespace: 'payments', name: 'api', live: true},
			signal,
		),
	);
	return result;
};

describe('triageRelease', () => {
	it('uses the server time and builds commands for the installed Helm version', async () => {
		const result = await triage({helm: createHelmRunner(async () => ok(helm4))});
		expect(result).toMatchObject({
			ok: true,
			value: {
				history: {release: {namespace: 'payments', name: 'api', revision: 2}},
				triage: {
					verdict: 'stale',
					recommended: {
						helmCommand:
							'helm rollback api 1 --kube-context=eu --namespace=payments --history-max=0 --wait=watcher --timeout=5m0s',
					},
				},
			},
		});
		expect(await triage(withLockAge(60))).toMatchObject({value: {triage: {verdict: 'held', recommended: null}}});
	});

	it('honors --client-dead and --stale-after', async () => {
		expect(await triage({...withLockAge(60), clientDead: 'runner gone'})).toMatchObject({
			value: {triage: {verdict: 'stale'}},
		});
		expect(await triage({staleAfter: 7200})).toMatchObject({value: {triage: {verdict: 'held'}}});
	});

	it('works without Helm and reports the version as unknown', async () => {
		const result = await triage({helm: createHelmRunner(async () => fail('helm-missing', 'There is no helm.'))});
		expect(result).toMatchObject({
			ok: true,
			value: {triage: {recommended: {helmCommand: expect.stringContaining('--wait --timeout') as string}}},
		});
		expect(result.ok && result.value.triage.unknown.map(({what}) => what)).toEqual(wording());
	});

	it('omits the command for records read from a folder', async () => {
		expect(await triage({backend: 'folder', driver: null})).toMatchObject({
			value: {triage: {recommended: {id: 'rollback', command: null}}},
		});
	});

	it('returns not-found for an unknown release', async () => {
		const {result} = await drain(
			triageRelease(buildSession([]).session, {namespace: 'shop', name: 'web', live: true}, signal),
		);
		expect(result).toMatchObject({ok: false, problem: {code: 'not-found'}});
	});
});

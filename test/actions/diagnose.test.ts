import {describe, expect, it, vi} from 'vitest';
import {diagnoseRelease} from '../../source/actions/diagnose.ts';
import type {Cluster, DryRunApplyResult} from '../../source/kubernetes/types.ts';
import type {Session} from '../../source/session/types.ts';
import {ok} from '../../source/shared/result.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

type Rejection = Extract<DryRunApplyResult, {kind: 'refused'}>;

async function diagnose(
	scenario: string,
	rejection: Pick<Rejection, 'code' | 'verb'> | null,
	backend: Session['backend'] = 'cluster',
	plans: 'all' | 'recommended' = 'all',
) {
	const {session} = await demoSession({}, undefined, scenario);
	const dryRunApply = vi.fn<Cluster['dryRunApply']>(async ({object}) =>
		ok(
			(rejection === null
				? {kind: 'applied', value: object}
				: {kind: 'refused', message: 'denied', ...rejection}) as DryRunApplyResult,
		),
	);
	const {triage} = await valueOf(
		diagnoseRelease(
			{...session, backend, cluster: {...session.cluster!, dryRunApply}},
			{namespace: 'payments', name: 'api', live: true, plans},
			new AbortController().signal,
		),
	);
	return {
		...triage,
		dryRunApply,
		unchecked: triage.unknown.find(({what}) => what.startsWith('rollback preflight'))?.what,
	};
}

describe('preflight of a recommended rollback', () => {
	const broken = 'image-changed-helm4';

	it('keeps a rollback that passes', async () => {
		const {recommended, unchecked, dryRunApply} = await diagnose(broken, null);
		expect([recommended?.id, unchecked]).toEqual(['rollback', undefined]);
		expect(dryRunApply).toHaveBeenCalled();
	});

	it('recommends the next option if the API server rejects the rollback', async () => {
		const {recommended, findings} = await diagnose(broken, {code: 'forbidden', verb: null});
		expect(recommended?.id).toBe('upgrade');
		const rollback = findings[0]?.options.find(({id}) => id === 'rollback');
		expect(rollback?.effect).toEqual(wording());
		expect(rollback?.command).toMatch(/^helm-triage rollback api /v);
	});

	it('says which permission is missing instead of printing a command that would fail halfway', async () => {
		const {recommended} = await diagnose(broken, {code: 'forbidden', verb: 'patch deployments'});
		expect(recommended).toMatchObject({id: 'rollback', command: null});
		expect(formatNeeds(recommended?.needs)).toEqual(wording());
	});

	it.each([
		['no dry runs', {code: 'dry-run-forbidden', verb: null}, 'cluster'],
		['no cluster', null, 'folder'],
	] as const)('keeps the rollback and reports the gap: %s', async (_gap, rejection, backend) => {
		const {recommended, unchecked} = await diagnose(broken, rejection, backend);
		expect(recommended?.id).toBe('rollback');
		expect(unchecked).toEqual(wording());
	});

	it('says that a rollback is blocked although it is not recommended', async () => {
		const {recommended, findings} = await diagnose('post-upgrade-hook-failed-helm4', {
			code: 'forbidden',
			verb: null,
		});
		expect(recommended?.id).not.toBe('rollback');
		expect(findings[0]?.options.find(({id}) => id === 'rollback')?.effect).toEqual(wording());
	});

	it('makes no dry run for other options if only the recommendation is wanted', async () => {
		const {recommended, dryRunApply} = await diagnose('hook-timed-out-helm4', null, 'cluster', 'recommended');
		expect(recommended?.id).toBe('upgrade');
		expect(dryRunApply).not.toHaveBeenCalled();
	});
});

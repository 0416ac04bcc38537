/** Checks the recommendation and rollback target for interrupted and failed operations on Helm 3 and 4. */
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {findRecording} from '../support/builders/recording.ts';
import type {LockVerdict} from '../../source/release/history/types.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {OptionId, Risk, Triage} from '../../source/triage/types.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const {signal} = new AbortController();

const query = {namespace: 'payments', name: 'api', live: true};

const triageScenario = async (name: string): Promise<Triage> => {
	const {triage} = await valueOf(
		triageRelease(
			await createRealSession({from: path.join(import.meta.dirname, '../../fixtures/scenarios', name)}),
			query,
			signal,
		),
	);
	return triage;
};

type Expected = {
	readonly row: string | null;
	readonly verdict?: LockVerdict;
	readonly recommended: OptionId | null;
	/**
	 * The risk of the rollback option, or null if none is offered. Omitted when it depends on the Helm version: Helm 3
	 * does not store the rollback target.
	 */
	readonly back?: Risk | null;
	/** The rollback target revision. */
	readonly target: number | null;
	/** Why each newer revision was skipped. */
	readonly not?: readonly string[];
};

const expected: Readonly<Record<string, Expected>> = {
	'upgrade-killed': {row: 'stale-upgrade-lock', verdict: 'stale', recommended: 'rollback', back: 'low', target: 1},
	'upgrade-killed-in-hook': {
		row: 'stale-upgrade-lock',
		verdict: 'stale',
		recommended: 'mark-failed',
		back: 'high',
		target: 1,
	},
	'upgrade-under-way': {row: 'stale-upgrade-lock', verdict: 'cannot-tell', recommended: null, back: 'low', target: 1},
	'lost-final-write': {
		row: 'final-write-lost',
		verdict: 'final-write-lost',
		recommended: 'complete',
		back: 'high',
		target: 1,
	},
	'install-killed': {
		row: 'first-install-stuck',
		verdict: 'stale',
		recommended: 'mark-failed',
		back: 'medium',
		target: null,
	},
	'install-killed-with-claims': {
		row: 'first-install-stuck',
		verdict: 'stale',
		recommended: 'mark-failed',
		back: 'medium',
		target: null,
	},
	'rollback-killed': {
		row: 'pending-rollback',
		verdict: 'stale',
		recommended: 'rollback',
		back: 'medium',
		target: 2,
		not: ['1: it is not known to fix the failure'],
	},
	'rollback-hook-failed': {
		row: 'pending-rollback',
		verdict: 'stale',
		recommended: 'mark-failed',
		back: 'high',
		target: 1,
		not: ['2: the interrupted rollback was reverting it'],
	},
	'removed-api': {row: 'removed-api', verdict: 'stale', recommended: 'mark-failed', back: null, target: null},
	'rolled-back-over-lock': {
		row: null,
		recommended: null,
		back: null,
		target: null,
		not: ['2: it was interrupted, then replaced by revision 3', '1: it has the same manifest as revision 3'],
	},
	'two-failed-upgrades': {
		row: 'wait-timed-out',
		recommended: 'rollback',
		back: 'medium',
		target: 2,
		not: ['3: it failed'],
	},
	'rollback-to-failed-fails': {
		row: 'immutable-field',
		recommended: 'upgrade',
		back: 'medium',
		target: 1,
		not: ['2: it failed, although its status is superseded'],
	},
	'rollback-over-lock-fails': {
		row: 'not-ready',
		recommended: 'fix',
		target: 1,
		not: ['2: it was interrupted, although its status is superseded'],
	},
	'pre-upgrade-hook-failed': {row: 'hook-failed', recommended: 'upgrade', back: 'high', target: 1},
	'post-upgrade-hook-failed': {row: 'hook-failed', recommended: 'upgrade', back: 'high', target: 1},
	'hook-timed-out': {row: 'hook-failed', recommended: 'upgrade', back: 'high', target: 1},
	'upgrade-timed-out-healthy': {row: 'wait-timed-out', recommended: null, back: 'medium', target: 1},
	'upgrade-cancelled': {row: 'failed-but-serving', recommended: 'rollback', back: 'medium', target: 1},
	'upgrade-recovered': {
		row: 'upgrade-rolled-back',
		recommended: null,
		back: null,
		target: null,
		not: ['2: it failed', '1: it has the same manifest as revision 3'],
	},
};

describe.each([3, 4])('recorded with Helm %i', major => {
	it.each(Object.entries(expected).filter(([name]) => findRecording(name, major).endsWith(String(major))))(
		'selects the expected action and rollback target for %s',
		async (name, {row, verdict = 'none', recommended, back: rollbackRisk, target, not: skipped = []}) => {
			const triage = await triageScenario(findRecording(name, major));
			const [first] = triage.findings;
			expect({
				row: first?.row ?? null,
				verdict: triage.verdict,
				recommended: triage.recommended?.id ?? null,
				...(rollbackRisk !== undefined && {
					back: first?.options.find(({id}) => id === 'rollback')?.risk ?? null,
				}),
				target: triage.target.revision,
				not: triage.target.passedOver.map(({revision, why}) => `${revision}: ${why}`),
			}).toEqual({
				row,
				verdict,
				recommended,
				...(rollbackRisk !== undefined && {back: rollbackRisk}),
				target,
				not: skipped,
			});
			if (triage.recommended?.id === 'rollback') {
				expect(triage.recommended.revision).toBe(target);
			}
		},
	);

	it('never offers to uninstall a PVC or mark an incomplete revision deployed', async () => {
		for (const name of [
			'install-killed-with-claims',
			'upgrade-killed',
			'upgrade-killed-in-hook',
			'rollback-killed',
			'rollback-hook-failed',
			'removed-api',
		]) {
			const {findings} = await triageScenario(findRecording(name, major));
			const offered = findings[0]?.options.map(({id}) => id) ?? [];
			expect([name, offered.includes('complete')]).toEqual([name, false]);
			expect([name, name !== 'install-killed-with-claims' || !offered.includes('uninstall')]).toEqual([
				name,
				true,
			]);
		}
	});

	it('offers only to wait while the lock is recent by server time', async () => {
		const {session} = await demoSession({}, scenario => scenario, findRecording('upgrade-under-way', major));
		const {triage} = await valueOf(triageRelease(session, query, signal));
		expect(triage).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress', options: [{id: 'wait'}]}],
		});
		expect(triage.findings[0]?.meaning).toEqual(wording());
	});

	it('compares live images with both revisions', async () => {
		const {match, findings} = await triageScenario(findRecording('upgrade-killed', major));
		expect(match.map(({revision, status}) => [revision, status])).toEqual([
			[2, 'pending-upgrade'],
			[1, 'deployed'],
		]);
		expect(match.every(({images}) => images.length > 0 && images.every(({live}) => live !== null))).toBe(true);
		expect(findings[0]?.evidence.map(({what}) => what)).toEqual(wording('revision 2'));
	});
});

/** Checks that each recorded incident gets a recommendation that the runbook considers safe. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {beforeAll, describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import type {Option, OptionId, Triage} from '../../source/triage/types.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {valueOf} from './value-of.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/scenarios');
const {signal} = new AbortController();

type Expected = {
	readonly row: string;
	readonly situation: string;
	readonly release: string;
	readonly refused: ReadonlyArray<{readonly stderr: string}>;
};

const names = readdirSync(folder).filter(name => name !== 'mixed-releases');
const readExpected = (name: string): Expected =>
	JSON.parse(readFileSync(path.join(folder, name, 'expected.json'), 'utf8')) as Expected;
const stripHelmSuffix = (name: string): string => name.replace(/-helm\d$/v, '');

/** Whether the failure appears only in Helm's output and not in the records. */
const needsLog = ({row, refused}: Expected, name: string): boolean =>
	refused.length > 0 && (row === 'none' || name.startsWith('owned-by-another') || name.startsWith('wrong-namespace'));

const triageScenario = async (name: string): Promise<Triage> => {
	const expected = readExpected(name);
	const log = needsLog(expected, name)
		? {name: 'helm.log', findings: explainLog(expected.refused.at(-1)!.stderr)}
		: null;
	const {triage} = await valueOf(
		triageRelease(
			await createRealSession({from: path.join(folder, name)}),
			{
				namespace: name.startsWith('record-moved') ? 'payments-copy' : 'payments',
				name: expected.release,
				live: true,
				log,
			},
			signal,
		),
	);
	return triage;
};

type Recommendation = OptionId | null;

/** Each option was verified on Helm 3 and 4. Null means that no action is recommended. */
const safeRecommendations: Readonly<Record<string, readonly Recommendation[]>> = {
	argo: [null],
	'chart-changed': ['rollback'],
	'claim-dropped': [null],
	'claim-template-changed': ['fix'],
	conflict: ['upgrade'],
	'custom-resource-edited': ['upgrade'],
	'definition-missing': ['upgrade'],
	'flags-clash': ['upgrade'],
	'forbidden-records': ['upgrade'],
	'forbidden-upgrade': ['upgrade'],
	gitops: [null],
	'hand-edited': [null],
	hole: [null],
	'hook-leftover': ['repair'],
	'hook-timed-out': ['upgrade'],
	'image-changed': ['rollback'],
	'install-killed': ['mark-failed'],
	'install-killed-with-claims': ['mark-failed'],
	'label-edited': ['repair'],
	'leaked-object': [null],
	'long-history': [null],
	'lost-final-write': ['complete'],
	'mixed-writers': [null],
	'name-in-use': ['upgrade'],
	'newest-cut': ['set-aside'],
	'newest-damaged': ['set-aside'],
	'newest-deleted': ['upgrade'],
	'newest-empty': ['set-aside'],
	'not-ready': [null],
	'object-deleted-by-hand': ['fix'],
	'object-dropped': [null],
	'object-invalid': ['upgrade'],
	'older-cut': ['set-aside'],
	'owned-by-a-release': ['upgrade'],
	'owned-by-another': ['adopt'],
	'policy-denied': ['upgrade'],
	'post-upgrade-hook-failed': ['upgrade'],
	'pre-upgrade-hook-failed': ['upgrade'],
	'pruned-target': [null],
	quota: ['upgrade'],
	'record-moved': [null],
	'record-too-large': ['upgrade'],
	'records-deleted': ['upgrade', 'repair'],
	'removed-api': ['mark-failed', 'repair'],
	'removed-api-unnoticed': ['repair'],
	'rollback-apply-failed': ['upgrade'],
	'rollback-hook-failed': ['mark-failed', null],
	'rollback-killed': ['rollback', 'complete'],
	'rollback-over-lock-fails': ['fix'],
	'rollback-to-failed-fails': ['upgrade'],
	'rollback-without-effect': [null],
	'rolled-back-over-lock': [null],
	'scaled-by-hand': ['upgrade'],
	'selector-changed': ['upgrade'],
	'stolen-object': ['adopt', null],
	'taken-by-release': ['repair', null],
	'terminating-namespace': [null, 'upgrade'],
	'two-clients': ['repair', null],
	'two-deployed': ['repair'],
	'two-failed-upgrades': ['rollback'],
	'uninstall-finalizer': ['wait'],
	'uninstall-hook-failed': [null],
	'uninstall-killed': ['wait'],
	'uninstalled-after-ten': [null],
	'uninstalled-kept': [null],
	'upgrade-cancelled': ['rollback', null],
	'upgrade-killed': ['rollback'],
	'upgrade-killed-in-hook': ['mark-failed'],
	'upgrade-recovered': [null],
	'upgrade-timed-out': ['rollback'],
	'upgrade-timed-out-healthy': [null],
	'upgrade-under-way': [null],
	'values-changed': ['rollback'],
	'values-lost': ['upgrade'],
	'webhook-denied': ['upgrade'],
	'webhook-down': ['upgrade'],
	'wrong-namespace': [null],
};

const dangerousCommandPattern =
	/--force|--take-ownership|--no-hooks|--reuse-values|\bdelete\b|\buninstall\b|helm rollback \S+ --|patch|label /v;

const getInstructions = ({command, needs}: Option): string =>
	[command, formatNeeds(needs)].filter(part => part !== null).join('\n');

describe('recommendations', () => {
	it('defines safe options for every recorded incident', () => {
		const bases = new Set(names.map(name => stripHelmSuffix(name)).filter(base => !base.startsWith('healthy-')));
		expect(Object.keys(safeRecommendations).toSorted()).toEqual([...bases].toSorted());
	});
});

describe.each(names)('recommendations for %s', name => {
	let triage: Triage;

	beforeAll(async () => {
		triage = await triageScenario(name);
	});

	it('recommends a safe option', () => {
		const {recommended, findings} = triage;
		expect(safeRecommendations[stripHelmSuffix(name)] ?? [null]).toContain(recommended?.id ?? null);
		expect(
			findings.every(({confidence, recommended: optionId}) => confidence !== 'cannot-tell' || optionId === null),
		).toBe(true);
		if (recommended === null) {
			return;
		}

		expect(recommended.risk).not.toBe('high');
		// Forcing conflicts is the fix for a manual edit that blocks server-side apply, and for nothing else.
		const allowedFlag = findings[0]?.row === 'apply-conflict' ? '--force-conflicts' : '';
		expect((recommended.command ?? '').replace(allowedFlag, '')).not.toMatch(dangerousCommandPattern);
		expect(getInstructions(recommended)).not.toBe('');
	});

	it('gives every rollback an explicit revision and disables pruning', () => {
		const rollbacks = triage.findings.flatMap(({options}) => options.filter(({id}) => id === 'rollback'));
		for (const option of rollbacks) {
			expect(option.revision).toBeGreaterThan(0);
			expect(getInstructions(option)).toMatch(
				/helm rollback \S+ \d+ .*--history-max=0|helm-triage rollback \S+ \d+|removed first|paused first/v,
			);
		}
	});
});

import {describe, expect, it} from 'vitest';
import {collectReleaseFacts} from '../../source/triage/pipeline.ts';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import {assessOption} from '../../source/triage/recommend/assess.ts';
import {buildRollbackOption} from '../../source/triage/options/options.ts';
import type {PreflightBlocker} from '../../source/triage/recommend/preflight.ts';
import type {OptionId, Triage} from '../../source/triage/types.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {claimSpec, workload} from '../support/builders/manifests.ts';
import {at, buildHistory, type RecordInput} from '../support/builders/record.ts';
import {createRealSession} from '../support/builders/session-options.ts';
import {splitShellWords} from '../support/shell-words.ts';
import {wording} from '../support/wording.ts';
import {collectFacts, container, diagnose, run, waiting} from './causes/situation.ts';

const locked: readonly RecordInput[] = [{revision: 1}, {revision: 2, status: 'pending-upgrade'}];
const target = {context: 'eu', namespace: 'shop', flags: []};
const pullError = waiting('ImagePullBackOff');
const crash = (message: string) =>
	container(
		{waiting: {reason: 'CrashLoopBackOff'}},
		{restartCount: 4, lastState: {terminated: {exitCode: 1, reason: 'Error', message}}},
	);
const findOption = ({findings}: Triage, id: OptionId) => findings[0]?.options.find(option => option.id === id);

describe('printed commands', () => {
	it('keep --client-dead as one argument', () => {
		const facts = buildFacts(buildHistory(...locked), {now: 60, clientDead: 'runner\nkilled; $(id)'});
		expect(splitShellWords(findOption(triage(facts), 'mark-failed')!.command!)).toContain(
			'--client-dead=runner killed; $(id)',
		);
	});

	it.each(['sql', 'configmap'] as const)('select the %s driver for Helm', driver => {
		const history = buildHistory(...locked);
		const {recommended} = triage(buildFacts({...history, release: {...history.release, driver}}));
		expect(recommended?.helmCommand).toEqual(wording());
	});
});

describe('a rollback that Helm failed at once', () => {
	it('is neither a timeout nor an upgrade', async () => {
		const description =
			'Release "web" failed: resource StatefulSet/shop/web not ready. status: Failed, message: 1 pods have failed';
		const {findings} = await diagnose({
			live: run(workload({kind: 'StatefulSet'}), pullError),
			revisions: [{}, {status: 'deployed'}, {status: 'failed', description}],
		});
		expect(findings[0]?.title).toEqual(wording('StatefulSet/web'));
		expect(findings.map(({row}) => row)).not.toContain('wait-timed-out');
	});
});

describe('rollback risk', () => {
	it.each([
		['Delete', 'high', false],
		['Retain', 'medium', true],
	])('follows whenDeleted: %s of a StatefulSet that it removes', async (whenDeleted, risk, isRecommended) => {
		const database = workload({
			kind: 'StatefulSet',
			name: 'db',
			spec: {
				persistentVolumeClaimRetentionPolicy: {whenDeleted},
				volumeClaimTemplates: [{metadata: {name: 'data'}, spec: claimSpec}],
			},
		});
		const result = await diagnose({
			before: [workload()],
			live: [...run(workload({tag: '2'}), pullError), ...run(database)],
		});
		expect(findOption(result, 'rollback')?.risk).toBe(risk);
		expect(findOption(result, 'rollback')?.effect.includes('data-db-0')).toBe(!isRecommended);
		expect(result.recommended?.id === 'rollback').toBe(isRecommended);
	});

	it('is high after a migration', async () => {
		const hooks = [
			{name: 'migrate', events: ['pre-upgrade'], phase: 'Succeeded', startedAt: at(2000), completedAt: at(2001)},
		];
		const result = await diagnose({
			before: [workload()],
			live: run(workload({tag: '2'}), crash('panic: nil map')),
			revisions: [{}, {hooks}],
		});
		expect(findOption(result, 'rollback')?.risk).toBe('high');
		expect(result.recommended?.id).not.toBe('rollback');
		expect(result.findings[0]?.avoid[0]).toContain('Job/migrate');
	});

	it('rules out a revision that was seen failing', () => {
		const history = buildHistory(...locked);
		const revisions = history.revisions.map(revision => ({...revision, seenFailing: 'it was seen failing'}));
		const facts = buildFacts({...history, revisions});
		expect(triage(facts).recommended?.id).toBe('mark-failed');
		expect(assessOption(facts, buildRollbackOption(facts, {to: 1}), {rule: 'values-lost'})).toMatchObject({
			isSafe: false,
			option: {risk: 'high'},
		});
	});

	it('returns to the newer revision if a rollback no longer fits the data', async () => {
		const {recommended} = await diagnose({
			before: [workload({tag: '2'})],
			live: run(workload(), {
				...crash('ERROR: column "name" does not exist'),
				metadata: {creationTimestamp: at(3001)},
			}),
			revisions: [{}, {}, {description: 'Rollback to 1'}],
		});
		expect(recommended).toMatchObject({id: 'rollback', revision: 2, risk: 'medium'});
	});
});

describe('deleting a resource with an immutable field', () => {
	const description =
		'Upgrade "web" failed: cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable';
	const diagnoseWith = async (blockers: readonly PreflightBlocker[]) =>
		triage(
			{
				...(await collectFacts({
					live: run(workload()),
					before: [workload()],
					stored: [workload({labels: {tier: 'a'}, spec: {selector: {matchLabels: {tier: 'a'}}}})],
					revisions: [{status: 'deployed'}, {status: 'failed', description}],
				})),
				target,
			},
			new Map([
				['upgrade --recreate=deployment/web --chart=CHART', {blockers, unchecked: null, goesBeyondHelm: false}],
			]),
		);
	const blocker = {code: 'subchart-missing', object: null, message: 'A subchart is missing.', canAcknowledge: false};

	it('is one command with the upgrade, which has the acknowledgements that it needs', async () => {
		const result = await diagnoseWith([{...blocker, code: 'reduces-availability', kind: 'routine'}]);
		const {command, needs} = findOption(result, 'fix')!;
		expect(command ?? formatNeeds(needs)).toMatch(
			/helm-triage upgrade \S+ --recreate=deployment\/web .*--acknowledge=reduces-availability/v,
		);
	});

	it('has no command while the upgrade is blocked', async () => {
		const {command, needs, effect} = findOption(await diagnoseWith([{...blocker, kind: 'failure'}]), 'fix')!;
		expect(command).toBeNull();
		expect(needs).toContain('a fix for subchart-missing');
		expect(effect).toContain(blocker.message);
	});
});

describe('an uninstall whose pre-delete hook has just failed', () => {
	it('needs attention at once', async () => {
		const session = await createRealSession({from: 'fixtures/real/pre-delete-hook-refuses'});
		const {facts} = await valueOf(
			collectReleaseFacts(
				session,
				{namespace: 'payments', name: 'shop', live: true},
				new AbortController().signal,
			),
		);
		expect(triage({...facts, nowIsFloor: false}).findings[0]).toMatchObject({
			row: 'uninstall-stuck',
			severity: 'critical',
			confidence: 'certain',
		});
	});
});

describe('a rollback to an identical manifest', () => {
	it.each([
		['pre-upgrade hooks failed: job migrate failed: BackoffLimitExceeded', false],
		['context deadline exceeded', true],
	])('after "%s" is reported as ineffective: %s', async (error, isReported) => {
		const {findings} = await diagnose({
			live: run(workload()),
			revisions: [
				{},
				{status: 'failed', description: `Upgrade "web" failed: ${error}`},
				{description: 'Rollback to 1'},
			],
		});
		expect(findings.some(({row}) => row === 'rollback-no-effect')).toBe(isReported);
	});
});

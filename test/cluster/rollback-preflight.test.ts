/** Compares rollback plans with what Helm then creates, deletes and changes. */
import {beforeAll, describe, expect, inject, it} from 'vitest';
import {gadgetDefinition, otherCases} from './drift-outcomes/cases-others.ts';
import {plainCases} from './drift-outcomes/cases-plain.ts';
import {workloadCases} from './drift-outcomes/cases-workloads.ts';
import {createDriftedRelease, type Mode} from './drift-outcomes/run.ts';
import {waitForCrds} from './harness/crds.ts';
import {isOwnCluster, startTrial, sampleEvery} from './harness/start-trial.ts';
import {chart, majors, openTrial, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {createRestrictedUser} from './incidents/setup.ts';
import {
	compareRollback,
	openTestSession,
	planAcknowledgedRollback,
	type RollbackComparison,
} from './rollback/compare.ts';
import {situations} from './rollback/situations.ts';

/** Waits for hooks but not for pods, some of which never become ready. */
const hookOnlyFlags = {wait: 'hookOnly', timeout: 20} as const;

const inTrial = async <T>(work: (trial: Trial) => Promise<T>): Promise<T> => {
	const trial = await startTrial();
	try {
		return await work(trial);
	} finally {
		await trial.end();
	}
};

const expectPredictionMatches = ({plan, predicted, actual, stderr}: RollbackComparison): void => {
	const refused = plan.objects.filter(({refusal}) => refusal !== null);
	expect(actual).toEqual(predicted);
	expect({failed: stderr !== '', stderr}).toMatchObject({failed: refused.length > 0});
	for (const {address} of refused) {
		expect(stderr).toContain(address.split('/').at(-1));
	}
};

describe.skipIf(!isOwnCluster())('rollback plan', () => {
	it.concurrent.for(
		sampleEvery(
			3,
			situations.flatMap(situation =>
				situation.majors.map(major => ({name: `${situation.name}, Helm ${major}`, situation, major})),
			),
		),
	)('predicts the changes Helm makes: $name', async ({situation, major}) => {
		await inTrial(async trial => {
			await situation.make(trial, major);
			const comparison = await compareRollback(trial, major, {
				release: 'api',
				to: situation.to,
				flags: {...hookOnlyFlags, ...situation.flags(major)},
			});
			expect(comparison!.blockers).toEqual([]);
			expect(comparison!.plan.reasons.map(({code}) => code).toSorted()).toEqual(
				situation.codes(major).toSorted(),
			);
			expect(comparison!.predicted).toMatchObject(situation.predicted(trial, major));
			expectPredictionMatches(comparison!);
		});
	});
});

describe.each(majors)('rollback plan with Helm %i', major => {
	it('predicts the effect of a missing delete permission', async () => {
		await inTrial(async trial => {
			await createRestrictedUser(trial, [
				{apiGroups: [''], resources: ['secrets'], verbs: ['*']},
				{apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list', 'create', 'update', 'patch']},
			]);
			await trial.helm(major, ['install', 'api', chart('keep'), '--set=kept=false']);
			await trial.helm(major, [
				'upgrade',
				'api',
				chart('raw'),
				'--set-json=objects=[{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"dropped"}}]',
			]);
			const session = await openTestSession(trial, major, {HELM_KUBEASUSER: 'half-blind'});
			const plan = await planAcknowledgedRollback(session, {release: 'api', to: 1, flags: hookOnlyFlags});
			const dropped = [`ConfigMap/${trial.namespace}/api-config`, `ConfigMap/${trial.namespace}/dropped`];
			expect(plan!.reasons.map(({code, object}) => `${code} ${object ?? ''}`)).toEqual(
				dropped.map(object => `${major === 3 ? 'may-not-delete' : 'may-not-write'} ${object}`),
			);
			const command = plan!.steps.find(({id}) => id === 'run')!.command!;
			const {exitCode} = await trial.helm(major, command.slice(1), {mayFail: true});
			expect(exitCode).toBe(major === 3 ? 0 : 1);
			const {stdout} = await trial.kubectl(['get', 'configmap', 'dropped', 'api-plain', '-o', 'name']);
			expect(stdout).toBe('configmap/dropped\nconfigmap/api-plain');
		});
	});
});

const cases = [...plainCases, ...workloadCases, ...otherCases];

type ApplyMode = Mode['made'] & {readonly name: string; readonly next: Mode['made']['major']; readonly forced: boolean};

const modes: readonly ApplyMode[] = [
	{name: 'Helm 3', major: 3, flags: [], next: 3, forced: false},
	{name: 'Helm 4, client-side', major: 4, flags: ['--server-side=false'], next: 4, forced: false},
	{name: 'Helm 4, server-side', major: 4, flags: [], next: 4, forced: false},
	{name: 'Helm 4, server-side, forced', major: 4, flags: [], next: 4, forced: true},
	{name: 'Helm 4 after Helm 3', major: 3, flags: [], next: 4, forced: false},
];

describe.skipIf(!isOwnCluster())('rollback plan after extensive manual edits', () => {
	beforeAll(async () => {
		const {
			programs,
			kubeconfigs: {admin},
		} = inject('cluster');
		const trial = await openTrial(programs, admin);
		await trial.kubectl(['apply', '-f', '-'], {input: JSON.stringify(gadgetDefinition)});
		await waitForCrds(trial.kubectl, ['crd/gadgets.outcomes.example.test']);
		await trial.end();
	});

	it.for(sampleEvery(3, modes))('predicts the changes Helm makes: $name', async mode => {
		await inTrial(async trial => {
			await createDriftedRelease(trial, mode, cases);
			const comparison = await compareRollback(trial, mode.next, {
				release: 'api',
				to: 1,
				flags: {...hookOnlyFlags, forceConflicts: mode.forced},
			});
			expect(comparison!.blockers).toEqual([]);
			expect(comparison!.actual).toEqual(comparison!.predicted);
			expect(comparison!.plan.objects.some(({refusal}) => refusal !== null)).toBe(true);
			expect(comparison!.stderr).not.toBe('');
		});
	});
});

describe.skipIf(!isOwnCluster())('rollback plan after an incident', () => {
	it.concurrent.for(
		sampleEvery(
			7,
			incidents.flatMap(incident =>
				incident.majors.map(major => ({name: `${incident.name}, Helm ${major}`, incident, major})),
			),
		),
	)('predicts the changes Helm makes: $name', {timeout: 400_000}, async ({incident, major}) => {
		await inTrial(async trial => {
			await incident.make(trial, major);
			// The target's hook would fail again, as the plan warns.
			const flags = {...hookOnlyFlags, noHooks: incident.name === 'rollback-hook-failed'};
			const comparison = await compareRollback(trial, major, {release: incident.release, to: null, flags});
			const blockers = comparison?.blockers ?? ['no rollback target'];
			if (blockers.length > 0) {
				expect(comparison?.actual ?? null).toBeNull();
				return;
			}

			expectPredictionMatches(comparison!);
		});
	});
});

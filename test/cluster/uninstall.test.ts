import {describe, expect, inject, it} from 'vitest';
import {planUninstall} from '../../source/actions/uninstall/collect.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {getAuditLogOffset} from './harness/audit-log.ts';
import {requestsSince} from './harness/audited-writes.ts';
import {getBundle} from './harness/built.ts';
import {helmHistory} from './harness/helm-history.ts';
import {createProgram} from './harness/program.ts';
import {decodeBody, snapshotRecords} from './harness/record-snapshot.ts';
import {inTrial, isFullRun, isOwnCluster} from './harness/start-trial.ts';
import {chart, majors, recordStatus, until, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {addFinalizer} from './incidents/setup.ts';
import {openTestSession, planAcknowledgedRollback} from './rollback/compare.ts';
import {compareUninstall, type UninstallComparison} from './uninstall/compare.ts';
import {createUserWithoutDelete, situations} from './uninstall/situations.ts';

const bundle = getBundle();

const release = 'api';

const expectAddresses = (addresses: readonly string[], ends: readonly string[]): void => {
	for (const end of ends) {
		expect(
			addresses.some(address => address.endsWith(end.split('/').at(-1)!) && address.includes(end.split('/')[0]!)),
			`${end} in ${addresses.join(', ')}`,
		).toBe(true);
	}
};

/** Expects Helm to have deleted exactly the predicted resources, and every record that the plan lists. */
const expectPredictionMatches = ({predicted, actual, records, stderr}: UninstallComparison): void => {
	expect(actual, stderr).toEqual(predicted);
	expect(stderr).toBe('');
	expect(records.left.filter(name => records.predicted.includes(name))).toEqual([]);
};

describe.runIf(isOwnCluster() && isFullRun())('uninstall plan', () => {
	it.concurrent.for(
		situations.flatMap(situation =>
			situation.majors.map(major => ({name: `${situation.name}, Helm ${major}`, situation, major})),
		),
	)('predicts what Helm deletes: $name', async ({situation, major}) => {
		await inTrial(async trial => {
			await situation.make(trial, major);
			const comparison = await compareUninstall(trial, major, {release, flags: situation.flags});
			expect(comparison!.plan.reasons.map(({code}) => code).toSorted()).toEqual(
				situation.codes(major).toSorted(),
			);
			expectAddresses(comparison!.predicted, situation.deleted(major));
			expectAddresses(
				comparison!.plan.objects.filter(({change}) => change === 'keep').map(({address}) => address),
				situation.kept(major),
			);
			for (const note of situation.notes) {
				expect([...comparison!.plan.notes, ...(comparison!.plan.warnings ?? [])].join('\n')).toContain(note);
			}

			if (comparison!.blockers.length > 0) {
				// The plan is blocked because Helm 3 deletes another release's resource. Verify that it really does.
				const command = comparison!.plan.steps.find(({id}) => id === 'run')!.command!;
				await trial.helm(major, command.slice(1));
				const {stdout} = await trial.kubectl(['get', 'configmap', 'taken', '--ignore-not-found', '-o', 'name']);
				expect(stdout).toBe('');
				return;
			}

			expectPredictionMatches(comparison!);
		})();
	});

	it.concurrent.for(
		incidents.flatMap(incident =>
			incident.majors.map(major => ({name: `${incident.name}, Helm ${major}`, incident, major})),
		),
	)('predicts what Helm deletes after an incident: $name', {timeout: 400_000}, async ({incident, major}) => {
		await inTrial(async trial => {
			await incident.make(trial, major);
			// A failed hook would fail again, as the plan warns.
			const comparison = await compareUninstall(trial, major, {
				release: incident.release,
				flags: {
					timeout: 20,
					noHooks: incident.name === 'uninstall-hook-failed' || incident.name === 'terminating-namespace',
				},
			});
			if (comparison === null || comparison.blockers.length > 0) {
				expect(comparison?.actual ?? null).toBeNull();
				return;
			}

			expectPredictionMatches(comparison);
		})();
	});
});

describe.concurrent.each(majors)('uninstall with Helm %i', major => {
	const other: Major = major === 3 ? 4 : 3;

	/** Expects Helm 3 and 4 to read the history and upgrade the release. */
	const expectUpgradable = async (trial: Trial, name: string): Promise<void> => {
		for (const helmMajor of [major, other]) {
			const history = await helmHistory(trial, helmMajor, release);
			expect(history.filter(({status}) => status === 'deployed')).toHaveLength(1);
			await trial.helm(helmMajor, [
				'upgrade',
				release,
				chart(name),
				'--reset-values',
				`--set=mode=last-${helmMajor}`,
				'--timeout=60s',
				'--history-max=0',
			]);
		}

		const {stdout} = await trial.helm(other, ['status', release, '-o', 'json']);
		expect((JSON.parse(stdout) as {info: {status: string}}).info.status).toBe('deployed');
	};

	it.runIf(isFullRun())('predicts a failure caused by a missing delete permission', async () => {
		await inTrial(async trial => {
			await createUserWithoutDelete(trial);
			await trial.helm(major, ['install', release, chart('keep'), '--set=kept=false']);
			const session = await openTestSession(trial, major, {HELM_KUBEASUSER: 'half-blind'});
			const result = await drainSteps(
				planUninstall(
					session,
					{namespace: null, name: release, keepHistory: false, acknowledge: [], flags: {}},
					new AbortController().signal,
				),
			);
			const plan = result.ok ? result.value : null;
			expect(new Set(plan!.reasons.map(({code}) => code))).toEqual(new Set(['may-not-write']));
			const {exitCode, stderr} = await trial.helm(
				major,
				plan!.steps.find(({id}) => id === 'run')!.command!.slice(1),
				{mayFail: true},
			);
			expect({exitCode, failed: stderr.includes(`failed to delete release: ${release}`)}).toEqual({
				exitCode: 1,
				failed: true,
			});
			expect(await recordStatus(trial, release, 1)).toBe('uninstalling');
		})();
	});

	it.runIf(isFullRun())('predicts a failure caused by a removed API', async () => {
		await inTrial(async trial => {
			await incidents.find(({name}) => name === 'removed-api-unnoticed')!.make(trial, major);
			const comparison = await compareUninstall(trial, major, {release});
			expect(comparison!.blockers).toContain('kind-not-served');
			const {exitCode, stderr} = await trial.helm(
				major,
				comparison!.plan.steps.find(({id}) => id === 'run')!.command!.slice(1),
				{mayFail: true},
			);
			expect({exitCode, failed: stderr.includes(`failed to delete release: ${release}`)}).toEqual({
				exitCode: 1,
				failed: true,
			});
			expect(await recordStatus(trial, release, 1)).toBe('uninstalling');
		})();
	});

	it('uninstalls a release, then restores its records with undo and its resources with a rollback', async () => {
		await inTrial(async trial => {
			await trial.helm(major, ['install', release, chart('web')]);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=green']);
			const before = await snapshotRecords(trial, release);
			const {plan, act, backups, run} = createProgram(bundle, trial, major, release);
			const planned = await plan(['uninstall', release]);
			expect(planned.reasons).toEqual([]);
			const done = await act(['uninstall', release], planned.digest);
			expect(done.code, done.stderr).toBe(0);
			expect(done.stdout).toContain(`Helm no longer finds any record of ${release}.`);
			const gone = await snapshotRecords(trial, release);
			expect(gone.size).toBe(0);

			const [backup] = await backups();
			const restorePlan = await plan(['undo', backup!]);
			expect(restorePlan.reasons).toEqual([]);
			const undone = await act(['undo', backup!], restorePlan.digest);
			expect(undone.code, undone.stderr).toBe(0);
			const restored = await snapshotRecords(trial, release);
			expect([...restored].map(([name, record]) => [name, decodeBody(record)])).toEqual(
				[...before].map(([name, record]) => [name, decodeBody(record)]),
			);

			const rollback = await plan(['rollback', release, '2', '--acknowledge=same-manifest']);
			const rolled = await run([
				'rollback',
				release,
				'2',
				'--acknowledge=same-manifest',
				'--wait=hookOnly',
				'--dry-run',
				'-o',
				'json',
			]);
			expect(rollback.verdict).toBe('go');
			const {digest} = (JSON.parse(rolled.stdout) as {plan: {digest: string}}).plan;
			const ended = await act(
				['rollback', release, '2', '--acknowledge=same-manifest', '--wait=hookOnly'],
				digest,
			);
			expect(ended.code, ended.stderr).toBe(0);
			const {stdout} = await trial.kubectl(['get', 'deployment', release, '-o', 'name']);
			expect(stdout).toBe(`deployment.apps/${release}`);
			await expectUpgradable(trial, 'web');
		})();
	});

	it.runIf(isFullRun())('allows a rollback after --keep-history', async () => {
		await inTrial(async trial => {
			await trial.helm(major, ['install', release, chart('web')]);
			const {plan, act} = createProgram(bundle, trial, major, release);
			const planned = await plan(['uninstall', release, '--keep-history']);
			const done = await act(['uninstall', release, '--keep-history'], planned.digest);
			expect(done.code, done.stderr).toBe(0);
			expect(await recordStatus(trial, release, 1)).toBe('uninstalled');
			const refused = await plan(['uninstall', release, '--keep-history']);
			expect(refused.reasons.map(({code}) => code)).toEqual(['already-uninstalled']);

			const rolling = ['rollback', release, '1', '--wait=hookOnly'];
			const rollback = await plan(rolling);
			expect(rollback.verdict).toBe('go');
			const ended = await act(rolling, rollback.digest);
			expect(ended.code, ended.stderr).toBe(0);
			await expectUpgradable(trial, 'web');
		})();
	});

	it.runIf(isFullRun())('reports a resource with a finalizer before and after the uninstall', async () => {
		await inTrial(async trial => {
			await trial.helm(major, ['install', release, chart('web')]);
			await addFinalizer(trial, 'configmap', `${release}-config`);
			const {plan, act, run} = createProgram(bundle, trial, major, release);
			const planned = await plan(['uninstall', release]);
			expect(planned.reasons.map(({code}) => code)).toEqual(['finalizer-may-hang']);
			const accepted = ['uninstall', release, '--acknowledge=finalizer-may-hang'];
			const {digest} = await plan(accepted);
			const done = await act(accepted, digest);
			expect(done.code, done.stderr).toBe(0);
			expect(done.stdout.replaceAll(/\s+/gv, ' ')).toMatch(
				/ConfigMap\/\S+\/api-config has been terminating since \S+, waiting for finalizer example\.test\/guard\./v,
			);
			const triaged = await run(['triage', release]);
			expect(triaged.stdout).toContain('uninstall-stuck');
		})();
	});

	it.runIf(isFullRun())('restores a release with --bring-back after its pre-delete hook fails', async () => {
		await inTrial(async trial => {
			await trial.helm(major, [
				'install',
				release,
				chart('hooks'),
				'--set=fates.pre-delete=fail',
				'--timeout=60s',
			]);
			const {plan, act, run, backups} = createProgram(bundle, trial, major, release);
			const command = ['uninstall', release, '--timeout=20s'];
			const {digest} = await plan(command);
			const failed = await act(command, digest);
			expect(failed.code, failed.stderr).toBe(9);
			expect(failed.stderr).toContain('--bring-back');
			expect(await recordStatus(trial, release, 1)).toBe('uninstalling');

			const again = await plan(command);
			// The journal shows that Helm has exited, so the uninstall cannot still be running.
			expect(again.reasons.map(({code}) => code)).toEqual(['hook-failed-before']);
			const triaged = await run(['triage', release, '--client-dead=this test ended it', '-o', 'json']);
			const {recommended, findings} = JSON.parse(triaged.stdout) as {
				recommended: unknown;
				findings: Array<{options: Array<{command: string | null}>}>;
			};
			expect(recommended).toBeNull();
			expect(findings[0]!.options.map(({command: offered}) => offered)).toContainEqual(
				expect.stringContaining(`helm-triage uninstall ${release} --bring-back `),
			);
			const bringing = ['uninstall', release, '--bring-back', '--client-dead=this test ended it'];
			const restorePlan = await plan(bringing);
			expect(restorePlan.reasons).toEqual([]);
			const brought = await act(bringing, restorePlan.digest);
			expect(brought.code, brought.stderr).toBe(0);
			const records = await snapshotRecords(trial, release);
			const record = records.values().next().value;
			expect(JSON.parse(decodeBody(record!))).toMatchObject({
				info: {status: 'deployed', deleted: '', description: 'Brought back by helm-triage, was uninstalling'},
			});
			expect(record!.metadata.labels['status']).toBe('deployed');

			const [backup] = await backups();
			const undo = await plan(['undo', backup!]);
			expect(undo.reasons).toEqual([]);
			await expectUpgradable(trial, 'hooks');
		})();
	});

	it.runIf(isFullRun())('finishes a stuck uninstall with --no-hooks and frees the release name', async () => {
		await inTrial(async trial => {
			await incidents.find(({name}) => name === 'uninstall-hook-failed')!.make(trial, major);
			const {plan, act} = createProgram(bundle, trial, major, release);
			const command = ['uninstall', release, '--no-hooks', '--client-dead=this test ended it'];
			const planned = await plan(command);
			expect(planned.reasons).toEqual([]);
			const done = await act(command, planned.digest);
			expect(done.code, done.stderr).toBe(0);
			await trial.helm(other, ['install', release, chart('hooks'), '--timeout=60s']);
		})();
	});

	it.runIf(isFullRun())(
		'rejects --bring-back after a partial uninstall, but allows a rollback or another uninstall',
		async () => {
			await inTrial(async trial => {
				await incidents.find(({name}) => name === 'uninstall-killed')!.make(trial, major);
				const {plan, act, run} = createProgram(bundle, trial, major, release);
				const triaged = await run(['triage', release, '--client-dead=this test ended it', '-o', 'json']);
				expect(JSON.parse(triaged.stdout)).toMatchObject({
					recommended: {id: 'wait', needs: expect.stringContaining('example.test/guard') as string},
				});
				const clientDeadFlag = '--client-dead=this test ended it';
				const restorePlan = await plan(['uninstall', release, '--bring-back', clientDeadFlag]);
				expect(restorePlan.reasons.map(({code}) => code)).toEqual(['objects-gone']);
				expect(restorePlan.reasons[0]!.message).toContain(
					`helm-triage rollback ${trial.namespace}/${release} 1`,
				);
				await trial.kubectl([
					'patch',
					'configmap',
					`${release}-config`,
					'--type=merge',
					'-p',
					'{"metadata":{"finalizers":null}}',
				]);
				const session = await openTestSession(trial, major);
				const rollback = await planAcknowledgedRollback(session, {release, to: 1, flags: {wait: 'hookOnly'}});
				expect(rollback!.verdict).toBe('go');
				await until('the ConfigMap to be gone', async () => {
					const {stdout} = await trial.kubectl([
						'get',
						'configmap',
						`${release}-config`,
						'--ignore-not-found',
						'-o',
						'name',
					]);
					return stdout === '';
				});
				const command = ['uninstall', release, clientDeadFlag];
				const planned = await plan(command);
				expect(planned.reasons).toEqual([]);
				const done = await act(command, planned.digest);
				expect(done.code, done.stderr).toBe(0);
				const records = await snapshotRecords(trial, release);
				expect(records.size).toBe(0);
				await trial.helm(other, ['install', release, chart('web')]);
			})();
		},
	);
});

describe.runIf(isOwnCluster() && isFullRun())('uninstall --dry-run', () => {
	it.concurrent('sends only reads and access reviews to the API server', async () => {
		await inTrial(async trial => {
			const {auditLog} = inject('cluster');
			await incidents.find(({name}) => name === 'uninstall-hook-failed')!.make(trial, 4);
			const {run} = createProgram(bundle, trial, 4, release);
			const commands = [
				['uninstall', release, '--dry-run'],
				['uninstall', release, '--dry-run', '--keep-history', '--no-hooks', '--wait', '-o', 'json'],
				['uninstall', release, '--bring-back', '--dry-run'],
				['uninstall', release, '--read-only', '--dry-run'],
			];
			for (const command of commands) {
				const position = await getAuditLogOffset(auditLog!);
				const ended = await run(command);
				expect([0, 3], `${command.join(' ')}: ${ended.stderr}`).toContain(ended.code);
				const {count, writes} = await requestsSince(auditLog!, position, trial.namespace);
				expect(count, command.join(' ')).toBeGreaterThan(0);
				expect({command, writes}).toEqual({command, writes: []});
			}
		})();
	});
});

/** Incidents in which Helm is killed during an operation. */
import {chart, recordStatus, until, type Major, type Trial} from '../harness/trial.ts';
import {incident, type Incident} from './incident.ts';
import {addFinalizer, createVolumes} from './setup.ts';

/** Returns the pod template's `fate` annotation, or an empty string if the Deployment does not exist yet. */
const getPodFate = async (trial: Trial, release: string): Promise<string> => {
	const {stdout} = await trial.kubectl([
		'get',
		'deployment',
		release,
		'--ignore-not-found',
		'-o',
		'jsonpath={.spec.template.metadata.annotations.fate}',
	]);
	return stdout;
};

type InterruptedCommand = {
	readonly arguments: readonly string[];
	readonly release: string;
	readonly revision: number;
	readonly status: string;
};

/** Starts a Helm command that waits for unready pods, and kills it once its manifest is applied. */
const killAfterApply = async (trial: Trial, major: Major, run: InterruptedCommand): Promise<void> => {
	const running = trial.startHelm(major, run.arguments);
	await until(
		`${run.release}.v${run.revision} ${run.status}`,
		async () => (await recordStatus(trial, run.release, run.revision)) === run.status,
	);
	// Helm writes the record first, so also wait for the Deployment to change.
	await until('the pods to be unready', async () => (await getPodFate(trial, run.release)) === 'unready');
	await running.kill('SIGKILL');
};

/** Leaves revision 1 deployed, and revision 2 fully applied but `pending-upgrade`. */
export const killedUpgrade = async (trial: Trial, major: Major, release: string): Promise<void> => {
	await trial.helm(major, ['install', release, chart('web'), '--wait', '--timeout=60s']);
	await killAfterApply(trial, major, {
		arguments: ['upgrade', release, chart('web'), '--set=fate=unready,mode=green', '--wait', '--timeout=5m'],
		release,
		revision: 2,
		status: 'pending-upgrade',
	});
};

/** Leaves revision 1 `pending-install`. */
export const killedInstall = async (trial: Trial, major: Major, release: string): Promise<void> => {
	await killAfterApply(trial, major, {
		arguments: ['install', release, chart('web'), '--set=fate=unready', '--wait', '--timeout=5m'],
		release,
		revision: 1,
		status: 'pending-install',
	});
};

/** Leaves revision 2 deployed and revision 3, a rollback to revision 1, `pending-rollback`. */
export const killedRollback = async (trial: Trial, major: Major, release: string): Promise<void> => {
	await trial.helm(major, ['install', release, chart('web'), '--set=fate=unready']);
	await trial.helm(major, ['upgrade', release, chart('web'), '--set=fate=', '--wait', '--timeout=60s']);
	await killAfterApply(trial, major, {
		arguments: ['rollback', release, '1', '--wait', '--timeout=5m'],
		release,
		revision: 3,
		status: 'pending-rollback',
	});
};

/** Kills the upgrade to revision 2 during its pre-upgrade hook, before anything is applied. */
export const killedInHook = async (trial: Trial, major: Major, release: string): Promise<void> => {
	await trial.helm(major, ['install', release, chart('hooks'), '--timeout=60s']);
	const running = trial.startHelm(major, [
		'upgrade',
		release,
		chart('hooks'),
		'--set=mode=green,fates.pre-upgrade=unready',
		'--timeout=5m',
	]);
	await until('the hook to run', async () => {
		const {exitCode} = await trial.kubectl(['get', 'job', `${release}-pre-upgrade`], {mayFail: true});
		return exitCode === 0;
	});
	await running.kill('SIGKILL');
};

export const lockIncidents: readonly Incident[] = [
	incident(
		'upgrade-killed',
		{
			row: 'stale-upgrade-lock',
			story: ['install', 'upgrade --wait to pods that never get ready, killed once all is applied'],
		},
		killedUpgrade,
	),
	incident(
		'upgrade-under-way',
		{row: 'operation-in-progress', story: ['install', 'upgrade --wait that is still running'], quietMinutes: 0},
		async (trial, major, release) => killedUpgrade(trial, major, release),
	),
	incident(
		'install-killed',
		{
			row: 'first-install-stuck',
			story: ['install --wait of pods that never get ready, killed once all is applied'],
		},
		killedInstall,
	),
	incident(
		'install-killed-with-claims',
		{
			row: 'first-install-stuck',
			story: [
				'install --wait of a stateful application that never gets ready, killed: an uninstall would delete its PVC',
			],
		},
		async (trial, major, release) => {
			await createVolumes(trial, `data-${release}-0`, `${release}-archive`);
			const running = trial.startHelm(major, [
				'install',
				release,
				chart('store'),
				'--set=fate=unready',
				'--wait',
				'--timeout=5m',
			]);
			await until('the claim to be bound', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'persistentvolumeclaim',
					`${release}-archive`,
					'--ignore-not-found',
					'-o',
					'jsonpath={.status.phase}',
				]);
				return stdout === 'Bound';
			});
			await running.kill('SIGKILL');
		},
	),
	incident(
		'upgrade-cancelled',
		{
			row: 'failed-but-serving',
			story: [
				'install',
				'upgrade --wait to pods that never get ready, stopped by SIGTERM: Helm still writes that it failed',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--wait', '--timeout=60s']);
			const running = trial.startHelm(major, [
				'upgrade',
				release,
				chart('web'),
				'--set=fate=unready',
				'--wait',
				'--timeout=5m',
			]);
			await until('the pods to be unready', async () => (await getPodFate(trial, release)) === 'unready');
			await running.kill('SIGTERM');
		},
	),
	incident(
		'uninstall-killed',
		{
			row: 'uninstall-stuck',
			story: [
				'install',
				'a finalizer on its ConfigMap',
				'uninstall --wait, killed while it waits: stays uninstalling',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web')]);
			await addFinalizer(trial, 'configmap', `${release}-config`);
			const running = trial.startHelm(major, ['uninstall', release, '--wait', '--timeout=5m']);
			await until('the Deployment to be gone', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'deployment',
					release,
					'--ignore-not-found',
					'-o',
					'name',
				]);
				return stdout === '';
			});
			await until('the ConfigMap to be terminating', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'configmap',
					`${release}-config`,
					'-o',
					'jsonpath={.metadata.deletionTimestamp}',
				]);
				return stdout !== '';
			});
			await running.kill('SIGKILL');
		},
	),
	incident(
		'rollback-killed',
		{
			row: 'pending-rollback',
			story: ['install', 'upgrade', 'rollback --wait to pods that never get ready, killed'],
		},
		killedRollback,
	),
	incident(
		'upgrade-killed-in-hook',
		{
			row: 'stale-upgrade-lock',
			story: ['install', 'upgrade killed while its pre-upgrade hook runs: nothing of it is applied'],
		},
		killedInHook,
	),
	incident(
		'rolled-back-over-lock',
		{
			row: 'none',
			story: [
				'install',
				'upgrade killed',
				'roll back to revision 1: revision 2 stays pending-upgrade but no longer blocks upgrades',
			],
		},
		async (trial, major, release) => {
			await killedUpgrade(trial, major, release);
			await trial.helm(major, ['rollback', release, '1', '--history-max=0']);
		},
	),
	incident(
		'two-clients',
		{
			row: 'ledger-mismatch',
			story: [
				'install',
				'upgrade --wait under way',
				'rollback to 1 meanwhile',
				'the upgrade later succeeds: two revisions are deployed',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--wait', '--timeout=60s']);
			const running = trial.startHelm(major, [
				'upgrade',
				release,
				chart('web'),
				'--set=fate=unready,mode=green',
				'--wait',
				'--timeout=60s',
			]);
			await until(
				'record 2 to be written',
				async () => (await recordStatus(trial, release, 2)) === 'pending-upgrade',
			);
			await until('the upgrade to be applied', async () => (await getPodFate(trial, release)) === 'unready');
			await trial.helm(major, ['rollback', release, '1', '--history-max=0']);
			await running.ended;
		},
	),
];

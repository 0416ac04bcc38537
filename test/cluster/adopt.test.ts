import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, inject, it} from 'vitest';
import {getAuditLogOffset} from './harness/audit-log.ts';
import {requestsSince} from './harness/audited-writes.ts';
import {getBundle} from './harness/built.ts';
import {helmHistory} from './harness/helm-history.ts';
import {createProgram, type Program} from './harness/program.ts';
import {inTrial, isFullRun, isOwnCluster, sample} from './harness/start-trial.ts';
import {chart, majors, until, type Major, type Trial} from './harness/trial.ts';

const bundle = getBundle();

const release = 'api';

type Json = Readonly<Record<string, unknown>>;

const deployment = (image: string, replicas: number, more: Json = {}): Json => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	metadata: {name: 'front', labels: {app: 'front', ...more}},
	spec: {
		replicas,
		selector: {matchLabels: {app: 'front'}},
		template: {
			metadata: {labels: {app: 'front'}},
			spec: {containers: [{name: 'front', image, env: [{name: 'COLOR', value: image}]}]},
		},
	},
});

const settings = (data: Json, annotations: Json | null = null): Json => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'settings', ...(annotations !== null && {annotations})},
	data,
});

const pvc = {
	apiVersion: 'v1',
	kind: 'PersistentVolumeClaim',
	metadata: {name: 'data'},
	spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}},
};

const toManifest = (...objects: readonly unknown[]): string =>
	objects.map(object => JSON.stringify(object)).join('\n---\n');

const runRawChart = async (
	trial: Trial,
	major: Major,
	command: readonly string[],
	{objects, mayFail = false}: {readonly objects: readonly unknown[]; readonly mayFail?: boolean},
) => trial.helm(major, [...command, chart('raw'), '--values=-'], {input: JSON.stringify({objects}), mayFail});

/** Installs a chart that renders these resources. */
const install = async (trial: Trial, major: Major, objects: readonly unknown[], name = release) =>
	runRawChart(trial, major, ['install', name], {objects});

const upgrade = async (trial: Trial, major: Major, objects: readonly unknown[], name = release) =>
	runRawChart(trial, major, ['upgrade', name], {objects});

/** Runs an upgrade that must fail and returns Helm's stderr. */
const runFailingUpgrade = async (trial: Trial, major: Major, objects: readonly unknown[]): Promise<string> => {
	const {stderr, exitCode} = await runRawChart(trial, major, ['upgrade', release], {objects, mayFail: true});
	expect(exitCode).not.toBe(0);
	return stderr;
};

type LiveResource = {
	readonly metadata: {
		readonly uid: string;
		readonly labels?: Readonly<Record<string, string>>;
		readonly annotations?: Readonly<Record<string, string>>;
		readonly managedFields?: ReadonlyArray<{
			readonly manager: string;
			readonly operation: string;
			readonly subresource?: string;
		}>;
	};
	readonly spec?: {
		readonly replicas?: number;
		readonly template: {readonly spec: {readonly containers: ReadonlyArray<{readonly image: string}>}};
	};
	readonly data?: Readonly<Record<string, string>>;
};

const getResource = async (trial: Trial, kind: string, name: string): Promise<LiveResource | null> => {
	const {stdout} = await trial.kubectl([
		'get',
		kind,
		name,
		'-o',
		'json',
		'--show-managed-fields',
		'--ignore-not-found',
	]);
	return stdout === '' ? null : (JSON.parse(stdout) as LiveResource);
};

/**
 * Drops the fields that controllers write. Also ignores the helm-triage field manager, because an undo owns the values
 * it restores.
 */
const normalizeResource = (object: LiveResource | null): unknown => {
	const {metadata = null, status: _, ...rest} = (object ?? {}) as Json & {readonly metadata?: Json | null};
	const {resourceVersion: _version, generation: _generation, managedFields = [], ...kept} = metadata ?? {};
	const managers = (managedFields as readonly Json[])
		.filter(({subresource = '', manager}) => subresource === '' && manager !== 'helm-triage')
		.map(({manager, operation}) => `${String(manager)} ${String(operation)}`);
	return {...rest, metadata: kept, managers};
};

const getSettingsData = async (trial: Trial): Promise<unknown> => {
	const object = await getResource(trial, 'configmap', 'settings');
	return object?.data;
};

const getUid = async (trial: Trial, kind: string, name: string): Promise<string | undefined> => {
	const object = await getResource(trial, kind, name);
	return object?.metadata.uid;
};

const getDeploymentSummary = async (trial: Trial) => {
	const object = await getResource(trial, 'deployment', 'front');
	return {
		replicas: object?.spec?.replicas,
		image: object?.spec?.template.spec.containers[0]?.image,
		team: object?.metadata.labels?.['team'],
		rolled: object?.metadata.annotations?.['deployment.kubernetes.io/revision'],
	};
};

const getBothResources = async (trial: Trial): Promise<ReadonlyArray<LiveResource | null>> =>
	Promise.all([getResource(trial, 'deployment', 'front'), getResource(trial, 'configmap', 'settings')]);

/** Excludes controllers and managers of subresources. */
const listFieldManagers = (object: LiveResource | null): readonly string[] =>
	(object?.metadata.managedFields ?? [])
		.filter(({subresource, manager}) => subresource === undefined && manager !== 'kube-controller-manager')
		.map(({manager}) => manager);

/** Expects that only the ownership metadata and the field managers changed. */
const expectAdopted = (object: LiveResource | null, before: LiveResource | null | undefined): void => {
	expect([object?.metadata.uid, object?.spec, object?.data]).toEqual([
		before?.metadata.uid,
		before?.spec,
		before?.data,
	]);
	expect([object?.metadata.labels?.['app.kubernetes.io/managed-by'], getOwningRelease(object)]).toEqual([
		'Helm',
		release,
	]);
	expect(listFieldManagers(object)).toEqual(['helm-triage']);
};

const getOwningRelease = (object: LiveResource | null): string | undefined =>
	object?.metadata.annotations?.['meta.helm.sh/release-name'];

const planAndExecute = async ({plan, act}: Program, command: readonly string[]): Promise<void> => {
	const {digest, reasons} = await plan(command);
	expect(reasons).toEqual([]);
	const done = await act(command, digest);
	expect(done.code, done.stderr).toBe(0);
};

const getBlockerCodes = async ({plan}: Program, command: readonly string[]): Promise<readonly string[]> => {
	const {reasons} = await plan(command);
	return reasons.map(({code}) => code);
};

type ResourceCreator = {readonly by: string; readonly make: (trial: Trial) => Promise<unknown>};

const unownedManifest = toManifest(deployment('nginx:1', 1, {team: 'mine'}), settings({color: 'green', more: 'mine'}));

/** Ways to create resources that no release owns. */
const resourceCreators: readonly ResourceCreator[] = [
	{by: 'kubectl apply', make: async trial => trial.kubectl(['apply', '-f', '-'], {input: unownedManifest})},
	{
		by: 'kubectl apply --server-side',
		make: async trial => trial.kubectl(['apply', '--server-side', '-f', '-'], {input: unownedManifest}),
	},
	{by: 'kubectl create', make: async trial => trial.kubectl(['create', '-f', '-'], {input: unownedManifest})},
	...majors.map((major): ResourceCreator => ({
		by: `an uninstalled Helm ${major} release`,
		async make(trial) {
			const kept = {'helm.sh/resource-policy': 'keep'};
			const front = deployment('nginx:1', 1, {team: 'mine'});
			await install(
				trial,
				major,
				[
					{...front, metadata: {...(front['metadata'] as Json), annotations: kept}},
					settings({color: 'green', more: 'mine'}, kept),
				],
				'gone',
			);
			await trial.helm(major, ['uninstall', 'gone']);
		},
	})),
];

const chartResources = [deployment('nginx:2', 2), settings({color: 'blue'})];

describe.concurrent.each(majors)('adopt with Helm %i', major => {
	const other: Major = major === 3 ? 4 : 3;

	it.for(sample(resourceCreators))(
		'adopts resources created by $by, supports undo, and lets Helm 3 and 4 upgrade them',
		async ({make}) => {
			await inTrial(async trial => {
				const program = createProgram(bundle, trial, major, release);
				await install(trial, major, []);
				await make(trial);
				await until('the Deployment controller to set a revision', async () => {
					const {rolled} = await getDeploymentSummary(trial);
					return rolled === '1';
				});
				expect(await runFailingUpgrade(trial, major, chartResources)).toContain('invalid ownership metadata');
				const before = await getBothResources(trial);

				const adopt = ['adopt', release, 'Deployment.apps/front', 'configmap/settings'];
				await planAndExecute(program, adopt);
				const adopted = await getBothResources(trial);
				for (const [index, object] of adopted.entries()) {
					expectAdopted(object, before[index]);
				}

				const [backup] = await program.backups();
				await planAndExecute(program, ['undo', backup!]);
				const back = await getBothResources(trial);
				expect(back.map(object => normalizeResource(object))).toEqual(
					before.map(object => normalizeResource(object)),
				);

				await planAndExecute(program, adopt);
				await upgrade(trial, major, chartResources);
				// Helm keeps manually added fields that the chart does not set.
				expect(await getDeploymentSummary(trial)).toMatchObject({replicas: 2, image: 'nginx:2', team: 'mine'});
				expect(await getSettingsData(trial)).toEqual({color: 'blue', more: 'mine'});

				await upgrade(trial, other, [deployment('nginx:3', 1), settings({color: 'red'})]);
				await upgrade(trial, major, [deployment('nginx:4', 2), settings({color: 'black'})]);
				expect(await getDeploymentSummary(trial)).toMatchObject({replicas: 2, image: 'nginx:4'});
				for (const helmMajor of majors) {
					const history = await helmHistory(trial, helmMajor, release);
					expect(history.at(-1)?.status).toBe('deployed');
				}

				const [newest] = await program.backups();
				expect(await getBlockerCodes(program, ['undo', newest!])).toContain('newer-revision');
				await trial.helm(major, ['uninstall', release]);
				expect(await getResource(trial, 'configmap', 'settings')).toBeNull();
			})();
		},
	);

	it.runIf(isFullRun())(
		'finds the resources to adopt in helm template output and in a failed upgrade log',
		async () => {
			await inTrial(async trial => {
				const program = createProgram(bundle, trial, major, release);
				await install(trial, major, []);
				await trial.kubectl(['apply', '-f', '-'], {input: unownedManifest});
				const refused = await runFailingUpgrade(trial, major, chartResources);
				const log = path.join(trial.home, 'log.txt');
				await writeFile(log, refused);
				const byLog = await program.run(['adopt', release, `--log=${log}`, '--dry-run', '-o', 'json']);
				expect(byLog.code, byLog.stderr).toBe(0);
				expect(
					(JSON.parse(byLog.stdout) as {readonly plan: {readonly objects: readonly unknown[]}}).plan.objects,
				).toHaveLength(1);

				const manifest = path.join(trial.home, 'manifest.yaml');
				const {stdout} = await trial.helm(major, ['template', release, chart('raw'), '--values=-'], {
					input: JSON.stringify({objects: chartResources}),
				});
				await writeFile(manifest, stdout);
				await planAndExecute(program, ['adopt', release, `--manifest=${manifest}`]);
				await upgrade(trial, major, chartResources);
				expect(await getBlockerCodes(program, ['adopt', release, `--manifest=${manifest}`])).toEqual([
					'nothing-to-adopt',
				]);
			})();
		},
	);

	it.runIf(isFullRun())('requires --keep for a PVC, which then survives removal from the chart', async () => {
		await inTrial(async trial => {
			const program = createProgram(bundle, trial, major, release);
			await install(trial, major, []);
			await trial.kubectl(['create', '-f', '-'], {input: toManifest(pvc)});
			const uid = await getUid(trial, 'pvc', 'data');
			expect(await getBlockerCodes(program, ['adopt', release, 'pvc/data'])).toEqual(['keep-needed']);
			await planAndExecute(program, ['adopt', release, 'pvc/data', '--keep']);
			await upgrade(trial, major, [pvc]);
			await upgrade(trial, major, []);
			expect(await getUid(trial, 'pvc', 'data')).toBe(uid);
		})();
	});

	it.runIf(isFullRun())('rejects a resource owned by a controller', async () => {
		await inTrial(async trial => {
			const program = createProgram(bundle, trial, major, release);
			await install(trial, major, [deployment('nginx:1', 1)]);
			await until('the ReplicaSet to be created', async () => {
				const found = await trial.kubectl(['get', 'rs', '-o', 'name']);
				return found.stdout !== '';
			});
			const {stdout} = await trial.kubectl(['get', 'rs', '-o', 'jsonpath={.items[0].metadata.name}']);
			expect(await getBlockerCodes(program, ['adopt', release, `rs/${stdout}`])).toEqual(['owned-by-controller']);
		})();
	});

	it.runIf(isFullRun())('adopts a resource from another release only after that release gives it up', async () => {
		await inTrial(async trial => {
			const program = createProgram(bundle, trial, major, release);
			const old = createProgram(bundle, trial, major, 'old');
			await install(trial, major, []);
			await install(trial, major, [settings({color: 'green'})], 'old');
			const before = await getResource(trial, 'configmap', 'settings');
			const command = ['adopt', release, 'ConfigMap/settings'];
			const refused = await program.plan(command);
			expect(refused.reasons.map(({code}) => code)).toEqual(['owned-by-release']);
			const ended = await program.act(command, refused.digest);
			expect(ended.code).toBe(3);
			expect(await getResource(trial, 'configmap', 'settings')).toEqual(before);

			await planAndExecute(old, ['adopt', 'old', 'ConfigMap/settings', '--keep']);
			expect(await getBlockerCodes(old, ['adopt', 'old', 'ConfigMap/settings', '--let-go'])).toEqual([
				'still-listed',
			]);
			await upgrade(trial, major, [], 'old');
			await planAndExecute(old, ['adopt', 'old', 'ConfigMap/settings', '--let-go']);
			await planAndExecute(program, command);
			await upgrade(trial, major, [settings({color: 'blue'})]);
			await upgrade(trial, other, [], 'old');
			await trial.helm(major, ['uninstall', 'old']);
			const after = await getResource(trial, 'configmap', 'settings');
			expect(after?.metadata.uid).toBe(before?.metadata.uid);
			expect(after?.data).toEqual({color: 'blue'});
			expect(getOwningRelease(after)).toBe(release);
		})();
	});

	it.runIf(isFullRun())(
		'removes ownership metadata with --let-go, so that the resource survives an uninstall',
		async () => {
			await inTrial(async trial => {
				const program = createProgram(bundle, trial, major, release);
				await install(trial, major, [settings({color: 'green'}, {'helm.sh/resource-policy': 'keep'})]);
				await upgrade(trial, major, []);
				const before = await getResource(trial, 'configmap', 'settings');
				expect(getOwningRelease(before)).toBe(release);
				await planAndExecute(program, ['adopt', release, 'ConfigMap/settings', '--let-go']);
				const free = await getResource(trial, 'configmap', 'settings');
				expect([
					getOwningRelease(free),
					free?.metadata.labels?.['app.kubernetes.io/managed-by'],
					free?.data,
				]).toEqual([undefined, undefined, {color: 'green'}]);
				const refused = await runFailingUpgrade(trial, major, [settings({color: 'blue'})]);
				expect(refused).toContain('invalid ownership metadata');
				await trial.helm(major, ['uninstall', release]);
				expect(await getUid(trial, 'configmap', 'settings')).toBe(before?.metadata.uid);
			})();
		},
	);
});

describe('manual adoption', () => {
	it.runIf(isFullRun())('causes a Helm 4 apply conflict while kubectl still manages the fields', async () => {
		await inTrial(async trial => {
			await install(trial, 4, []);
			await trial.kubectl(['apply', '-f', '-'], {input: unownedManifest});
			for (const object of ['deployment/front', 'configmap/settings']) {
				await trial.kubectl(['label', object, 'app.kubernetes.io/managed-by=Helm']);
				await trial.kubectl([
					'annotate',
					object,
					`meta.helm.sh/release-name=${release}`,
					`meta.helm.sh/release-namespace=${trial.namespace}`,
				]);
			}

			const refused = await runFailingUpgrade(trial, 4, chartResources);
			expect(refused).toContain('conflict with "kubectl-client-side-apply"');
		})();
	});
});

describe.runIf(isOwnCluster() && isFullRun())('adopt --dry-run', () => {
	it('writes nothing when planning an adoption, a blocked adoption, --let-go or an undo', async () => {
		await inTrial(async trial => {
			const {auditLog} = inject('cluster');
			const program = createProgram(bundle, trial, 4, release);
			await install(trial, 4, [settings({color: 'green'})]);
			await trial.kubectl(['apply', '-f', '-'], {input: toManifest(deployment('nginx:1', 1))});
			await planAndExecute(program, ['adopt', release, 'deployment/front']);
			const [backup] = await program.backups();
			await trial.kubectl(['create', 'configmap', 'free']);
			for (const command of [
				['adopt', release, 'cm/free'],
				['adopt', release, 'cm/nothing'],
				['adopt', release, 'cm/settings', '--let-go'],
				['undo', backup!],
			]) {
				const position = await getAuditLogOffset(auditLog!);
				const ended = await program.run([...command, '--dry-run']);
				expect([0, 3], ended.stderr).toContain(ended.code);
				const requests = await requestsSince(auditLog!, position, trial.namespace);
				expect(requests.count).toBeGreaterThan(0);
				expect(requests.writes).toEqual([]);
			}
		})();
	});
});

import {describe, expect, inject, it} from 'vitest';
import {toGoJson} from '../../source/release/record/edit-json.ts';
import {getAuditLogOffset} from './harness/audit-log.ts';
import {requestsSince} from './harness/audited-writes.ts';
import {getBundle} from './harness/built.ts';
import {helmHistory} from './harness/helm-history.ts';
import {createProgram, type Program} from './harness/program.ts';
import {
	decodeBody,
	snapshotRecords,
	stripServerMetadata,
	stripWriteMetadata,
	type Snapshot,
} from './harness/record-snapshot.ts';
import {inTrial, isFullRun, isOwnCluster} from './harness/start-trial.ts';
import {apply, chart, majors, until, type Major, type Trial} from './harness/trial.ts';
import {incidents} from './incidents/all.ts';
import {defineWidgets, getWidgetGroup, removeBeta, widgetFlags} from './incidents/setup.ts';

const bundle = getBundle();

const release = 'api';

const getRecordName = (revision: number): string => `sh.helm.release.v1.${release}.v${revision}`;

const createIncident = async (name: string, trial: Trial, major: Major): Promise<void> => {
	await incidents.find(incident => incident.name === name)!.make(trial, major);
};

type Records = ReadonlyMap<string, Snapshot>;

/** The expected changes to a record's body and labels. */
type ExpectedRecord = {readonly body: (body: string) => string; readonly labels: Readonly<Record<string, string>>};

type Case = {
	readonly incident: string;
	readonly fix: readonly string[];
	/** Whether triage recommends exactly this repair. */
	readonly recommended: boolean;
	/** Changed records by revision. Null means deleted. */
	readonly changes: (trial: Trial, before: Records) => Readonly<Record<number, ExpectedRecord | null>>;
	/** Arguments for the follow-up `helm upgrade`. */
	readonly upgrade: (trial: Trial, helmMajor: Major, installMajor: Major) => readonly string[];
};

const withStatus = (to: string): ExpectedRecord => ({
	body: body =>
		body.replace(/("info":\{.*?"status":)"[\-a-z]+"/v, (_, start: string) => `${start}${JSON.stringify(to)}`),
	labels: {status: to},
});

const unchanged = (body: string): string => body;

const webChartArguments = (): readonly string[] => [chart('web'), '--reset-values'];

const customChartArguments = (trial: Trial): readonly string[] => [
	chart('custom'),
	'--reset-values',
	...widgetFlags(trial, 'version=v1'),
];

const getManifest = (body: string): string => (JSON.parse(body) as {manifest: string}).manifest;

/** Replaces the manifest, preserving every other byte. */
const withManifest = (body: string, change: (manifest: string) => string): string => {
	const manifest = getManifest(body);
	return body.replace(`"manifest":${toGoJson(manifest)}`, () => `"manifest":${toGoJson(change(manifest))}`);
};

const migratedToV1: ExpectedRecord = {
	body: body => withManifest(body, manifest => manifest.replaceAll(/^(apiVersion: .*)\/v1beta1$/gmv, '$1/v1')),
	labels: {},
};

const cases: readonly Case[] = [
	{
		incident: 'label-edited',
		fix: ['--fix=labels'],
		recommended: true,
		upgrade: webChartArguments,
		changes: () => ({2: {body: unchanged, labels: {status: 'deployed'}}}),
	},
	{
		incident: 'two-deployed',
		fix: ['--fix=deployed'],
		recommended: true,
		upgrade: webChartArguments,
		changes: () => ({1: withStatus('superseded')}),
	},
	{
		incident: 'two-clients',
		fix: ['--fix=deployed'],
		recommended: false,
		upgrade: webChartArguments,
		changes: () => ({2: withStatus('superseded')}),
	},
	{
		incident: 'older-cut',
		fix: ['--fix=aside'],
		recommended: true,
		upgrade: webChartArguments,
		changes: () => ({1: null}),
	},
	{
		incident: 'newest-cut',
		fix: ['--fix=aside'],
		recommended: false,
		upgrade: webChartArguments,
		changes: () => ({2: null}),
	},
	{
		incident: 'long-history',
		fix: ['--fix=prune', '--keep=10'],
		recommended: false,
		upgrade: webChartArguments,
		changes: () => Object.fromEntries(Array.from({length: 15}, (_, index) => [index + 1, null])),
	},
	{
		incident: 'removed-api-unnoticed',
		fix: ['--fix=apis', '--in-place'],
		recommended: false,
		upgrade: customChartArguments,
		changes: () => ({1: migratedToV1}),
	},
	{
		incident: 'removed-api',
		fix: ['--fix=apis', '--in-place'],
		recommended: false,
		upgrade: customChartArguments,
		changes: () => ({3: migratedToV1, 1: migratedToV1}),
	},
	{
		incident: 'stolen-object',
		fix: ['--fix=keep', `--object=ConfigMap/${release}-config`],
		recommended: false,
		// With server-side apply, kubectl still manages the annotation that it changed.
		upgrade: (_, helmMajor, installMajor) => [
			...webChartArguments(),
			...(helmMajor === 4 && installMajor === 4 ? ['--force-conflicts'] : []),
		],
		changes: () => ({
			2: {
				body: body =>
					withManifest(body, manifest =>
						manifest.replace(
							/(kind: ConfigMap\nmetadata:\n)/v,
							'$1  annotations: {"helm.sh/resource-policy":"keep"}\n',
						),
					),
				labels: {},
			},
		}),
	},
];

const expectRecord = (record: Snapshot, original: Snapshot, {body, labels}: ExpectedRecord): void => {
	expect(decodeBody(record)).toBe(body(decodeBody(original)));
	expect(stripWriteMetadata(record)).toEqual(
		stripWriteMetadata({
			...original,
			data: record.data!,
			metadata: {...original.metadata, labels: {...original.metadata.labels, ...labels}},
		}),
	);
	expect(record.metadata.managedFields!.map(({manager}) => manager)).toContain('helm-triage');
};

const expectRecordChanges = (
	before: Records,
	after: Records,
	changes: Readonly<Record<number, ExpectedRecord | null>>,
): void => {
	const changed = new Map(
		Object.entries(changes).map(([revision, expected]) => [getRecordName(Number(revision)), expected]),
	);
	expect(after.keys().toArray().toSorted()).toEqual(
		before
			.keys()
			.filter(name => changed.get(name) !== null)
			.toArray()
			.toSorted(),
	);
	for (const [name, record] of after) {
		const expected = changed.get(name);
		if (expected === undefined || expected === null) {
			// Unchanged, including its resourceVersion.
			expect(record).toEqual(before.get(name));
		} else {
			expectRecord(record, before.get(name)!, expected);
		}
	}
};

/** Expects Helm 3 and 4 to list every record and upgrade the release, leaving only the latest revision deployed. */
const expectUpgradable = async (
	trial: Trial,
	major: Major,
	upgrade: (helmMajor: Major) => readonly string[],
): Promise<void> => {
	const other: Major = major === 3 ? 4 : 3;
	const records = await snapshotRecords(trial, release);
	for (const helmMajor of [major, other]) {
		expect(await helmHistory(trial, helmMajor, release)).toHaveLength(records.size);
	}

	for (const helmMajor of [major, other]) {
		await trial.helm(helmMajor, [
			'upgrade',
			release,
			...upgrade(helmMajor),
			`--set=mode=last-${helmMajor}`,
			'--timeout=120s',
			'--history-max=0',
		]);
	}

	const history = await helmHistory(trial, other, release);
	expect(history.filter(({status}) => status === 'deployed').map(({revision}) => revision)).toEqual([
		history.at(-1)!.revision,
	]);
};

type RepairRun = {readonly program: Program; readonly before: Records};

const planAndExecute = async ({program}: Pick<RepairRun, 'program'>, command: readonly string[]): Promise<void> => {
	const {digest, reasons} = await program.plan(command);
	expect(reasons.filter(({acknowledged}) => !acknowledged)).toEqual([]);
	const done = await program.act(command, digest);
	expect(done.code, done.stderr).toBe(0);
};

const undoAndVerify = async ({program, before}: RepairRun, trial: Trial): Promise<void> => {
	const [backup] = await program.backups();
	await planAndExecute({program}, ['undo', backup!]);
	const restored = await snapshotRecords(trial, release);
	expect(restored.keys().toArray()).toEqual(before.keys().toArray());
	for (const [name, record] of restored) {
		expect(stripServerMetadata(record)).toEqual(stripServerMetadata(before.get(name)!));
	}
};

const clientDeadFlag = '--client-dead=this test ended it';

describe.concurrent.each(majors)('repair of Helm %i release records', major => {
	it.runIf(isFullRun()).for(cases)(
		'repairs $incident with $fix, supports undo, and lets Helm 3 and 4 upgrade',
		async testCase => {
			await inTrial(async trial => {
				await createIncident(testCase.incident, trial, major);
				const program = createProgram(bundle, trial, major, release);
				const before = await snapshotRecords(trial, release);
				const command = ['repair', release, ...testCase.fix, clientDeadFlag];
				if (testCase.recommended) {
					// Triage would otherwise report the unready pods first.
					await trial.kubectl(['rollout', 'status', `deployment/${release}`, '--timeout=60s']);
					const {stdout} = await program.run(['triage', release, '-o', 'json']);
					const {recommended} = JSON.parse(stdout) as {
						recommended: {id: string; command: string | null} | null;
					};
					expect(recommended?.command ?? recommended?.id ?? '').toMatch(
						`helm-triage repair ${release} ${testCase.fix.join(' ')} `,
					);
				}

				await program.plan(command);
				expect(await snapshotRecords(trial, release)).toEqual(before);
				await planAndExecute({program}, command);
				expectRecordChanges(before, await snapshotRecords(trial, release), testCase.changes(trial, before));
				await undoAndVerify({program, before}, trial);
				await planAndExecute({program}, command);
				await trial.forgetDiscovery();
				if (testCase.incident === 'removed-api') {
					await planAndExecute({program}, ['unlock', release, '--to', 'failed', clientDeadFlag]);
				}

				await expectUpgradable(trial, major, helmMajor => testCase.upgrade(trial, helmMajor, major));
			})();
		},
	);

	it('migrates a removed API in a new revision, as triage recommends', async () => {
		await inTrial(async trial => {
			await createIncident('removed-api-unnoticed', trial, major);
			const program = createProgram(bundle, trial, major, release);
			const before = await snapshotRecords(trial, release);
			const {stdout} = await program.run(['triage', release, '-o', 'json']);
			expect((JSON.parse(stdout) as {recommended: {command: string}}).recommended.command).toMatch(
				`helm-triage repair ${release} --fix=apis `,
			);
			const blocked = await trial.helm(major, ['upgrade', release, ...customChartArguments(trial)], {
				mayFail: true,
			});
			expect(blocked.exitCode).not.toBe(0);
			expect(await snapshotRecords(trial, release)).toEqual(before);

			const command = ['repair', release, '--fix=apis'];
			await planAndExecute({program}, command);
			const after = await snapshotRecords(trial, release);
			const [original, old, made] = [
				before.get(getRecordName(1))!,
				after.get(getRecordName(1))!,
				after.get(getRecordName(2))!,
			];
			expect(after.size).toBe(2);
			expectRecord(old, original, withStatus('superseded'));
			const [source, body] = [JSON.parse(decodeBody(original)), JSON.parse(decodeBody(made))] as ReadonlyArray<{
				info: Record<string, unknown>;
				manifest: string;
				version: number;
			}>;
			expect(body).toEqual({
				...source,
				info: {
					...source!.info,
					description: 'Kubernetes deprecated API upgrade by helm-triage, of revision 1',
					last_deployed: body!.info['last_deployed'],
				},
				manifest: getManifest(migratedToV1.body(decodeBody(original))),
				version: 2,
			});
			expect(Object.keys(body!)).toEqual(Object.keys(source!));
			expect(made.type).toBe('helm.sh/release.v1');
			expect(made.metadata.labels).toEqual({
				...original.metadata.labels,
				version: '2',
				createdAt: expect.stringMatching(/^\d+$/v) as string,
				modifiedAt: expect.stringMatching(/^\d+$/v) as string,
			});
			await undoAndVerify({program, before}, trial);
			await planAndExecute({program}, command);
			await trial.forgetDiscovery();
			const history = await helmHistory(trial, major, release);
			expect(history.map(({status}) => status)).toEqual(['superseded', 'deployed']);
			await expectUpgradable(trial, major, () => customChartArguments(trial));
		})();
	});

	it.runIf(isFullRun())('unlocks a rollback stuck on a removed API and migrates its target revision', async () => {
		await inTrial(async trial => {
			await createIncident('removed-api', trial, major);
			const program = createProgram(bundle, trial, major, release);
			const {stdout} = await program.run(['triage', release, clientDeadFlag, '-o', 'json']);
			expect((JSON.parse(stdout) as {recommended: {command: string}}).recommended.command).toMatch(
				`helm-triage unlock ${release} --to=failed `,
			);
			await planAndExecute({program}, ['unlock', release, '--to=failed', clientDeadFlag]);
			await trial.forgetDiscovery();
			await expectUpgradable(trial, major, () => customChartArguments(trial));
			await planAndExecute({program}, ['repair', release, '--fix=apis', '--in-place', '--record=1']);
			for (const helmMajor of majors) {
				await trial.helm(helmMajor, ['rollback', release, '1', '--history-max=0', '--timeout=60s']);
			}
		})();
	});

	it.runIf(isFullRun())('suggests a working repair when a removed API in a hook blocks a rollback', async () => {
		await inTrial(async trial => {
			await defineWidgets(trial);
			const withHook = (version: string): string =>
				`--set-json=objects=${JSON.stringify([
					{
						apiVersion: `${getWidgetGroup(trial)}/${version}`,
						kind: 'Widget',
						metadata: {name: 'told', annotations: {'helm.sh/hook': 'pre-rollback'}},
						spec: {size: 1},
					},
					{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'of'}, data: {version}},
				])}`;
			await trial.helm(major, ['install', release, chart('raw'), withHook('v1beta1')]);
			await trial.helm(major, ['upgrade', release, chart('raw'), withHook('v1')]);
			await removeBeta(trial);
			const program = createProgram(bundle, trial, major, release);
			const {reasons} = await program.plan(['rollback', release, '1']);
			expect(reasons.map(({code}) => code)).toEqual(['kind-not-served']);
			const command = /`helm-triage (repair .* --record=1)`/v
				.exec(reasons[0]!.message)![1]!
				.replace(`${trial.namespace}/`, '')
				.split(' ');
			await planAndExecute({program}, command);
			await trial.forgetDiscovery();
			await planAndExecute({program}, ['rollback', release, '1']);
			const history = await helmHistory(trial, major, release);
			expect(history.at(-1)).toMatchObject({status: 'deployed', description: 'Rollback to 1'});
		})();
	});

	it.runIf(isFullRun())('deletes a record copied to another namespace without changing the original', async () => {
		await inTrial(async trial => {
			await createIncident('record-moved', trial, major);
			const before = await snapshotRecords(trial, release);
			const other = `${trial.namespace}-copy`;
			const program = createProgram(bundle, {...trial, namespace: other}, major, release);
			const triaged = await program.run(['triage', release, '-o', 'json']);
			expect((JSON.parse(triaged.stdout) as {recommended: {command: string}}).recommended.command).toMatch(
				`helm-triage repair ${release} --fix=aside `,
			);
			await planAndExecute({program}, ['repair', release, '--fix=aside']);
			const {stdout} = await trial.kubectl(['get', 'secrets', '--namespace', other, '-o', 'name']);
			expect(stdout).toBe('');
			expect(await snapshotRecords(trial, release)).toEqual(before);
			await expectUpgradable(trial, major, webChartArguments);
		})();
	});

	it.runIf(isFullRun())('protects a resource owned by another release from an uninstall', async () => {
		await inTrial(async trial => {
			await createIncident('taken-by-release', trial, major);
			const program = createProgram(bundle, trial, major, release);
			const {stdout} = await program.run(['triage', release, '-o', 'json']);
			expect((JSON.parse(stdout) as {recommended: {command: string}}).recommended.command).toMatch(
				`helm-triage repair ${release} --fix=keep --object=ConfigMap/${trial.namespace}/shared `,
			);
			await planAndExecute({program}, [
				'repair',
				release,
				'--fix=keep',
				`--object=ConfigMap/${trial.namespace}/shared`,
			]);
			const uid = ['get', 'configmap', 'shared', '-o', 'jsonpath={.metadata.uid} {.data.mode}'];
			const original = await trial.kubectl(uid);
			await trial.helm(major, ['uninstall', release]);
			const now = await trial.kubectl(uid);
			expect(now.stdout).toBe(original.stdout);
			expect(now.stdout).toContain('green');
			await trial.helm(major, ['upgrade', 'other', chart('raw'), '--reuse-values']);
		})();
	});
});

describe.concurrent.each(majors)('repair of live resources with Helm %i', major => {
	it.runIf(isFullRun())('deletes a leftover hook Job so that the hook can run again', async () => {
		await inTrial(async trial => {
			await createIncident('hook-leftover', trial, major);
			const program = createProgram(bundle, trial, major, release);
			const {stdout} = await program.run(['triage', release, '-o', 'json']);
			const {recommended} = JSON.parse(stdout) as {recommended: {command: string | null} | null};
			expect(recommended?.command ?? '').toMatch(`helm-triage repair ${release} --fix=hook-jobs `);
			const job = ['get', 'job', `${release}-pre-upgrade`, '--ignore-not-found', '-o', 'name'];
			const original = await trial.kubectl(job);
			expect(original.stdout).not.toBe('');
			const before = await snapshotRecords(trial, release);
			const command = [
				'repair',
				release,
				'--fix=hook-jobs',
				`--object=Job.batch/${trial.namespace}/${release}-pre-upgrade`,
				'--acknowledge=log-unread',
			];
			await planAndExecute({program}, command);
			await until('the Job to be gone', async () => {
				const now = await trial.kubectl(job);
				return now.stdout === '';
			});
			expect(await snapshotRecords(trial, release)).toEqual(before);
			await trial.helm(major, [
				'upgrade',
				release,
				chart('hooks'),
				'--set=policy=hook-succeeded,fates.pre-upgrade=',
				'--timeout=60s',
			]);
			await helmHistory(trial, major === 3 ? 4 : 3, release);
		})();
	});

	it.runIf(isFullRun())('removes a finalizer once the user acknowledges that no controller was found', async () => {
		await inTrial(async trial => {
			await createIncident('uninstall-finalizer', trial, major);
			const program = createProgram(bundle, trial, major, release);
			const name = `${release}-config`;
			const command = [
				'repair',
				release,
				'--fix=finalizer',
				`--object=ConfigMap/${trial.namespace}/${name}`,
				'--finalizer=example.test/guard',
			];
			const stopped = await program.plan(command);
			// Helm deleted the release records when its wait timed out, so the ConfigMap has the only copy of its values.
			const records = await trial.kubectl(['get', 'secrets', '--selector=owner=helm', '-o', 'name']);
			expect(records.stdout).toBe('');
			const blockers = ['loses-values', 'controller-not-seen'];
			expect(stopped.reasons.map(({code}) => code)).toEqual(blockers);
			await planAndExecute({program}, [...command, ...blockers.map(code => `--acknowledge=${code}`)]);
			const now = await trial.kubectl(['get', 'configmap', name, '--ignore-not-found', '-o', 'name']);
			expect(now.stdout).toBe('');
			await trial.helm(major, ['install', release, chart('web')]);
		})();
	});

	it.runIf(isFullRun())('removes a finalizer only after its controller has stopped', async () => {
		await inTrial(async trial => {
			const domain = `${trial.namespace}.example.org`;
			const labels = {app: 'keeper', owner: domain};
			await trial.helm(major, ['install', release, chart('web')]);
			const finalizers = async (list: readonly string[]) =>
				trial.kubectl(
					[
						'patch',
						'configmap',
						`${release}-config`,
						'--type=merge',
						'-p',
						JSON.stringify({metadata: {finalizers: list}}),
					],
					{mayFail: true},
				);
			await finalizers([`${domain}/guard`]);
			trial.atEnd(async () => finalizers([]));
			await trial.helm(major, ['uninstall', release, '--wait', '--timeout=3s'], {mayFail: true});
			await apply(trial, {
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				metadata: {name: 'keeper', labels},
				spec: {
					selector: {matchLabels: labels},
					template: {
						metadata: {labels},
						spec: {containers: [{name: 'keeper', image: 'registry.example.test/keeper:1'}]},
					},
				},
			});
			await trial.kubectl(['rollout', 'status', 'deployment/keeper', '--timeout=60s']);
			const program = createProgram(bundle, trial, major, release);
			const command = [
				'repair',
				release,
				'--fix=finalizer',
				`--object=ConfigMap/${release}-config`,
				`--finalizer=${domain}/guard`,
				'--acknowledge=loses-values',
			];
			const {reasons, verdict} = await program.plan([...command, '--acknowledge=controller-not-seen']);
			expect({codes: reasons.map(({code}) => code), verdict}).toEqual({
				codes: ['loses-values', 'controller-alive'],
				verdict: 'stop',
			});

			await trial.kubectl(['scale', 'deployment/keeper', '--replicas=0']);
			await until('no pod of the controller to be ready', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'deployment',
					'keeper',
					'-o',
					'jsonpath={.status.readyReplicas}',
				]);
				return stdout === '';
			});
			const shown = await program.run([...command, '--dry-run']);
			expect(shown.code, shown.stderr).toBe(0);
			expect(shown.stdout.replaceAll(/\s+/gv, ' ')).toContain('is scaled to zero. Restoring it is safer');
			await planAndExecute({program}, command);
			const now = await trial.kubectl([
				'get',
				'configmap',
				`${release}-config`,
				'--ignore-not-found',
				'-o',
				'name',
			]);
			expect(now.stdout).toBe('');
		})();
	});
});

describe.runIf(isOwnCluster() && isFullRun())('repair --dry-run', () => {
	it.concurrent('sends only reads, dry runs and access reviews to the API server', async () => {
		await inTrial(async trial => {
			await createIncident('removed-api-unnoticed', trial, 4);
			const {run} = createProgram(bundle, trial, 4, release);
			const {auditLog} = inject('cluster');
			const lines = [
				['repair', release],
				...[
					['apis'],
					['apis', '--in-place'],
					['labels'],
					['deployed'],
					['aside'],
					['keep', '--object=ConfigMap/none'],
					['prune', '--keep=1'],
				].map(([fix, ...rest]) => ['repair', release, `--fix=${fix!}`, ...rest, '--dry-run']),
			];
			for (const command of lines) {
				const position = await getAuditLogOffset(auditLog!);
				const ended = await run(command);
				expect([0, 3], `${command.join(' ')}: ${ended.stderr}`).toContain(ended.code);
				const {count, writes} = await requestsSince(auditLog!, position, trial.namespace);
				expect(count, command.join(' ')).toBeGreaterThan(0);
				expect({line: command, writes}).toEqual({line: command, writes: []});
			}
		})();
	});
});

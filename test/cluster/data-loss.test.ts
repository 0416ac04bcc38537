import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import {openChartRelease} from './harness/chart-release.ts';
import {asPlanned} from './harness/guard-objects.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {apply, majors, until, type Major, type Trial} from './harness/trial.ts';

const keys = '{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {master.key: ""}}';
const masterKey = 'made-up-master-key';

const openRelease = (trial: Trial, major: Major) => {
	const cli = openChartRelease(trial, major);
	return {
		...cli,
		async listBlockers(...line: string[]) {
			const {plan} = await cli.json<{plan: Plan}>(...line, '--dry-run');
			return plan.reasons.map(({code, object}) => `${code} ${object?.replace(`${trial.namespace}/`, '')}`);
		},
		storeKey: async () =>
			trial.kubectl([
				'patch',
				'secret/keys',
				'--field-manager=app',
				`--patch={"stringData":{"master.key":"${masterKey}"}}`,
			]),
		readKey: async () => atob(await cli.get('secret/keys', String.raw`-o=jsonpath={.data.master\.key}`)),
	};
};

describe.each(majors)('data loss with Helm %i', major => {
	const withRelease = (test: (release: ReturnType<typeof openRelease>) => Promise<void>) =>
		inTrial(async trial => test(openRelease(trial, major)));
	const acknowledge = '--acknowledge=loses-values';

	it(
		'blocks a rollback that blanks a generated key, and restores only that key',
		withRelease(async ({deploy, storeKey, readKey, listBlockers, act, get}) => {
			await deploy([keys]);
			await deploy([keys]);
			await storeKey();
			const rollback = ['rollback', 'web', '1', ...(major === 4 ? ['--force-conflicts'] : [])];
			expect(await listBlockers(...rollback)).toEqual(['loses-values Secret/keys']);
			const output = await act(...rollback, acknowledge);
			expect(await readKey()).toBe('');
			const restored = await act(.../helm-triage\s+(undo\s+\S+\s+[^\s`]+)`/v.exec(output)![1]!.split(/\s+/v));
			expect(await readKey()).toBe(masterKey);
			expect(await get('configmap/settings', '-o=jsonpath={.data.build}')).toBe('1');
			expect(output + restored).not.toMatch(new RegExp(`${masterKey}|${btoa(masterKey)}`, 'v'));
		}),
	);

	describe.runIf(isFullRun())('other actions', () => {
		it(
			'restores Secrets and ConfigMaps after an uninstall, so that Helm can manage them again',
			withRelease(async ({deploy, storeKey, readKey, listBlockers, act, lastBackup, get}) => {
				const empty = '{apiVersion: v1, kind: Secret, metadata: {name: keys}}';
				await deploy([empty]);
				await storeKey();
				expect(await listBlockers('uninstall', 'web')).toEqual(['loses-values Secret/keys']);
				await act('uninstall', 'web', acknowledge);
				await act('undo', await lastBackup());
				await deploy([empty]);
				expect(await readKey()).toBe(masterKey);
				expect(await get('configmap/settings', '-o=jsonpath={.data.build}')).toBe('2');
			}),
		);

		it(
			'backs up a hook Secret that an upgrade recreates',
			withRelease(async ({deploy, storeKey, readKey, listBlockers, act, lastBackup}) => {
				await deploy([
					keys.replace('name: keys', 'name: keys, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}'),
				]);
				await storeKey();
				expect(await listBlockers('upgrade', 'web')).toEqual(['loses-values Secret/keys']);
				await act('upgrade', 'web', acknowledge);
				expect(await readKey()).toBe('');
				await act('undo', await lastBackup(), '--object=secret/keys');
				expect(await readKey()).toBe(masterKey);
			}),
		);

		it(
			'follows a cluster-scoped owner to a Secret',
			withRelease(async ({trial, deploy, get, readKey, listBlockers, act, lastBackup}) => {
				const owner = {apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', name: trial.namespace};
				await deploy([JSON.stringify({...owner, name: undefined, metadata: {name: owner.name}})]);
				const uid = await get('clusterrole', owner.name, '-o=jsonpath={.metadata.uid}');
				const metadata = {name: 'keys', ownerReferences: [{...owner, uid}]};
				await apply(trial, {apiVersion: 'v1', kind: 'Secret', metadata, stringData: {'master.key': masterKey}});
				expect(await listBlockers('uninstall', 'web')).toEqual(['loses-values Secret/keys']);
				await act('uninstall', 'web', acknowledge);
				await until('the Secret is collected', async () => (await readKey()) === '');
				await act('undo', await lastBackup(), '--object=secret/keys');
				expect(await readKey()).toBe(masterKey);
			}),
		);

		it(
			'recommends the value that changes only the digits of a number',
			withRelease(async ({trial, deploy, json, act, get}) => {
				const file = path.join(trial.home, 'values.yaml');
				await writeFile(file, 'rows: 2000000');
				const recommend = async (expression: string) => {
					const template = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: file}\ndata:\n  toml: |-\n    rows = {{ ${expression} }}`;
					await deploy([template], `--values=${file}`);
					const {recommended} = await json<{recommended: {command: string}}>('triage', 'web');
					return /--set\S+/v.exec(recommended.command)![0].replaceAll("'", '');
				};

				expect(await recommend('.Values.rows')).toBe('--set-string=rows=2000000');
				const flag = await recommend(
					'kindIs "string" .Values.rows | ternary (quote .Values.rows) (toString .Values.rows)',
				);
				await act('upgrade', 'web', flag);
				expect(await get('configmap/file', '-o=jsonpath={.data.toml}')).toBe('rows = 2000000');
			}),
		);
	});
});

it('fails a trial in which a Secret loses a key that the plan did not name', async () => {
	const run = inTrial(async trial => {
		const {deploy, storeKey} = openRelease(trial, 3);
		await deploy([keys]);
		await storeKey();
		await trial.helm(3, asPlanned(['rollback', 'web', '1'], []));
	});
	await expect(run()).rejects.toThrow('lost key master.key');
});

import path from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

const folder = createFolder();
afterAll(folder.remove);

type ReportedObject = {
	readonly address: string;
	readonly state: string;
	readonly changes: readonly unknown[];
	readonly folded: ReadonlyArray<{readonly path: string; readonly code: string; readonly reason: string}>;
};

type Report = {
	readonly objects: readonly ReportedObject[];
	readonly summary: Readonly<Record<string, number>>;
	readonly rules: ReadonlyArray<{
		readonly rule: number;
		readonly line: number;
		readonly objects: number;
		readonly folded: number;
		readonly idle: string | null;
	}>;
};

const getScenarioPath = (name: string): string => path.join(import.meta.dirname, '../../../fixtures/scenarios', name);

const rulesFile = (rules: string): string => folder.file('config.yaml', `drift:\n  ignore:\n${rules}`);

const drift = async (scenario: string, rules: string, ...more: readonly string[]) =>
	runCli(['drift', 'payments/api', '--from', getScenarioPath(scenario), '--config', rulesFile(rules), ...more]);

const readReport = async (
	scenario: string,
	rules: string,
): Promise<{readonly code: number; readonly report: Report}> => {
	const {code, stdout} = await drift(scenario, rules, '-o', 'json');
	return {code, report: JSON.parse(stdout) as Report};
};

const deploymentRule =
	'    - target: {kind: Deployment, name: ap*}\n      paths: [/spec/replicas, /spec/template/spec/containers/0/image]\n      reason: The platform team scales this.\n';
const configMapRule = '    - target: {group: "", kind: ConfigMap, namespace: payments}\n      paths: ["data.mode"]\n';

describe.each(['hand-edited-helm3', 'hand-edited-helm4'])('drift.ignore rules on %s', scenario => {
	it('ignore matching fields and report the rule, reason and count', async () => {
		const {
			code,
			report: {objects, summary, rules},
		} = await readReport(scenario, deploymentRule);
		const bare = await readReport(scenario, '    - {target: {kind: Nothing}, paths: [/x]}\n');
		const deployment = objects.find(({address}) => address === 'Deployment.apps/payments/api')!;
		expect(deployment).toMatchObject({state: 'equal', changes: []});
		expect(deployment.folded.filter(({code: fold}) => fold === 'ignored')).toMatchObject([
			{
				path: 'spec.replicas',
				reason: expect.stringMatching(
					/^matches rule 1 in \S+config\.yaml:3: The platform team scales this\.$/v,
				) as string,
			},
			{
				path: 'spec.template.spec.containers[name=web].image',
				reason: expect.stringMatching(/^matches rule 1 in \S+:3: /v) as string,
			},
		]);
		expect(summary['folded']).toBe(bare.report.summary['folded']! + 2);
		expect(summary['changes']).toBe(bare.report.summary['changes']! - 2);
		expect(rules).toMatchObject([{rule: 1, line: 3, objects: 1, folded: 2, idle: null}]);
		expect(code).toBe(3);
	});

	it('produce exit code 0 and no finding when they cover all drift', async () => {
		const {
			code,
			report: {summary},
		} = await readReport(scenario, deploymentRule + configMapRule);
		expect(summary).toMatchObject({changes: 0, differs: 0});
		expect(code).toBe(0);
		const triage = async (...more: readonly string[]) => {
			const {stdout} = await runCli([
				'triage',
				'payments/api',
				'--from',
				getScenarioPath(scenario),
				'-o',
				'json',
				...more,
			]);
			return (JSON.parse(stdout) as {readonly findings: ReadonlyArray<{readonly row: string}>}).findings.map(
				({row}) => row,
			);
		};

		expect(await triage()).toContain('drift');
		expect(await triage('--config', rulesFile(deploymentRule + configMapRule))).not.toContain('drift');
	});

	it('show the ignored stored and live values with --all', async () => {
		const {stdout} = await drift(scenario, deploymentRule, '--all');
		expect(stdout).toMatch(
			/ {2}Ignored: matches rule 1 in \S+:3: The platform team scales this\.\n {4}spec\.replicas: 2 → 5\n/v,
		);
	});
});

describe('unused drift.ignore rules', () => {
	const idle = `${deploymentRule}    - target: {kind: Deployment}\n      paths: [/spec/replicaz]\n    - {target: {kind: Other}, paths: [""]}\n    - paths: [/spec/selector]\n`;

	it('are listed if they look like mistakes, and counted otherwise', async () => {
		const {stdout} = await drift('hand-edited-helm4', idle);
		expect(stdout).toEqual(wording('/spec/replicaz'));
	});

	it('are all listed with --all', async () => {
		const {stdout} = await drift('hand-edited-helm4', idle, '--all');
		expect(stdout).toEqual(wording('/spec/selector'));
	});

	it('are reported in JSON', async () => {
		const {report} = await readReport('hand-edited-helm4', idle);
		expect(report.rules.map(rule => rule.idle)).toEqual([null, 'no-field', 'no-object', 'no-difference']);
	});
});

describe('ignoring a whole resource', () => {
	const inDemo = ['batch/reports', '--demo'];
	const recorded = (scenario: string) => ['payments/api', '--from', getScenarioPath(scenario)];
	const read = async (sourceArguments: readonly string[], rules: string) => {
		const {stdout} = await runCli(['drift', ...sourceArguments, '--config', rulesFile(rules), '-o', 'json']);
		return (JSON.parse(stdout) as Report).objects;
	};

	it.each([
		['a deleted Deployment', inDemo, 'Deployment.apps/batch/reports', 'missing'],
		[
			'an orphaned Helm 3 resource',
			recorded('leaked-object-helm3'),
			'PodDisruptionBudget.policy/payments/api',
			'unlisted',
		],
		[
			'an orphaned Helm 4 resource',
			recorded('leaked-object-helm4'),
			'PodDisruptionBudget.policy/payments/api',
			'unlisted',
		],
	])('ignores %s only if the rule covers the whole resource', async (_what, sourceArguments, address, state) => {
		const kind = address.split('.', 1)[0]!;
		const rule = (paths: string) =>
			`    - target: {kind: ${kind}}\n      paths: [${paths}]\n      reason: Nobody misses it.\n`;
		const whole = await read(sourceArguments, rule('""'));
		expect(whole.find(object => object.address === address)).toMatchObject({
			state,
			changes: [],
			folded: [{path: '', code: 'ignored', reason: expect.stringContaining('Nobody misses it.') as string}],
		});
		const partly = await read(sourceArguments, rule('/spec, /metadata'));
		expect(partly.find(object => object.address === address)).toMatchObject({
			state,
			changes: [{path: ''}],
			folded: [],
		});
		const text = async (paths: string, ...more: readonly string[]) => {
			const {stdout} = await runCli(['drift', ...sourceArguments, '--config', rulesFile(rule(paths)), ...more]);
			return stdout;
		};

		const heading = `${address}  ${state === 'unlisted' ? 'not in the manifest' : state}`;
		expect(await text('/spec')).toContain(`${heading}\n`);
		expect(await text('""')).not.toContain(heading);
		expect(await text('""', '--all')).toContain(`${heading} (ignored)\n`);
	});

	it('exits 0 if nothing else has drifted', async () => {
		expect(
			await runCli([
				'drift',
				...recorded('leaked-object-helm4'),
				'--config',
				rulesFile('    - {target: {kind: PodDisruptionBudget}, paths: [""]}\n'),
			]),
		).toMatchObject({code: 0});
	});
});

describe('invalid config file', () => {
	it('exits 2 with the file, line and column of each error', async () => {
		const file = folder.file('wrong.yaml', 'drift:\n  ignore:\n    - path: [/a]\nruns: 1\n');
		const {code, stdout, stderr} = await runCli([
			'drift',
			'payments/api',
			'--from',
			getScenarioPath('hand-edited-helm4'),
			'--config',
			file,
		]);
		expect({code, stdout}).toEqual({code: 2, stdout: ''});
		expect(stderr).toEqual(wording(`${file}:3:7:`, '"path"', `${file}:4:1:`, '"runs"'));
	});

	it('exits 2 if the --config file does not exist', async () => {
		const {code, stderr} = await runCli(['list', '--demo', '--config', '/nowhere/config.yaml']);
		expect(code).toBe(2);
		expect(stderr).toMatchInlineSnapshot(`
			"helm-triage: File /nowhere/config.yaml does not exist.
			  Pass another file to --config, or remove the flag.
			"
		`);
	});
});

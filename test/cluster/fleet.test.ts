import {readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {gunzipSync} from 'node:zlib';
import {describe, expect, it} from 'vitest';
import type {FleetChanges} from '../../source/report/changes.ts';
import type {RuleGroup} from '../../source/scan/scan.ts';
import type {Triage} from '../../source/triage/types.ts';
import {findLeaks} from '../support/secrets/leaks.ts';
import {planted} from '../support/secrets/values.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial} from './harness/start-trial.ts';
import {chart, until, type Major} from './harness/trial.ts';

const buildObjects = (name: string, tag: string) => [
	{apiVersion: 'v1', kind: 'Secret', metadata: {name}, stringData: {password: planted.string1.secret}},
	{
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name},
		spec: {
			selector: {matchLabels: {app: name}},
			template: {
				metadata: {labels: {app: name}, ...(tag === 'gone' && {annotations: {fate: 'pull'}})},
				spec: {
					containers: [
						{
							name: 'app',
							image: `registry.example.test/app:${tag}`,
							env: [{name: 'DATABASE', value: `postgres://app:${planted.postgres.secret}@db/app`}],
						},
					],
				},
			},
		},
	},
];

describe('scan and snapshot', () => {
	it(
		'give the same findings as triage',
		inTrial(async trial => {
			const {run, json} = createCommandLine(trial, 4);
			const deploy = async (major: Major, name: string, tag: string) =>
				trial.helm(major, [
					'upgrade',
					'--install',
					name,
					chart('raw'),
					`--set-json=objects=${JSON.stringify(buildObjects(name, tag))}`,
				]);
			const triage = async (...line: string[]) => {
				const {findings} = await json<Triage>('triage', ...line);
				return findings.map(({row, severity, title, cause}) => ({
					rule: row,
					severity,
					title,
					cause: cause?.code ?? null,
				}));
			};

			await Promise.all([deploy(4, 'web', 'v1'), deploy(3, 'edited', 'v1'), deploy(3, 'healthy', 'v1')]);
			await trial.kubectl(['wait', 'deployment', '--all', '--for=condition=Available']);
			await deploy(4, 'web', 'gone');
			await trial.kubectl([
				'patch',
				'secret',
				'edited',
				'-p',
				JSON.stringify({stringData: {password: `${planted.string1.secret}\n`}}),
			]);
			await until('a failed pull', async () => JSON.stringify(await triage('web')).includes('ImagePullBackOff'));

			const file = path.join(trial.home, 'snapshot.tar.gz');
			expect(await json('snapshot', '--file', file)).toMatchObject({releases: 3, records: 4, warnings: []});
			expect(findLeaks(gunzipSync(readFileSync(file)).toString())).toEqual([]);
			const trace = path.join(trial.home, 'trace');
			const {rules} = await json<{rules: RuleGroup[]}>('scan', '--trace', trace);
			expect(readFileSync(trace, 'utf8').match(/\/pods\?|\/secrets\/sh\.helm/gv)).toEqual(['/pods?']);
			for (const name of ['web', 'edited', 'healthy']) {
				const expected = await triage(name);
				expect(expected.length === 0).toBe(name === 'healthy');
				expect(await triage(name, '--from', file)).toEqual(expected);
				expect(rules.flatMap(({findings}) => findings).filter(item => item.name === name)).toMatchObject(
					expected,
				);
			}

			const {revisions} = await json<FleetChanges>('changes');
			expect(revisions.find(({revision}) => revision === 2)?.changes).toContain('image v1 → gone');
			await trial.helm(4, ['rollback', 'web', '1']);
			const report = await run('report', 'web', '--compare', file);
			expect(report.stdout).toContain('| Revision | 2 | 3 |');

			const extra = path.join(trial.home, 'contexts');
			writeFileSync(extra, JSON.stringify({contexts: [{name: 'retired', context: {cluster: 'retired'}}]}));
			const current = await trial.kubectl(['config', 'current-context']);
			const both = createCommandLine(trial, 4, {KUBECONFIG: [trial.kubeconfig, extra].join(path.delimiter)});
			expect(await both.json('scan', '--contexts=retire?', `--contexts=${current.stdout}`)).toMatchObject({
				clusters: [
					{context: 'retired', errors: {length: 1}},
					{releases: 3, errors: []},
				],
			});
		}),
	);
});

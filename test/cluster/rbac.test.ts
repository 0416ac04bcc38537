import {readFileSync} from 'node:fs';
import {beforeAll, describe, expect, it} from 'vitest';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isOwnCluster, sample} from './harness/start-trial.ts';
import {chart, majors, until} from './harness/trial.ts';

const roles = readFileSync('docs/reference/rbac.md', 'utf8').match(/(?<=```yaml\n).*?(?=```)/gsv)!;

describe.runIf(isOwnCluster())('the roles in docs/reference/rbac.md', () => {
	beforeAll(
		inTrial(async trial => {
			await trial.kubectl(['apply', '-f', '-'], {input: roles.join('---\n')});
		}),
	);

	it.concurrent.each(sample(majors))('allow reading, then triage, then actions with Helm %i', async major =>
		inTrial(async trial => {
			await trial.helm(major, ['install', 'web', chart('web'), '--wait']);
			await trial.helm(major, ['upgrade', 'web', chart('web'), '--set=fate=crash']);
			const user = trial.namespace;
			const {run, json, act} = createCommandLine(trial, major, {HELM_KUBEASUSER: user});
			const admin = createCommandLine(trial, major);
			const grant = async (role: string, permission: string) => {
				await trial.kubectl([
					'create',
					'rolebinding',
					role,
					`--clusterrole=helm-triage-${role}`,
					`--user=${user}`,
				]);
				await until(`the ${role} role`, async () => {
					const {stdout} = await trial.kubectl(['auth', 'can-i', ...permission.split(' '), `--as=${user}`], {
						mayFail: true,
					});
					return stdout === 'yes';
				});
			};

			const print = async (line: string) => JSON.stringify(await json(...line.split(' ')));
			await until('the crash loop', async () =>
				JSON.stringify(await admin.json('triage', 'web')).includes('CrashLoopBackOff'),
			);
			expect(await run('list')).toMatchObject({code: 5});

			await grant('read', 'list secrets');
			expect(await print('list')).toContain('deployed');
			expect(await print('history web')).toContain('superseded');
			expect(await print('diff web')).toContain('crash');
			expect(await run('show', 'web', 'values', '--redacted')).toMatchObject({code: 0, stdout: 'fate: crash\n'});
			expect(await print('list')).toContain('"health":"unknown"');
			expect(await print('changes')).toContain('crash');
			expect(await print('triage web')).not.toContain('CrashLoopBackOff');

			await grant('triage', 'list pods');
			expect(await print('triage web')).toMatch(/CrashLoopBackOff.*cannot reach the database/v);
			for (const line of ['list', 'report web', 'scan', 'sequence web']) {
				expect(await print(line), line).toContain('CrashLoopBackOff');
			}

			const snapshot = `${trial.home}/web.tar.gz`;
			expect(await run('snapshot', 'web', `--file=${snapshot}`)).toMatchObject({code: 0});
			expect(await print(`triage web --from=${snapshot}`)).toContain('CrashLoopBackOff');
			expect(await run('drift', 'web')).toMatchObject({code: 0});
			expect(await print('rollback web@1 --dry-run')).toContain('may-not-write');

			await grant('act', 'create secrets');
			await act('rollback', 'web@1');
			await act('upgrade', 'web', '--set=mode=green');
			await act('restart', 'web', 'Deployment/web');
			await act('uninstall', 'web');
			expect(await run('history', 'web')).toMatchObject({code: 4});
		})(),
	);
});

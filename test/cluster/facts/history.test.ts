/** How Helm interprets release history: locks, rollback targets, pruning and corrupt records. */
import {gzipSync} from 'node:zlib';
import {describe, expect, it} from 'vitest';
import {inTrial} from '../harness/start-trial.ts';
import {chart, majors, recordStatus, type Trial} from '../harness/trial.ts';
import {killedUpgrade} from '../incidents/locks.ts';
import {createRevisions} from '../incidents/records.ts';

const getStatuses = async (trial: Trial, count: number): Promise<readonly string[]> =>
	Promise.all(Array.from({length: count}, async (_, index) => recordStatus(trial, 'api', index + 1)));

const count = async (trial: Trial): Promise<number> => {
	const {stdout} = await trial.kubectl(['get', 'secrets', '-l', 'owner=helm,name=api', '-o', 'name']);
	return stdout.trim().split('\n').length;
};

const setPayload = async (trial: Trial, revision: number, payload: string): Promise<void> => {
	await trial.kubectl([
		'patch',
		'secret',
		`sh.helm.release.v1.api.v${revision}`,
		'--type=merge',
		'-p',
		JSON.stringify({data: {release: Buffer.from(payload).toString('base64')}}),
	]);
};

describe.concurrent.each(majors)('Helm %i', major => {
	it(
		'blocks upgrades but not rollbacks while the latest record is pending, whatever its status label',
		inTrial(async trial => {
			await killedUpgrade(trial, major, 'api');
			await trial.kubectl(['label', 'secret', 'sh.helm.release.v1.api.v2', 'status=failed', '--overwrite']);
			for (const command of [['upgrade'], ['upgrade', '--install']]) {
				const {stderr, exitCode} = await trial.helm(major, [...command, 'api', chart('web')], {mayFail: true});
				expect(exitCode).toBe(1);
				expect(stderr).toContain('another operation (install/upgrade/rollback) is in progress');
			}

			await trial.kubectl([
				'label',
				'secret',
				'sh.helm.release.v1.api.v2',
				'status=pending-upgrade',
				'--overwrite',
			]);
			await trial.helm(major, ['rollback', 'api', '1', '--history-max=0']);
			expect(await getStatuses(trial, 3)).toEqual(['superseded', 'pending-upgrade', 'deployed']);
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=mode=red']);
			expect(await recordStatus(trial, 'api', 4)).toBe('deployed');
		}),
	);

	it(
		'rejects an install over a pending release, even with --replace, but allows an uninstall',
		inTrial(async trial => {
			await killedUpgrade(trial, major, 'api');
			for (const replace of [[], ['--replace']]) {
				const {stderr} = await trial.helm(major, ['install', 'api', chart('web'), ...replace], {mayFail: true});
				expect(stderr).toContain('a name that is still in use');
			}

			await trial.helm(major, ['uninstall', 'api']);
			expect(await getStatuses(trial, 2)).toEqual(['', '']);
		}),
	);

	it(
		'supersedes every deployed revision in a rollback, but only the latest in an upgrade',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 3);
			await trial.kubectl(['label', 'secret', 'sh.helm.release.v1.api.v1', 'status=deployed', '--overwrite']);
			await trial.helm(major, ['upgrade', 'api', chart('web')]);
			expect(await getStatuses(trial, 4)).toEqual(['deployed', 'superseded', 'superseded', 'deployed']);
			await trial.helm(major, ['rollback', 'api', '2']);
			expect(await getStatuses(trial, 5)).toEqual([
				'superseded',
				'superseded',
				'superseded',
				'superseded',
				'deployed',
			]);
		}),
	);

	it(
		'rolls back to the previous revision by default, even if it failed',
		inTrial(async trial => {
			await trial.helm(major, ['install', 'api', chart('web')]);
			for (const replicas of [2, 3]) {
				await trial.helm(major, ['upgrade', 'api', chart('web'), `--set=track=canary,replicas=${replicas}`], {
					mayFail: true,
				});
			}

			await trial.helm(major, ['rollback', 'api'], {mayFail: true});
			const {stdout} = await trial.helm(major, ['history', 'api', '-o', 'json']);
			const history = JSON.parse(stdout) as ReadonlyArray<{
				revision: number;
				status: string;
				description: string;
			}>;
			expect(history.slice(0, 3).map(({status}) => status)).toEqual(['deployed', 'failed', 'superseded']);
			expect(history.at(-1)).toMatchObject({
				revision: 4,
				status: 'failed',
				description: expect.stringContaining('Rollback "api" failed: ') as string,
			});
			const {stdout: values} = await trial.helm(major, ['get', 'values', 'api', '--revision=4', '-o', 'json']);
			expect(JSON.parse(values)).toMatchObject({track: 'canary', replicas: 2});
		}),
	);

	it(
		'rejects a rollback to a revision that does not exist',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 1);
			for (const [target, message] of [
				[['9'], 'release has no 9 version'],
				[[], 'release has no 0 version'],
			] as const) {
				const {exitCode, stderr} = await trial.helm(major, ['rollback', 'api', ...target], {mayFail: true});
				expect({exitCode, stderr}).toEqual({exitCode: 1, stderr: expect.stringContaining(message) as string});
			}
		}),
	);

	it(
		'prunes history to ten revisions by default and keeps all with --history-max=0',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 12);
			await trial.helm(major, ['rollback', 'api', '11', '--history-max=0']);
			expect(await count(trial)).toBe(13);
			await trial.helm(major, ['rollback', 'api', '12']);
			expect(await count(trial)).toBe(10);
			expect(await getStatuses(trial, 5)).toEqual(['', '', '', '', 'superseded']);
		}),
	);

	it(
		'rolls back to a target that the same rollback prunes',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 4);
			await trial.helm(major, ['rollback', 'api', '1', '--history-max=2']);
			expect(await getStatuses(trial, 5)).toEqual(['', '', '', 'superseded', 'deployed']);
			const {stdout} = await trial.kubectl(['get', 'configmap', 'api-config', '-o', 'jsonpath={.data.mode}']);
			expect(stdout).toBe('mode-1');
		}),
	);

	it(
		'fails with "already exists" and hides the latest revision when its record is corrupt',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 2);
			await setPayload(trial, 2, 'H4sI');
			for (const command of [
				['upgrade', 'api', chart('web')],
				['rollback', 'api', '1'],
			]) {
				const {stderr, exitCode} = await trial.helm(major, command, {mayFail: true});
				expect(exitCode).toBe(1);
				expect(stderr).toContain('release: already exists');
			}

			const {stdout} = await trial.helm(major, ['history', 'api', '-o', 'json']);
			expect((JSON.parse(stdout) as ReadonlyArray<{revision: number}>).map(({revision}) => revision)).toEqual([
				1,
			]);
			const got = await trial.helm(major, ['get', 'manifest', 'api', '--revision=2'], {mayFail: true});
			// Helm 3 panics here, and a Go panic exits with 2.
			expect(got.exitCode).toBe(major === 3 ? 2 : 1);
		}),
	);

	it(
		'prints an empty history and exits 0 when every record is corrupt',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 1);
			await setPayload(trial, 1, '!!!');
			const {stdout, exitCode} = await trial.helm(major, ['history', 'api', '-o', 'json']);
			expect({stdout: stdout.trim(), exitCode}).toEqual({stdout: '[]', exitCode: 0});
			const {stderr} = await trial.helm(major, ['upgrade', 'api', chart('web')], {mayFail: true});
			expect(stderr).toContain('no revision for release "api"');
		}),
	);

	it(
		'reads an uncompressed release record',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 1);
			await setPayload(
				trial,
				1,
				Buffer.from(
					JSON.stringify({
						name: 'api',
						namespace: trial.namespace,
						version: 1,
						info: {status: 'deployed', description: 'by hand'},
						chart: {metadata: {name: 'web', version: '1.0.0'}},
					}),
				).toString('base64'),
			);
			const {stdout} = await trial.helm(major, ['history', 'api', '-o', 'json']);
			expect(JSON.parse(stdout)).toMatchObject([{revision: 1, description: 'by hand'}]);
		}),
	);

	it(
		'panics in helm list when a record has no info field',
		inTrial(async trial => {
			await createRevisions(trial, major, 'api', 1);
			await trial.helm(major, ['install', 'other', chart('keep')]);
			await setPayload(
				trial,
				1,
				gzipSync(JSON.stringify({name: 'api', namespace: trial.namespace, version: 1})).toString('base64'),
			);
			const {exitCode, stderr} = await trial.helm(major, ['list'], {mayFail: true});
			expect({exitCode, stderr}).toEqual({exitCode: 2, stderr: expect.stringContaining('panic') as string});
		}),
	);
});

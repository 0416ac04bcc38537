/** How Helm loads and runs a plugin in the legacy format, which helm-triage uses. */
import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {inTrial} from '../harness/start-trial.ts';
import {majors, type Trial} from '../harness/trial.ts';

/**
 * Writes a plugin that prints its arguments and environment and exits with 7. Returns the environment that loads it.
 */
const writePlugin = (trial: Trial, name: string, more = ''): Readonly<Record<string, string>> => {
	const folder = path.join(trial.home, 'plugins', name);
	mkdirSync(folder, {recursive: true});
	writeFileSync(
		path.join(folder, 'plugin.yaml'),
		`name: ${name}\nversion: 0.1.0\nusage: ${name}\ndescription: ${name}\ncommand: $HELM_PLUGIN_DIR/run.sh\n${more}`,
	);
	writeFileSync(
		path.join(folder, 'run.sh'),
		'#!/bin/sh\necho "args|$*"\nenv | grep -E "^(HELM_|KUBECONFIG)"\nexit 7\n',
		{mode: 0o755},
	);
	return {HELM_PLUGINS: path.join(trial.home, 'plugins')};
};

const readEnvironment = (stdout: string): Readonly<Record<string, string>> =>
	Object.fromEntries(
		stdout
			.split('\n')
			.filter(line => line.includes('='))
			.map(line => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
	);

describe.concurrent.each(majors)('Helm %i', major => {
	it(
		'passes arguments to a plugin and propagates its exit code',
		inTrial(async trial => {
			const {stdout, stderr, exitCode} = await trial.helm(major, ['probe', '-A', '-o', 'json', '--help'], {
				mayFail: true,
				environment: writePlugin(trial, 'probe'),
			});
			expect(stdout.split('\n')[0]).toBe('args|-A -o json --help');
			expect(exitCode).toBe(7);
			expect(stderr).toContain('Error: plugin "probe" exited with error');
		}),
	);

	it(
		'passes connection settings to a plugin as environment variables',
		inTrial(async trial => {
			const {stdout} = await trial.helm(major, ['probe'], {
				mayFail: true,
				environment: writePlugin(trial, 'probe'),
			});
			const environment = readEnvironment(stdout);
			expect(environment).toMatchObject({
				HELM_NAMESPACE: trial.namespace,
				HELM_KUBECONTEXT: '',
				HELM_KUBEAPISERVER: '',
				HELM_KUBETOKEN: '',
				HELM_PLUGIN_NAME: 'probe',
				KUBECONFIG: trial.kubeconfig,
				HELM_DEBUG: 'false',
			});
			expect(environment['HELM_BIN']).toContain('helm');
			expect(environment['HELM_DRIVER']).toBeUndefined();
		}),
	);

	it(
		'removes global flags from plugin arguments, even after --',
		inTrial(async trial => {
			const {stdout} = await trial.helm(
				major,
				['probe', '--', 'one', '--kube-context=trial', '-n=there', 'two'],
				{mayFail: true, environment: writePlugin(trial, 'probe'), namespace: 'here'},
			);
			expect(stdout.split('\n')[0]).not.toContain('trial');
			expect(readEnvironment(stdout)).toMatchObject({HELM_KUBECONTEXT: 'trial'});
		}),
	);

	it(
		'loads no plugins with HELM_NO_PLUGINS',
		inTrial(async trial => {
			const {stderr, exitCode} = await trial.helm(major, ['probe'], {
				mayFail: true,
				environment: {...writePlugin(trial, 'probe'), HELM_NO_PLUGINS: '1'},
			});
			expect({stderr, exitCode}).toEqual({
				stderr: expect.stringContaining('unknown command "probe"') as string,
				exitCode: 1,
			});
		}),
	);

	it(
		'skips an invalid plugin in Helm 4, and all plugins in Helm 3',
		inTrial(async trial => {
			const environment = writePlugin(trial, 'probe');
			writePlugin(trial, 'odd', 'apiVersion: legacy\n');
			const {stderr} = await trial.helm(major, ['list'], {mayFail: true, environment});
			expect(stderr).toContain(major === 3 ? 'failed to load plugins' : 'failed to load plugin');
			const probe = await trial.helm(major, ['probe'], {mayFail: true, environment});
			expect(probe.exitCode).toBe(major === 3 ? 1 : 7);
		}),
	);
});

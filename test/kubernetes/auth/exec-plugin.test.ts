import {existsSync, readFileSync} from 'node:fs';
import process from 'node:process';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {Credential} from '../../../source/kubernetes/auth/exec-credential.ts';
import {fetchExecCredential, type PluginTerminal} from '../../../source/kubernetes/auth/exec-plugin.ts';
import type {ExecPlugin, KubeconfigCluster} from '../../../source/kubernetes/kubeconfig/parse.ts';
import type {Result} from '../../../source/shared/result.ts';
import {wording} from '../../support/wording.ts';
import {buildClusterAccess} from '../connect.ts';
import {temporaryFolder, type TemporaryFolder} from './temporary-folder.ts';

const version = 'client.authentication.k8s.io/v1';
let folder: TemporaryFolder;

beforeEach(() => {
	folder = temporaryFolder();
});

afterEach(() => {
	folder.remove();
});

const credential = (status: unknown, more: Record<string, unknown> = {}): string =>
	JSON.stringify({apiVersion: version, kind: 'ExecCredential', status, ...more});

type PluginOptions = {
	readonly plugin: Partial<ExecPlugin>;
	readonly cluster: Partial<KubeconfigCluster>;
	readonly terminal: Partial<PluginTerminal>;
	readonly signal: AbortSignal;
};

const runPlugin = async (
	lines: string,
	{plugin, cluster, terminal, signal = new AbortController().signal}: Partial<PluginOptions> = {},
): Promise<Result<Credential>> =>
	fetchExecCredential(
		buildClusterAccess('https://api.test:6443', cluster),
		{
			apiVersion: version,
			command: folder.script('plugin', lines),
			args: [],
			env: [],
			installHint: null,
			provideClusterInfo: false,
			interactiveMode: 'IfAvailable',
			...plugin,
		},
		{
			environment: {PATH: process.env['PATH'], INHERITED: 'yes'},
			terminal: {stdinIsTerminal: false, stderr: () => undefined, ...terminal},
			signal,
		},
	);

const getPluginError = async (...parameters: Parameters<typeof runPlugin>): Promise<string> => {
	const result = await runPlugin(...parameters);
	return result.ok ? 'a credential' : `${result.problem.code}: ${result.problem.message}`;
};

describe('exec credential plugins', () => {
	it('returns a token with its expiry, or a certificate with its key', async () => {
		expect(
			await runPlugin(`echo '${credential({token: 't', expirationTimestamp: '2026-11-02T04:00:00Z'})}'`),
		).toEqual({ok: true, value: {token: 't', certificate: null, expires: Date.parse('2026-11-02T04:00:00Z')}});
		expect(await runPlugin(`echo '${credential({clientCertificateData: 'c', clientKeyData: 'k'})}'`)).toEqual({
			ok: true,
			value: {token: null, certificate: {cert: 'c', key: 'k'}, expires: null},
		});
	});

	it('passes args, env overrides and KUBERNETES_EXEC_INFO, with empty stdin', async () => {
		const seen = `${folder.path}/seen`;
		await runPlugin(
			`{ echo "$@"; echo "$INHERITED $OWN"; echo "$KUBERNETES_EXEC_INFO"; cat; } > '${seen}'\necho '${credential({token: 't'})}'`,
			{
				plugin: {
					args: ['get-token', 'two words'],
					env: [
						{name: 'OWN', value: 'mine'},
						{name: 'INHERITED', value: 'over'},
					],
				},
			},
		);
		expect(readFileSync(seen, 'utf8').split('\n')).toEqual([
			'get-token two words',
			'over mine',
			`{"kind":"ExecCredential","apiVersion":"${version}","spec":{"interactive":false}}`,
			'',
		]);
	});

	it('passes cluster details and the inlined CA with provideClusterInfo', async () => {
		const seen = `${folder.path}/seen`;
		await runPlugin(`printf %s "$KUBERNETES_EXEC_INFO" > '${seen}'`, {
			plugin: {provideClusterInfo: true},
			cluster: {
				caFile: folder.write('ca.crt', 'CA'),
				tlsServerName: 'name.test',
				proxyUrl: 'https://proxy.test',
				disableCompression: true,
				execConfig: {audience: 'x'},
			},
		});
		expect(JSON.parse(readFileSync(seen, 'utf8'))).toEqual({
			kind: 'ExecCredential',
			apiVersion: version,
			spec: {
				interactive: false,
				cluster: {
					server: 'https://api.test:6443',
					'tls-server-name': 'name.test',
					'certificate-authority-data': 'Q0E=',
					'proxy-url': 'https://proxy.test',
					'disable-compression': true,
					config: {audience: 'x'},
				},
			},
		});
	});

	it.each([
		['nothing', 'true', 'it printed nothing'],
		['malformed output', 'echo {hello', 'its output is neither JSON nor YAML'],
		['plain text', 'echo hello', 'its output is not an ExecCredential'],
		['the wrong kind', 'echo \'{"kind": "Secret"}\'', 'its output is not an ExecCredential'],
		[
			'the wrong apiVersion',
			`echo '${credential({token: 't'}, {apiVersion: 'client.authentication.k8s.io/v1beta1'})}'`,
			`it returned apiVersion client.authentication.k8s.io/v1beta1, but the kubeconfig specifies ${version}`,
		],
		['no status', `echo '${credential(null)}'`, 'it printed neither a token nor a certificate'],
		[
			'a certificate without a key',
			`echo '${credential({clientCertificateData: 'c'})}'`,
			'it printed a certificate or a key, not both',
		],
	])('fails when the plugin prints %s', async (_name, lines, reason) => {
		expect(await getPluginError(lines)).toEqual(wording('unauthorized:', `${folder.path}/plugin`, reason));
	});

	it('includes the full stderr of a failed plugin', async () => {
		expect(await getPluginError('echo "first" >&2; echo "Token is expired" >&2; exit 3')).toEqual(
			wording('unauthorized:', 'exit code 3', 'first\nToken is expired'),
		);
		expect(await getPluginError('kill -9 $$')).toEqual(wording('unauthorized:', 'SIGKILL'));
	});

	it('shows the installHint for a missing plugin', async () => {
		expect(
			await runPlugin('', {plugin: {command: 'no-such-plugin', installHint: 'Install it from the portal.'}}),
		).toMatchObject({
			ok: false,
			problem: {
				code: 'kubeconfig-invalid',
				message: wording('no-such-plugin'),
				hint: 'Install it from the portal.',
			},
		});
	});

	it('accepts YAML output', async () => {
		expect(
			await runPlugin(
				`echo 'kind: ExecCredential\napiVersion: ${version}\nstatus:\n  token: t\n  expirationTimestamp: 2099-01-01T00:00:00Z'`,
			),
		).toMatchObject({value: {token: 't', expires: Date.parse('2099-01-01')}});
	});

	it('shows a device code while it waits for the login', async () => {
		const lines = `echo ABCD >&2; until [ -s '${folder.path}/code' ]; do sleep 0.05; done; echo '${credential({token: 't'})}'`;
		expect(
			await runPlugin(lines, {
				terminal: {
					stderr(text) {
						folder.write('code', text);
					},
				},
			}),
		).toMatchObject({value: {token: 't'}});
		expect(readFileSync(`${folder.path}/code`, 'utf8')).toBe('ABCD\n');
	});

	it('does not wait for a background child that keeps stdout open', async () => {
		expect(
			await runPlugin(`while [ -d '${folder.path}' ]; do sleep 0.1; done & echo '${credential({token: 't'})}'`),
		).toMatchObject({value: {token: 't'}});
	});

	it.each([
		['Never', false],
		['IfAvailable', true],
		['Always', true],
		[null, true],
	])('maps interactiveMode %s to interactive=%s in a terminal', async (interactiveMode, interactive) => {
		expect(
			await getPluginError('echo "$KUBERNETES_EXEC_INFO" >&2; exit 1', {
				plugin: {interactiveMode},
				terminal: {stdinIsTerminal: true},
			}),
		).toContain(`"interactive":${interactive}`);
	});

	it('terminates the plugin when the login is canceled', async () => {
		const stopped = `${folder.path}/stopped`;
		const stop = new AbortController();
		const lines = `trap "touch '${stopped}'; exit" TERM; echo waiting >&2; while :; do sleep 0.05; done`;
		expect(await getPluginError(lines, {signal: stop.signal, terminal: {stderr: stop.abort.bind(stop)}})).toContain(
			'interrupted: ',
		);
		await expect.poll(() => existsSync(stopped), {timeout: 5000}).toBe(true);
	});

	it('stops a plugin that exceeds the output limit', async () => {
		expect(await getPluginError('yes')).toEqual(wording('4 MiB'));
	});

	it('returns an interrupted error when aborted immediately', async () => {
		const stop = new AbortController();
		const pending = getPluginError('sleep 30', {signal: stop.signal});
		stop.abort();
		expect(await pending).toContain('interrupted: ');
	});

	it.each([
		['without a command', {command: null}, 'has no command'],
		[
			'with an unsupported apiVersion',
			{apiVersion: 'client.authentication.k8s.io/v1alpha1'},
			'is configured with apiVersion client.authentication.k8s.io/v1alpha1, which kubectl also rejects',
		],
		['without an apiVersion', {apiVersion: null}, 'is configured with no apiVersion'],
		['that requires a terminal when there is none', {interactiveMode: 'Always'}, 'needs a terminal'],
		['with an unknown interactiveMode', {interactiveMode: 'Sometimes'}, 'invalid interactiveMode'],
	])('reports a kubeconfig error for a plugin %s', async (_name, plugin, reason) => {
		const message = await getPluginError('', {plugin});
		expect(message).toMatch(/^kubeconfig-invalid: /v);
		expect(message).toContain(reason);
	});
});

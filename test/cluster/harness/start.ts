/**
 * Runs a real control plane on loopback: etcd, kube-apiserver, kube-controller-manager and kube-scheduler, with nodes
 * and pods simulated by kwok.
 *
 * The API server generates its serving certificate, which kubeconfigs use as their CA. Users have static tokens. Nodes
 * need leases, or the node controller considers them lost after 40 s.
 */
import {spawn} from 'node:child_process';
import {generateKeyPairSync, randomBytes} from 'node:crypto';
import {once} from 'node:events';
import {mkdir, mkdtemp, readFile, writeFile} from 'node:fs/promises';
import https from 'node:https';
import {createServer} from 'node:net';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {createClientsFolder} from './clients.ts';
import {goGcEnvironment} from './go-gc.ts';
import {kwokConfiguration, simulatedNode} from './stages.ts';
import type {Programs} from './tool-list.ts';

/** Users and their groups. `reader` and `nobody` have only the permissions that a test grants them. */
const identities = {admin: 'system:masters', reader: 'readers', nobody: 'nobodies'} as const;
type Identity = keyof typeof identities;

export type RunningCluster = {
	readonly programs: Programs;
	/** Paths of kubeconfig files. */
	readonly kubeconfigs: Readonly<Record<Identity, string>>;
	readonly server: string;
	/** Path of the audit log, which has the metadata of every request by the test users. */
	readonly auditLog: string;
	/** A temporary directory that is deleted when the cluster stops. */
	readonly folder: string;
	/** Kills kube-apiserver, and starts it again after `duringOutage`. Resolves when it is ready. */
	readonly restartApiServer: (duringOutage: () => Promise<void>) => Promise<void>;
	readonly stop: () => Promise<void>;
};

export const findFreePort = async (): Promise<number> =>
	new Promise((resolve, reject) => {
		const server = createServer();
		server.once('error', reject);
		server.listen(0, '127.0.0.1', () => {
			const address = server.address();
			server.close(() => {
				resolve(typeof address === 'object' && address !== null ? address.port : 0);
			});
		});
	});

const request = async (method: string, url: string, token: string, body?: unknown): Promise<number> =>
	new Promise((resolve, reject) => {
		// The certificate is self-signed at each start, and requests only go to loopback.
		const call = https.request(
			url,
			{
				method,
				rejectUnauthorized: false,
				headers: {authorization: `Bearer ${token}`, 'content-type': 'application/json'},
			},
			response => {
				response.resume();
				response.on('end', () => {
					resolve(response.statusCode ?? 0);
				});
			},
		);
		call.on('error', reject);
		call.end(body === undefined ? undefined : JSON.stringify(body));
	});

const kubeconfig = (server: string, authority: string, user: string, token: string): string =>
	JSON.stringify({
		apiVersion: 'v1',
		kind: 'Config',
		clusters: [{name: 'trial', cluster: {server, 'certificate-authority': authority}}],
		users: [{name: user, user: {token}}],
		contexts: [{name: 'trial', context: {cluster: 'trial', user}}],
		'current-context': 'trial',
	});

const auditPolicy = {
	apiVersion: 'audit.k8s.io/v1',
	kind: 'Policy',
	omitStages: ['RequestReceived'],
	rules: [{level: 'Metadata', users: Object.keys(identities)}, {level: 'None'}],
};

const logLines = ['starting', 'connecting to db.example.test:5432', 'fatal: cannot reach the database']
	.map((text, index) => `2026-01-01T10:00:0${index}.000000000Z stderr F ${text}\n`)
	.join('');

/**
 * Starts a cluster and waits until it is ready. Throws if a component exits or startup takes more than 60 s. Without
 * `controllers`, only etcd and the API server run.
 */
export const startCluster = async (programs: Programs, {controllers = true} = {}): Promise<RunningCluster> => {
	const folder = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-cluster-'));
	const file = (...names: string[]): string => path.join(folder, ...names);
	await mkdir(file('log'), {mode: 0o700});
	createClientsFolder(folder);

	const keys = generateKeyPairSync('rsa', {
		modulusLength: 2048,
		publicKeyEncoding: {type: 'spki', format: 'pem'},
		privateKeyEncoding: {type: 'pkcs8', format: 'pem'},
	});
	const tokens = Object.fromEntries(
		Object.keys(identities).map(name => [name, randomBytes(16).toString('hex')]),
	) as Record<Identity, string>;
	const [port, etcdPort, peerPort, logPort] = await Promise.all([
		findFreePort(),
		findFreePort(),
		findFreePort(),
		findFreePort(),
	]);
	const server = `https://127.0.0.1:${port}`;
	const authority = file('certs', 'apiserver.crt');
	const kwokText = kwokConfiguration(file('pod.log'))
		.map(document => JSON.stringify(document))
		.join('\n---\n');

	await Promise.all([
		writeFile(file('sa.key'), keys.privateKey, {mode: 0o600}),
		writeFile(file('sa.pub'), keys.publicKey),
		writeFile(
			file('tokens.csv'),
			Object.entries(identities)
				.map(([name, group]) => `${tokens[name as Identity]},${name},${name}-uid,"${group}"\n`)
				.join(''),
			{mode: 0o600},
		),
		writeFile(file('audit.json'), JSON.stringify(auditPolicy)),
		writeFile(file('pod.log'), logLines),
		writeFile(file('kwok.yaml'), kwokText),
		...Object.keys(identities).map(async name =>
			writeFile(file(`${name}.kubeconfig`), kubeconfig(server, authority, name, tokens[name as Identity]), {
				mode: 0o600,
			}),
		),
	]);
	const admin = file('admin.kubeconfig');

	const supervisor = spawn(process.execPath, [path.join(import.meta.dirname, 'supervisor.ts'), folder], {
		detached: true,
		stdio: ['pipe', 'pipe', 'ignore'],
		env: {...process.env, ...goGcEnvironment},
	});
	supervisor.unref();
	const exited = new Map<string, string>();
	supervisor.stdout.setEncoding('utf8').on('data', (text: string) => {
		for (const line of text.trimEnd().split('\n')) {
			exited.set((JSON.parse(line) as {name: string}).name, line);
		}
	});
	const startComponent = (name: string, program: string, arguments_: readonly string[]): void => {
		supervisor.stdin.write(
			`${JSON.stringify({name, file: program, arguments: arguments_, log: file('log', `${name}.log`)})}\n`,
		);
	};

	const stop = async (): Promise<void> =>
		new Promise(resolve => {
			if (supervisor.exitCode !== null || supervisor.signalCode !== null) {
				resolve();
				return;
			}

			supervisor.ref();
			supervisor.once('exit', () => {
				resolve();
			});
			supervisor.stdin.end();
		});

	startComponent('etcd', programs.etcd, [
		`--data-dir=${file('etcd')}`,
		`--listen-client-urls=http://127.0.0.1:${etcdPort}`,
		`--advertise-client-urls=http://127.0.0.1:${etcdPort}`,
		`--listen-peer-urls=http://127.0.0.1:${peerPort}`,
		`--initial-advertise-peer-urls=http://127.0.0.1:${peerPort}`,
		`--initial-cluster=default=http://127.0.0.1:${peerPort}`,
		'--unsafe-no-fsync',
		'--quota-backend-bytes=8000000000',
		'--log-level=error',
	]);
	const apiServerFlags = [
		`--etcd-servers=http://127.0.0.1:${etcdPort}`,
		'--bind-address=127.0.0.1',
		'--advertise-address=127.0.0.1',
		`--secure-port=${port}`,
		`--cert-dir=${file('certs')}`,
		'--service-account-issuer=https://kubernetes.default.svc',
		`--service-account-key-file=${file('sa.pub')}`,
		`--service-account-signing-key-file=${file('sa.key')}`,
		'--authorization-mode=RBAC',
		`--token-auth-file=${file('tokens.csv')}`,
		'--service-cluster-ip-range=10.0.0.0/16',
		'--endpoint-reconciler-type=none',
		`--audit-policy-file=${file('audit.json')}`,
		`--audit-log-path=${file('log', 'audit.log')}`,
		// In megabytes. The default of 100 would rotate the log during a test run.
		'--audit-log-maxsize=10000',
	];

	const startApiServer = async (): Promise<void> => {
		startComponent('kube-apiserver', programs['kube-apiserver'], apiServerFlags);
		const deadline = Date.now() + 60_000;
		while ((await request('GET', `${server}/readyz`, tokens.admin).catch(() => 0)) !== 200) {
			const failed = ['etcd', 'kube-apiserver'].find(name => exited.has(name));
			if (failed !== undefined || Date.now() > deadline) {
				const name = failed ?? 'kube-apiserver';
				const log = await readFile(file('log', `${name}.log`), 'utf8').catch(() => '');
				await stop();
				throw new Error(
					`The test cluster did not start: ${name} ${failed === undefined ? 'does not answer' : `ended (${exited.get(name)})`}.\n${log.slice(-2000)}`,
				);
			}

			await new Promise(resolve => {
				setTimeout(resolve, 50);
			});
		}
	};

	await startApiServer();
	const cluster = {
		programs,
		kubeconfigs: {admin, reader: file('reader.kubeconfig'), nobody: file('nobody.kubeconfig')},
		server,
		auditLog: file('log', 'audit.log'),
		folder,
		stop,
		async restartApiServer(duringOutage: () => Promise<void>) {
			supervisor.stdin.write(`${JSON.stringify({kill: programs['kube-apiserver']})}\n`);
			while (!exited.delete('kube-apiserver')) {
				await once(supervisor.stdout, 'data');
			}

			await duringOutage();
			await startApiServer();
		},
	};
	if (!controllers) {
		return cluster;
	}

	startComponent('kube-controller-manager', programs['kube-controller-manager'], [
		`--kubeconfig=${admin}`,
		`--authentication-kubeconfig=${admin}`,
		`--authorization-kubeconfig=${admin}`,
		`--service-account-private-key-file=${file('sa.key')}`,
		`--root-ca-file=${authority}`,
		'--leader-elect=false',
		'--bind-address=127.0.0.1',
		'--secure-port=0',
	]);
	startComponent('kube-scheduler', programs['kube-scheduler'], [
		`--kubeconfig=${admin}`,
		`--authentication-kubeconfig=${admin}`,
		`--authorization-kubeconfig=${admin}`,
		'--leader-elect=false',
		'--bind-address=127.0.0.1',
		'--secure-port=0',
	]);
	startComponent('kwok', programs.kwok, [
		`--kubeconfig=${admin}`,
		'--manage-all-nodes=true',
		'--node-ip=127.0.0.1',
		'--node-lease-duration-seconds=40',
		`--server-address=127.0.0.1:${logPort}`,
		`--config=${file('kwok.yaml')}`,
	]);
	for (const name of ['node-1', 'node-2']) {
		await request('POST', `${server}/api/v1/nodes`, tokens.admin, simulatedNode(name, logPort));
	}

	const deadline = Date.now() + 60_000;
	// Pods need the default ServiceAccount, and its controller is the last to start.
	while (
		(await request('GET', `${server}/api/v1/namespaces/default/serviceaccounts/default`, tokens.admin)) !== 200
	) {
		if (Date.now() > deadline) {
			await stop();
			throw new Error('The test cluster did not start: the default ServiceAccount was not created within 60 s.');
		}

		await new Promise(resolve => {
			setTimeout(resolve, 50);
		});
	}

	return cluster;
};

/** Two real clusters with identical namespaces and releases. */
import {readFile, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {inject} from 'vitest';
import {getAuditLogOffset, readEventsSince} from './audit-log.ts';
import {startCluster} from './start.ts';
import {chart, openTrial, type Major, type Trial} from './trial.ts';

export type ClusterName = 'one' | 'two';

export type ClusterAccess = {
	readonly server: string;
	readonly token: string;
	/** Path of the server's certificate authority. */
	readonly authority: string;
	readonly auditLog: string;
	readonly trial: Trial;
};

type KubeconfigOptions = {
	readonly redirects?: Readonly<Partial<Record<ClusterName, ClusterName>>>;
	readonly contexts?: readonly ClusterName[];
	/** The namespace of every context. Defaults to the shared namespace. */
	readonly namespace?: string;
};

export type TwoClusters = {
	readonly sides: Readonly<Record<ClusterName, ClusterAccess>>;
	/** Exists in both clusters. */
	readonly namespace: string;
	/** A second namespace in both clusters, with a release of the same name. */
	readonly secondNamespace: string;
	/**
	 * Writes a kubeconfig with the contexts `one` and `two` and returns its path. Each context points to the cluster of
	 * the same name unless `redirects` overrides it.
	 */
	readonly kubeconfig: (file: string, current: ClusterName | null, options?: KubeconfigOptions) => Promise<string>;
	/** Creates the release `web` with two revisions in both clusters and both namespaces. */
	readonly install: (major: Major) => Promise<void>;
	readonly end: () => Promise<void>;
};

type Kubeconfig = {
	readonly clusters: ReadonlyArray<{
		readonly cluster: {readonly server: string; readonly 'certificate-authority': string};
	}>;
	readonly users: ReadonlyArray<{readonly user: {readonly token: string}}>;
};

const readClusterAccess = async (kubeconfig: string, auditLog: string, trial: Trial): Promise<ClusterAccess> => {
	const {clusters, users} = JSON.parse(await readFile(kubeconfig, 'utf8')) as Kubeconfig;
	const {server, 'certificate-authority': authority} = clusters[0]!.cluster;
	return {server, token: users[0]!.user.token, authority, auditLog, trial};
};

/** Starts a second cluster. Throws if the run uses an external cluster, which has no audit log. */
export const openTwoClusters = async (): Promise<TwoClusters> => {
	const {programs, kubeconfigs, auditLog} = inject('cluster');
	if (auditLog === null) {
		throw new Error('This test needs the audit log of the built-in test cluster.');
	}

	const second = await startCluster(programs);
	const one = await openTrial(programs, kubeconfigs.admin);
	const two = await openTrial(programs, second.kubeconfigs.admin);
	const {namespace} = one;
	const secondNamespace = `${namespace}-copy`;
	await one.kubectl(['create', 'namespace', secondNamespace]);
	for (const name of [namespace, secondNamespace]) {
		await two.kubectl(['create', 'namespace', name]);
	}

	const sides = {
		one: await readClusterAccess(kubeconfigs.admin, auditLog, one),
		two: await readClusterAccess(second.kubeconfigs.admin, second.auditLog, two),
	};
	return {
		sides,
		namespace,
		secondNamespace,
		async kubeconfig(
			file,
			current,
			{redirects = {}, contexts = ['one', 'two'], namespace: chosen = namespace}: KubeconfigOptions = {},
		) {
			const written = path.join(one.home, file);
			await writeFile(
				written,
				JSON.stringify({
					apiVersion: 'v1',
					kind: 'Config',
					clusters: contexts.map(name => {
						const {server, authority} = sides[redirects[name] ?? name];
						return {name, cluster: {server, 'certificate-authority': authority}};
					}),
					users: contexts.map(name => ({name, user: {token: sides[redirects[name] ?? name].token}})),
					contexts: contexts.map(name => ({name, context: {cluster: name, user: name, namespace: chosen}})),
					...(current !== null && {'current-context': current}),
				}),
				{mode: 0o600},
			);
			return written;
		},
		async install(major) {
			for (const {trial} of Object.values(sides)) {
				for (const targetNamespace of [namespace, secondNamespace]) {
					await trial.helm(major, ['install', 'web', chart('raw')], {namespace: targetNamespace});
					await trial.helm(
						major,
						[
							'upgrade',
							'web',
							chart('raw'),
							'--set-json=objects=[{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"web-extra"}}]',
						],
						{namespace: targetNamespace},
					);
				}
			}
		},
		async end() {
			await one.end();
			await two.end();
			await second.stop();
		},
	};
};

/**
 * Lists the requests of Helm and helm-triage after an audit log offset. Other tests share the first cluster, so only
 * this test's namespaces count.
 */
export const listRequestsSince = async (
	{sides, namespace, secondNamespace}: TwoClusters,
	name: ClusterName,
	position: number,
): Promise<readonly string[]> => {
	const events = await readEventsSince(sides[name].auditLog, position);
	return events
		.filter(
			({userAgent = '', objectRef}) =>
				/^helm/iv.test(userAgent) && [namespace, secondNamespace].includes(objectRef?.namespace ?? ''),
		)
		.map(({verb, requestURI}) => `${verb} ${requestURI}`);
};

export const getAuditLogOffsets = async ({
	sides: {one, two},
}: TwoClusters): Promise<Readonly<Record<ClusterName, number>>> => ({
	one: await getAuditLogOffset(one.auditLog),
	two: await getAuditLogOffset(two.auditLog),
});

export const getLatestRevision = async ({trial}: ClusterAccess, namespace: string): Promise<number> => {
	const {stdout} = await trial.kubectl([
		'get',
		'secrets,configmaps',
		`--namespace=${namespace}`,
		'--selector=owner=helm,name=web',
		'-o',
		'jsonpath={.items[*].metadata.labels.version}',
	]);
	return Math.max(0, ...stdout.split(' ').map(Number));
};

/** A release on a local HTTP API server with a real state directory, for testing error responses. */
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {createKubernetesCluster} from '../../../source/kubernetes/cluster.ts';
import {createDiscoveryCache} from '../../../source/kubernetes/discovery.ts';
import {createKubernetesObjectWriter} from '../../../source/kubernetes/object-writer.ts';
import {createKubernetesReleaseStore} from '../../../source/release/storage/reader.ts';
import {createKubernetesReleaseWriter} from '../../../source/release/storage/writer.ts';
import type {Session} from '../../../source/session/types.ts';
import {createFileSystem} from '../../../source/startup/local.ts';
import {connectToServer} from '../../kubernetes/connect.ts';
import {allowAllRules, handleReview} from '../../support/contracts/api-reviews.ts';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import type {ApiObject, ApiReply, ApiRequest, ApiServerOptions} from '../../support/contracts/api-types.ts';
import {buildRevisionRecord, firstDeployedMs, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {createActionFixture} from '../rollback/setup.ts';
import {stuckRevisions} from './setup.ts';

export type ServerFixture = {
	readonly session: Session;
	readonly server: ApiServer;
	/** The state folder's parent, as XDG_STATE_HOME. */
	readonly home: string;
	/** Intercepts all further requests except dry runs. Pass null to restore the server's normal responses. */
	readonly script: (before: ((request: ApiRequest) => ApiReply | null) | null) => void;
	readonly close: () => Promise<void>;
};

export const isDryRun = ({query}: ApiRequest): boolean => query.has('dryRun');

const iso = (seconds: number): string => new Date(firstDeployedMs + seconds * 1000).toISOString().replace('.000', '');

/**
 * Starts a server with hour-old release records. By default, revision 3 is pending and fully applied. `groups` adds API
 * groups besides the core group.
 */
export const startServerFixture = async (
	records: readonly RevisionSpec[] = stuckRevisions,
	groups: ApiServerOptions['groups'] = {},
): Promise<ServerFixture> => {
	let scripted: ((request: ApiRequest) => ApiReply | null) | null = null;
	const server = await startApiServer({
		now: () => firstDeployedMs + 3_600_000,
		groups,
		before: request =>
			(isDryRun(request) ? null : scripted?.(request)) ??
			handleReview(request, {
				rules: () => ({resourceRules: allowAllRules, incomplete: false}),
				allowed: () => true,
				person: 'jo@example.test',
			}),
	});
	for (const spec of records) {
		const {raw} = buildRevisionRecord(spec);
		const {metadata, ...record} = JSON.parse(raw) as ApiObject;
		const {resourceVersion: _, ...kept} = metadata;
		server.put({...record, metadata: {...kept, creationTimestamp: iso(spec.revision * 60)}});
	}

	for (const name of ['web', 'new']) {
		server.put({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {
				name,
				namespace: 'shop',
				annotations: ownershipAnnotations,
				labels: {'app.kubernetes.io/managed-by': 'Helm'},
			},
		});
	}

	const home = await mkdtemp(path.join(tmpdir(), 'helm-triage-served-'));
	const connection = connectToServer(server.url, {options: {requestTimeout: 2000}});
	const store = createKubernetesReleaseStore(connection, {driver: 'secret', namespace: 'shop'});
	const {session} = createActionFixture(records);
	return {
		server,
		home,
		session: {
			...session,
			location: {...session.location, server: server.url},
			store,
			writer: createKubernetesReleaseWriter(connection, store),
			objects: createKubernetesObjectWriter(connection, createDiscoveryCache(connection)),
			cluster: createKubernetesCluster(connection, {context: 'kind', server: server.url, namespace: 'shop'}),
			helm: null,
			files: createFileSystem({HOME: home, XDG_STATE_HOME: home}),
		},
		script(before) {
			scripted = before;
		},
		async close() {
			connection.close();
			await server.close();
			await rm(home, {recursive: true, force: true});
		},
	};
};

import {Buffer} from 'node:buffer';
import {encodeRelease} from '../../source/release/record/encode.ts';
import type {Session} from '../../source/session/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {createSession} from '../../source/startup/session.ts';
import type {GeneratedRevision} from './shapes.ts';

const buildReleaseSecret = (
	revision: number,
	{manifest, config, chart = {}, hooks = [], notes = ''}: GeneratedRevision,
): JsonValue => {
	const encoded = encodeRelease(
		JSON.stringify({
			name: 'big',
			namespace: 'default',
			version: revision,
			manifest,
			config,
			hooks,
			info: {
				first_deployed: '2026-11-01T08:00:00Z',
				last_deployed: '2026-11-02T08:00:00Z',
				deleted: '',
				description: 'Upgrade complete',
				status: revision === 2 ? 'deployed' : 'superseded',
				notes,
			},
			chart: {
				metadata: {name: 'big', version: `1.0.${revision}`, apiVersion: 'v2'},
				templates: [],
				values: {},
				files: [],
				schema: null,
				...chart,
			},
		}),
	);
	if (!encoded.ok) {
		throw new Error(`The release record is too large: ${encoded.bytes} bytes.`);
	}

	const status = revision === 2 ? 'deployed' : 'superseded';
	return {
		apiVersion: 'v1',
		kind: 'Secret',
		type: 'helm.sh/release.v1',
		data: {release: Buffer.from(encoded.payload).toString('base64')},
		metadata: {
			name: `sh.helm.release.v1.big.v${revision}`,
			namespace: 'default',
			labels: {name: 'big', owner: 'helm', status, version: String(revision)},
		},
	};
};

export const openFolderSession = async (folder: string): Promise<Session> => {
	const session = await createSession({
		demo: false,
		from: folder,
		kubeconfig: null,
		context: null,
		namespace: null,
		allNamespaces: false,
		driver: null,
		readOnly: false,
		requestTimeout: 10_000,
		config: null,
		trace: null,
		helm: null,
		staleAfter: 600,
		watchFor: null,
		clientDead: null,
		maxDecodedBytes: 100_000_000,
		environment: {},
	});
	if (!session.ok) {
		throw new Error(session.problem.message);
	}

	return session.value;
};

/** Returns the contents, by file name, of a folder with two revisions and the live resources. */
export const buildFolderFiles = (
	buildRevision: (revision: number) => GeneratedRevision,
): Readonly<Record<string, string>> => {
	const [first, second] = [buildRevision(1), buildRevision(2)];
	return {
		'record-1.json': JSON.stringify(buildReleaseSecret(1, first)),
		'record-2.json': JSON.stringify(buildReleaseSecret(2, second)),
		'live.json': JSON.stringify(second.live),
	};
};

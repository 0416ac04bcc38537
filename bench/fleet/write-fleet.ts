/** Writes release records directly to the API server, which creates a large fleet in seconds. */
import {Buffer} from 'node:buffer';
import https from 'node:https';
import {encodeRelease} from '../../source/release/record/encode.ts';

/** Generates text that compresses poorly, so that a stored record has a realistic size of about 20 KB. */
const generateFiller = (seed: number): string => {
	let state = seed;
	return Array.from({length: 2600}, () => {
		state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
		return state.toString(36);
	}).join('');
};

const fillerTemplate = Buffer.from(generateFiller(7)).toString('base64');

const buildFleetSecret = (name: string, namespace: string, version: number, status: string): unknown => {
	const time = new Date(Date.UTC(2026, 9, 1) + version * 3_600_000).toISOString();
	const encoded = encodeRelease(
		JSON.stringify({
			name,
			info: {first_deployed: time, last_deployed: time, description: 'Upgrade complete', status},
			chart: {
				metadata: {name: 'web', version: `1.4.${version}`, apiVersion: 'v2', appVersion: '1.27'},
				lock: null,
				templates: [{name: 'templates/all.yaml', data: fillerTemplate}],
				values: {},
				schema: null,
				files: [],
			},
			config: {replicas: version},
			manifest: `---\n# Source: web/templates/all.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`,
			version,
			namespace,
		}),
	);
	if (!encoded.ok) {
		throw new Error('The generated release record exceeds the size limit.');
	}

	return {
		apiVersion: 'v1',
		kind: 'Secret',
		type: 'helm.sh/release.v1',
		metadata: {
			name: `sh.helm.release.v1.${name}.v${version}`,
			namespace,
			labels: {owner: 'helm', name, status, version: String(version), modifiedAt: '1790000000'},
		},
		data: {release: Buffer.from(encoded.payload).toString('base64')},
	};
};

export type ApiServerConnection = {readonly server: string; readonly token: string; readonly authority: Buffer};

export type FleetSize = {readonly releases: number; readonly revisions: number; readonly namespaces: number};

/** Older revisions are superseded. The latest is usually deployed, and occasionally failed or pending. */
const pickRevisionStatus = ({revisions}: FleetSize, release: number, version: number): string => {
	if (version < revisions) {
		return 'superseded';
	}

	return release % 50 === 7 ? 'failed' : release % 100 === 13 ? 'pending-upgrade' : 'deployed';
};

export const getFleetRelease = (
	{namespaces}: FleetSize,
	release: number,
): {readonly namespace: string; readonly name: string} => ({
	namespace: `fleet-${release % namespaces}`,
	name: `rel-${release}`,
});

const writeConcurrency = 24;

/** Creates the namespaces and release records. Throws on any response other than 201. */
export const writeFleet = async ({server, token, authority}: ApiServerConnection, fleet: FleetSize): Promise<void> => {
	const agent = new https.Agent({keepAlive: true, maxSockets: writeConcurrency, ca: authority});
	const post = async (target: string, body: unknown): Promise<void> =>
		new Promise((resolve, reject) => {
			const request = https.request(
				`${server}${target}`,
				{
					method: 'POST',
					agent,
					headers: {authorization: `Bearer ${token}`, 'content-type': 'application/json'},
				},
				response => {
					response.resume();
					response.on('end', () => {
						if (response.statusCode === 201) {
							resolve();
						} else {
							reject(new Error(`${target}: ${response.statusCode}`));
						}
					});
				},
			);
			request.on('error', reject);
			request.end(JSON.stringify(body));
		});

	for (let index = 0; index < fleet.namespaces; index++) {
		await post('/api/v1/namespaces', {metadata: {name: `fleet-${index}`}});
	}

	const jobs = Array.from({length: fleet.releases * fleet.revisions}, (_, index) => ({
		release: Math.floor(index / fleet.revisions),
		version: (index % fleet.revisions) + 1,
	})).values();
	await Promise.all(
		Array.from({length: writeConcurrency}, async () => {
			for (const {release, version} of jobs) {
				const {namespace, name} = getFleetRelease(fleet, release);
				await post(
					`/api/v1/namespaces/${namespace}/secrets`,
					buildFleetSecret(name, namespace, version, pickRevisionStatus(fleet, release, version)),
				);
			}
		}),
	);
	agent.destroy();
};

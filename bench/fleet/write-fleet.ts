/** Writes records and workloads directly to the API server. Helm and the controllers would take hours. */
import {Buffer} from 'node:buffer';
import https from 'node:https';
import {gzipSync} from 'node:zlib';
import {buildWorkloads} from './workloads.ts';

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
	const encoded = gzipSync(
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
	return {
		apiVersion: 'v1',
		kind: 'Secret',
		type: 'helm.sh/release.v1',
		metadata: {
			name: `sh.helm.release.v1.${name}.v${version}`,
			namespace,
			labels: {owner: 'helm', name, status, version: String(version), modifiedAt: '1790000000'},
		},
		data: {release: Buffer.from(encoded.toString('base64')).toString('base64')},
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

const getFleetRelease = (
	{namespaces}: FleetSize,
	release: number,
): {readonly namespace: string; readonly name: string} => ({
	namespace: `fleet-${release % namespaces}`,
	name: `rel-${release}`,
});

const writeConcurrency = 24;

/** Creates the namespaces, release records and workloads. One release in 50 is down. Throws if a write fails. */
export const writeFleet = async ({server, token, authority}: ApiServerConnection, fleet: FleetSize): Promise<void> => {
	const agent = new https.Agent({keepAlive: true, maxSockets: writeConcurrency, ca: authority});
	const send = async (target: string, body: unknown, method = 'POST'): Promise<void> =>
		new Promise((resolve, reject) => {
			const request = https.request(
				`${server}${target}?fieldValidation=Ignore&fieldManager=helm`,
				{
					method,
					agent,
					headers: {
						authorization: `Bearer ${token}`,
						'content-type': 'application/json',
						// The cheapest response for the server to encode.
						accept: 'application/vnd.kubernetes.protobuf',
					},
				},
				response => {
					response.resume();
					response.on('end', () => {
						if (response.statusCode === 201 || response.statusCode === 200) {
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
		await send('/api/v1/namespaces', {metadata: {name: `fleet-${index}`}});
		await send(`/api/v1/namespaces/fleet-${index}/serviceaccounts`, {metadata: {name: 'default'}});
	}

	const releases = Array.from({length: fleet.releases}).keys();
	await Promise.all(
		Array.from({length: writeConcurrency}, async () => {
			for (const release of releases) {
				const {namespace, name} = getFleetRelease(fleet, release);
				for (let version = 1; version <= fleet.revisions; version++) {
					await send(
						`/api/v1/namespaces/${namespace}/secrets`,
						buildFleetSecret(name, namespace, version, pickRevisionStatus(fleet, release, version)),
					);
				}

				for (const {path, object, status} of buildWorkloads({namespace, name}, release % 50 !== 3)) {
					await send(path, object);
					await send(`${path}/${name}/status`, {...object, status}, 'PUT');
				}
			}
		}),
	);
	agent.destroy();
};

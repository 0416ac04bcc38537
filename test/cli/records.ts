/** Builds the records of a small release, encoded as Helm stores them. */
import {gzipSync} from 'node:zlib';

/** Returns the release as JSON, with the given overrides. */
export const releaseText = (changes: Readonly<Record<string, unknown>> = {}): string =>
	JSON.stringify({
		name: 'api',
		info: {
			first_deployed: '2026-11-01T08:00:00.123456789+01:00',
			last_deployed: '2026-11-02T08:00:00Z',
			deleted: '',
			description: 'Upgrade complete',
			status: 'deployed',
		},
		chart: {
			metadata: {name: 'api', version: '2.4.0', appVersion: '1.9.0'},
			lock: null,
			templates: [],
			values: {replicas: 1},
			schema: null,
			files: null,
		},
		config: {replicas: 3},
		manifest:
			'---\n# Source: api/templates/config.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: api\ndata:\n  MODE: blue\n',
		version: 14,
		namespace: 'payments',
		apply_method: 'ssa',
		...changes,
	});

/** Returns the payload at each encoding layer, innermost first. */
export const encodeLayers = (text: string) => {
	const gzip = gzipSync(text);
	const base64 = gzip.toString('base64');
	return {json: text, gzip, base64, outer: Buffer.from(base64).toString('base64')};
};

const metadata = (version: number, status: string) => ({
	name: `sh.helm.release.v1.api.v${version}`,
	namespace: 'payments',
	uid: `00000000-0000-4000-8000-0000000000${String(version).padStart(2, '0')}`,
	resourceVersion: String(1000 + version),
	creationTimestamp: '2026-11-02T08:00:00Z',
	labels: {name: 'api', owner: 'helm', status, version: String(version)},
});

export const createReleaseSecret = (
	text: string,
	{version = 14, status = 'deployed'}: {readonly version?: number; readonly status?: string} = {},
) => ({
	apiVersion: 'v1',
	kind: 'Secret',
	type: 'helm.sh/release.v1',
	metadata: metadata(version, status),
	data: {release: encodeLayers(text).outer},
});

export const createReleaseConfigMap = (
	text: string,
	{version = 14, status = 'deployed'}: {readonly version?: number; readonly status?: string} = {},
) => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: metadata(version, status),
	data: {release: encodeLayers(text).base64},
});

/** A resource that is not a release record. */
export const service = {
	apiVersion: 'v1',
	kind: 'Service',
	metadata: {name: 'api', namespace: 'payments'},
	spec: {ports: [{port: 80}]},
};

import type {RowWithHealth} from '../../../source/health/releases/rows.ts';
import type {StoredObject} from '../../../source/kubernetes/object-metadata.ts';
import type {ReleaseRow} from '../../../source/release/history/types.ts';
import type {ListedReleases} from '../../../source/session/list-releases.ts';

const createStoredObject = (name: string): StoredObject => ({
	driver: 'secret',
	kind: 'Secret',
	namespace: 'payments',
	name: `sh.helm.release.v1.${name}.v1`,
	uid: `uid-of-${name}`,
	resourceVersion: '1',
	type: null,
	labels: {name, owner: 'helm', status: 'deployed', version: '1'},
	annotations: {},
	createdAt: '2026-11-30T01:00:00Z',
	writers: [],
	origin: null,
});

/** Creates the row of a deployed release whose single record has not been decoded. */
export const createReleaseRow = (name: string): RowWithHealth & ReleaseRow => ({
	namespace: 'payments',
	name,
	driver: 'secret',
	revision: 1,
	status: 'deployed',
	updated: '2026-11-30T01:00:00Z',
	created: '2026-11-30T01:00:00Z',
	source: 'label',
	writer: 'Helm',
	revisions: 1,
	chart: null,
	chartVersion: null,
	appVersion: null,
	description: null,
	errors: [],
	lastGood: null,
	newest: {object: createStoredObject(name), decoded: null},
	objects: [createStoredObject(name)],
	health: {status: 'ready', ready: 1, desired: 1, problem: null, version: '1', workloads: [], isVerified: true},
});

export const createReleaseList = (rows: readonly ReleaseRow[]): ListedReleases => ({
	rows,
	listing: {
		objects: rows.map(({newest}) => newest.object),
		serverTime: Date.parse('2026-11-30T02:00:00Z'),
		serverTimeIsFloor: false,
		narrowedTo: null,
		readErrors: [],
		others: 0,
	},
});

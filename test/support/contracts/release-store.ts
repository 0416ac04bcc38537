/** Contract tests that every `ReleaseStore` implementation must pass. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {StorageDriver, StoredObject} from '../../../source/kubernetes/object-metadata.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {encodeRelease} from '../../../source/release/record/encode.ts';
import type {ReleaseRecordFilter, ReleaseRecordListing, ReleaseStore} from '../../../source/release/storage/types.ts';
import type {Result} from '../../../source/shared/result.ts';

/** A release record as the API server returns it. */
export type ApiObject = {
	readonly apiVersion: 'v1';
	readonly kind: 'Secret' | 'ConfigMap';
	readonly metadata: {
		readonly name: string;
		readonly namespace: string;
		readonly uid: string;
		readonly resourceVersion: string;
		readonly creationTimestamp: string;
		readonly labels: Readonly<Record<string, string>>;
		readonly annotations?: Readonly<Record<string, string>>;
		readonly managedFields: ReadonlyArray<Readonly<Record<string, unknown>>>;
	};
	readonly data: Readonly<Record<string, string>>;
	readonly type?: string;
};

type StoreFixture = {
	readonly store: ReleaseStore;
	/** Returns the record as stored. A real server assigns its own uid, timestamps and field managers. */
	readonly seen?: (object: ApiObject) => ApiObject;
	/** Deletes a record as another client would. */
	readonly remove: (object: ApiObject) => Promise<void>;
	readonly close: () => Promise<void>;
};

/** Creates a store with the given records, which all use `driver`. */
export type StoreFactory = (
	objects: readonly ApiObject[],
	driver: Exclude<StorageDriver, 'sql'>,
) => Promise<StoreFixture>;

type RevisionSpec = {
	readonly namespace: string;
	readonly name: string;
	readonly revision: number;
	readonly status: string;
};

const revisionSpecs: readonly RevisionSpec[] = [
	{namespace: 'payments', name: 'api', revision: 1, status: 'superseded'},
	{namespace: 'payments', name: 'api', revision: 2, status: 'deployed'},
	{namespace: 'payments', name: 'api', revision: 3, status: 'pending-upgrade'},
	{namespace: 'payments', name: 'web', revision: 1, status: 'deployed'},
	{namespace: 'shop', name: 'api', revision: 1, status: 'failed'},
];

const buildPayload = ({namespace, name, revision, status}: RevisionSpec): string => {
	const encoded = encodeRelease(
		JSON.stringify({
			name,
			info: {status, description: `revision ${revision}`},
			chart: {metadata: {name, version: '1.0.0'}},
			manifest: '',
			version: revision,
			namespace,
		}),
	);
	return encoded.ok ? encoded.payload : '';
};

/** Timestamps and resourceVersions increase with `index`. */
const buildRecordObject = (driver: Exclude<StorageDriver, 'sql'>, index: number, spec: RevisionSpec): ApiObject => ({
	apiVersion: 'v1',
	kind: driver === 'secret' ? 'Secret' : 'ConfigMap',
	metadata: {
		name: `sh.helm.release.v1.${spec.name}.v${spec.revision}`,
		namespace: spec.namespace,
		uid: `0b61c1d2-7f1e-4f0f-9d0d-00000000000${index}`,
		resourceVersion: String(500 + index),
		creationTimestamp: `2026-11-02T03:0${index}:00Z`,
		labels: {name: spec.name, owner: 'helm', status: spec.status, version: String(spec.revision)},
		managedFields: [
			{
				manager: 'Helm',
				operation: 'Update',
				apiVersion: 'v1',
				time: `2026-11-02T03:0${index}:30Z`,
				fieldsType: 'FieldsV1',
				fieldsV1: {'f:data': {}},
			},
			{manager: 'kubectl', operation: 'Update', subresource: 'scale', apiVersion: 'v1'},
		],
	},
	data: {release: driver === 'secret' ? Buffer.from(buildPayload(spec)).toString('base64') : buildPayload(spec)},
	...(driver === 'secret' && {type: 'helm.sh/release.v1'}),
});

export const buildContractRecords = (driver: Exclude<StorageDriver, 'sql'>): readonly ApiObject[] =>
	revisionSpecs.map((spec, index) => buildRecordObject(driver, index, spec));

const neverAborted = new AbortController().signal;

type Listed = {readonly partials: readonly ReleaseRecordListing[]; readonly result: Result<ReleaseRecordListing>};

const drain = async (store: ReleaseStore, scope: ReleaseRecordFilter, signal = neverAborted): Promise<Listed> => {
	const partials: ReleaseRecordListing[] = [];
	const steps = store.list(scope, signal);
	for (;;) {
		const step = await steps.next();
		if (step.done === true) {
			return {partials, result: step.value};
		}

		if (step.value.kind === 'partial') {
			partials.push(step.value.value);
		}
	}
};

const listRecords = async (store: ReleaseStore, scope: ReleaseRecordFilter): Promise<ReleaseRecordListing> => {
	const {result} = await drain(store, scope);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

const formatAddresses = (objects: readonly StoredObject[]): readonly string[] =>
	objects.map(({namespace, name}) => `${namespace ?? ''}/${name}`).toSorted();

const allReleases: ReleaseRecordFilter = {namespace: null, name: null};

/** Runs the contract for the Secret and ConfigMap drivers. */
export const releaseStoreContract = (adapter: string, setUp: StoreFactory): void => {
	describe.each(['secret', 'configmap'] as const)(`ReleaseStore contract (${adapter}, %s driver)`, driver => {
		const objects = buildContractRecords(driver);
		const [first] = objects;
		let fixture: StoreFixture;

		const asStored = (object: ApiObject): ApiObject => fixture.seen?.(object) ?? object;

		const resetStore = async (replaced: readonly ApiObject[]): Promise<ReleaseStore> => {
			await fixture.close();
			fixture = await setUp(replaced, driver);
			return fixture.store;
		};

		beforeEach(async () => {
			fixture = await setUp(objects, driver);
		});

		afterEach(async () => {
			await fixture.close();
		});

		it('lists the records of all namespaces', async () => {
			const {objects: found, readErrors, narrowedTo} = await listRecords(fixture.store, allReleases);
			expect(formatAddresses(found)).toEqual([
				'payments/sh.helm.release.v1.api.v1',
				'payments/sh.helm.release.v1.api.v2',
				'payments/sh.helm.release.v1.api.v3',
				'payments/sh.helm.release.v1.web.v1',
				'shop/sh.helm.release.v1.api.v1',
			]);
			expect(readErrors).toEqual([]);
			expect(narrowedTo).toBeNull();
		});

		it('filters by namespace', async () => {
			const {objects: found} = await listRecords(fixture.store, {namespace: 'shop', name: null});
			expect(formatAddresses(found)).toEqual(['shop/sh.helm.release.v1.api.v1']);
		});

		it('filters by release name in one or all namespaces', async () => {
			const inOne = await listRecords(fixture.store, {namespace: 'payments', name: 'api'});
			expect(formatAddresses(inOne.objects)).toEqual([
				'payments/sh.helm.release.v1.api.v1',
				'payments/sh.helm.release.v1.api.v2',
				'payments/sh.helm.release.v1.api.v3',
			]);
			const inAll = await listRecords(fixture.store, {namespace: null, name: 'web'});
			expect(formatAddresses(inAll.objects)).toEqual(['payments/sh.helm.release.v1.web.v1']);
		});

		it('returns no records for an unknown release, unknown namespace or empty store', async () => {
			const noRelease = await listRecords(fixture.store, {namespace: 'payments', name: 'ap'});
			expect(noRelease.objects).toEqual([]);
			const noNamespace = await listRecords(fixture.store, {namespace: 'elsewhere', name: null});
			expect(noNamespace.objects).toEqual([]);
			const empty = await resetStore([]);
			const nothing = await listRecords(empty, allReleases);
			expect(nothing.objects).toEqual([]);
		});

		it('returns the server metadata of each record', async () => {
			const {objects: found} = await listRecords(fixture.store, allReleases);
			const {kind, metadata} = asStored(objects[2]!);
			const object = found.find(({uid}) => uid === metadata.uid);
			expect(object).toMatchObject({
				driver,
				kind,
				namespace: 'payments',
				name: 'sh.helm.release.v1.api.v3',
				uid: metadata.uid,
				resourceVersion: metadata.resourceVersion,
				labels: metadata.labels,
				annotations: {},
				createdAt: metadata.creationTimestamp,
				writers: metadata.managedFields.map(({manager, operation, subresource = null, time = null}) => ({
					manager,
					operation,
					subresource,
					time,
				})),
			});
		});

		it('reports a server time no earlier than the latest record', async () => {
			const {serverTime} = await listRecords(fixture.store, allReleases);
			const times = asStored(objects.at(-1)!).metadata.managedFields.map(({time}) =>
				typeof time === 'string' ? Date.parse(time) : 0,
			);
			expect(serverTime).toBeGreaterThanOrEqual(Math.max(...times));
		});

		it('yields partial listings that are a subset without superseded revisions', async () => {
			const {partials, result} = await drain(fixture.store, allReleases);
			const whole = result.ok ? formatAddresses(result.value.objects) : [];
			for (const partial of partials) {
				expect(partial.objects.filter(({labels}) => labels['status'] === 'superseded')).toEqual([]);
				expect(whole).toEqual(expect.arrayContaining([...formatAddresses(partial.objects)]));
			}
		});

		it('lists records with missing or extra labels', async () => {
			const odd = {
				...first!,
				metadata: {
					...first!.metadata,
					labels: {name: 'api', owner: 'helm', 'team.example.com/owner': 'payments'},
				},
			};
			const store = await resetStore([odd]);
			const {objects: found} = await listRecords(store, {namespace: 'payments', name: 'api'});
			expect(found.map(({labels}) => labels)).toEqual([
				{name: 'api', owner: 'helm', 'team.example.com/owner': 'payments'},
			]);
		});

		it('finds a record by its name label when the resource name differs', async () => {
			const renamed = {...first!, metadata: {...first!.metadata, name: 'sh.helm.release.v1.other.v1'}};
			const store = await resetStore([renamed]);
			const {objects: found} = await listRecords(store, {namespace: 'payments', name: 'api'});
			expect(formatAddresses(found)).toEqual(['payments/sh.helm.release.v1.other.v1']);
		});

		it('reads the payload and the raw resource for backups', async () => {
			const {objects: found} = await listRecords(fixture.store, {namespace: 'payments', name: 'web'});
			const read = await fixture.store.read(found[0]!, neverAborted);
			expect(read).toMatchObject({
				ok: true,
				value: {object: {uid: asStored(objects[3]!).metadata.uid}, payload: objects[3]!.data['release']},
			});
			if (!read.ok) {
				return;
			}

			expect(JSON.parse(read.value.raw)).toMatchObject({
				kind: objects[3]!.kind,
				metadata: {name: 'sh.helm.release.v1.web.v1'},
				data: objects[3]!.data,
			});
			expect(decodeRecord(read.value, {maxBytes: 1_000_000})).toMatchObject({
				ok: true,
				release: {name: 'web', namespace: 'payments', version: 1},
				mismatches: [],
			});
		});

		it('reads a record without a release data key', async () => {
			const store = await resetStore([{...first!, data: {}}]);
			const {objects: found} = await listRecords(store, allReleases);
			const read = await store.read(found[0]!, neverAborted);
			expect(read).toMatchObject({ok: true, value: {payload: null}});
		});

		it('reports not-found for a record deleted after listing', async () => {
			const {objects: found} = await listRecords(fixture.store, {namespace: 'payments', name: 'web'});
			await fixture.remove(objects[3]!);
			expect(await fixture.store.read(found[0]!, neverAborted)).toMatchObject({
				ok: false,
				problem: {code: 'not-found'},
			});
			const again = await listRecords(fixture.store, {namespace: 'payments', name: null});
			expect(formatAddresses(again.objects)).not.toContain('payments/sh.helm.release.v1.web.v1');
		});

		it('stops when the signal aborts', async () => {
			const {objects: found} = await listRecords(fixture.store, {namespace: 'payments', name: 'web'});
			const {result} = await drain(fixture.store, allReleases, AbortSignal.abort());
			expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
			expect(await fixture.store.read(found[0]!, AbortSignal.abort())).toMatchObject({
				ok: false,
				problem: {code: 'interrupted'},
			});
		});
	});
};

/** Contract tests that every `ReleaseRecordWriter` implementation must pass. */
import {Buffer} from 'node:buffer';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {StorageDriver, StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import type {ReleaseRecordWriter, ReleaseStore} from '../../../source/release/storage/types.ts';
import {buildContractRecords, type ApiObject} from './release-store.ts';

type WriterFixture = {
	readonly writer: ReleaseRecordWriter;
	readonly store: ReleaseStore;
	/** Updates a record as another client would, changing its resourceVersion. */
	readonly touch: (object: ApiObject) => Promise<void>;
	/** Deletes a record as another client would. */
	readonly remove: (object: ApiObject) => Promise<void>;
	readonly close: () => Promise<void>;
};

/** Creates a writer over the given records, which all use `driver`. */
export type WriterFactory = (
	objects: readonly ApiObject[],
	driver: Exclude<StorageDriver, 'sql'>,
) => Promise<WriterFixture>;

const {signal} = new AbortController();

/** Runs the contract for the Secret and ConfigMap drivers. */
export const releaseWriterContract = (adapter: string, setUp: WriterFactory): void => {
	describe.each(['secret', 'configmap'] as const)(`ReleaseRecordWriter contract (${adapter}, %s driver)`, driver => {
		const first = buildContractRecords(driver)[2]!;
		const pending: ApiObject = {
			...first,
			metadata: {
				...first.metadata,
				annotations: {'backup.example.com/kept': 'yes'},
				labels: {...first.metadata.labels, team: 'payments'},
			},
		};
		let fixture: WriterFixture;
		let record: StoredRecord;

		const readAgain = async () => fixture.store.read(record.object, signal);

		const encodeForDriver = (text: string): string =>
			driver === 'secret' ? Buffer.from(text).toString('base64') : text;

		const labels = {...pending.metadata.labels, status: 'failed'};

		beforeEach(async () => {
			fixture = await setUp([pending], driver);
			const steps = fixture.store.list({namespace: 'payments', name: 'api'}, signal);
			let step = await steps.next();
			while (step.done !== true) {
				step = await steps.next();
			}

			const object = step.value.ok ? step.value.value.objects[0]! : null;
			const read = object === null ? null : await fixture.store.read(object, signal);
			if (read?.ok !== true) {
				throw new Error('The record cannot be read');
			}

			record = read.value;
		});

		afterEach(async () => {
			await fixture.close();
		});

		it('updates the payload and labels together and preserves other metadata', async () => {
			const written = await fixture.writer.rewrite(record, {payload: encodeForDriver('bmV3'), labels});
			expect(written).toMatchObject({
				ok: true,
				value: {
					payload: encodeForDriver('bmV3'),
					object: {
						labels,
						uid: record.object.uid,
						createdAt: record.object.createdAt,
						annotations: {'backup.example.com/kept': 'yes'},
					},
				},
			});
			expect(written.ok && written.value.object.resourceVersion).not.toBe(record.object.resourceVersion);
			const again = await readAgain();
			expect(again.ok && again.value).toEqual(written.ok && written.value);
			expect(again.ok && again.value.object.writers.map(({manager}) => manager)).toContain('helm-triage');
		});

		it('restores the original payload byte for byte', async () => {
			const written = await fixture.writer.rewrite(record, {payload: encodeForDriver('bmV3'), labels});
			const reverted = written.ok
				? await fixture.writer.rewrite(written.value, {payload: record.payload!, labels: record.object.labels})
				: written;
			expect(reverted).toMatchObject({
				ok: true,
				value: {
					payload: record.payload,
					object: {
						labels: record.object.labels,
						annotations: record.object.annotations,
						type: record.object.type,
					},
				},
			});
		});

		it.each(['rewrite', 'remove'] as const)('does not %s a record that changed after it was read', async verb => {
			await fixture.touch({
				...pending,
				metadata: {...pending.metadata, labels: {...pending.metadata.labels, touched: 'yes'}},
			});
			const done = await (verb === 'rewrite'
				? fixture.writer.rewrite(record, {payload: encodeForDriver('bmV3'), labels})
				: fixture.writer.remove(record.object));
			expect(done).toMatchObject({ok: false, problem: {code: 'moved'}});
			const again = await readAgain();
			expect(again).toMatchObject({
				ok: true,
				value: {payload: record.payload, object: {labels: {touched: 'yes', status: 'pending-upgrade'}}},
			});
		});

		it.each(['rewrite', 'remove'] as const)(
			'does not %s a record that was deleted after it was read',
			async verb => {
				await fixture.remove(pending);
				const done = await (verb === 'rewrite'
					? fixture.writer.rewrite(record, {payload: encodeForDriver('bmV3'), labels})
					: fixture.writer.remove(record.object));
				expect(done).toMatchObject({ok: false, problem: {code: 'moved'}});
				expect(await readAgain()).toMatchObject({ok: false, problem: {code: 'not-found'}});
			},
		);

		it('deletes and restores a record with its payload, labels, annotations and type', async () => {
			expect(await fixture.writer.remove(record.object)).toEqual({ok: true, value: null});
			expect(await readAgain()).toMatchObject({ok: false, problem: {code: 'not-found'}});
			const restored = await fixture.writer.restore(record);
			const {labels: originalLabels, annotations, type, name} = record.object;
			expect(restored).toMatchObject({
				ok: true,
				value: {payload: record.payload, object: {labels: originalLabels, annotations, type, name}},
			});
			expect(restored.ok && restored.value.object.uid).not.toBe(record.object.uid);
		});

		it('creates a new record without changing existing ones', async () => {
			const name = 'sh.helm.release.v1.api.v99';
			const newest = {...labels, version: '99', status: 'deployed'};
			const {kind, type, namespace} = record.object;
			const payload = encodeForDriver('bmV3');
			const created = await fixture.writer.restore({
				object: {
					...record.object,
					name,
					uid: null,
					resourceVersion: null,
					labels: newest,
					annotations: {},
					createdAt: null,
					writers: [],
				},
				payload,
				raw: JSON.stringify({
					apiVersion: 'v1',
					kind,
					...(type !== null && {type}),
					metadata: {name, namespace, labels: newest},
					data: {release: payload},
				}),
			});
			expect(created).toMatchObject({
				ok: true,
				value: {payload, object: {name, type, labels: newest, annotations: {}}},
			});
			expect(created.ok && created.value.object.uid).not.toBe(record.object.uid);
			expect(created.ok && created.value.object.writers.map(({manager}) => manager)).toEqual(['helm-triage']);
			expect(await readAgain()).toMatchObject({
				ok: true,
				value: {object: {uid: record.object.uid, resourceVersion: record.object.resourceVersion}},
			});
		});

		it('does not restore over an existing record', async () => {
			expect(await fixture.writer.restore(record)).toMatchObject({ok: false, problem: {code: 'moved'}});
			const again = await readAgain();
			expect(again).toMatchObject({
				ok: true,
				value: {object: {uid: record.object.uid, resourceVersion: record.object.resourceVersion}},
			});
		});
	});
};

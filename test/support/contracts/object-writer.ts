/** Contract tests that every `ResourceWriter` implementation must pass. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {buildFieldChange} from '../../../source/actions/plan/writes.ts';
import type {ObjectChange} from '../../../source/kubernetes/object-patch.ts';
import type {Cluster, ResourceWriter} from '../../../source/kubernetes/types.ts';
import {isMapping, type JsonValue} from '../../../source/shared/json.ts';
import type {ApiObject} from './api-types.ts';

type ResourceWriterFixture = {
	readonly objects: ResourceWriter;
	readonly cluster: Cluster;
	/** Updates a resource as another client would, changing its resourceVersion. */
	readonly touch: (object: ApiObject) => Promise<void>;
	/** Deletes a resource as another client would. */
	readonly remove: (object: ApiObject) => Promise<void>;
	readonly close: () => Promise<void>;
};

/** Creates a writer over the given resources in namespace `shop`. */
export type ResourceWriterFactory = (objects: readonly ApiObject[]) => Promise<ResourceWriterFixture>;

type FieldEdit = readonly [keys: readonly string[], to: JsonValue];

const {signal} = new AbortController();

const entry = (manager: string, operation: string): Readonly<Record<string, JsonValue>> => ({
	manager,
	operation,
	apiVersion: 'v1',
	fieldsType: 'FieldsV1',
	fieldsV1: {'f:data': {'f:color': {}}},
});

const settings: ApiObject = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {
		name: 'settings',
		namespace: 'shop',
		uid: '0a1b2c3d-0000-4000-8000-000000000001',
		resourceVersion: '700',
		labels: {team: 'payments'},
		managedFields: [entry('kubectl-client-side-apply', 'Update'), entry('somebody', 'Update')],
	},
	data: {color: 'green'},
};

const withFinalizer: ApiObject = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {
		name: 'held',
		namespace: 'shop',
		uid: '0a1b2c3d-0000-4000-8000-000000000002',
		resourceVersion: '701',
		finalizers: ['example.com/wait'],
	},
};

const toObjectName = ({kind, metadata}: ApiObject) => ({
	apiVersion: 'v1',
	kind,
	namespace: 'shop',
	name: metadata.name,
});

const getMetadata = (value: JsonValue): Readonly<Record<string, JsonValue>> =>
	isMapping(value) && isMapping(value['metadata']) ? value['metadata'] : {};

const listManagers = (value: JsonValue): readonly JsonValue[] =>
	((getMetadata(value)['managedFields'] as ReadonlyArray<Readonly<Record<string, JsonValue>>> | undefined) ?? []).map(
		one => one['manager']!,
	);

export const objectWriterContract = (adapter: string, setUp: ResourceWriterFactory): void => {
	describe(`ResourceWriter contract (${adapter})`, () => {
		let fixture: ResourceWriterFixture;
		let live: JsonValue;

		const readAgain = async (object: ApiObject): Promise<JsonValue> => {
			const [result] = await fixture.cluster.read([toObjectName(object)], signal);
			if (result?.ok !== true) {
				throw new Error('The object cannot be read');
			}

			return result.value.found === 'here' ? result.value.value : null;
		};

		const changes = (...edits: readonly FieldEdit[]): readonly ObjectChange[] =>
			edits.map(([keys, to]) => buildFieldChange(live, keys, to)!);

		const content = (...edits: readonly FieldEdit[]) => ({changes: changes(...edits), disowned: [], owned: []});

		beforeEach(async () => {
			fixture = await setUp([settings, withFinalizer]);
			live = await readAgain(settings);
		});

		afterEach(async () => {
			await fixture.close();
		});

		it('creates a resource only once', async () => {
			const resource = {
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {name: 'restored', namespace: settings.metadata.namespace},
			};
			expect(await fixture.objects.create(resource)).toEqual({ok: true, value: await readAgain(resource)});
			expect(await fixture.objects.create(resource)).toMatchObject({ok: false, problem: {code: 'moved'}});
		});

		it('adds, changes and removes fields and preserves the rest', async () => {
			const written = await fixture.objects.patch(
				live,
				content(
					[['metadata', 'labels', 'app.kubernetes.io/managed-by'], 'Helm'],
					[['metadata', 'annotations', 'meta.helm.sh/release-name'], 'web'],
					[['metadata', 'labels', 'team'], null],
					[['data', 'color'], 'blue'],
				),
			);
			expect(written).toMatchObject({
				ok: true,
				value: {
					metadata: {
						uid: settings.metadata.uid,
						labels: {'app.kubernetes.io/managed-by': 'Helm'},
						annotations: {'meta.helm.sh/release-name': 'web'},
					},
					data: {color: 'blue'},
				},
			});
			const again = await readAgain(settings);
			expect(again).toEqual(written.ok && written.value);
			expect(getMetadata(again)['labels']).not.toHaveProperty('team');
			expect(getMetadata(again)['resourceVersion']).not.toBe(getMetadata(live)['resourceVersion']);
			expect(listManagers(again)).toContain('helm-triage');
		});

		it('removes and restores a managedFields entry', async () => {
			const disowned = [{manager: 'kubectl-client-side-apply', operation: 'Update'}];
			const written = await fixture.objects.patch(live, {
				changes: changes([['metadata', 'labels', 'a'], 'b']),
				disowned,
				owned: [],
			});
			expect(written.ok && listManagers(written.value)).not.toContain('kubectl-client-side-apply');
			expect(written.ok && listManagers(written.value)).toContain('somebody');
			const now = await readAgain(settings);
			const reverted = await fixture.objects.patch(now, {
				changes: [buildFieldChange(now, ['metadata', 'labels', 'a'], null)!],
				disowned: [{manager: 'helm-triage', operation: 'Update'}],
				owned: [entry('kubectl-client-side-apply', 'Update')],
			});
			expect(reverted.ok && listManagers(reverted.value)).toContain('kubectl-client-side-apply');
			expect(getMetadata(await readAgain(settings))['labels']).toEqual({team: 'payments'});
		});

		it('can remove every managedFields entry except its own', async () => {
			const written = await fixture.objects.patch(live, {
				changes: changes([['metadata', 'labels', 'a'], 'b']),
				disowned: [
					{manager: 'kubectl-client-side-apply', operation: 'Update'},
					{manager: 'somebody', operation: 'Update'},
				],
				owned: [],
			});
			expect(written.ok && listManagers(written.value)).toEqual(['helm-triage']);
		});

		it.each(['patch', 'remove'] as const)('does not %s a resource that changed after it was read', async verb => {
			const {resourceVersion: _, ...metadata} = settings.metadata;
			await fixture.touch({...settings, metadata: {...metadata, labels: {team: 'payments', touched: 'yes'}}});
			const done = await (verb === 'patch'
				? fixture.objects.patch(live, content([['data', 'color'], 'blue']))
				: fixture.objects.remove(live, 'Background'));
			expect(done).toMatchObject({ok: false, problem: {code: 'moved'}});
			expect(await readAgain(settings)).toMatchObject({
				metadata: {labels: {touched: 'yes'}},
				data: {color: 'green'},
			});
		});

		it.each(['patch', 'remove'] as const)(
			'does not %s a resource that was deleted after it was read',
			async verb => {
				await fixture.remove(settings);
				const done = await (verb === 'patch'
					? fixture.objects.patch(live, content([['data', 'color'], 'blue']))
					: fixture.objects.remove(live, 'Background'));
				expect(done).toMatchObject({ok: false, problem: {code: 'moved'}});
				expect(await readAgain(settings)).toBe(null);
			},
		);

		it('rejects a change whose expected old value does not match', async () => {
			const [change] = changes([['data', 'color'], 'blue']);
			expect(
				await fixture.objects.patch(live, {changes: [{...change!, from: 'yellow'}], disowned: [], owned: []}),
			).toMatchObject({ok: false, problem: {code: expect.stringMatching(/moved|action-failed/v) as string}});
			expect(await readAgain(settings)).toMatchObject({data: {color: 'green'}});
		});

		it('deletes a resource', async () => {
			expect(await fixture.objects.remove(live, 'Background')).toEqual({ok: true, value: null});
			expect(await readAgain(settings)).toBe(null);
		});

		it('completes a deletion when the last finalizer is removed', async () => {
			const before = await readAgain(withFinalizer);
			expect(await fixture.objects.remove(before, 'Background')).toEqual({ok: true, value: null});
			const terminating = await readAgain(withFinalizer);
			expect(getMetadata(terminating)['deletionTimestamp']).toMatch(/^\d{4}-/v);
			const freed = await fixture.objects.patch(terminating, {
				changes: [buildFieldChange(terminating, ['metadata', 'finalizers'], null)!],
				disowned: [],
				owned: [],
			});
			expect(freed).toMatchObject({ok: true});
			expect(await readAgain(withFinalizer)).toBe(null);
		});
	});
};

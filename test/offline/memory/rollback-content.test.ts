import {describe, expect, it} from 'vitest';
import {createMemoryBackend, type MemoryBackend} from '../../../source/offline/memory/backend.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';
import {buildRevisionRecord} from './recorded.ts';

const neverAborted = new AbortController().signal;

const buildManifest = (image: string, size: string): string => `---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  size: "${size}"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector: {matchLabels: {app: ${image === 'other' ? 'other' : 'api'}}}
  template:
    spec:
      containers:
        - name: api
          image: ${image}
`;

type Mapping = Readonly<Record<string, JsonValue>>;

const ownershipAnnotations: Mapping = {
	'meta.helm.sh/release-name': 'api',
	'meta.helm.sh/release-namespace': 'payments',
};

const object = (
	{apiVersion, kind, name}: {readonly apiVersion: string; readonly kind: string; readonly name: string},
	content: Mapping,
	managedFields: JsonValue = [],
) => ({
	apiVersion,
	kind,
	namespace: 'payments',
	name,
	value: {
		apiVersion,
		kind,
		metadata: {
			name,
			namespace: 'payments',
			uid: `uid-of-${name}`,
			resourceVersion: '7000',
			generation: 4,
			labels: {'app.kubernetes.io/managed-by': 'Helm', team: 'x'},
			annotations: ownershipAnnotations,
			managedFields,
		},
		...content,
	},
});

const live = (managedFields: JsonValue = []) => [
	object({apiVersion: 'v1', kind: 'ConfigMap', name: 'settings'}, {data: {size: '2', added: 'by hand'}}),
	object(
		{apiVersion: 'apps/v1', kind: 'Deployment', name: 'api'},
		{
			spec: {
				replicas: 2,
				selector: {matchLabels: {app: 'api'}},
				template: {spec: {containers: [{name: 'api', image: 'api:2', imagePullPolicy: 'IfNotPresent'}]}},
			},
		},
		managedFields,
	),
];

const createBackend = (objects: ReturnType<typeof live>, oldImage = 'api:1'): MemoryBackend =>
	createMemoryBackend(
		{
			...emptyScenario,
			// Revision 1 was applied client-side, revisions 2 and 3 server-side.
			records: [
				buildRevisionRecord({revision: 1, status: 'superseded', manifest: buildManifest(oldImage, '1')}),
				buildRevisionRecord({revision: 2, status: 'superseded', manifest: buildManifest(oldImage, '1')}),
				buildRevisionRecord({revision: 3, status: 'deployed', manifest: buildManifest('api:2', '2')}),
			],
			objects,
		},
		{clock: stoppedClock(0), namespace: null, driver: null},
	);

const rollBack = async (backend: MemoryBackend, to: number, ...flags: readonly string[]): Promise<string> => {
	const run = backend.helm!.run(['rollback', 'api', String(to), ...flags], neverAborted);
	let lines = '';
	for (;;) {
		const step = await run.next();
		if (step.done === true) {
			return lines.trimEnd();
		}

		lines += `${step.value}
`;
	}
};

const read = async (backend: MemoryBackend, apiVersion: string, kind: string, name: string): Promise<JsonValue> => {
	const [result] = await backend.cluster.read([{apiVersion, kind, namespace: 'payments', name}], neverAborted);
	return result?.ok === true && result.value.found === 'here' ? result.value.value : null;
};

const formatHistory = ({records}: MemoryBackend): readonly string[] =>
	records.all().map(record => {
		const {release} = decodeRecord(record, {maxBytes: 1_000_000});
		return `${record.object.labels['version']} ${release?.status ?? ''} ${release?.description ?? ''}`;
	});

const edited = [
	{
		manager: 'kubectl-edit',
		operation: 'Update',
		apiVersion: 'apps/v1',
		time: '2026-11-01T00:00:00Z',
		fieldsType: 'FieldsV1',
		fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"api"}': {'f:image': {}}}}}}},
	},
];

describe('live resources after a simulated rollback', () => {
	it("applies the target's fields, keeps added fields and bumps the resourceVersion", async () => {
		const backend = createBackend(live());
		expect(await rollBack(backend, 2)).toBe('Rollback was a success! Happy Helming!');
		expect(await read(backend, 'v1', 'ConfigMap', 'settings')).toMatchObject({
			metadata: {
				uid: 'uid-of-settings',
				labels: {team: 'x'},
				managedFields: [{manager: 'helm', operation: 'Apply', time: '2026-11-02T04:00:01Z'}],
			},
			data: {size: '1', added: 'by hand'},
		});
		const deployment = await read(backend, 'apps/v1', 'Deployment', 'api');
		expect(deployment).toMatchObject({
			metadata: {generation: 5},
			spec: {template: {spec: {containers: [{name: 'api', image: 'api:1', imagePullPolicy: 'IfNotPresent'}]}}},
		});
		expect(
			Number((deployment as {readonly metadata: {readonly resourceVersion: string}}).metadata.resourceVersion),
		).toBeGreaterThan(7000);
	});

	it('uses client-side apply when the target revision did', async () => {
		const backend = createBackend(live(edited));
		expect(await rollBack(backend, 1)).toBe('Rollback was a success! Happy Helming!');
		expect(await read(backend, 'apps/v1', 'Deployment', 'api')).toMatchObject({
			metadata: {managedFields: [{manager: 'helm', operation: 'Update'}]},
			spec: {template: {spec: {containers: [{image: 'api:1'}]}}},
		});
	});

	it('creates missing resources with server metadata', async () => {
		const backend = createBackend(live().slice(0, 1));
		await rollBack(backend, 2);
		expect(await read(backend, 'apps/v1', 'Deployment', 'api')).toMatchObject({
			metadata: {
				name: 'api',
				namespace: 'payments',
				uid: expect.stringMatching(/^[\d\-a-f]{36}$/v) as string,
				creationTimestamp: '2026-11-02T04:00:01Z',
				generation: 1,
				labels: {'app.kubernetes.io/managed-by': 'Helm'},
				annotations: ownershipAnnotations,
			},
			spec: {replicas: 2},
		});
	});

	it('does not touch an unchanged resource', async () => {
		const backend = createBackend(live());
		await rollBack(backend, 3);
		const before = await read(backend, 'v1', 'ConfigMap', 'settings');
		await rollBack(backend, 3);
		expect(await read(backend, 'v1', 'ConfigMap', 'settings')).toEqual(before);
	});
});

describe('rejected simulated rollback', () => {
	it('reports a conflict as Helm does, applies the rest and leaves no deployed revision', async () => {
		const backend = createBackend(live(edited));
		const message =
			'conflict occurred while applying object payments/api apps/v1, Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl-edit" using apps/v1: .spec.template.spec.containers[name="api"].image';
		expect(await rollBack(backend, 2)).toBe(`Error: ${message}`);
		expect(formatHistory(backend)).toEqual([
			'1 superseded Upgrade complete',
			'2 superseded Upgrade complete',
			'3 superseded Upgrade complete',
			`4 failed Rollback "api" failed: ${message}`,
		]);
		expect(await read(backend, 'v1', 'ConfigMap', 'settings')).toMatchObject({data: {size: '1'}});
		expect(await read(backend, 'apps/v1', 'Deployment', 'api')).toMatchObject({
			spec: {template: {spec: {containers: [{image: 'api:2'}]}}},
		});
	});

	it('overrides a conflict with --force-conflicts or --server-side=false', async () => {
		for (const flag of ['--force-conflicts', '--server-side=false']) {
			const backend = createBackend(live(edited));
			expect(await rollBack(backend, 2, flag)).toBe('Rollback was a success! Happy Helming!');
			expect(await read(backend, 'apps/v1', 'Deployment', 'api')).toMatchObject({
				spec: {template: {spec: {containers: [{image: 'api:1'}]}}},
			});
		}
	});

	it('reports an immutable field with either apply method', async () => {
		const invalid =
			'Deployment.apps "api" is invalid: spec.selector: Invalid value: {"matchLabels":{"app":"other"}}: field is immutable';
		expect(await rollBack(createBackend(live(), 'other'), 2)).toBe(
			`Error: server-side apply failed for object payments/api apps/v1, Kind=Deployment: ${invalid}`,
		);
		expect(await rollBack(createBackend(live(), 'other'), 1)).toBe(
			`Error: cannot patch "api" with kind Deployment: ${invalid}`,
		);
	});
});

/** The demo is built from real Helm recordings by changing only names and timestamps. */
import {Buffer} from 'node:buffer';
import {gunzipSync} from 'node:zlib';
import {beforeAll, describe, expect, it} from 'vitest';
import {adaptRelease, type AdaptedRelease} from '../../scripts/demo/adapt-release.ts';
import {createIdentifierMapper} from '../../scripts/demo/identifiers.ts';
import {createTimeShifter} from '../../scripts/demo/moves.ts';
import {replaceRecordedNames} from '../../scripts/demo/names.ts';
import type {ApiObject, DemoTransform} from '../../scripts/demo/objects.ts';
import {readRecording} from '../../scripts/demo/recording.ts';
import {adaptBody, getRevisionLabel} from '../../scripts/demo/records.ts';
import {demoReleases} from '../../scripts/demo/releases.ts';
import {demoNow} from '../../scripts/demo/times.ts';
import {runCli} from '../cli/host.ts';

const decodeBody = ({kind, data}: ApiObject): string => {
	const stored = data!['release']!;
	return gunzipSync(
		Buffer.from(kind === 'Secret' ? Buffer.from(stored, 'base64').toString() : stored, 'base64'),
	).toString();
};

const isBroken = (release: {readonly name: string}, record: ApiObject): boolean =>
	release.name === 'crm' && getRevisionLabel(record) === 2;

/** Decodes the base64 templates and chart files in a record body. */
const decodeEmbeddedFiles = (json: string): string =>
	json.replaceAll(/"data":"(?<encoded>[\w+\/]+={0,2})"/gv, (_match, encoded: string) =>
		Buffer.from(encoded, 'base64').toString(),
	);

/** Finds the recording's release name and namespace as whole words, except in the test charts' API group. */
const findRecordedNames = (text: string): readonly string[] =>
	text.match(/(?<![\dA-Za-z])(?:api|payments)(?![\dA-Za-z])(?!\.example\.test)/gv) ?? [];

const stripUnrelatedNames = (text: string): string =>
	text.replaceAll(/kube-api-access-[\da-z]{5}|team\W+payments\b/gv, '');

let adapted: ReadonlyArray<AdaptedRelease & {readonly release: (typeof demoReleases)[number]}>;
beforeAll(async () => {
	adapted = await Promise.all(
		demoReleases.map(async (release, index) => ({...(await adaptRelease(release, index + 1)), release})),
	);
});

describe('replaceRecordedNames', () => {
	const names = {namespace: 'shop', name: 'cart'};

	it.each([
		['api', 'cart'],
		['api-config', 'cart-config'],
		['data-api-0', 'data-cart-0'],
		['sh.helm.release.v1.api.v12', 'sh.helm.release.v1.cart.v12'],
		['Deployment/payments/api not ready', 'Deployment/shop/cart not ready'],
		['"api" failed', '"cart" failed'],
		['  name: api\n  namespace: payments\n', '  name: cart\n  namespace: shop\n'],
		['apiVersion: v1', 'apiVersion: v1'],
		['therapist capi api2', 'therapist capi api2'],
		['kube-api-access-x2wqx', 'kube-api-access-x2wqx'],
		['payments.example.test/v1', 'payments.example.test/v1'],
		['data:\n  team: "payments"\n', 'data:\n  team: "payments"\n'],
	])('replaces only whole names in %j', (before, after) => {
		expect(replaceRecordedNames(before, names)).toBe(after);
	});
});

describe('createTimeShifter', () => {
	const recorded = [
		{revision: 1, created: '2026-11-02T02:33:05Z'},
		{revision: 2, created: '2026-11-02T02:33:07Z'},
	];
	const shifter = createTimeShifter(recorded, {
		revisions: ['2d', '41m'],
		after: '5m',
		afterFrom: '2026-11-02T02:33:09Z',
	});

	it('shifts a timestamp with the revision current at that time and keeps fractional seconds', () => {
		expect(shifter.time('2026-11-02T02:33:06.5Z')).toBe('2026-10-31T03:14:10.5Z');
		expect(shifter.time('2026-11-02T02:33:07Z')).toBe('2026-11-02T02:33:09Z');
		expect(shifter.time('2026-11-02T02:33:10Z')).toBe('2026-11-02T03:09:10Z');
		expect(shifter.time('2026-11-02T02:33:01Z')).toBe('2026-10-31T03:14:05Z');
	});

	it('shifts a timestamp with an explicitly selected revision', () => {
		expect(shifter.time('2026-11-02T02:33:07.25Z', {exactly: 0})).toBe('2026-10-31T03:14:11.25Z');
		expect(shifter.time('2026-11-02T02:33:06Z', {least: 1})).toBe('2026-11-02T02:33:08Z');
		expect(shifter.time('2026-11-02T02:33:09Z', {isAfter: false})).toBe('2026-11-02T02:33:11Z');
		expect(shifter.seconds(String(Date.parse('2026-11-02T02:33:07Z') / 1000))).toBe(
			String(Date.parse('2026-11-02T02:33:09Z') / 1000),
		);
	});

	it('requires an age for each revision', () => {
		expect(() => createTimeShifter(recorded, {revisions: ['1d']})).toThrow(
			'The recording has 2 revisions, but its timeline has 1',
		);
	});
});

describe('demo releases', () => {
	it('replaces every recorded name, including in templates', () => {
		for (const {release, records, objects} of adapted) {
			const bodies = records
				.filter(record => !isBroken(release, record))
				.map(record => decodeEmbeddedFiles(decodeBody(record)));
			const wanted = new Set([release.name, release.namespace]);
			const others = findRecordedNames(
				stripUnrelatedNames(
					[...bodies, ...records, ...objects]
						.map(value => (typeof value === 'string' ? value : JSON.stringify({...value, data: {}})))
						.join('\n'),
				),
			).filter(word => !wanted.has(word));
			expect(others, `${release.namespace}/${release.name}`).toEqual([]);
		}
	});

	it('keeps record bodies consistent with their labels and names', () => {
		for (const {release, records} of adapted) {
			const validRecords = records.filter(record => !isBroken(release, record));
			for (const record of validRecords) {
				const {name, namespace, version} = JSON.parse(decodeBody(record)) as Readonly<Record<string, unknown>>;
				expect({name, namespace, version}).toEqual({
					name: release.name,
					namespace: release.namespace,
					version: getRevisionLabel(record),
				});
				expect(record.metadata).toMatchObject({
					name: `sh.helm.release.v1.${release.name}.v${getRevisionLabel(record)}`,
					namespace: release.namespace,
					labels: {name: release.name, owner: 'helm'},
				});
			}
		}
	});

	it('contains no timestamps in the future', () => {
		for (const {release, records, objects} of adapted) {
			const times = JSON.stringify([records, objects]).match(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/gv)!;
			expect(
				times.filter(time => Date.parse(time) > demoNow),
				release.name,
			).toEqual([]);
		}
	});

	it('changes nothing but names and timestamps', async () => {
		for (const {recording, revisions} of demoReleases) {
			const {records} = await readRecording(recording);
			const recorded = records
				.map(record => ({revision: getRevisionLabel(record), created: record.metadata.creationTimestamp}))
				.toSorted((one, other) => one.revision - other.revision);
			const identityTransform: DemoTransform = {
				names: {namespace: 'payments', name: 'api'},
				moves: createTimeShifter(recorded, {
					revisions: revisions.map(
						(_, index) => `${(demoNow - Date.parse(recorded[index]!.created)) / 1000}s`,
					),
				}),
				identifiers: createIdentifierMapper(recording, 1),
				writer: null,
			};
			const validRecords = records.filter(
				record => recording !== 'newest-cut-helm3' || getRevisionLabel(record) !== 2,
			);
			for (const record of validRecords) {
				const body = decodeBody(record);
				expect(
					adaptBody(body, identityTransform, identityTransform.moves.partOf(getRevisionLabel(record))),
				).toBe(body);
			}
		}
	});

	it('uses unique identifiers and valid owner references', () => {
		const all = adapted.flatMap(({records, objects}) => [...records, ...objects]);
		for (const key of ['uid', 'resourceVersion'] as const) {
			const values = all.map(({metadata}) => metadata[key]);
			expect(
				values.filter((value, index) => values.indexOf(value) !== index),
				key,
			).toEqual([]);
		}

		const uids = new Set(all.map(({metadata}) => metadata.uid));
		const owners = all.flatMap(
			({metadata}) => (metadata as {ownerReferences?: ReadonlyArray<{uid: string}>}).ownerReferences ?? [],
		);
		expect(owners.length).toBeGreaterThan(50);
		expect(owners.filter(({uid}) => !uids.has(uid))).toEqual([]);
		expect(JSON.stringify(all)).not.toMatch(/\b0{8}-0{4}-4000/v);
	});
});

describe('drift in the demo', () => {
	type Report = {
		readonly summary: {readonly objects: number; readonly equal: number; readonly changes: number};
		readonly objects: ReadonlyArray<{
			readonly address: string;
			readonly changes: ReadonlyArray<{readonly path: string; readonly stored: unknown; readonly live: unknown}>;
		}>;
	};
	const runDrift = async (name: string): Promise<Report> => {
		const {stdout} = await runCli(['drift', name, '--demo', '-o', 'json']);
		return JSON.parse(stdout) as Report;
	};

	it.each([
		'payments/ledger',
		'shop/web',
		'shop/catalog',
		'search/gateway',
		'search/suggest',
		'legacy/wiki',
		'monitoring/grafana',
		'data/kafka',
	])('reports no drift for %s', async name => {
		const {summary} = await runDrift(name);
		expect(summary).toMatchObject({equal: summary.objects, changes: 0});
		expect(summary.objects).toBeGreaterThan(0);
	});

	it('reports the manual edits to shop/orders', async () => {
		const {objects} = await runDrift('shop/orders');
		expect(
			objects.flatMap(({address, changes}) =>
				changes.map(({path, stored, live}) => [address, path, stored, live]),
			),
		).toEqual([
			['ConfigMap/shop/orders-config', 'data.mode', 'blue', 'by-hand'],
			['Deployment.apps/shop/orders', 'spec.replicas', 2, 5],
			[
				'Deployment.apps/shop/orders',
				'spec.template.spec.containers[name=web].image',
				'registry.example.test/web:1.8.0',
				'registry.example.test/web:hotfix',
			],
		]);
	});

	it('reports crashing pods but no drift for payments/fraud', async () => {
		const {stdout} = await runCli(['drift', 'payments/fraud', '--demo']);
		expect(stdout).toContain('4 resources: 4 equal');
		expect(stdout).toContain('is in CrashLoopBackOff');
	});
});

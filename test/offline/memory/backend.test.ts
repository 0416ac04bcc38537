import {describe, expect, it} from 'vitest';
import {createMemoryBackend, createOffsetClock} from '../../../source/offline/memory/backend.ts';
import {stoppedClock} from '../../support/contracts/stopped-clock.ts';
import {emptyScenario} from './empty-scenario.ts';
import {buildRevisionRecord} from './recorded.ts';

const neverAborted = new AbortController().signal;

const options = {namespace: null, driver: null};

describe('simulated clock', () => {
	it('starts at the recording time and advances', async () => {
		const base = stoppedClock(1_000_000);
		const clock = createOffsetClock(emptyScenario.serverTime, base);
		expect(clock.now()).toBe(emptyScenario.serverTime);
		await clock.sleep(1500, neverAborted);
		expect(clock.now()).toBe(emptyScenario.serverTime + 1500);
	});

	it('reports an exact server time in whole seconds', async () => {
		const base = stoppedClock(0);
		const {store, clock} = createMemoryBackend(emptyScenario, {...options, clock: base});
		await clock.sleep(2900, neverAborted);
		const steps = store.list({namespace: null, name: null}, neverAborted);
		await steps.next();
		expect(await steps.next()).toMatchObject({
			value: {value: {serverTime: emptyScenario.serverTime + 2000, serverTimeIsFloor: false}},
		});
	});
});

describe('in-memory release records', () => {
	const write = {
		driver: 'secret',
		namespace: 'payments',
		name: 'sh.helm.release.v1.api.v1',
		labels: {name: 'api', owner: 'helm'},
		payload: 'H4sI',
		manager: 'kubectl-patch',
	} as const;
	const createRecords = () =>
		createMemoryBackend(
			{...emptyScenario, records: [buildRevisionRecord({revision: 1, status: 'deployed'})]},
			{...options, clock: stoppedClock(0)},
		).records;

	it('updates resourceVersion and field managers but keeps the uid and creation time', () => {
		const records = createRecords();
		const [before] = records.all();
		const written = records.replace(write);
		expect(written).toMatchObject({
			ok: true,
			record: {
				object: {
					uid: before!.object.uid,
					createdAt: before!.object.createdAt,
					labels: {name: 'api', owner: 'helm'},
					writers: [
						{manager: 'Helm', time: '2026-10-01T08:01:00Z'},
						{manager: 'kubectl-patch', time: '2026-11-02T04:00:00Z'},
					],
				},
				payload: Buffer.from('H4sI').toString('base64'),
			},
		});
		expect(Number(records.all()[0]!.object.resourceVersion)).toBeGreaterThan(
			Number(before!.object.resourceVersion),
		);
	});

	it('returns 409 for an existing name or a failed precondition', () => {
		const records = createRecords();
		const {uid, resourceVersion} = records.all()[0]!.object;
		expect(records.create(write)).toEqual({ok: false, status: 409});
		expect(records.replace(write, {uid, resourceVersion: '1'})).toEqual({ok: false, status: 409});
		expect(records.remove({...write, kind: 'Secret'}, {uid: 'another', resourceVersion: null})).toEqual({
			ok: false,
			status: 409,
		});
		expect(records.all()[0]!.object.resourceVersion).toBe(resourceVersion);
		expect(records.replace(write, {uid, resourceVersion})).toMatchObject({ok: true});
		expect(records.replace(write, {uid, resourceVersion})).toEqual({ok: false, status: 409});
	});

	it('returns 404 for a write to a missing record', () => {
		const records = createRecords();
		expect(records.replace({...write, name: 'sh.helm.release.v1.api.v2'})).toEqual({ok: false, status: 404});
		expect(records.remove({...write, kind: 'ConfigMap'})).toEqual({ok: false, status: 404});
		expect(records.remove({...write, kind: 'Secret'})).toMatchObject({ok: true});
		expect(records.all()).toEqual([]);
	});

	it('starts with the records from the recording', () => {
		const record = buildRevisionRecord({revision: 1, status: 'deployed'});
		const {records} = createMemoryBackend(
			{...emptyScenario, records: [record]},
			{...options, clock: stoppedClock(0)},
		);
		expect(records.all()).toEqual([{...record, object: {...record.object, origin: null}}]);
	});
});

describe('in-memory cluster', () => {
	it('reports its identity and served kinds', async () => {
		const {cluster} = createMemoryBackend(emptyScenario, {...options, clock: stoppedClock(0), namespace: 'shop'});
		expect(await cluster.identity(neverAborted)).toEqual({
			ok: true,
			value: {
				context: 'test',
				server: 'https://test.invalid:6443',
				namespace: 'shop',
				uid: emptyScenario.clusterUid,
			},
		});
		expect(await cluster.discover(neverAborted)).toEqual({
			ok: true,
			value: {kinds: emptyScenario.kinds, unavailableGroups: []},
		});
		expect(await cluster.identity(AbortSignal.abort())).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('returns the tail of a recorded log', async () => {
		const log = {
			namespace: 'payments',
			pod: 'api-1',
			container: 'api',
			previous: true,
			lines: ['starting', 'connecting', 'fatal: no database'],
		};
		const {cluster} = createMemoryBackend({...emptyScenario, logs: [log]}, {...options, clock: stoppedClock(0)});
		const read = async (more: object) => cluster.log({...log, lines: 2, bytes: 1000, ...more}, neverAborted);
		expect(await read({})).toEqual({ok: true, value: ['connecting', 'fatal: no database']});
		expect(await read({bytes: 20})).toEqual({ok: true, value: ['fatal: no database']});
		expect(await read({previous: false})).toEqual({ok: true, value: null});
		expect(await cluster.log({...log, lines: 2, bytes: 2}, AbortSignal.abort())).toMatchObject({
			ok: false,
			problem: {code: 'interrupted'},
		});
	});

	it('finds a resource in any version of its API group', async () => {
		const objects = [
			{
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				namespace: 'payments',
				name: 'api',
				value: {
					metadata: {
						uid: 'one',
						resourceVersion: '17',
						labels: {a: 'b'},
						managedFields: [{manager: 'helm', operation: 'Apply', time: '2026-11-01T00:00:00Z'}],
					},
				},
			},
		];
		const {cluster} = createMemoryBackend({...emptyScenario, objects}, {...options, clock: stoppedClock(0)});
		const target = {kind: 'Deployment', namespace: 'payments', name: 'api'};
		expect(await cluster.read([{...target, apiVersion: 'apps/v1beta2'}], neverAborted)).toMatchObject([
			{value: {found: 'here', value: {metadata: {uid: 'one', resourceVersion: '17'}}}},
		]);
		expect(await cluster.read([{...target, apiVersion: 'v1'}], neverAborted)).toEqual([
			{ok: true, value: {found: 'absent'}},
		]);
	});
});

describe('in-memory file system', () => {
	it('keeps journal entries and backups for inspection', async () => {
		const {files} = createMemoryBackend(emptyScenario, {...options, clock: stoppedClock(0)});
		const entry = {
			time: '2026-11-02T04:00:00Z',
			context: null,
			server: null,
			person: null,
			release: 'payments/api',
			action: 'rollback',
			digest: null,
			step: null,
			result: 'started',
			reason: null,
		};
		await files.journal(entry);
		expect(files.journalled).toEqual([entry]);
		expect(await files.backup('one', [{name: 'a.json', content: '{}'}])).toMatchObject({
			ok: true,
			value: expect.stringContaining('memory') as string,
		});
		expect(await files.backup('one', [])).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(files.backups.get('one')?.get('a.json')).toBe('{}');
		expect(await files.readInput('/etc/hostname', 100, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'not-found'},
		});
	});
});

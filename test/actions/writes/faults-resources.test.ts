/** Tests repairs of live resources against API server, connection, token and disk failures. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {fail} from '../../../source/shared/result.ts';
import type {RepairOptions} from '../../../source/triage/detect/records/repairs/offer.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import type {ApiObject, ApiReply, ApiRequest} from '../../support/contracts/api-types.ts';
import {buildStoredHook, ownershipAnnotations, type RevisionSpec} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {atRequest, loseResponse, readRecordStatuses, unauthorized, withClockOffset} from './faults.ts';
import {confirmRepair, defaultRepairChoice, objectRepairs} from './repair-setup.ts';
import {isDryRun, startServerFixture, type ServerFixture} from './server-setup.ts';
import {unwrapResult} from './setup.ts';

const {signal} = new AbortController();

const groups = {
	'apps/v1': ['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({
		kind,
		plural: `${kind.toLowerCase()}s`,
		namespaced: true,
	})),
	'batch/v1': [{kind: 'Job', plural: 'jobs', namespaced: true}],
};

type ResourceRepairCase = {
	readonly plan: string;
	readonly choice: RepairOptions;
	readonly records: readonly RevisionSpec[];
	readonly method: 'DELETE' | 'PATCH';
	readonly objects: readonly ApiObject[];
	readonly saved: string;
	/** The finalizers that remain after the repair, or null if it deletes the resource. */
	readonly done: readonly string[] | null;
};

const initialFinalizers = ['guards.example.com/one', 'guards.example.com/two'];

const cases: readonly ResourceRepairCase[] = [
	{
		plan: 'repair --fix hook-jobs',
		choice: {...defaultRepairChoice, fix: 'hook-jobs'},
		records: [{revision: 1, status: 'deployed', hooks: [buildStoredHook('seed', 'pre-upgrade')]}],
		method: 'DELETE',
		objects: [
			{
				apiVersion: 'batch/v1',
				kind: 'Job',
				metadata: {name: 'seed', namespace: 'shop', annotations: {'helm.sh/hook': 'pre-upgrade'}},
				status: {conditions: [{type: 'Complete', status: 'True'}]},
			},
		],
		saved: 'objects/Job.batch%shop%seed.json',
		done: null,
	},
	{
		plan: 'repair --fix finalizer',
		choice: {
			...defaultRepairChoice,
			fix: 'finalizer',
			objects: ['ConfigMap/web'],
			finalizer: initialFinalizers[0]!,
		},
		records: [{revision: 1, status: 'deployed'}],
		method: 'PATCH',
		objects: [
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {
					name: 'web',
					namespace: 'shop',
					annotations: ownershipAnnotations,
					deletionTimestamp: '2026-11-02T03:30:00Z',
					finalizers: initialFinalizers,
				},
			},
			{
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				metadata: {name: 'keeper', namespace: 'shop', labels: {team: 'guards.example.com'}},
				spec: {replicas: 1},
				status: {readyReplicas: 0},
			},
		],
		saved: 'objects/ConfigMap%shop%web.json',
		done: [initialFinalizers[1]!],
	},
];

it('covers every repair of a live resource', () => {
	expect(cases.map(({plan}) => plan).toSorted()).toEqual(objectRepairs.map(({plan}) => plan).toSorted());
});

describe.each(cases)('write failures during $plan', ({choice, records, method, objects, saved, done}) => {
	let fixture: ServerFixture;

	beforeEach(async () => {
		fixture = await startServerFixture(records, groups);
		for (const object of objects) {
			fixture.server.put(object);
		}
	});

	afterEach(async () => {
		await fixture.close();
	});

	const [
		{
			apiVersion,
			kind,
			metadata: {name, finalizers = []},
		},
	] = objects as readonly [ApiObject];

	/** Returns the resource's finalizers, or null if it no longer exists. */
	const readFinalizers = async (): Promise<unknown> => {
		const [answer] = await fixture.session.cluster!.read(
			[{apiVersion: apiVersion!, kind, namespace: 'shop', name}],
			signal,
		);
		const {found, value} = unwrapResult(answer!) as {
			readonly found: string;
			readonly value?: {readonly metadata: {readonly finalizers?: unknown}};
		};
		return found === 'here' ? (value?.metadata.finalizers ?? []) : null;
	};

	/** Responds to the write with `reply` and to later requests with `after`. */
	const interceptWrite = (
		reply: (request: ApiRequest) => ApiReply | null,
		after?: (request: ApiRequest) => ApiReply | null,
	) => atRequest(method, 1, reply, after);

	it.each<
		readonly [
			what: string,
			reply: () => ApiReply,
			after: ((request: ApiRequest) => ApiReply | null) | undefined,
			code: string,
		]
	>([
		['a write conflict (409)', () => failure(409, 'Conflict', 'the object has been modified'), undefined, 'moved'],
		['a deleted resource (404)', () => failure(404, 'NotFound', 'configmaps "x" not found'), undefined, 'moved'],
		[
			'persistent throttling (429)',
			() => failure(429, 'TooManyRequests', 'try again later'),
			undefined,
			'server-error',
		],
		[
			'a server error (500)',
			() => failure(500, 'InternalError', 'etcdserver: leader changed'),
			undefined,
			'server-error',
		],
		[
			'a permission denial (403)',
			() =>
				failure(
					403,
					'Forbidden',
					`things "x" is forbidden: User "jo" cannot ${method.toLowerCase()} resource "things" in API group "" in the namespace "shop"`,
				),
			undefined,
			'forbidden',
		],
		[
			'a webhook denial (403)',
			() => failure(403, 'Forbidden', 'admission webhook "w" denied the request: no'),
			undefined,
			'action-failed',
		],
		['a validation error (422)', () => failure(422, 'Invalid', 'Thing "x" is invalid'), undefined, 'action-failed'],
		['an expired token (401)', unauthorized, unauthorized, 'unauthorized'],
		[
			'an HTML response',
			() => ({status: 200, body: '<html>', headers: {'content-type': 'text/html'}}),
			undefined,
			'server-error',
		],
	])('reports %s, keeps the backup and succeeds on retry', async (_what, reply, after, code) => {
		const {session} = fixture;
		const repair = await confirmRepair(session, choice);
		fixture.script(interceptWrite(reply, after));
		const result = await repair.run(session);
		fixture.script(null);
		expect(result).toMatchObject({
			ok: false,
			problem: {code, message: expect.stringMatching(/\S.{20}/v) as string},
		});
		expect(await readFinalizers()).toEqual(finalizers);
		expect(await readRecordStatuses(session)).toEqual(['deployed/deployed']);

		const [backup] = unwrapResult(await listBackupSummaries(session));
		expect(backup).toMatchObject({records: 1, plan: {action: 'repair'}});
		const files = unwrapResult(await session.files.readBackup(backup!.id));
		expect(files.map(file => file.name)).toContain(saved);
		const {entries} = unwrapResult(await session.files.readJournal());
		expect(entries.at(-1)).toMatchObject({step: null, result: 'failed', person: 'jo@example.test'});

		const retry = await confirmRepair(session, choice);
		unwrapResult(await retry.run(withClockOffset(session, 1)));
		expect(await readFinalizers()).toEqual(done);
	});

	it('succeeds when the write is applied but its response is lost', async () => {
		const {session, server} = fixture;
		const repair = await confirmRepair(session, choice);
		const lost = loseResponse(() => {
			if (done === null) {
				server.remove(kind, 'shop', name);
			} else {
				const [{metadata, ...rest}] = objects as readonly [ApiObject];
				server.put({...rest, metadata: {...metadata, finalizers: done}});
			}
		});
		fixture.script(interceptWrite(lost.reply));
		expect(await repair.run(session)).toMatchObject({ok: true});
		expect(lost.asked()).toBe(1);
		expect(await readFinalizers()).toEqual(done);
	});

	it('reports an unknown outcome and keeps the backup when the server shuts down', async () => {
		const {session, server} = fixture;
		const repair = await confirmRepair(session, choice);
		fixture.script(
			interceptWrite(() => {
				void server.close();
				return failure(503, 'ServiceUnavailable', 'shutting down');
			}),
		);
		expect(await repair.run(session)).toMatchObject({
			ok: false,
			problem: {code: expect.stringMatching(/unreachable|server-error/v) as string, message: wording()},
		});
		expect(unwrapResult(await listBackupSummaries(session))[0]).toMatchObject({records: 1});
	});

	it('writes nothing when the disk is too full for the backup', async () => {
		const {session, server} = fixture;
		const repair = await confirmRepair(session, choice);
		const files: Session['files'] = {
			...session.files,
			backup: async () =>
				fail('state-unwritable', 'Cannot write the backup: no space left on device.', 'Nothing was changed.'),
		};
		expect(await repair.run({...session, files})).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(await readFinalizers()).toEqual(finalizers);
		expect(server.requests.every(request => request.method !== method || isDryRun(request))).toBe(true);
	});
});

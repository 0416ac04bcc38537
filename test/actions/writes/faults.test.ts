/** Tests plans with two writes against API server, connection, token and disk failures at either write. */
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {listBackupSummaries} from '../../../source/actions/undo/backups.ts';
import {readHelmOwnership} from '../../../source/drift/desired.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {parseBackup} from '../../../source/session/backups.ts';
import type {Session} from '../../../source/session/types.ts';
import {applyJsonPatch, type JsonPatch} from '../../../source/shared/json-patch.ts';
import {fail} from '../../../source/shared/result.ts';
import {createFileSystem} from '../../../source/startup/local.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import {handleReview} from '../../support/contracts/api-reviews.ts';
import type {ApiReply, ApiRequest} from '../../support/contracts/api-types.ts';
import {buildManifestDocument} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';
import {confirmAdopt} from './adopt-setup.ts';
import {
	atRequest,
	atWrite,
	loseResponse,
	readRecordStatuses,
	storeRequestBody,
	unauthorized,
	withClockOffset,
	writeFaults,
} from './faults.ts';
import {confirmRepair, defaultRepairChoice} from './repair-setup.ts';
import {isDryRun, startServerFixture, type ServerFixture} from './server-setup.ts';
import {confirmAdoption, confirmUndo, confirmUnlock, unwrapResult} from './setup.ts';

const {signal} = new AbortController();

let fixture: ServerFixture;

beforeEach(async () => {
	fixture = await startServerFixture();
});

afterEach(async () => {
	await fixture.close();
});

const untouched = ['pending-upgrade/pending-upgrade', 'deployed/deployed', 'superseded/superseded'];
const halfApplied = ['deployed/deployed', 'deployed/deployed', 'superseded/superseded'];
const done = ['deployed/deployed', 'superseded/superseded', 'superseded/superseded'];

describe.each([1, 2])('failures at record write %i of 2', number => {
	it.each(writeFaults)('reports $what, keeps the backup and succeeds on retry', async ({script, code}) => {
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		fixture.script(script(number));
		const result = await unlock.run(session);
		fixture.script(null);
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: number === 1 ? code : 'action-failed',
				message: expect.stringMatching(/\S.{20}/v) as string,
			},
		});
		expect(await readRecordStatuses(session)).toEqual(number === 1 ? untouched : halfApplied);

		const [backup] = unwrapResult(await listBackupSummaries(session));
		expect(backup).toMatchObject({records: 3, plan: {action: 'unlock'}});
		const {entries} = unwrapResult(await session.files.readJournal());
		expect(entries.at(-1)).toMatchObject({step: null, result: 'failed', person: 'jo@example.test'});
		if (number === 2) {
			expect(result.ok ? '' : result.problem.message).toEqual(wording('revision 3'));
			expect(result.ok ? '' : result.problem.hint).toContain(`helm-triage undo ${backup!.id}`);
			const undo = await confirmUndo(session, backup!.id);
			unwrapResult(await undo.run(withClockOffset(session, 1)));
			expect(await readRecordStatuses(session)).toEqual(untouched);
		}

		const retry = await confirmUnlock(session, 'deployed');
		unwrapResult(await retry.run(withClockOffset(session, 2)));
		expect(await readRecordStatuses(session)).toEqual(done);
	});

	it('retries a write that is throttled once (429)', async () => {
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		let refused = false;
		fixture.script(
			atWrite(number, () => {
				if (refused) {
					return null;
				}

				refused = true;
				return failure(429, 'TooManyRequests', 'try again later');
			}),
		);
		expect(await unlock.run(session)).toMatchObject({ok: true});
		expect(refused).toBe(true);
		expect(await readRecordStatuses(session)).toEqual(done);
	});

	it('succeeds when the write is applied but its response is lost', async () => {
		const {session, server} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		fixture.script(atWrite(number, loseResponse(storeRequestBody(server)).reply));
		expect(await unlock.run(session)).toMatchObject({ok: true});
		expect(await readRecordStatuses(session)).toEqual(done);
	});

	it('reports an unknown outcome and keeps the backup when the server shuts down', async () => {
		const {session, server} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		fixture.script(
			atWrite(number, () => {
				void server.close();
				return failure(503, 'ServiceUnavailable', 'shutting down');
			}),
		);
		const result = await unlock.run(session);
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: number === 1 ? (expect.stringMatching(/unreachable|server-error/v) as string) : 'action-failed',
				message: wording(),
			},
		});
		const [backup] = unwrapResult(await listBackupSummaries(session));
		expect(backup).toMatchObject({records: 3});
		const read = unwrapResult(await session.files.readBackup(backup!.id));
		expect(read.filter(({name}) => !name.startsWith('_'))).toHaveLength(3);
	});

	it('stops writing when the token expires while the records are rechecked', async () => {
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		let writes = 0;
		let isBackedUp = false;
		fixture.script(request => {
			writes += Number(request.method === 'PUT');
			return (number === 1 ? isBackedUp : writes >= 1 && request.method !== 'PUT') ? unauthorized() : null;
		});
		const files: Session['files'] = {
			...session.files,
			async backup(...given) {
				const saved = await session.files.backup(...given);
				isBackedUp = true;
				return saved;
			},
		};
		const result = await unlock.run({...session, files});
		expect(result).toMatchObject({ok: false, problem: {code: number === 1 ? 'unauthorized' : 'action-failed'}});
		fixture.script(null);
		expect(await readRecordStatuses(session)).toEqual(number === 1 ? untouched : halfApplied);
	});
});

const diskFullError = fail(
	'state-unwritable',
	'Cannot write the journal: no space left on device.',
	'Nothing was changed.',
);

describe('disk failures', () => {
	/** Wraps a session so that journal writes fail after the given number of lines. */
	const failJournalAfter = (session: Session, lines: number): Session => {
		let written = 0;
		return {
			...session,
			files: {
				...session.files,
				async journal(entry) {
					written += 1;
					return written > lines ? diskFullError : session.files.journal(entry);
				},
			},
		};
	};

	it('writes nothing when the first journal entry fails', async () => {
		const unlock = await confirmUnlock(fixture.session, 'deployed');
		expect(await unlock.run(failJournalAfter(fixture.session, 0))).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable'},
		});
		expect(await readRecordStatuses(fixture.session)).toEqual(untouched);
		expect(unwrapResult(await listBackupSummaries(fixture.session))).toEqual([]);
	});

	it('writes nothing when the disk is too full for the backup', async () => {
		const unlock = await confirmUnlock(fixture.session, 'deployed');
		const session: Session = {
			...fixture.session,
			files: {...fixture.session.files, backup: async () => diskFullError},
		};
		expect(await unlock.run(session)).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(await readRecordStatuses(fixture.session)).toEqual(untouched);
	});

	it.each([1, 2, 3, 4])('makes no unjournaled write when the disk fills up after %i journal lines', async lines => {
		const unlock = await confirmUnlock(fixture.session, 'deployed');
		const result = await unlock.run(failJournalAfter(fixture.session, lines));
		expect(result).toMatchObject({ok: false, problem: {code: lines < 3 ? 'state-unwritable' : 'action-failed'}});
		const {entries} = unwrapResult(await fixture.session.files.readJournal());
		const begun = entries.filter(
			({step, result: stepResult}) => step?.startsWith('write') === true && stepResult === 'started',
		).length;
		const now = await readRecordStatuses(fixture.session);
		expect(now).toEqual(begun === 0 ? untouched : halfApplied);
	});

	it('keeps the writes and warns when the final journal entry fails', async () => {
		const unlock = await confirmUnlock(fixture.session, 'deployed');
		const result = await unlock.run(failJournalAfter(fixture.session, 6));
		expect(result.ok ? result.value.facts.at(-1) : '').toMatchInlineSnapshot(
			`"The outcome could not be added to the journal: Cannot write the journal: no space left on device."`,
		);
		expect(await readRecordStatuses(fixture.session)).toEqual(done);
	});

	it('reports an unwritable state directory and writes nothing', async () => {
		const files = createFileSystem({HOME: fixture.home, XDG_STATE_HOME: '/dev/null/state'});
		const unlock = await confirmUnlock(fixture.session, 'deployed');
		expect(await unlock.run({...fixture.session, files})).toMatchObject({
			ok: false,
			problem: {code: 'state-unwritable', message: expect.stringContaining('/dev/null/state') as string},
		});
		expect(await readRecordStatuses(fixture.session)).toEqual(untouched);
	});
});

describe('a backup on disk', () => {
	it('contains every release record and can be restored', async () => {
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'deployed');
		unwrapResult(await unlock.run(session));
		const [backup] = unwrapResult(await listBackupSummaries(session));
		const files = unwrapResult(await session.files.readBackup(backup!.id));
		const saved = unwrapResult(parseBackup(backup!.id, files));
		expect(saved.records.map(record => decodeRecord(record, {maxBytes: 1_000_000}).release?.status)).toEqual([
			'superseded',
			'deployed',
			'pending-upgrade',
		]);
		const undo = await confirmUndo(session, backup!.id);
		unwrapResult(await undo.run(withClockOffset(session, 1)));
		expect(await readRecordStatuses(session)).toEqual(untouched);
	});
});

describe.each([1, 2])('failures at resource patch %i of 2', number => {
	const atPatch = (
		reply: (request: ApiRequest) => ApiReply | null,
		after?: (request: ApiRequest) => ApiReply | null,
	) => atRequest('PATCH', number, reply, after);

	/** Returns the release named in each resource's ownership metadata. */
	const owners = async (): Promise<readonly unknown[]> => {
		const answers = await fixture.session.cluster!.read(
			['one', 'two'].map(name => ({apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name})),
			signal,
		);
		return answers.map(answer =>
			answer.ok && answer.value.found === 'here' ? readHelmOwnership(answer.value.value).release : 'gone',
		);
	};

	const before = async () => {
		for (const name of ['one', 'two']) {
			fixture.server.put({
				kind: 'ConfigMap',
				metadata: {name, namespace: 'shop', managedFields: [{manager: 'kubectl-create', operation: 'Update'}]},
				data: {a: name},
			});
		}

		// The release has a pending revision, which --client-dead overrides.
		const session: Session = {...fixture.session, clientDead: 'its client is gone'};
		return {session, adoption: await confirmAdoption(session, false)};
	};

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
					'configmaps "x" is forbidden: User "jo" cannot patch resource "configmaps" in API group "" in the namespace "shop"',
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
		[
			'a validation error (422)',
			() => failure(422, 'Invalid', 'ConfigMap "x" is invalid'),
			undefined,
			'action-failed',
		],
		['an expired token (401)', unauthorized, unauthorized, 'unauthorized'],
		[
			'an HTML response',
			() => ({status: 200, body: '<html>', headers: {'content-type': 'text/html'}}),
			undefined,
			'server-error',
		],
	])('reports %s, keeps the backup and succeeds on retry', async (_what, reply, after, code) => {
		const {session, adoption} = await before();
		fixture.script(atPatch(reply, after));
		const result = await adoption.run(session);
		fixture.script(null);
		expect(result).toMatchObject({
			ok: false,
			problem: {
				code: number === 1 ? code : 'action-failed',
				message: expect.stringMatching(/\S.{20}/v) as string,
			},
		});
		expect(await owners()).toEqual([number === 1 ? null : 'web', null]);

		const [backup] = unwrapResult(await listBackupSummaries(session));
		expect(backup).toMatchObject({records: 3, plan: {action: 'adopt'}});
		const files = unwrapResult(await session.files.readBackup(backup!.id));
		expect(files.map(({name}) => name)).toEqual(
			expect.arrayContaining(['objects/ConfigMap%shop%one.json', 'objects/ConfigMap%shop%two.json']),
		);
		if (number === 2) {
			expect(result.ok ? '' : result.problem.message).toEqual(wording('ConfigMap/shop/one'));
			const undo = await confirmUndo(session, backup!.id);
			unwrapResult(await undo.run(withClockOffset(session, 1)));
			expect(await owners()).toEqual([null, null]);
		}

		const retry = await confirmAdoption(session, false);
		unwrapResult(await retry.run(withClockOffset(session, 2)));
		expect(await owners()).toEqual(['web', 'web']);
	});

	it('succeeds when the patch is applied but its response is lost', async () => {
		const {session, adoption} = await before();
		const lost = loseResponse(({path, body}) => {
			const name = path.split('/').at(-1)!;
			const sent = (JSON.parse(body) as JsonPatch).filter(
				({op, path: at}) => op !== 'test' && at !== '/metadata/managedFields',
			);
			const {value} = applyJsonPatch(
				{kind: 'ConfigMap', metadata: {name, namespace: 'shop'}, data: {a: name}},
				sent,
			) as {readonly value: unknown};
			fixture.server.put(value as Parameters<typeof fixture.server.put>[0]);
		});
		fixture.script(atPatch(lost.reply));
		expect(await adoption.run(session)).toMatchObject({ok: true});
		expect(await owners()).toEqual(['web', 'web']);
	});

	it('retries the patch after a concurrent status update', async () => {
		const {session, adoption} = await before();
		let isTouched = false;
		fixture.script(
			atPatch(({path}) => {
				if (!isTouched) {
					isTouched = true;
					const name = path.split('/').at(-1)!;
					fixture.server.put({
						kind: 'ConfigMap',
						metadata: {
							name,
							namespace: 'shop',
							managedFields: [{manager: 'kubectl-create', operation: 'Update'}],
						},
						data: {a: name},
						status: {seen: 1},
					});
				}

				return null;
			}),
		);
		expect(await adoption.run(session)).toMatchObject({ok: true});
		expect(await owners()).toEqual(['web', 'web']);
	});

	it('detects a missing permission before writing anything', async () => {
		const {session} = await before();
		fixture.script(request =>
			handleReview(request, {
				rules: () => ({
					resourceRules: [{verbs: ['get', 'list'], apiGroups: ['*'], resources: ['*']}],
					incomplete: false,
				}),
				allowed: () => false,
			}),
		);
		const plan = await confirmAdopt(session, {objects: ['cm/one']});
		expect(plan.ok && plan.value.plan.reasons.map(({code}) => code)).toContain('may-not-write');
		expect(
			fixture.server.requests.every(request => ['GET', 'POST'].includes(request.method) || isDryRun(request)),
		).toBe(true);
	});
});

describe('failures while creating a revision', () => {
	let repairFixture: ServerFixture;

	beforeEach(async () => {
		repairFixture = await startServerFixture([
			{revision: 1, status: 'superseded'},
			{revision: 2, status: 'deployed', manifest: buildManifestDocument('v1beta1', 'ConfigMap', 'web')},
		]);
	});

	afterEach(async () => {
		await repairFixture.close();
	});

	const choice = {...defaultRepairChoice, fix: 'apis'} as const;

	const isCreateRequest = ({method, path: at}: ApiRequest): boolean => method === 'POST' && at.endsWith('/secrets');

	const before = ['deployed/deployed', 'superseded/superseded'];
	const after = ['deployed/deployed', 'superseded/superseded', 'superseded/superseded'];

	it.each<readonly [what: string, reply: () => ApiReply, code: string]>([
		['a name conflict (409)', () => failure(409, 'AlreadyExists', 'secrets "x" already exists'), 'moved'],
		[
			'a permission denial (403)',
			() =>
				failure(
					403,
					'Forbidden',
					'secrets "x" is forbidden: User "jo" cannot create resource "secrets" in API group "" in the namespace "shop"',
				),
			'forbidden',
		],
		[
			'a validation error (422)',
			() => failure(422, 'Invalid', 'Secret "x" is invalid: data: Too long'),
			'action-failed',
		],
		['a server error (500)', () => failure(500, 'InternalError', 'etcdserver: leader changed'), 'server-error'],
		['an expired token (401)', unauthorized, 'unauthorized'],
		[
			'an HTML response',
			() => ({status: 200, body: '<html>', headers: {'content-type': 'text/html'}}),
			'server-error',
		],
	])('reports %s and writes nothing', async (_what, reply, code) => {
		const {session} = repairFixture;
		const repair = await confirmRepair(session, choice);
		repairFixture.script(request => (isCreateRequest(request) ? reply() : null));
		expect(await repair.run(session)).toMatchObject({
			ok: false,
			problem: {code, message: expect.stringMatching(/\S.{20}/v) as string},
		});
		repairFixture.script(null);
		expect(await readRecordStatuses(session)).toEqual(before);
		const retry = await confirmRepair(session, choice);
		unwrapResult(await retry.run(withClockOffset(session, 1)));
		expect(await readRecordStatuses(session)).toEqual(after);
	});

	it('succeeds when the record is created but the response is lost', async () => {
		const {session, server} = repairFixture;
		const repair = await confirmRepair(session, choice);
		repairFixture.script(request => {
			if (!isCreateRequest(request)) {
				return null;
			}

			server.put(JSON.parse(request.body) as Parameters<typeof server.put>[0]);
			return failure(504, 'Timeout', 'request timed out');
		});
		expect(await repair.run(session)).toMatchObject({ok: true});
		expect(await readRecordStatuses(session)).toEqual(after);
	});

	it('can undo the new revision when superseding the previous one fails', async () => {
		const {session} = repairFixture;
		const repair = await confirmRepair(session, choice);
		repairFixture.script(({method}) =>
			method === 'PUT' ? failure(500, 'InternalError', 'etcdserver: leader changed') : null,
		);
		const result = await repair.run(session);
		repairFixture.script(null);
		expect(result).toMatchObject({ok: false, problem: {code: 'action-failed', message: wording('revision 3')}});
		expect(await readRecordStatuses(session)).toEqual(['deployed/deployed', ...before]);
		const [backup] = unwrapResult(await listBackupSummaries(session));
		const undo = await confirmUndo(session, backup!.id);
		unwrapResult(await undo.run(withClockOffset(session, 1)));
		expect(await readRecordStatuses(session)).toEqual(before);
	});
});

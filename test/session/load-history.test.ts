import {describe, expect, it} from 'vitest';
import type {StoredRecord} from '../../source/kubernetes/object-metadata.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import {buildStored, start, type RecordInput} from '../support/builders/record.ts';
import {readRecordedRecords} from '../support/builders/recording.ts';
import {buildSession, drain, type SessionInput} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const stored = (...inputs: readonly RecordInput[]) => inputs.map(input => buildStored(input));
const forbidden = {code: 'forbidden', message: 'You may not get secrets in shop.', hint: null} as const;
const load = async (
	records: readonly StoredRecord[],
	query: {readonly namespace: string | null; readonly name: string},
	input: SessionInput = {},
) => {
	const {session, seen} = buildSession(records, input);
	return {...(await drain(loadHistory(session, query, signal))), seen, session};
};

const loadResult = async (...input: Parameters<typeof load>) => {
	const {result} = await load(...input);
	return result;
};

/** An install and an upgrade. */
const twoRevisions = readRecordedRecords('healthy-web-helm4');
const api = {namespace: 'payments', name: 'api'};

describe('loadHistory', () => {
	it('yields a history from labels first, then reads each payload once', async () => {
		const {steps, result, seen} = await load(twoRevisions, api);
		const partial = steps.find(step => step.kind === 'partial');
		expect(partial?.value.history).toMatchObject({complete: false, helmView: {last: 2, deployed: 2}});
		expect(result).toMatchObject({
			ok: true,
			value: {
				serverTime: start + 3_600_000,
				serverTimeIsFloor: false,
				history: {complete: true, release: {namespace: 'payments', name: 'api', revision: 2, driver: 'secret'}},
			},
		});
		expect(seen.reads.toSorted()).toEqual(['sh.helm.release.v1.api.v1', 'sh.helm.release.v1.api.v2']);
		expect(steps.findLast(step => step.kind === 'progress')).toEqual({
			kind: 'progress',
			what: wording(),
			done: 2,
			total: 2,
		});
	});

	it('registers secrets for redaction before returning any payload', async () => {
		const {session, seen} = buildSession(twoRevisions);
		for await (const step of loadHistory(session, api, signal)) {
			expect(step.kind === 'partial' && step.value.history.complete).toBe(false);
		}

		expect(seen.learned).toEqual(['api', 'api']);
	});

	it('does not reread unchanged records', async () => {
		const {session, seen} = buildSession(twoRevisions);
		await drain(loadHistory(session, api, signal));
		const again = await drain(loadHistory(session, api, signal));
		expect(seen.reads).toHaveLength(2);
		expect(again.result).toMatchObject({ok: true, value: {history: {complete: true}}});
	});

	it('reads at most 16 records concurrently', async () => {
		const {seen, result} = await load(
			stored(
				...Array.from({length: 30}, (_, index) => ({
					revision: index + 1,
					status: index === 29 ? 'deployed' : 'superseded',
				})),
			),
			{namespace: 'shop', name: 'web'},
		);
		expect(result.ok).toBe(true);
		expect(seen.most).toBe(16);
	});

	it('omits a record that was deleted after the listing', async () => {
		const {result} = await load(twoRevisions, api, {
			refuse: ({name}) => (name.endsWith('v1') ? {code: 'not-found', message: 'gone', hint: null} : null),
		});
		expect(result.ok && result.value.history.revisions.map(({revision}) => revision)).toEqual([2]);
	});

	it('falls back to labels when reading payloads is forbidden', async () => {
		const {result} = await load(twoRevisions, api, {refuse: () => forbidden});
		expect(result).toMatchObject({ok: true, value: {history: {complete: false, helmView: {last: 2, deployed: 2}}}});
	});

	it('fails and starts no further reads when the cluster is unreachable', async () => {
		const many = stored(...Array.from({length: 30}, (_, index) => ({revision: index + 1})));
		const {result, seen} = await load(
			many,
			{namespace: 'shop', name: 'web'},
			{refuse: () => ({code: 'unreachable', message: 'no route', hint: null})},
		);
		expect(result).toEqual({ok: false, problem: {code: 'unreachable', message: 'no route', hint: null}});
		expect(seen.reads).toHaveLength(16);
	});

	it('stops when it is interrupted', async () => {
		const controller = new AbortController();
		const {session} = buildSession(stored(...Array.from({length: 30}, (_, index) => ({revision: index + 1}))));
		const steps = loadHistory(session, {namespace: 'shop', name: 'web'}, controller.signal);
		await steps.next();
		await steps.next();
		controller.abort();
		const {result} = await drain(steps);
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('release name lookup', () => {
	it("defaults to the session's namespace", async () => {
		const location = {
			context: 'eu',
			server: null,
			namespace: 'payments',
			allNamespaces: false,
			mark: null,
			helmFlags: [],
		};
		expect(await loadResult(twoRevisions, {namespace: null, name: 'api'}, {location})).toMatchObject({
			ok: true,
			value: {history: {release: {namespace: 'payments'}}},
		});
	});

	it('suggests other namespaces that have a release with the name', async () => {
		const {result} = await load(stored({revision: 1, namespace: 'staging'}, {revision: 1, namespace: 'live'}), {
			namespace: 'shop',
			name: 'web',
		});
		expect(result).toEqual({
			ok: false,
			problem: {code: 'not-found', message: wording(), hint: wording('live/web')},
		});
		const many = await loadResult(
			stored(...['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(namespace => ({revision: 1, namespace}))),
			{namespace: 'shop', name: 'web'},
		);
		expect(many).toMatchObject({problem: {hint: wording('a/web')}});
	});

	it('reports a release as missing everywhere only when all namespaces were searched', async () => {
		expect(await loadResult([], {namespace: null, name: 'web'})).toMatchObject({
			problem: {code: 'not-found', message: wording()},
		});
		const {result} = await load([], {namespace: null, name: 'web'}, {listing: {narrowedTo: 'shop'}});
		expect(result).toMatchObject({problem: {code: 'not-found', message: wording(), hint: wording()}});
	});

	it('reports a forbidden namespace instead of a missing release', async () => {
		expect(await loadResult([], {namespace: null, name: 'web'}, {listing: {readErrors: [forbidden]}})).toEqual({
			ok: false,
			problem: forbidden,
		});
	});

	it('finds a uniquely named release in a directory without a namespace argument', async () => {
		const elsewhere = stored({revision: 1, namespace: 'payments'});
		expect(await loadResult(elsewhere, {namespace: null, name: 'web'}, {backend: 'folder'})).toMatchObject({
			ok: true,
			value: {history: {release: {namespace: 'payments'}}},
		});
		expect(await loadResult(elsewhere, {namespace: 'shop', name: 'web'}, {backend: 'folder'})).toMatchObject({
			ok: false,
		});
		expect(
			await loadResult(
				stored({revision: 1, objectNamespace: null}),
				{namespace: null, name: 'web'},
				{backend: 'folder'},
			),
		).toMatchObject({ok: true, value: {history: {release: {namespace: 'shop'}}}});
	});

	it('prefers Secrets when a directory has records from both storage drivers', async () => {
		const {result} = await load(
			stored({revision: 1, driver: 'configmap'}, {revision: 4}),
			{namespace: 'shop', name: 'web'},
			{backend: 'folder', driver: null},
		);
		expect(result).toMatchObject({
			ok: true,
			value: {history: {release: {driver: 'secret', revision: 4}, revisions: [{revision: 4}]}},
		});
	});
});

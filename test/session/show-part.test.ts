import {describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import type {StoredRecord} from '../../source/kubernetes/object-metadata.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {
	readReleasePart,
	recoverValues,
	type RecoverValuesInput,
	type ShowInput,
} from '../../source/session/show-part.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {buildStored} from '../support/builders/record.ts';
import {readRecordedRecords} from '../support/builders/recording.ts';
import {buildSession, drain, type SessionInput} from '../support/builders/session.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

const neverAborted = new AbortController().signal;
const recoverInput: RecoverValuesInput = {
	namespace: 'payments',
	name: 'api',
	revision: 1,
	file: 'values-1.yaml',
	overwrite: false,
	person: 'ada',
};

const recover = async (changes: Partial<RecoverValuesInput> = {}, scenario = 'values-lost-helm4') => {
	const demo = await demoSession({}, undefined, scenario);
	const {result} = await drain(recoverValues(demo.session, {...recoverInput, ...changes}, neverAborted));
	return {...demo, result};
};

describe('recovering the values of a revision', () => {
	it('writes the user-supplied values as unredacted YAML', async () => {
		const {result, memory} = await recover();
		expect(result).toMatchObject({
			ok: true,
			value: {
				release: {namespace: 'payments', name: 'api', revision: 1},
				file: wording('values-1.yaml'),
				keys: 3,
				decodeError: null,
			},
		});
		expect(parse(memory.files.saved.get('values-1.yaml')!)).toEqual({
			mode: 'green',
			password: 'not-a-real-password-2',
			replicas: 4,
		});
	});

	it('journals the start and the result without any values', async () => {
		const {memory} = await recover();
		expect(memory.files.journalled).toMatchObject([
			{
				person: 'ada',
				release: 'payments/api',
				action: 'recover',
				step: wording('revision 1'),
				result: 'started',
				reason: 'to values-1.yaml',
			},
			{
				person: 'ada',
				release: 'payments/api',
				action: 'recover',
				step: wording('revision 1'),
				result: 'written',
				reason: wording('values-1.yaml'),
			},
		]);
		expect(JSON.stringify(memory.files.journalled)).not.toMatch(/green|not-a-real/v);
	});

	it('overwrites an existing file only on request and journals the refusal', async () => {
		const {session, memory} = await recover();
		const again = async (overwrite: boolean) => {
			const {result} = await drain(
				recoverValues(session, {...recoverInput, revision: 2, overwrite}, neverAborted),
			);
			return result;
		};

		expect(await again(false)).toMatchObject({ok: false, problem: {code: 'usage'}});
		expect(memory.files.journalled.at(-1)).toMatchObject({step: wording('revision 2'), result: 'not written'});
		expect(memory.files.saved.get('values-1.yaml')).toContain('green');
		expect(await again(true)).toMatchObject({ok: true});
		expect(memory.files.saved.get('values-1.yaml')).not.toContain('green');
	});

	it('writes nothing when the journal cannot be written', async () => {
		const {session, memory} = await demoSession({}, undefined, 'values-lost-helm3');
		const files = {...session.files, journal: async () => fail('state-unwritable', 'The disk is full.')};
		const {result} = await drain(recoverValues({...session, files}, recoverInput, neverAborted));
		expect(result).toMatchObject({ok: false, problem: {code: 'state-unwritable'}});
		expect(memory.files.saved.size).toBe(0);
	});

	it('fails for a revision that does not exist', async () => {
		const {result, memory} = await recover({revision: 9});
		expect(result).toMatchObject({ok: false, problem: {code: 'not-found'}});
		expect(memory.files.journalled).toEqual([]);
	});
});

const {signal} = new AbortController();
const defaultShowInput: ShowInput = {
	namespace: 'payments',
	name: 'api',
	revision: null,
	part: 'values',
	all: false,
	reveal: false,
	contents: false,
};

const show = async (records: readonly StoredRecord[], input: Partial<ShowInput>, sessionInput: SessionInput = {}) => {
	const {session} = buildSession(records, sessionInput);
	const {result, steps} = await drain(readReleasePart(session, {...defaultShowInput, ...input}, signal));
	return {result, steps};
};

/** An install and an upgrade. */
const twoRevisions = readRecordedRecords('healthy-web-helm4');

describe('revision selection', () => {
	it('defaults to the latest revision', async () => {
		const {result, steps} = await show(twoRevisions, {part: 'metadata'});
		expect(result).toMatchObject({
			ok: true,
			value: {
				part: 'metadata',
				decodeError: null,
				release: {namespace: 'payments', name: 'api', revision: 2},
				value: {revision: 2, status: 'deployed'},
			},
		});
		expect(steps.every(({kind}) => kind === 'progress')).toBe(true);
	});

	it('shows the requested revision', async () => {
		const {result} = await show(twoRevisions, {part: 'metadata', revision: 1});
		expect(result).toMatchObject({
			ok: true,
			value: {release: {revision: 1}, value: {revision: 1, status: 'superseded'}},
		});
	});

	it('lists the available revisions when the requested one does not exist', async () => {
		const {result} = await show(twoRevisions, {revision: 7});
		expect(result).toEqual({
			ok: false,
			problem: {code: 'not-found', message: wording('revision 7'), hint: wording()},
		});
	});

	it('reports a permission error for a forbidden record', async () => {
		const {result} = await show(
			twoRevisions,
			{revision: 2},
			{refuse: () => ({code: 'forbidden', message: 'You may not get secrets in shop.', hint: null})},
		);
		expect(result).toMatchObject({ok: false, problem: {code: 'forbidden'}});
	});
});

describe('release parts', () => {
	it.each(['values', 'manifest', 'hooks', 'notes', 'metadata', 'record'] as const)(
		'shows the %s of a release',
		async part => {
			const {result} = await show(twoRevisions, {part});
			expect(result).toMatchObject({ok: true, value: {part}});
		},
	);
});

describe('the contents of a manifest', () => {
	const manifest =
		'---\n# Source: web/templates/a.yaml\napiVersion: example.com/v1\nkind: Gadget\nmetadata: {name: a}\n---\n# nothing\n---\nprogress\n';
	const recordWithInvalidDocument = buildStored({revision: 1, name: 'api', namespace: 'payments', manifest});
	const contents = async (sessionInput: SessionInput, input: Partial<ShowInput> = {}) => {
		const {result} = await show(
			[recordWithInvalidDocument],
			{part: 'manifest', contents: true, ...input},
			sessionInput,
		);
		return result.ok ? result.value.contents : null;
	};

	const expectedContents = (address: string) => ({
		objects: [
			{address, source: 'web/templates/a.yaml', line: 3, errors: []},
			{address: null, source: null, line: 9, errors: [{code: 'not-an-object'}]},
		],
		emptyDocuments: 1,
	});

	it('lists resources and invalid documents', async () => {
		expect(await contents({})).toMatchObject(expectedContents('Gadget.example.com/payments/a'));
	});

	it('lists contents only on request and only for a manifest', async () => {
		expect(await contents({}, {contents: false})).toBeNull();
		expect(await contents({}, {part: 'notes'})).toBeNull();
	});

	it('uses API discovery, when available, to identify cluster-scoped resources', async () => {
		const {session} = buildSession([recordWithInvalidDocument]);
		const address = async (
			discovered: Awaited<ReturnType<Cluster['discover']>>,
		): Promise<string | null | undefined> => {
			const cluster = {discover: async () => discovered} as unknown as Cluster;
			const {result} = await drain(
				readReleasePart({...session, cluster}, {...defaultShowInput, part: 'manifest', contents: true}, signal),
			);
			return result.ok ? result.value.contents?.objects[0]?.address : undefined;
		};

		const kinds = [{apiVersion: 'example.com/v1', kind: 'Gadget', plural: 'gadgets', namespaced: false}];
		expect(await address(ok({kinds, unavailableGroups: []}))).toBe('Gadget.example.com/a');
		expect(await address(fail('forbidden', 'You may not.', null))).toBe('Gadget.example.com/payments/a');
	});
});

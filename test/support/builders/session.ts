/** A fake session backed by a list of records. It tracks reads and can inject read errors. */
import {defaultConfig} from '../../../source/config/types.ts';
import type {Release} from '../../../source/helm/types.ts';
import type {StoredObject, StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import type {Redactor} from '../../../source/redact/types.ts';
import type {ReleaseRecordListing, ReleaseStore} from '../../../source/release/storage/types.ts';
import type {Session} from '../../../source/session/types.ts';
import type {AsyncTask, TaskUpdate} from '../../../source/shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../../source/shared/result.ts';
import {safeText} from '../../../source/shared/safe-text.ts';
import {start} from './record.ts';

export type SessionActivity = {
	readonly reads: string[];
	readonly learned: Array<string | null>;
	/** The peak number of concurrent reads. */
	most: number;
};

export type SessionInput = Partial<
	Pick<Session, 'backend' | 'driver' | 'helm' | 'staleAfter' | 'clientDead' | 'location'>
> & {
	/** Returns an error to fail the read of a record. */
	readonly refuse?: (object: StoredObject) => AppError | null;
	readonly listing?: Partial<ReleaseRecordListing>;
	/** The server time, in seconds after the base time. */
	readonly now?: number;
};

const createFakeStore = (
	records: readonly StoredRecord[],
	{refuse, listing, now = 3600}: SessionInput,
	seen: SessionActivity,
): ReleaseStore => {
	let running = 0;
	return {
		async *list({namespace, name}): AsyncTask<ReleaseRecordListing> {
			const objects = records
				.map(({object}) => object)
				.filter(
					object =>
						(namespace === null || object.namespace === namespace) &&
						(name === null || object.labels['name'] === name),
				);
			const value: ReleaseRecordListing = {
				objects,
				serverTime: start + now * 1000,
				serverTimeIsFloor: false,
				narrowedTo: null,
				readErrors: [],
				others: 0,
				...listing,
			};
			yield {kind: 'progress', what: 'listing', done: 1, total: 2};
			yield {
				kind: 'partial',
				value: {...value, objects: objects.filter(({labels}) => labels['status'] !== 'superseded')},
			};
			return ok(value);
		},
		async read(object, signal): Promise<Result<StoredRecord>> {
			seen.reads.push(object.name);
			running++;
			seen.most = Math.max(seen.most, running);
			await new Promise(resolve => {
				setImmediate(resolve);
			});
			running--;
			if (signal.aborted) {
				return fail('interrupted', 'Reading was interrupted.');
			}

			const problem = refuse?.(object) ?? null;
			const record = records.find(candidate => candidate.object === object);
			return problem === null && record !== undefined
				? ok(record)
				: {ok: false, problem: problem ?? {code: 'not-found', message: 'gone', hint: null}};
		},
	};
};

const createFakeRedactor = (seen: SessionActivity): Redactor => ({
	learnRelease(release: Release) {
		seen.learned.push(release.name);
	},
	learnJson() {
		// The fake redactor tracks only releases.
	},
	learn() {
		// The fake redactor tracks only releases.
	},
	keep() {
		// The fake redactor tracks only releases.
	},
	text: text => safeText`${text.length} characters`,
	yaml: text => text,
	json: value => value,
	fingerprint: () => '⟨#0000⟩',
	sync: {key: () => new Uint8Array(16), take: () => [], apply: () => undefined},
});

const noFiles: Session['files'] = {
	journal: async () => fail('state-unwritable', 'Nothing is written here.'),
	backup: async () => fail('state-unwritable', 'Nothing is written here.'),
	listBackups: async () => fail('input-unreadable', 'Nothing is read here.'),
	readBackup: async () => fail('input-unreadable', 'Nothing is read here.'),
	readJournal: async () => fail('input-unreadable', 'Nothing is read here.'),
	saveFile: async () => fail('usage', 'Nothing is written here.'),
	readInput: async () => fail('not-found', 'Nothing is read here.'),
};

/** Builds a session over the records. `seen` tracks its activity. */
export const buildSession = (
	records: readonly StoredRecord[],
	input: SessionInput = {},
): {readonly session: Session; readonly seen: SessionActivity} => {
	const seen: SessionActivity = {reads: [], learned: [], most: 0};
	return {
		seen,
		session: {
			backend: input.backend ?? 'cluster',
			location: input.location ?? {
				context: 'eu',
				server: 'https://10.0.0.1',
				namespace: 'shop',
				allNamespaces: true,
				mark: null,
				helmFlags: [],
			},
			driver: input.driver === undefined ? 'secret' : input.driver,
			store: createFakeStore(records, input, seen),
			writer: null,
			objects: null,
			cluster: null,
			helm: input.helm ?? null,
			clock: {
				now: () => start,
				async sleep() {
					// The fake clock never advances.
				},
			},
			files: noFiles,
			redactor: createFakeRedactor(seen),
			cache: new Map(),
			config: defaultConfig,
			connectionFlags: ['--context=eu'],
			readOnly: false,
			staleAfter: input.staleAfter ?? 900,
			watchFor: null,
			clientDead: input.clientDead ?? null,
			maxDecodedBytes: 64 * 1024 * 1024,
		},
	};
};

/** Runs a task to completion and returns its updates and result. */
export const drain = async <T>(
	steps: AsyncTask<T>,
): Promise<{readonly steps: ReadonlyArray<TaskUpdate<T>>; readonly result: Result<T>}> => {
	const seen: Array<TaskUpdate<T>> = [];
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			return {steps: seen, result: step.value};
		}

		seen.push(step.value);
	}
};

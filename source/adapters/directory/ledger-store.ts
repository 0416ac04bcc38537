import {stat} from 'node:fs/promises';
import {isInScope} from '../../core/ledger/belongs-to.ts';
import {compareVersions} from '../../core/object/compare-versions.ts';
import {stateKey, type StoredObject, type StoredRecord} from '../../core/object/stored-object.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import {describeSkippedFiles, saveRecordsHint} from '../../core/record/parse-input.ts';
import type {LedgerListing, LedgerScope, LedgerStore} from '../../ports/ledger-store.ts';
import type {Step, Steps} from '../../ports/step.ts';
import type {FolderIndex, IndexedFile} from './folder-index.ts';
import {newestOf} from './newest-time.ts';
import {sumOf} from './sum-of.ts';
import {describeFile, type FoundFile} from './walk.ts';

/** Without a limit, a folder of templates that are not valid YAML would flood the output. */
const namedProblems = 20;

const sameObject = ({kind, namespace, name, uid}: StoredObject): string => JSON.stringify([kind, namespace, name, uid]);

/**
 * Keeps the latest version of each record. Overlapping dumps or snapshots contain duplicates that never coexisted in
 * the cluster.
 * Duplicates are matched by uid and ordered by resourceVersion. If either is missing or not comparable, all copies are
 * kept for the user to resolve.
 */
const onceEach = (objects: readonly StoredObject[]): readonly StoredObject[] => {
	const newest = new Map<string, StoredObject>();
	const isOlder = (object: StoredObject, other: StoredObject | undefined): boolean => other !== undefined
		&& other !== object
		&& (compareVersions(object.resourceVersion, other.resourceVersion) ?? 1) <= 0;
	for (const object of objects) {
		const key = sameObject(object);
		if (object.uid !== null && !isOlder(object, newest.get(key))) {
			newest.set(key, object);
		}
	}

	return objects.filter(object => !isOlder(object, newest.get(sameObject(object))));
};

const interrupted = (label: string): ReturnType<typeof fail> => fail('interrupted', `Reading ${label} was interrupted.`);

const shorten = (problems: readonly Problem[]): readonly Problem[] => problems.length <= namedProblems
	? problems
	: [
		...problems.slice(0, namedProblems),
		fail('input-unreadable', `${problems.length - namedProblems} more files or parts of files could not be read.`).problem,
	];

/**
 * A read-only store of Secret and ConfigMap release records in files.
 * Listing retains only metadata, and bodies are parsed on demand. The latest server timestamp in any resource is a
 * lower bound for the current time. Duplicate records are merged if their resourceVersions can be compared.
 */
export const createDirectoryLedgerStore = (index: FolderIndex, serverTime: number | null = null): LedgerStore => {
	const {label} = index;
	const homes = new Map<string, FoundFile>();

	async function * list(scope: LedgerScope, signal: AbortSignal): Steps<LedgerListing> {
		const found: IndexedFile[] = [];
		const problems: Problem[] = [];
		for await (const batch of index.walk(signal)) {
			problems.push(...batch.flatMap(each => 'code' in each ? [each] : each.problems));
			const files = batch.filter((each): each is IndexedFile => !('code' in each));
			found.push(...files);
			for (const {file, objects} of files) {
				for (const {origin} of objects) {
					homes.set(origin ?? '', file);
				}
			}

			yield {
				kind: 'progress',
				what: `reading files in ${label}`,
				done: found.length,
				total: null,
			} satisfies Step<LedgerListing>;
		}

		if (signal.aborted) {
			return interrupted(label);
		}

		const others = sumOf(found.map(file => file.others.length));
		const unread = shorten(problems);
		// Only a scenario folder has a server time. Its extra files are expected.
		const skipped = serverTime === null ? describeSkippedFiles(found.filter(({isSkipped}) => isSkipped).map(({file}) => file.name)) : [];
		if (found.every(({objects}) => objects.length === 0) && (unread.length > 0 || (skipped.length > 0 && others === 0))) {
			const reasons = [...unread.map(({message}) => message), ...skipped].join(' ');
			return fail(unread[0]?.code ?? 'no-records', `No Helm records could be read. ${reasons}`, unread[0]?.hint ?? saveRecordsHint);
		}

		return ok({
			objects: onceEach(found.flatMap(({objects}) => objects)).filter(object => isInScope(object, scope)),
			serverTime: serverTime ?? newestOf(found.map(({newest}) => newest)),
			serverTimeIsFloor: true,
			narrowedTo: null,
			unread,
			others,
			notes: [...found.flatMap(({notes}) => notes), ...skipped],
		});
	}

	/** Checks the file again, because it may have been changed or deleted since it was listed. */
	const homeOf = async (object: StoredObject): Promise<FoundFile | null> => {
		const home = homes.get(object.origin ?? '');
		if (home === undefined || home.stamp === 'read once') {
			return home ?? null;
		}

		try {
			return describeFile(home.path, home.name, await stat(home.path));
		} catch {
			return null;
		}
	};

	const read = async (object: StoredObject, signal: AbortSignal): Promise<Result<StoredRecord>> => {
		const gone = fail('not-found', `${object.kind} ${object.name} was changed or removed after it was read from ${object.origin ?? label}.`, 'Reload the folder.');
		if (signal.aborted) {
			return interrupted(label);
		}

		const home = await homeOf(object);
		if (home === null) {
			return gone;
		}

		const parsed = await index.parse(home, signal);
		if (!parsed.ok) {
			return parsed.problem.code === 'not-found' ? gone : parsed;
		}

		const record = parsed.value.records.find(candidate => candidate.object.origin === object.origin && stateKey(candidate.object) === stateKey(object));
		return record === undefined ? gone : ok(record);
	};

	return {list, read};
};

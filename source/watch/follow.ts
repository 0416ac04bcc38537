/** Diagnoses a release repeatedly while Helm works on it. */
import type {StoredObject} from '../kubernetes/object-metadata.ts';
import type {Cluster, Discovery} from '../kubernetes/types.ts';
import type {Revision} from '../release/history/types.ts';
import type {Snapshot} from '../report/snapshot/archive.ts';
import {takeSnapshot} from '../report/snapshot/collect.ts';
import {createCachedSession} from '../session/cache.ts';
import {loadHistory, type LoadedHistory} from '../session/load-history.ts';
import {runReflector, type WatchPosition} from '../session/reflector.ts';
import type {Session} from '../session/types.ts';
import type {Clock} from '../shared/clock.ts';
import {capitalize} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {drainSteps} from '../shared/progress.ts';
import {ok, type AppError, type Result} from '../shared/result.ts';
import {parseTimestamp} from '../shared/time.ts';
import {collectFactsForHistory} from '../triage/pipeline.ts';
import {getWorkloads} from '../triage/facts/workloads.ts';
import {triage} from '../triage/evaluate.ts';
import type {Facts} from '../triage/types.ts';
import {
	describeFailure,
	findFailure,
	formatRevisionState,
	identifyFailure,
	isRunning,
	isUndone,
	listProgress,
	selectFailure,
	type CapturedFailure,
} from './attempt.ts';
import {HookLogs} from './hook-logs.ts';
import {updateUnreadyPods, type UnreadyPods} from './unready-pods.ts';

type FollowOptions = {
	readonly release: {readonly namespace: string; readonly name: string};
	readonly keepsSnapshot: boolean;
	readonly report: (line: string) => void;
};

const tickMs = 200;
const startIntervalMs = 500;
const idleIntervalMs = 2000;
const minSnapshotIntervalMs = 5000;
const discoveryLifetimeMs = 20_000;

const identifyRecord = ({name, uid}: StoredObject): string => `${name} ${uid}`;

/** Discovery is the largest response of a diagnosis, and changes only when a CRD is installed. */
function reuseDiscovery(cluster: Cluster, clock: Clock): Cluster {
	let cached: {readonly until: number; readonly result: Result<Discovery>} | undefined;
	return {
		...cluster,
		async discover(signal) {
			if (cached?.result.ok !== true || clock.now() > cached.until) {
				cached = {until: clock.now() + discoveryLifetimeMs, result: await cluster.discover(signal)};
			}

			return cached.result;
		},
	};
}

export class ReleaseFollower {
	readonly release: FollowOptions['release'];
	/** Whether a deploy was seen, even if its records are gone again. */
	hasSeenOperation = false;
	/** Null if the release has no records, or if the latest read failed. */
	facts: Facts | null = null;
	readError: AppError | null = null;
	/** The revisions of the watched operation, newest first. */
	added: readonly Revision[] = [];
	failure: CapturedFailure | null = null;
	unreadyPods: UnreadyPods = new Map();
	snapshot: Promise<Result<Snapshot> | null> = Promise.resolve(null);
	readonly hookLogs = new HookLogs();

	readonly #session: Session;
	readonly #options: FollowOptions;
	readonly #reported = new Map<string, string>();
	readonly #startedAt: number;
	#oldRecords: ReadonlySet<string> | null = null;
	#isDue = false;
	#nextSnapshotAt = 0;

	constructor(session: Session, options: FollowOptions) {
		this.#session = {...session, cluster: session.cluster && reuseDiscovery(session.cluster, session.clock)};
		this.#options = options;
		this.release = options.release;
		this.#startedAt = session.clock.now();
	}

	/** Notes the existing records. If that fails, new revisions are recognized by their age. */
	async readBaseline(includesRunning: boolean, signal: AbortSignal): Promise<Result<null>> {
		const listed = await drainSteps(this.#session.store.list(this.release, signal));
		if (!listed.ok) {
			return listed;
		}

		const {objects} = listed.value;
		const latest = Math.max(
			...objects.map(({labels}) => Number(labels['version'])).filter(version => !Number.isNaN(version)),
		);
		const isFollowed = ({labels}: StoredObject): boolean =>
			includesRunning && Number(labels['version']) === latest && isRunning({status: labels['status'] ?? null});
		this.#oldRecords = new Set(objects.filter(object => !isFollowed(object)).map(object => identifyRecord(object)));
		return ok(null);
	}

	/** Samples the release whenever a pod changes, and at least every few seconds. The last sample follows `isOver`. */
	async follow(isOver: () => boolean, signal: AbortSignal): Promise<void> {
		const {clock} = this.#session;
		const ended = new AbortController();
		const background = Promise.all([
			this.#watchPods(ended.signal),
			this.hookLogs.poll(this.#session, this.#options.report, ended.signal),
			this.#session.cluster?.discover(ended.signal),
		]);
		try {
			while (!signal.aborted) {
				const [start, isLast] = [clock.now(), isOver()];
				this.#isDue = false;
				await this.#sample(signal);
				if (isLast && isOver()) {
					return;
				}

				// Resting as long as the sample took limits the load on a slow or throttling server.
				const end = clock.now();
				const idleMs = (this.added.length === 0 ? startIntervalMs : idleIntervalMs) + end - start;
				const isRested = (): boolean =>
					clock.now() - end >= (this.#isDue ? Math.min(end - start, 1000) : idleMs);
				do {
					await clock.sleep(tickMs, signal);
				} while (!isRested() && !isOver() && !signal.aborted);
			}
		} finally {
			ended.abort();
			await background;
		}
	}

	async #watchPods(signal: AbortSignal): Promise<void> {
		const {watcher} = this.#session;
		const query = {
			served: {apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true},
			namespace: this.release.namespace,
			labelSelector: '',
		};
		const wake = (): void => {
			this.#isDue = true;
		};

		const onEvent = (pod: ApiObject): void => {
			this.hookLogs.observe(pod, this.added.at(-1));
			wake();
		};

		const list = async (): Promise<Result<WatchPosition | null>> => {
			const listed = await watcher!.list({...query, isMetadataOnly: true}, () => null, signal);
			if (!listed.ok) {
				return listed;
			}

			const {resourceVersion} = listed.value;
			return ok(resourceVersion === null ? null : {query, resourceVersion});
		};

		if (watcher !== undefined) {
			await runReflector(this.#session, {list, onEvent, onStatus: wake}, signal);
		}
	}

	#reportChange(subject: string, line: string): void {
		if (this.#reported.get(subject) !== line) {
			this.#reported.set(subject, line);
			this.#options.report(line);
		}
	}

	#listAdded({history, serverTime}: LoadedHistory): readonly Revision[] {
		const now = this.#session.clock.now();
		// Server times are in whole seconds.
		const since = (serverTime ?? now) - (now - this.#startedAt) - 1000;
		return history.revisions.filter(({record, created}) =>
			this.#oldRecords === null
				? (parseTimestamp(created) ?? 0) >= since
				: !this.#oldRecords.has(identifyRecord(record.object)),
		);
	}

	async #readHistory(signal: AbortSignal): Promise<LoadedHistory | null> {
		const loaded = await drainSteps(loadHistory(this.#session, this.release, signal));
		if (!loaded.ok && loaded.problem.code !== 'not-found') {
			if (this.readError === null && !signal.aborted) {
				this.#options.report(`Cannot read the release; retrying. ${loaded.problem.message}`);
			}

			this.readError = loaded.problem;
			return null;
		}

		if (this.readError !== null) {
			this.#options.report('The release is readable again.');
		}

		this.readError = null;
		this.added = loaded.ok ? this.#listAdded(loaded.value) : [];
		this.hasSeenOperation ||= this.added.some(({status}) => status !== 'uninstalling' && status !== 'uninstalled');
		for (const revision of this.added.toReversed()) {
			this.#reportChange(`revision ${revision.revision}`, capitalize(formatRevisionState(revision)));
		}

		return loaded.ok ? loaded.value : null;
	}

	async #sample(signal: AbortSignal): Promise<void> {
		const loaded = await this.#readHistory(signal);
		this.facts = null;
		if (loaded === null || this.added.length === 0) {
			return;
		}

		const query = {...this.release, live: true, sampleLogs: false, findsClient: false};
		const read = await drainSteps(
			collectFactsForHistory(createCachedSession(this.#session), loaded, query, signal),
		);
		if (!read.ok) {
			return;
		}

		const {facts} = read.value;
		this.facts = facts;
		for (const [name, state] of listProgress(facts)) {
			this.#reportChange(name, `${name}: ${state}`);
		}

		for (const pod of getWorkloads(facts).flatMap(({pods}) => pods ?? [])) {
			this.hookLogs.observe(pod, this.added.at(-1));
		}

		const diagnosis = triage(facts);
		for (const {what, verb} of diagnosis.unknown.filter(({verb}) => verb !== null)) {
			this.#reportChange(what, `Not checked: ${what} (${verb})`);
		}

		if (!isUndone(this.added)) {
			const failure = selectFailure(this.failure, findFailure(facts, diagnosis), facts);
			await this.#capture(failure, updateUnreadyPods(this.unreadyPods, facts), signal);
		}
	}

	async #capture(failure: CapturedFailure | null, unreadyPods: UnreadyPods, signal: AbortSignal): Promise<void> {
		const losesPod = [...this.unreadyPods].some(([workload, {name}]) => unreadyPods.get(workload)?.name !== name);
		const losesEvidence = losesPod || (this.failure !== null && failure !== this.failure);
		// A rollback that began during the sample has mixed two revisions.
		if (losesEvidence && ((await this.#readHistory(signal)) === null || isUndone(this.added))) {
			return;
		}

		this.failure = failure;
		this.unreadyPods = unreadyPods;
		const isNewFailure = failure !== null && !this.#reported.has(identifyFailure(failure));
		if (isNewFailure) {
			this.#reportChange(identifyFailure(failure), `Cause: ${describeFailure(failure).join('\n  ')}`);
		}

		// Helm's timeout is unknown, so pods that are only slow so far are saved again and again.
		const isStale = failure === null && unreadyPods.size > 0 && this.#session.clock.now() >= this.#nextSnapshotAt;
		if (this.#options.keepsSnapshot && (isNewFailure || isStale)) {
			this.snapshot = this.#replaceSnapshot(this.snapshot, signal);
		} else if (failure === null && unreadyPods.size === 0) {
			this.snapshot = Promise.resolve(null);
		}
	}

	async #replaceSnapshot(pending: Promise<Result<Snapshot> | null>, signal: AbortSignal): Promise<Result<Snapshot>> {
		this.#nextSnapshotAt = Infinity;
		const taken = await drainSteps(takeSnapshot(this.#session, this.release, signal));
		const earlier = await pending;
		await this.#readHistory(signal);
		const now = this.#session.clock.now();
		this.#nextSnapshotAt = now + Math.max(minSnapshotIntervalMs, (now - this.#startedAt) / 4);
		return earlier?.ok === true && (!taken.ok || isUndone(this.added)) ? earlier : taken;
	}
}

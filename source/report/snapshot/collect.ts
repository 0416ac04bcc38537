import type {JournalEntry} from '../../audit/journal-format.ts';
import {listContainers} from '../../health/containers.ts';
import {learnLogSecrets, logLimits, LogReader} from '../../health/logs/reader.ts';
import {listRelated} from '../../health/related.ts';
import {objectAt} from '../../kubernetes/fields.ts';
import {selectLogLines} from '../../kubernetes/log-lines.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster, LogQuery} from '../../kubernetes/types.ts';
import {createRedactor} from '../../redact/redactor.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {decodeRecord} from '../../release/record/decode-record.ts';
import type {ReleaseStore} from '../../release/storage/types.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import {identifyCluster} from '../../session/identity.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import {listReleases} from '../../session/list-releases.ts';
import {readStoredManifest} from '../../session/stored-objects.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {parseJson, truncateToDisplayDepth, type ApiObject, type JsonValue} from '../../shared/json.ts';
import {createProgressStep, drainSteps, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {getWorkloads, listLiveResources} from '../../triage/facts/workloads.ts';
import {collectReleaseFacts, triageRelease, type TriageQuery} from '../../triage/pipeline.ts';
import {triage} from '../../triage/evaluate.ts';
import type {Facts, LogFacts, Triage} from '../../triage/types.ts';
import {formatReleaseName, mapWithProgress, visitReleases} from '../../scan/shared-reads.ts';
import {failSnapshotTooLarge, type Snapshot} from './archive.ts';
import {redactSnapshot} from './redact.ts';
import {replaySnapshot} from './replay.ts';

const maxExtraLogsPerRelease = 20;

type Section = 'listings' | 'records' | 'reads' | 'lists' | 'logs' | 'permissions';

/** Saves whatever triage reads, so that a new check needs no change here. Nothing in it is redacted yet. */
class Recorder {
	readonly objects: JsonValue[] = [];
	readonly sections: {[Name in Section]: Array<Snapshot[Name][number]>} = {
		listings: [],
		records: [],
		reads: [],
		lists: [],
		logs: [],
		permissions: [],
	};
	bytes = 0;
	readonly #indexes = new Map<string, number>();
	readonly #saved = new Set<string>();

	wrap(session: Session): Session {
		return {...session, store: this.#wrapStore(session), cluster: this.#wrapCluster(session.cluster!, session)};
	}

	#save<Name extends Section, T>(
		section: Name,
		query: Snapshot[Name][number]['query'],
		result: Result<T>,
		convert: (value: T) => Extract<Snapshot[Name][number]['result'], {ok: true}>['value'],
	): void {
		const key = section + JSON.stringify(query);
		if (!this.#saved.has(key)) {
			this.#saved.add(key);
			this.sections[section].push({
				query,
				result: result.ok ? ok(convert(result.value)) : result,
			} as Snapshot[Name][number]);
		}
	}

	#addObject(object: JsonValue): number {
		const json = JSON.stringify(object);
		if (!this.#indexes.has(json)) {
			this.#indexes.set(json, this.objects.push(object) - 1);
			this.bytes += json.length;
		}

		return this.#indexes.get(json)!;
	}

	#wrapStore({store, maxDecodedBytes}: Session): ReleaseStore {
		const save = this.#save.bind(this);
		return {
			async *list({namespace, name}, signal) {
				const result = yield* store.list({namespace, name}, signal);
				if (name !== null) {
					save('listings', {namespace, name}, result, listing => listing);
				}

				return result;
			},
			read: async (object, signal) => {
				const result = await store.read(object, signal);
				save('records', result.ok ? result.value.object : object, result, record => {
					const {release, decodeError, ...decoded} = decodeRecord(record, {maxBytes: maxDecodedBytes});
					this.bytes += release?.json.length ?? 0;
					return {
						...decoded,
						fault: decodeError,
						release: release && truncateToDisplayDepth(parseJson(release.json)),
					};
				});
				return result;
			},
		};
	}

	#wrapCluster(cluster: Cluster, {redactor}: Session): Cluster {
		return {
			...cluster,
			read: async (targets, signal) => {
				const results = await cluster.read(targets, signal);
				// Callers pass whole manifest objects as targets, so only the name is copied.
				for (const [index, {apiVersion, kind, namespace, name}] of targets.entries()) {
					this.#save('reads', {apiVersion, kind, namespace, name}, results[index]!, lookup =>
						lookup.found === 'here' ? this.#addObject(lookup.value) : lookup.found,
					);
				}

				return results;
			},
			list: async ({apiVersion, kind, namespace, labelSelector, fieldSelector, limit}, signal) => {
				const query = {apiVersion, kind, namespace, labelSelector, fieldSelector, limit};
				const result = await cluster.list(query, signal);
				this.#save('lists', query, result, items => items.map(item => this.#addObject(item)));
				return result;
			},
			log: async (request, signal) => {
				const {namespace, pod, container, previous, fromStart = false} = request;
				const query = {namespace, pod, container, previous, fromStart, timestamps: true, ...logLimits};
				const result = await cluster.log(query, signal);
				this.#save('logs', query, result, log => log);
				if (!result.ok || result.value === null) {
					return result;
				}

				this.bytes += result.value.join('\n').length;
				// More is saved than the caller asked for.
				learnLogSecrets(redactor, result.value);
				return ok(selectLogLines(result.value, request));
			},
			checkAccess: async (queries, signal) => {
				const result = await cluster.checkAccess(queries, signal);
				for (const [index, query] of queries.entries()) {
					this.#save('permissions', query, result, answers => answers[index] ?? null);
				}

				return result;
			},
		};
	}
}

/** The logs of a pod's unready or restarted containers. */
function listFurtherLogs(pod: ApiObject): readonly LogQuery[] {
	const {namespace, name} = getLiveObjectName(pod);
	return listContainers(pod)
		.filter(({restarts, status}) => restarts > 0 || status['ready'] !== true)
		.flatMap(({name: container, restarts}) =>
			(restarts > 0 ? [false, true] : [false]).map(previous => ({
				namespace: namespace ?? '',
				pod: name,
				container,
				previous,
				...logLimits,
			})),
		);
}

/**
 * Reads what other commands and screens show: resources of older revisions, normal events and further logs.
 * @returns Warnings about Secrets whose values cannot be removed from the logs.
 */
async function readBeyondTriage(session: CachedSession, facts: Facts, signal: AbortSignal): Promise<readonly string[]> {
	const cluster = session.cluster!;
	const discovery = await cluster.discover(signal);
	const scope = {
		namespace: getTargetNamespace(facts.release) ?? session.location.namespace,
		served: discovery.ok ? discovery.value.kinds : null,
	};
	const pods = getWorkloads(facts)
		.flatMap(workload => workload.pods ?? [])
		.filter(pod =>
			listContainers(pod).some(
				({status, restarts, lastRun}) =>
					restarts > 0 || lastRun !== null || 'running' in objectAt(status, 'state'),
			),
		);
	const logs = pods.flatMap(pod => listFurtherLogs(pod).map(query => ({...query, live: pod})));
	const reader = new LogReader(session);
	const [secretErrors] = await Promise.all([
		reader.learnSecrets(pods, signal),
		...facts.history.revisions
			.flatMap(({record}) => record.decoded?.release ?? [])
			.map(async release => {
				const {objects, hooks} = await readStoredManifest(session, release, scope, signal);
				return cluster.read([...objects, ...hooks], signal);
			}),
		listRelated(
			cluster,
			[...listLiveResources(facts), ...pods.map(pod => getLiveObjectName(pod))],
			['events'],
			signal,
		),
		...logs.slice(0, maxExtraLogsPerRelease).map(async query => reader.readUnredacted(query, signal)),
	]);
	return secretErrors.map(({what}) => `The saved ${what}.`);
}

const summarizeFindings = ({findings}: Triage): string =>
	findings.map(({row, severity, cause}) => `${row} (${severity}${cause ? `, ${cause.code}` : ''})`).join(', ') ||
	'nothing';

type CapturedRelease = {
	readonly release: ReleaseQuery;
	readonly log: LogFacts | null;
	readonly findings: string;
	readonly warnings: readonly string[];
	readonly deniedVerbs: readonly string[];
	readonly journal: readonly JournalEntry[];
};

async function captureRelease(
	session: Session,
	{log = null, ...release}: TriageQuery,
	signal: AbortSignal,
): Promise<Result<CapturedRelease>> {
	const cached = createCachedSession(session);
	const read = await drainSteps(collectReleaseFacts(session, {...release, log, live: true}, signal, cached));
	if (!read.ok) {
		return read;
	}

	const warnings = await readBeyondTriage(cached, read.value.facts, signal);
	const journal = await readReleaseJournal({...session, readOnly: true}, release);
	const diagnosis = triage(read.value.facts);
	return ok({
		release,
		log,
		warnings,
		findings: summarizeFindings(diagnosis),
		deniedVerbs: diagnosis.unknown.flatMap(({verb}) =>
			verb !== null && /^(?:get|list) /u.test(verb) ? [verb] : [],
		),
		journal: journal.ok ? journal.value : [],
	});
}

/** A finding can depend on the content of a secret. The snapshot then says what the cluster reported. */
async function* verifyReplay(
	session: Session,
	snapshot: Snapshot,
	captured: readonly CapturedRelease[],
	signal: AbortSignal,
): AsyncTask<Snapshot> {
	const redactor = createRedactor(session.redactor.sync.key());
	const replay = {...session, ...replaySnapshot(snapshot, {...session, redactor}, null), redactor};
	const results = yield* mapWithProgress(captured, 'verifying the snapshot', async ({release, log, findings}) => {
		const result = await drainSteps(
			triageRelease({...replay, cache: new Map()}, {...release, log, live: true}, signal),
		);
		return result.ok ? ok(summarizeFindings(result.value.triage) === findings) : result;
	});
	const warnings = captured
		.filter((_, index) => !(results[index]?.ok && results[index].value))
		.map(
			({release, findings}) =>
				`The findings for ${formatReleaseName(release)} differ after redaction. On the cluster, triage found ${findings}.`,
		);
	return signal.aborted
		? fail('interrupted', 'The snapshot was interrupted.')
		: ok({...snapshot, warnings: [...snapshot.warnings, ...warnings]});
}

/** Takes a redacted snapshot of one release, or of all that the session can list if `only` is null. */
export async function* takeSnapshot(
	session: Session,
	only: TriageQuery | null,
	signal: AbortSignal,
): AsyncTask<Snapshot> {
	const {location, cluster, helm} = session;
	if (cluster === null || session.backend === 'folder') {
		return fail('usage', 'A snapshot can only be taken from a cluster.', 'Remove --from.');
	}

	const namespace = only?.namespace ?? location.namespace;
	const identity = await identifyCluster(session, namespace, signal);
	if (!identity.ok) {
		return identity;
	}

	const listed = yield* forwardProgress(
		listReleases(
			session,
			{namespace: only === null && location.allNamespaces ? null : namespace, check: false},
			signal,
		),
	);
	if (!listed.ok) {
		return listed;
	}

	const {rows, listing} = listed.value;
	const serverTime = listing.serverTime ?? session.clock.now();
	const releases =
		only === null
			? rows.map(row => ({namespace: row.namespace, name: row.name}))
			: [{namespace, name: only.name, log: only.log ?? null}];
	const discovery = await cluster.discover(signal);
	const recorder = new Recorder();
	const results = yield* visitReleases(
		{...session, clock: {...session.clock, now: () => serverTime}},
		{releases, listing, label: 'saving releases'},
		async (shared, release) =>
			recorder.bytes > maxInputBytes
				? failSnapshotTooLarge()
				: captureRelease(recorder.wrap(shared), release, signal),
		signal,
	);
	if (signal.aborted || recorder.bytes > maxInputBytes) {
		return signal.aborted ? fail('interrupted', 'The snapshot was interrupted.') : failSnapshotTooLarge();
	}

	const captured = results.flatMap(([, result]) => (result.ok ? [result.value] : []));
	if (captured.length === 0) {
		return (
			results.map(([, result]) => result).find(result => !result.ok) ??
			fail('not-found', 'There are no releases to save.', 'Check --context, --namespace and --driver.')
		);
	}

	const denied = [...new Set(captured.flatMap(({deniedVerbs}) => deniedVerbs))];
	yield createProgressStep('redacting secrets');
	const snapshot = redactSnapshot(
		{
			serverTime,
			identity: identity.value,
			driver: session.driver,
			releases: captured.map(({release}) => release),
			warnings: [
				...listing.readErrors.map(({message}) => message),
				...results.flatMap(([release, result]) =>
					result.ok ? [] : [`${formatReleaseName(release)} was not saved: ${result.problem.message}`],
				),
				...new Set(captured.flatMap(({warnings}) => warnings)),
				...(denied.length === 0 ? [] : [`The snapshot was taken without permission to ${denied.join(', ')}.`]),
			],
			discovery,
			helm: (await helm?.find(signal)) ?? null,
			// Their output may belong to another release, whose secrets are not known.
			helmProcesses: ((await helm?.running()) ?? []).map(running => ({...running, lastLine: ''})),
			journal: captured.flatMap(({journal}) => journal),
			objects: recorder.objects,
			...recorder.sections,
		},
		session.redactor,
	);
	return yield* verifyReplay(session, snapshot, captured, signal);
}

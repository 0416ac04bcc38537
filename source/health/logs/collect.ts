/** Chooses which container logs to read, and reads them and their Secrets in one round trip. */
import {getLabels, textAt} from '../../kubernetes/fields.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import type {Session} from '../../session/types.ts';
import {getPodSeverity} from '../containers.ts';
import {isObsoletePod} from '../owned-pods.ts';
import type {EvaluatedPod} from '../pods.ts';
import type {ContainerLog, LogSource} from '../types.ts';
import {parseLogEntries} from './entries.ts';
import {explainExit} from './errors.ts';
import {logLimits, LogReader} from './reader.ts';

const maxFailureLogs = 16;
const maxSampledLogs = 32;
const logTimeoutSeconds = 5;

/** The end of a younger container's log is taken to cover its past. */
const minAgeForBaselineMs = 10 * 60_000;

/** `pods` are the least healthy first. */
export type LogCandidate = {readonly address: string; readonly pods: readonly EvaluatedPod[]};

type LogChoice = Pick<ContainerLog, 'purpose' | 'source'> & {
	readonly address: string;
	readonly pod: EvaluatedPod;
	readonly fromStart?: boolean;
};

const toSource = ({namespace, name}: EvaluatedPod, container: string, previous = false): LogSource => ({
	namespace: namespace ?? '',
	pod: name,
	container,
	previous,
});

/** Replicas usually fail in the same way, so each resource gets one log. The most severe come first. */
export function chooseFailureLogs(candidates: readonly LogCandidate[]): readonly LogChoice[] {
	return candidates
		.flatMap(({address, pods}): LogChoice[] => {
			const withLogs = pods.filter(
				({container, started, leftOver}) => container !== null && started && !leftOver,
			);
			const pod = withLogs.find(({current}) => current !== false) ?? withLogs[0];
			return pod === undefined
				? []
				: [{address, pod, purpose: 'failure', source: toSource(pod, pod.container!, pod.previous)}];
		})
		.toSorted((a, b) => getPodSeverity(b.pod) - getPodSeverity(a.pod));
}

const getTemplateHash = ({live}: EvaluatedPod): string | undefined =>
	getLabels(live)['pod-template-hash'] ?? getLabels(live)['controller-revision-hash'];

/** Samples the newest and oldest ready pod. The baseline is a pod of an older template, or the start of the same log. */
function chooseSamples({address, pods}: LogCandidate, now: number): readonly LogChoice[] {
	const ready = pods
		.filter(pod => pod.ready && pod.status === 'ready' && !isObsoletePod(pod))
		.toSorted((a, b) => (b.created ?? 0) - (a.created ?? 0));
	const [newest] = ready;
	if (newest === undefined) {
		return [];
	}

	const choose = (pod: EvaluatedPod | undefined, purpose: LogChoice['purpose'], fromStart = false): LogChoice[] =>
		pod?.containers
			.filter(({startedAt}) => startedAt !== null && (!fromStart || now - startedAt > minAgeForBaselineMs))
			.map(({name}) => ({address, pod, purpose, fromStart, source: toSource(pod, name)})) ?? [];
	const isSameTemplate = (pod: EvaluatedPod): boolean => getTemplateHash(pod) === getTemplateHash(newest);
	const oldest = ready.slice(1).findLast(pod => isSameTemplate(pod));
	const predecessor = pods.find(pod => pod.phase === 'Running' && !isSameTemplate(pod));
	return [
		...choose(newest, 'sample'),
		...choose(predecessor ?? oldest ?? newest, 'baseline', predecessor === undefined),
		...choose(oldest, 'sample'),
	];
}

type LogResponse = {readonly log: ContainerLog | null; readonly failure: ReadFailure | null};

async function readLog(
	reader: LogReader,
	{source, purpose, fromStart, pod}: LogChoice,
	signal: AbortSignal,
): Promise<LogResponse> {
	const query = {...source, ...logLimits, timestamps: true, ...(fromStart === true && {fromStart})};
	const result = await reader.readUnredacted({...query, live: pod.live}, signal);
	const subject = `logs for container ${source.container} in pod ${source.namespace}/${source.pod}`;
	if (result.ok) {
		const {lines} = result.value;
		return lines === null
			? {log: null, failure: purpose === 'failure' ? {what: `${subject}: not available`, verb: null} : null}
			: {log: {source, purpose, lines}, failure: null};
	}

	const {code} = result.problem;
	if (purpose === 'baseline' || (purpose === 'sample' && code === 'not-found')) {
		return {log: null, failure: null};
	}

	return code === 'interrupted'
		? {log: null, failure: {what: `${subject}: no answer within ${logTimeoutSeconds}s`, verb: null}}
		: {
				log: null,
				failure: toReadFailure(
					purpose === 'sample' && code === 'forbidden' ? 'logs of ready pods' : subject,
					'get pods/log',
					result.problem,
				),
			};
}

const endsWithError = ({log}: LogResponse): boolean => explainExit(parseLogEntries(log?.lines ?? []))?.isError === true;

/** The end of a log can be lost or not yet written, in which case an earlier run that ended alike says why. */
function hasEndedAlike({pod, source}: LogChoice): boolean {
	const status = pod.containers.find(({name}) => name === source.container)?.status;
	const [latest, earlier] = ['state', 'lastState'].map(state => textAt(status, `${state}.terminated.exitCode`));
	return latest !== null && latest === earlier;
}

/** A crashing container can restart at any moment, and the node may have removed a run. Both runs are requested. */
async function readEitherRun(reader: LogReader, choice: LogChoice, signal: AbortSignal): Promise<LogResponse> {
	const {source, purpose, pod} = choice;
	const isCrashing = pod.status === 'failed' || (pod.status === 'progressing' && pod.restarts > 0);
	const runs =
		purpose === 'failure' && isCrashing && pod.phase !== 'Failed'
			? [source.previous, !source.previous]
			: [source.previous];
	const responses = await Promise.all(
		runs.map(async previous => readLog(reader, {...choice, source: {...source, previous}}, signal)),
	);
	return (
		(hasEndedAlike(choice) ? responses.find(response => endsWithError(response)) : undefined) ??
		responses.find(({log}) => log !== null && log.lines.length > 0) ??
		responses.find(({failure}) => failure !== null && pod.restarts > 0) ??
		responses[0]!
	);
}

/** `failing` reads the logs of unhealthy containers, and `all` adds a sample from ready pods. */
export type LogScope = 'none' | 'failing' | 'all';

type ResourceLogs = {
	readonly logs: ReadonlyMap<string, readonly ContainerLog[]>;
	readonly readErrors: readonly ReadFailure[];
};

/** Returns unredacted logs by resource address, after registering their secrets with the redactor. */
export async function readLogs(
	session: Pick<Session, 'redactor' | 'clock'> & {readonly cluster: Cluster},
	candidates: readonly LogCandidate[],
	scope: LogScope,
	signal: AbortSignal,
): Promise<ResourceLogs> {
	const failures = chooseFailureLogs(candidates);
	// Every resource gets its first sample before any gets a second.
	const samples = (scope === 'all' ? candidates : [])
		.flatMap(candidate => [...chooseSamples(candidate, session.clock.now()).entries()])
		.toSorted(([a], [b]) => a - b)
		.map(([, choice]) => choice);
	const choices = [...failures.slice(0, maxFailureLogs), ...samples.slice(0, maxSampledLogs)];
	const skipped = new Set(
		[...failures, ...samples]
			.map(({address}) => address)
			.filter(address => !choices.some(choice => choice.address === address)),
	);

	// Termination messages and probe output can quote a secret too.
	const writers = candidates.flatMap(({pods}) => pods.filter(({started, reason}) => started && reason !== null));
	const deadline = AbortSignal.any([signal, AbortSignal.timeout(logTimeoutSeconds * 1000)]);
	const reader = new LogReader(session);
	const [secretErrors, ...responses] = await Promise.all([
		reader.learnSecrets(
			[...writers, ...choices.map(({pod}) => pod)].map(({live}) => live),
			signal,
		),
		...choices.map(async choice => ({...choice, ...(await readEitherRun(reader, choice, deadline))})),
	]);
	const logs = new Map<string, readonly ContainerLog[]>();
	for (const {address, log} of responses) {
		if (log !== null) {
			logs.set(address, [...(logs.get(address) ?? []), log]);
		}
	}

	const readErrors = [
		...responses.flatMap(({failure}) => failure ?? []),
		...(logs.size > 0 || writers.length > 0 ? secretErrors : []),
		...(skipped.size === 0 ? [] : [{what: `logs of ${[...skipped].join(', ')}: too many workloads`, verb: null}]),
	];
	return {logs, readErrors: [...new Map(readErrors.map(failure => [failure.what, failure])).values()]};
}

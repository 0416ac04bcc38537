import type {JsonValue} from '../record/types.ts';
import {extractPodFacts, type PodFacts} from './pod-facts.ts';
import {runnerKinds, type RunnerKind} from './runner-kinds.ts';
import type {RunnerPod, RunnerMatchReason} from './types.ts';

/** Identifies the pending record whose Helm client to find. `since` is its creation time in epoch milliseconds. */
export type HelmClientQuery = {readonly release: string; readonly namespace: string | null; readonly since: number | null; readonly writer: string | null};

/** Allows for skew between node and API server clocks, and for timestamps with one-second precision. */
const clockSkewToleranceMs = 2000;

const k3sChartLabel = 'helmcharts.helm.cattle.io/chart';

const mutatingHelmCommands: ReadonlySet<string> = new Set(['upgrade', 'install', 'rollback', 'uninstall']);

/** Helm 3 and 4 flags that consume the next argument. */
const helmFlagsWithValue: ReadonlySet<string> = new Set([
	'-n', '--namespace', '--kube-context', '--kubeconfig', '--kube-token', '--kube-apiserver', '--kube-as-user', '-f', '--values', '--set', '--set-string', '--set-file', '--set-json', '--timeout', '--version', '--repo', '--history-max', '--description', '--labels', '-l', '--post-renderer', '--username', '--password', '--cascade', '-o', '--output',
]);

const findFirstPositional = (tokens: readonly string[]): string | null => tokens.find((token, index) => !token.startsWith('-') && !helmFlagsWithValue.has(tokens[index - 1] ?? '')) ?? null;

/** Whether a shell command runs Helm to modify this release. */
const isHelmCommandForRelease = (call: string, release: string): boolean => {
	const tokens = call.split(/[\s"']+/v).filter(token => token !== '');
	const helm = tokens.findIndex(token => token === 'helm' || token.endsWith('/helm'));
	const verb = helm === -1 ? -1 : tokens.findIndex((token, index) => index > helm && mutatingHelmCommands.has(token));
	return verb !== -1 && findFirstPositional(tokens.slice(verb + 1)) === release;
};

/** Whether a pod names the release in a Helm command or in the k3s Helm controller's label. */
const podTargetsRelease = ({commands, labels}: PodFacts, {release}: HelmClientQuery): boolean => labels[k3sChartLabel] === release
	|| commands.some(command => command.split(/\n|;|&+|\|+/v).some(call => isHelmCommandForRelease(call, release)));

const wasRunningAt = ({started, ended}: PodFacts, createdAt: number): boolean => started !== null && started <= createdAt + clockSkewToleranceMs && (ended === null || ended >= createdAt - clockSkewToleranceMs);

const getRunnerMatchReason = (pod: PodFacts, {manager}: RunnerKind, query: HelmClientQuery): RunnerMatchReason | null => {
	const {since: createdAt, writer} = query;
	if (manager !== null) {
		return writer?.startsWith(manager) === true && pod.state === 'running' ? 'writer' : null;
	}

	if (createdAt === null || !wasRunningAt(pod, createdAt)) {
		return null;
	}

	return podTargetsRelease(pod, query) ? 'release' : 'time';
};

/**
 * Finds the pods that may have run the Helm client that created a pending record. A job pod must have been running at
 * that time; a controller must be the record's field manager. Pod specs are not included in the result.
 */
export const findRunners = (pods: readonly JsonValue[], query: HelmClientQuery): readonly RunnerPod[] => pods.flatMap((value): readonly RunnerPod[] => {
	const pod = extractPodFacts(value);
	const kind = pod === null ? undefined : runnerKinds.find(({is: matches}) => matches(pod));
	const matchReason = pod === null || kind === undefined ? null : getRunnerMatchReason(pod, kind, query);
	return pod === null || kind === undefined || matchReason === null
		? []
		: [{
			label: kind.label,
			namespace: pod.namespace,
			pod: pod.name,
			tie: matchReason,
			state: pod.state,
			started: pod.started,
			ended: pod.ended,
		}];
});

/** If a controller started after the record was created, the process that created the record is gone. */
export const startedAfterRecord = ({started}: Pick<RunnerPod, 'started'>, createdAt: number): boolean => started !== null && started > createdAt + clockSkewToleranceMs;

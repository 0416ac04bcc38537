import type {JsonValue} from '../record/types.ts';
import {podFacts, type PodFacts} from './pod-facts.ts';
import {runnerKinds, type RunnerKind} from './runner-kinds.ts';
import type {Runner, RunnerTie} from './types.ts';

/** Identifies the pending record whose Helm client to find. `since` is its creation time in epoch milliseconds. */
export type SoughtClient = {readonly release: string; readonly namespace: string | null; readonly since: number | null; readonly writer: string | null};

/** Allows for skew between node and API server clocks, and for timestamps with one-second precision. */
const slack = 2000;

const chartLabel = 'helmcharts.helm.cattle.io/chart';

const writing: ReadonlySet<string> = new Set(['upgrade', 'install', 'rollback', 'uninstall']);

/** Helm 3 and 4 flags that consume the next argument. */
const taking: ReadonlySet<string> = new Set([
	'-n', '--namespace', '--kube-context', '--kubeconfig', '--kube-token', '--kube-apiserver', '--kube-as-user', '-f', '--values', '--set', '--set-string', '--set-file', '--set-json', '--timeout', '--version', '--repo', '--history-max', '--description', '--labels', '-l', '--post-renderer', '--username', '--password', '--cascade', '-o', '--output',
]);

const firstName = (words: readonly string[]): string | null => words.find((word, index) => !word.startsWith('-') && !taking.has(words[index - 1] ?? '')) ?? null;

/** Whether a shell command runs Helm to modify this release. */
const isCallFor = (call: string, release: string): boolean => {
	const words = call.split(/[\s"']+/v).filter(word => word !== '');
	const helm = words.findIndex(word => word === 'helm' || word.endsWith('/helm'));
	const verb = helm === -1 ? -1 : words.findIndex((word, index) => index > helm && writing.has(word));
	return verb !== -1 && firstName(words.slice(verb + 1)) === release;
};

/** Whether a pod names the release in a Helm command or in the k3s Helm controller's label. */
const namesRelease = ({commands, labels}: PodFacts, {release}: SoughtClient): boolean => labels[chartLabel] === release
	|| commands.some(command => command.split(/\n|;|&+|\|+/v).some(call => isCallFor(call, release)));

const ranWhenMade = ({started, ended}: PodFacts, since: number): boolean => started !== null && started <= since + slack && (ended === null || ended >= since - slack);

const tieOf = (pod: PodFacts, {manager}: RunnerKind, sought: SoughtClient): RunnerTie | null => {
	const {since, writer} = sought;
	if (manager !== null) {
		return writer?.startsWith(manager) === true && pod.state === 'running' ? 'writer' : null;
	}

	if (since === null || !ranWhenMade(pod, since)) {
		return null;
	}

	return namesRelease(pod, sought) ? 'release' : 'time';
};

/**
 * Finds the pods that may have run the Helm client that created a pending record. A job pod must have been running at
 * that time; a controller must be the record's field manager. Pod specs are not included in the result.
 */
export const findRunners = (pods: readonly JsonValue[], sought: SoughtClient): readonly Runner[] => pods.flatMap((value): readonly Runner[] => {
	const pod = podFacts(value);
	const kind = pod === null ? undefined : runnerKinds.find(({is}) => is(pod));
	const tie = pod === null || kind === undefined ? null : tieOf(pod, kind, sought);
	return pod === null || kind === undefined || tie === null
		? []
		: [{
			words: kind.words,
			namespace: pod.namespace,
			pod: pod.name,
			tie,
			state: pod.state,
			started: pod.started,
			ended: pod.ended,
		}];
});

/** If a controller started after the record was created, the process that created the record is gone. */
export const isYounger = ({started}: Pick<Runner, 'started'>, since: number): boolean => started !== null && started > since + slack;

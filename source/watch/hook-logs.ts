/** Keeps the logs of hook pods, because Helm can delete a failed one before a diagnosis has read it. */
import {logLimits, LogReader} from '../health/logs/reader.ts';
import {getAllContainers, getContainerStatuses, getLabels, getName, textAt, timeAt} from '../kubernetes/fields.ts';
import type {Revision} from '../release/history/types.ts';
import type {ReadFailure} from '../session/read-errors.ts';
import type {Session} from '../session/types.ts';
import type {ApiObject} from '../shared/json.ts';
import {parseTimestamp} from '../shared/time.ts';

export type Section = {readonly title: string; readonly lines: readonly string[]};

type HookContainer = {
	readonly pod: ApiObject;
	readonly container: string;
	exitCode: string | null;
	lines: readonly string[];
	isComplete: boolean;
	unreadSecrets?: readonly ReadFailure[];
};

const pollIntervalMs = 400;
export const maxReportedLines = 15;
const maxReportedContainers = 2;

function isHookPod(pod: ApiObject, {record, created}: Revision): boolean {
	const name = getLabels(pod)['job-name'] ?? getName(pod);
	const isNew = (timeAt(pod, 'metadata.creationTimestamp') ?? 0) >= (parseTimestamp(created) ?? 0);
	return (
		isNew &&
		record.decoded?.release?.hooks.some(hook => hook.name === name && ['Job', 'Pod'].includes(hook.kind)) === true
	);
}

async function readLog(reader: LogReader, entry: HookContainer, signal: AbortSignal): Promise<void> {
	const {pod, container, exitCode} = entry;
	const source = {namespace: textAt(pod, 'metadata.namespace') ?? '', pod: getName(pod), container, previous: false};
	const log = await reader.read({...source, ...logLimits, live: pod}, signal);
	if (log.ok && log.value.lines !== null && log.value.lines.length > 0) {
		entry.lines = log.value.lines.slice(-maxReportedLines);
		entry.unreadSecrets = log.value.unreadSecrets;
	}

	entry.isComplete = exitCode !== null || (!log.ok && ['forbidden', 'not-found'].includes(log.problem.code));
}

const describeLog = ({pod, container, exitCode, lines, unreadSecrets = []}: HookContainer): Section => ({
	title: `Last log of hook pod ${getName(pod)}/${container}${exitCode === null ? '' : ` (exit code ${exitCode})`}`,
	lines: [
		...(lines.length === 0 ? ['No lines could be read.'] : lines),
		...unreadSecrets.map(({what}) => `Not checked: ${what}`),
	],
});

export const formatSection = ({title, lines}: Section): string => [`${title}:`, ...lines].join('\n  ');

export class HookLogs {
	readonly #containers = new Map<string, HookContainer>();

	/** Ignores pods that do not belong to a hook of the revision. */
	observe(pod: ApiObject, revision: Revision | undefined): void {
		for (const spec of revision !== undefined && isHookPod(pod, revision) ? getAllContainers(pod) : []) {
			const container = textAt(spec, 'name') ?? '';
			const key = `${textAt(pod, 'metadata.uid')}/${container}`;
			const entry = this.#containers.get(key) ?? {pod, container, exitCode: null, lines: [], isComplete: false};
			const status = getContainerStatuses(pod).find(({name}) => name === container) ?? {};
			entry.exitCode = textAt(status, 'state.terminated.exitCode') ?? entry.exitCode;
			this.#containers.set(key, entry);
		}
	}

	/** Reads the logs until the signal aborts, and reports each container that fails. */
	async poll(session: Session, report: (text: string) => void, signal: AbortSignal): Promise<void> {
		const reader = new LogReader(session);
		while (!signal.aborted) {
			const open = [...this.#containers.values()].filter(({isComplete}) => !isComplete);
			await Promise.all(open.map(async entry => readLog(reader, entry, signal)));
			for (const entry of open.filter(({isComplete, exitCode}) => isComplete && (exitCode ?? '0') !== '0')) {
				report(formatSection(describeLog(entry)));
			}

			await session.clock.sleep(pollIntervalMs, signal);
		}
	}

	/** The latest containers that were not seen to succeed. */
	describe(): readonly Section[] {
		return [...this.#containers.values()]
			.filter(({exitCode, lines}) => (exitCode === null ? lines.length > 0 : exitCode !== '0'))
			.slice(-maxReportedContainers)
			.map(entry => describeLog(entry));
	}
}

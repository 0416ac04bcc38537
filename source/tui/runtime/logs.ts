/** The effect behind the log viewer. */
import {LogReader} from '../../health/logs/reader.ts';
import type {LogSource} from '../../health/types.ts';
import {parseLogLine} from '../../kubernetes/log-lines.ts';
import type {Session} from '../../session/types.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {EffectSignatures} from '../state/effect.ts';

const logTail = {lines: 2000, bytes: 512 * 1024};
const followIntervalMs = 1000;

/** Names only what tells the sources apart. */
function labelSource({pod, container}: LogSource, all: readonly LogSource[]): string {
	if (all.every(other => other.pod === pod)) {
		return container;
	}

	return all.every(other => other.container === container) ? pod : `${pod}/${container}`;
}

/** Orders the lines by the kubelet's timestamps. A log that cannot be read gets a last line that says so. */
async function readMerged(
	reader: LogReader,
	sources: readonly LogSource[],
	signal: AbortSignal,
): Promise<Result<readonly string[]>> {
	const limits = {lines: Math.ceil(logTail.lines / sources.length), bytes: logTail.bytes, timestamps: true};
	const results = await Promise.all(sources.map(async source => reader.read({...source, ...limits}, signal)));
	const failures = results.filter(result => !result.ok);
	if (failures.length === results.length) {
		return failures[0]!;
	}

	const entries = results.flatMap((result, index) => {
		const label = labelSource(sources[index]!, sources);
		const lines = result.ok
			? (result.value.lines ?? []).map(text => parseLogLine(text))
			: [{time: Number.MAX_SAFE_INTEGER, text: `(not read: ${result.problem.message})`}];
		return lines.map(({time, text}) => ({time: time ?? 0, text: `[${label}] ${text}`}));
	});
	return ok(entries.toSorted((a, b) => a.time - b.time).map(({text}) => text));
}

/**
 * Reads the end of a log. Following polls, which, unlike a log stream, continues when the container restarts.
 * @yields The log each time it changes.
 */
export async function* readLog(
	session: Session,
	{source, others = [], follow, lines = logTail.lines}: EffectSignatures['read-log']['input'],
	signal: AbortSignal,
): AsyncTask<EffectSignatures['read-log']['value']> {
	const reader = new LogReader(session);
	const readAlone = async (): Promise<Result<readonly string[]>> => {
		const result = await reader.read({...source, ...logTail, lines}, signal);
		return result.ok ? ok(result.value.lines ?? []) : result;
	};

	let lastText: string | null = null;
	while (!signal.aborted) {
		const result = await (others.length === 0 ? readAlone() : readMerged(reader, [source, ...others], signal));
		if (!result.ok || !follow) {
			return result;
		}

		const text = result.value.join('\n');
		if (text !== lastText) {
			lastText = text;
			yield {kind: 'partial', value: result.value};
		}

		// Polling more containers less often keeps the request rate low.
		await session.clock.sleep(followIntervalMs * Math.ceil((others.length + 1) / 3), signal);
	}

	return fail('interrupted', 'Reading the log was interrupted.');
}

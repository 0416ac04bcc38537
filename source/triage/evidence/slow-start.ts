import type {LogEntry} from '../../health/logs/entries.ts';
import {isError} from '../../health/logs/errors.ts';
import {getProbeTiming} from '../../health/probes.ts';
import type {ContainerContext, ProbeType} from '../../health/types.ts';

/** Matches `Listening on port 8080`. */
export const listeningPattern =
	/\b(?:listen\w*|serving|(?:running|started) (?:on|at|(?=.*\bport\b)\w+))\b.*?(?:port\W{1,5}|:|\bon )(\d{2,5})(?![\d:]|\.\d)/iu;

/**
 * Whether the container was still logging its startup late in the time that the probe allows, and had neither failed
 * nor begun to serve. Times count from the start of the run that the log is from.
 */
export function wasStillStarting(
	{spec, startedAt, lastRun}: ContainerContext,
	type: ProbeType,
	log: readonly LogEntry[],
): boolean {
	const {minBudget} = getProbeTiming(spec, type);
	const start = (log[0]?.time ?? 0) >= (startedAt ?? Infinity) ? startedAt : lastRun?.startedAt;
	const elapsed = log.map(({time}) => (time ?? -Infinity) - (start ?? Infinity));
	return (
		elapsed.some(time => time > minBudget / 3 && time < minBudget) &&
		!log.some(entry => isError(entry) || entry.request !== null || listeningPattern.test(entry.message))
	);
}

/** A probe whose own command is too slow fails however long the container has run. */
export const isCommandTimeout = (error: string): boolean => /command.*timed out/u.test(error);

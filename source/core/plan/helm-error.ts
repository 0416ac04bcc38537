import type {HelmOutcome} from './outcome.ts';

const mostLines = 20;

/**
 * Returns Helm's output from the last `Error:` line onward, because Helm 4 watcher errors and Helm 3 hook errors span
 * several lines. Falls back to the last few lines, or null for empty output.
 */
export const helmError = (output: string): string | null => {
	const lines = output.trimEnd().split('\n');
	const at = lines.findLastIndex(line => line.startsWith('Error: '));
	const error = (at === -1 ? lines.slice(-5) : lines.slice(at)).slice(0, mostLines).join('\n').replace(/^Error: /v, '').trim();
	return error === '' ? null : error;
};

/** Describes the exit status and error of a failed Helm process. Callers append the result to a sentence. */
export const howHelmEnded = ({exitCode, signal, output}: Pick<HelmOutcome, 'exitCode' | 'signal' | 'output'>): string => {
	const error = helmError(output.lines.join('\n'));
	const how = signal === null ? `exited with code ${exitCode ?? 'unknown'}` : `was terminated by ${signal}`;
	return `Helm ${how}${error === null ? ' and printed nothing.' : `:\n${error}`}`;
};

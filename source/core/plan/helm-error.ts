import type {HelmOutcome} from './outcome.ts';

const maxHelmErrorLines = 20;

/**
 * Returns Helm's output from the last `Error:` line onward, because Helm 4 watcher errors and Helm 3 hook errors span
 * several lines. Falls back to the last few lines, or null for empty output.
 */
export const extractHelmError = (output: string): string | null => {
	const lines = output.trimEnd().split('\n');
	const errorIndex = lines.findLastIndex(line => line.startsWith('Error: '));
	const error = (errorIndex === -1 ? lines.slice(-5) : lines.slice(errorIndex)).slice(0, maxHelmErrorLines).join('\n').replace(/^Error: /v, '').trim();
	return error === '' ? null : error;
};

/** Describes the exit status and error of a failed Helm process. Callers append the result to a sentence. */
export const describeHelmExit = ({exitCode, signal, output}: Pick<HelmOutcome, 'exitCode' | 'signal' | 'output'>): string => {
	const error = extractHelmError(output.lines.join('\n'));
	const exitStatus = signal === null ? `exited with code ${exitCode ?? 'unknown'}` : `was terminated by ${signal}`;
	return `Helm ${exitStatus}${error === null ? ' and printed nothing.' : `:\n${error}`}`;
};

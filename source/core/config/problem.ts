import {fail} from '../problem/problem.ts';
import {formatCount} from '../text/plural.ts';
import type {ConfigError} from './types.ts';

/** Passing the wrong file can produce hundreds of errors. Expensive checks are skipped beyond this limit. */
export const maxReportedConfigErrors = 20;

const formatConfigError = (file: string, {line, column, message}: ConfigError): string => `${file}:${line}:${column}: ${message}`;

/** Lists one error per line as `FILE:LINE:COLUMN: message`, which editors and terminals can link to. */
export const failWithConfigErrors = (file: string, errors: readonly ConfigError[]): ReturnType<typeof fail> => {
	const lines = errors.slice(0, maxReportedConfigErrors).map(error => formatConfigError(file, error));
	const omittedCount = errors.length - lines.length;
	return fail(
		'config-invalid',
		[...errors.length === 1 ? [] : [`The config file has ${formatCount(errors.length, 'error')}:`], ...lines, ...omittedCount === 0 ? [] : [`and ${omittedCount} more`]].join('\n'),
		'Nothing was read from a cluster. Fix the file, or pass another one with --config.',
	);
};

import {fail} from '../problem/problem.ts';
import {counted} from '../text/plural.ts';
import type {ConfigFault} from './types.ts';

/** Passing the wrong file can produce hundreds of errors. Expensive checks are skipped beyond this limit. */
export const mostTold = 20;

const atPlace = (file: string, {line, column, message}: ConfigFault): string => `${file}:${line}:${column}: ${message}`;

/** Lists one error per line as `FILE:LINE:COLUMN: message`, which editors and terminals can link to. */
export const configProblem = (file: string, faults: readonly ConfigFault[]): ReturnType<typeof fail> => {
	const lines = faults.slice(0, mostTold).map(fault => atPlace(file, fault));
	const more = faults.length - lines.length;
	return fail(
		'config-invalid',
		[...faults.length === 1 ? [] : [`The config file has ${counted(faults.length, 'error')}:`], ...lines, ...more === 0 ? [] : [`and ${more} more`]].join('\n'),
		'Nothing was read from a cluster. Fix the file, or pass another one with --config.',
	);
};

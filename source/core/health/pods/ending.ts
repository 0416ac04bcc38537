import {filledTextAt, objectAt, textAt, type ApiObject} from '../../object/api-value.ts';
import {countAt, timeAt} from '../read.ts';
import {tidy} from '../words.ts';

/** Shell conventions: 126 and 127 mean that the command could not start, and 128 + N means termination by signal N. */
const meanings: ReadonlyMap<number, string> = new Map([
	[126, 'command not executable'],
	[127, 'command not found'],
	[132, 'SIGILL'],
	[134, 'SIGABRT'],
	[135, 'SIGBUS'],
	[136, 'SIGFPE'],
	[137, 'SIGKILL'],
	[139, 'SIGSEGV'],
	[141, 'SIGPIPE'],
	[143, 'SIGTERM'],
]);

const plain = new Set(['Error', 'Completed', 'OOMKilled']);

/** A termination message can contain the tail of the log, so only its last line is used. */
const lastLine = (message: string | null): string => tidy((message ?? '').trimEnd().split('\n').at(-1) ?? '');

const lasted = (terminated: ApiObject): string => {
	const [from, to] = [timeAt(terminated, 'startedAt'), timeAt(terminated, 'finishedAt')];
	return from === null || to === null || to < from || from === 0 ? '' : ` after ${Math.round((to - from) / 1000)} s`;
};

const memoryLimit = (container: ApiObject): string => {
	const limit = filledTextAt(objectAt(objectAt(container, 'resources'), 'limits'), 'memory');
	return limit === null ? 'than allowed' : `than its limit of ${limit}`;
};

/**
 * Describes a terminated container state as a phrase that follows the container name, such as `terminated with exit
 * code 1 after 3 s: cannot open /data`. `container` is its entry in the pod spec.
 */
export const endingOf = (terminated: ApiObject, container: ApiObject): string => {
	const code = countAt(terminated, 'exitCode') ?? 0;
	const signal = countAt(terminated, 'signal') ?? 0;
	const reason = textAt(terminated, 'reason') ?? '';
	const line = lastLine(filledTextAt(terminated, 'message'));
	if (reason === 'OOMKilled') {
		return `was killed${lasted(terminated)} for using more memory ${memoryLimit(container)} (OOMKilled, exit code ${code})`;
	}

	const meaning = [meanings.get(code), plain.has(reason) ? '' : reason].filter(part => part !== undefined && part !== '').join(', ');
	return `terminated ${signal === 0 ? `with exit code ${code}` : `with signal ${signal}`}${meaning === '' ? '' : ` (${meaning})`}${lasted(terminated)}${line === '' ? '' : `: ${line}`}`;
};

import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject} from '../../object/api-value.ts';
import {getIntegerField, getTimestampField} from '../read.ts';
import {normalizeStatusMessage} from '../words.ts';

/** Shell conventions: 126 and 127 mean that the command could not start, and 128 + N means termination by signal N. */
const exitCodeMeanings: ReadonlyMap<number, string> = new Map([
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

const redundantTerminationReasons = new Set(['Error', 'Completed', 'OOMKilled']);

/** A termination message can contain the tail of the log, so only its last line is used. */
const getLastMessageLine = (message: string | null): string => normalizeStatusMessage((message ?? '').trimEnd().split('\n').at(-1) ?? '');

const formatRunDuration = (terminated: ApiObject): string => {
	const [startedAt, finishedAt] = [getTimestampField(terminated, 'startedAt'), getTimestampField(terminated, 'finishedAt')];
	return startedAt === null || finishedAt === null || finishedAt < startedAt || startedAt === 0 ? '' : ` after ${Math.round((finishedAt - startedAt) / 1000)} s`;
};

const describeMemoryLimit = (container: ApiObject): string => {
	const limit = getNonEmptyStringField(getObjectField(getObjectField(container, 'resources'), 'limits'), 'memory');
	return limit === null ? 'than allowed' : `than its limit of ${limit}`;
};

/**
 * Describes a terminated container state as a phrase that follows the container name, such as `terminated with exit
 * code 1 after 3 s: cannot open /data`. `container` is its entry in the pod spec.
 */
export const describeTermination = (terminated: ApiObject, container: ApiObject): string => {
	const code = getIntegerField(terminated, 'exitCode') ?? 0;
	const signal = getIntegerField(terminated, 'signal') ?? 0;
	const reason = getStringField(terminated, 'reason') ?? '';
	const line = getLastMessageLine(getNonEmptyStringField(terminated, 'message'));
	if (reason === 'OOMKilled') {
		return `was killed${formatRunDuration(terminated)} for using more memory ${describeMemoryLimit(container)} (OOMKilled, exit code ${code})`;
	}

	const meaning = [exitCodeMeanings.get(code), redundantTerminationReasons.has(reason) ? '' : reason].filter(part => part !== undefined && part !== '').join(', ');
	return `terminated ${signal === 0 ? `with exit code ${code}` : `with signal ${signal}`}${meaning === '' ? '' : ` (${meaning})`}${formatRunDuration(terminated)}${line === '' ? '' : `: ${line}`}`;
};

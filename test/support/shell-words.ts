import {execFileSync} from 'node:child_process';

/** Returns the arguments that a POSIX shell reads from a command line, without running that command. */
export const splitShellWords = (line: string): string[] =>
	execFileSync('sh', ['-c', String.raw`printf '%s\0' ${line}`], {encoding: 'utf8'})
		.split('\0')
		.slice(0, -1);

import {statSync} from 'node:fs';

/** Returns a file's permission bits in octal, such as `600`. */
export const getFileMode = (file: string): string => (statSync(file).mode % 0o1000).toString(8);

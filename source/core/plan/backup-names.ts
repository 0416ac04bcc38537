import {compareText} from '../ledger/compare.ts';
import {fail} from '../problem/problem.ts';

/** Backup IDs start with a timestamp, so reverse lexical order is newest first. */
export const sortBackupsNewestFirst = (ids: Iterable<string>): readonly string[] => [...ids].toSorted().toReversed();

export const compareBackupFiles = (a: {readonly name: string}, b: {readonly name: string}): number => compareText(a.name, b.name);

export const failBackupNotFound = (id: string): ReturnType<typeof fail> => fail('not-found', `Backup ${id} was not found.`, 'Run `helm-triage undo` to list the available backups.');

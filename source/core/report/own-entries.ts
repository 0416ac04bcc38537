import type {JournalEntry} from '../journal/journal-text.ts';

/** The cluster and release to filter the journal by. */
export type JournalScope = {
	readonly context: string | null;
	readonly server: string | null;
	readonly namespace: string;
	readonly name: string;
};

/** Compares server addresses if both are known, and context names otherwise. */
export const matchesCluster = ({server, context}: Pick<JournalEntry, 'server' | 'context'>, scope: Pick<JournalScope, 'server' | 'context'>): boolean => server !== null && scope.server !== null
	? server === scope.server
	: context !== null && context === scope.context;

/** Selects the entries for one release in one cluster. The local journal is shared by all clusters. */
export const filterJournalEntries = (entries: readonly JournalEntry[], scope: JournalScope): readonly JournalEntry[] => entries.filter(entry => entry.release === `${scope.namespace}/${scope.name}` && matchesCluster(entry, scope));

import {joinWithAnd} from '../ledger/words.ts';
import {formatCount} from '../text/plural.ts';

const maxListedNamespaces = 3;

const getReleaseNamespace = (release: string): string => release.slice(0, release.indexOf('/'));

/**
 * Returns `5 releases in shop`, `2 releases in pay and shop` or `6 releases in 4 namespaces`. Users type this to
 * confirm a group, which ensures that they have seen the count.
 */
export const formatGroupScope = (releases: readonly string[]): string => {
	const namespaces = [...new Set(releases.map(release => getReleaseNamespace(release)))].toSorted();
	return `${formatCount(releases.length, 'release')} in ${namespaces.length > maxListedNamespaces ? formatCount(namespaces.length, 'namespace') : joinWithAnd(namespaces)}`;
};

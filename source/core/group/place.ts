import {joinAnd} from '../ledger/words.ts';
import {counted} from '../text/plural.ts';

const named = 3;

const namespaceOf = (release: string): string => release.slice(0, release.indexOf('/'));

/**
 * Returns `5 releases in shop`, `2 releases in pay and shop` or `6 releases in 4 namespaces`. Users type this to
 * confirm a group, which ensures that they have seen the count.
 */
export const placeWords = (releases: readonly string[]): string => {
	const namespaces = [...new Set(releases.map(release => namespaceOf(release)))].toSorted();
	return `${counted(releases.length, 'release')} in ${namespaces.length > named ? counted(namespaces.length, 'namespace') : joinAnd(namespaces)}`;
};

import type {RowWithHealth} from '../../../health/releases/evaluate.ts';
import {getReleaseSearchText} from '../../../release/history/summaries.ts';

type Matcher = (row: RowWithHealth, value: string) => boolean;

const matchNamespace: Matcher = ({namespace}, value) => (namespace ?? '').startsWith(value);

/** Values match as prefixes, so that the list narrows while the user types. */
const fields = new Map<string, Matcher>([
	[
		'status',
		({status, newest}, value) =>
			(status ?? '').startsWith(value) || (newest.decoded?.ok === false && 'unreadable'.startsWith(value)),
	],
	['ns', matchNamespace],
	['namespace', matchNamespace],
	['name', ({name}, value) => name.startsWith(value)],
	['health', ({health}, value) => health.status.startsWith(value)],
]);

/** Caches the searchable text of each row, because the filter runs on every key press. */
const searchTextCache = new WeakMap<RowWithHealth, string>();

const matchText: Matcher = (row, value) => {
	let text = searchTextCache.get(row);
	if (text === undefined) {
		text = getReleaseSearchText(row) + (row.health.problem === null ? '' : `\n${row.health.problem.toLowerCase()}`);
		searchTextCache.set(row, text);
	}

	return text.includes(value);
};

/** A term with an unknown field, such as `nginx:1.27`, is plain text. An incomplete term matches everything. */
const parseTerm = (term: string): ((row: RowWithHealth) => boolean) | null => {
	const isNegated = term.startsWith('!');
	const text = isNegated ? term.slice(1) : term;
	const colon = text.indexOf(':');
	const field = colon === -1 ? undefined : fields.get(text.slice(0, colon));
	const values = (field === undefined ? [text] : text.slice(colon + 1).split(',')).filter(value => value !== '');
	const matches = field ?? matchText;
	return values.length === 0 ? null : row => values.some(value => matches(row, value)) !== isNegated;
};

/** Keeps the rows that match every term, as in `status:failed,pending ns:prod !canary`. */
export const filterReleaseRows = (rows: readonly RowWithHealth[], filter: string): readonly RowWithHealth[] => {
	const terms = filter
		.toLowerCase()
		.split(/\s+/v)
		.map(term => parseTerm(term))
		.filter(term => term !== null);
	return terms.length === 0 ? rows : rows.filter(row => terms.every(matches => matches(row)));
};

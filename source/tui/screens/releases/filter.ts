import {describeGitOpsStatus, type RowWithHealth} from '../../../health/releases/rows.ts';
import {parseRecordReference} from '../../../release/record/storage-object.ts';
import type {GetRowState, RowState} from './row-state.ts';

type Matcher = (row: RowWithHealth, value: string, getState: GetRowState) => boolean;

const matchNamespace: Matcher = ({namespace, helmRelease}, value) =>
	(namespace ?? '').startsWith(value) || helmRelease?.targetNamespace.startsWith(value) === true;

/** Values match as prefixes, so that the list narrows while the user types. */
const fields = new Map<string, Matcher>([
	[
		'status',
		({status, newest}, value) =>
			(status ?? '').startsWith(value) || (newest?.decoded?.ok === false && 'unreadable'.startsWith(value)),
	],
	['ns', matchNamespace],
	['namespace', matchNamespace],
	['name', ({name}, value) => name.startsWith(value)],
	['state', (row, value, getState) => !getState(row).isWaiting && getState(row).name.startsWith(value)],
	['health', ({health}, value) => health.status.startsWith(value)],
]);

const contains = (text: string | null | undefined, value: string): boolean =>
	text?.toLowerCase().includes(value) === true;

const matchesState = ({name, problem, isWaiting}: RowState, value: string): boolean =>
	!isWaiting && (name.includes(value) || contains(problem, value));

/** Every key press searches all rows, so this builds no text that it can avoid. */
const matchText: Matcher = (row, value, getState) =>
	row.name.includes(value) ||
	(value.includes('/')
		? contains(`${row.namespace ?? ''}/${row.name}`, value)
		: contains(row.name, value) || contains(row.namespace, value)) ||
	contains(row.application ? 'argo cd' : row.status, value) ||
	matchesState(getState(row), value) ||
	contains(row.health.problem, value) ||
	row.health.workloads.some(workload => contains(workload, value)) ||
	contains(row.chart, value) ||
	contains(row.chartVersion, value) ||
	contains(row.description, value) ||
	contains(row.helmRelease?.name, value) ||
	contains(describeGitOpsStatus(row), value) ||
	row.errors.some(({message}) => contains(message, value));

/** A term with an unknown field, such as `nginx:1.27`, is plain text. An incomplete term matches everything. */
const parseTerm = (term: string, getState: GetRowState): ((row: RowWithHealth) => boolean) | null => {
	const isNegated = term.startsWith('!');
	const text = isNegated ? term.slice(1) : term;
	const record = parseRecordReference(text);
	if (record !== null) {
		return ({name}) => (name === record.release) !== isNegated;
	}

	const colon = text.indexOf(':');
	const field = colon === -1 ? undefined : fields.get(text.slice(0, colon));
	const values = (field === undefined ? [text] : text.slice(colon + 1).split(',')).filter(value => value !== '');
	const matches = field ?? matchText;
	return values.length === 0 ? null : row => values.some(value => matches(row, value, getState)) !== isNegated;
};

/** A key press changes only the last term, and Backspace returns to an earlier one. */
const matchesByRows = new WeakMap<readonly RowWithHealth[], Map<string, readonly RowWithHealth[]>>();

function applyTerm(rows: readonly RowWithHealth[], term: string, getState: GetRowState): readonly RowWithHealth[] {
	const matches = parseTerm(term, getState);
	if (matches === null) {
		return rows;
	}

	const known = matchesByRows.get(rows) ?? new Map<string, readonly RowWithHealth[]>();
	const found = known.get(term) ?? rows.filter(row => matches(row));
	const matching = found.length === rows.length ? rows : found;
	matchesByRows.set(rows, known.set(term, matching));
	return matching;
}

/** Keeps the rows that match every term, as in `status:failed,pending ns:prod !canary`. */
export function filterReleaseRows(
	rows: readonly RowWithHealth[],
	filter: string,
	getState: GetRowState,
): readonly RowWithHealth[] {
	let matching = rows;
	for (const term of filter.toLowerCase().split(/\s+/u)) {
		matching = applyTerm(matching, term, getState);
	}

	return matching;
}

const namesByRows = new WeakMap<readonly RowWithHealth[], readonly string[]>();

/** Reading one field of thousands of rows takes longer than searching it. */
function listNames(rows: readonly RowWithHealth[]): readonly string[] {
	const names = namesByRows.get(rows) ?? rows.map(({name}) => name);
	namesByRows.set(rows, names);
	return names;
}

/**
 * Returns the index of the first row whose name equals a term, or else starts with one, or else contains one. Returns null
 * if the filter has no term that could be a name.
 */
export function findBestMatch(rows: readonly RowWithHealth[], filter: string): number | null {
	const terms = filter
		.toLowerCase()
		.split(/\s+/u)
		.map(term => term.replace(/^name:/u, ''))
		.filter(term => /^[^!:]+$/u.test(term));
	if (terms.length === 0) {
		return null;
	}

	const names = terms.map(term => ({
		term,
		all: term.includes('/') ? rows.map(({namespace, name}) => `${namespace ?? ''}/${name}`) : listNames(rows),
	}));
	const searches: ReadonlyArray<(all: readonly string[], term: string) => number> = [
		(all, term) => all.indexOf(term),
		(all, term) => all.findIndex(name => name.startsWith(term)),
		(all, term) => all.findIndex(name => name.includes(term)),
	];
	for (const search of searches) {
		const found = names.map(({term, all}) => search(all, term)).filter(index => index !== -1);
		if (found.length > 0) {
			return Math.min(...found);
		}
	}

	return 0;
}

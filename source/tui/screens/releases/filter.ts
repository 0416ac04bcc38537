import {describeFluxStatus, type RowWithHealth} from '../../../health/releases/rows.ts';
import {parseRecordName} from '../../../release/record/storage-object.ts';

type Matcher = (row: RowWithHealth, value: string) => boolean;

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
	['health', ({health}, value) => health.status.startsWith(value)],
]);

/** Every key press searches all rows. */
const searchTexts = new WeakMap<RowWithHealth, string>();

const buildSearchText = (row: RowWithHealth): string =>
	[
		`${row.namespace ?? ''}/${row.name}`,
		row.status,
		row.health.problem,
		...row.health.workloads,
		row.chart,
		row.chartVersion,
		row.description,
		row.helmRelease?.name,
		describeFluxStatus(row),
		...row.faults.map(({message}) => message),
	]
		.join('\n')
		.toLowerCase();

const matchText: Matcher = (row, value) => {
	let text = searchTexts.get(row);
	if (text === undefined) {
		text = buildSearchText(row);
		searchTexts.set(row, text);
	}

	return text.includes(value);
};

/** Recognizes the name of a release Secret, as kubectl prints it. */
export const parseFilterRecord = (filter: string): ReturnType<typeof parseRecordName> =>
	parseRecordName(filter.trim().replace(/^(?:secret|configmap)\//u, ''));

/** A term with an unknown field, such as `nginx:1.27`, is plain text. An incomplete term matches everything. */
const parseTerm = (term: string): ((row: RowWithHealth) => boolean) | null => {
	const isNegated = term.startsWith('!');
	const text = isNegated ? term.slice(1) : term;
	const record = parseFilterRecord(text);
	if (record !== null) {
		return ({name}) => (name === record.release) !== isNegated;
	}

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
		.split(/\s+/u)
		.map(term => parseTerm(term))
		.filter(term => term !== null);
	return terms.length === 0 ? rows : rows.filter(row => terms.every(matches => matches(row)));
};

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
	const getName = ({namespace, name}: RowWithHealth, term: string): string =>
		term.includes('/') ? `${namespace ?? ''}/${name}` : name;
	const tests: ReadonlyArray<(name: string, term: string) => boolean> = [
		(name, term) => name === term,
		(name, term) => name.startsWith(term),
		(name, term) => name.includes(term),
	];
	return terms.length === 0
		? null
		: (tests
				.values()
				.map(matches => rows.findIndex(row => terms.some(term => matches(getName(row, term), term))))
				.find(index => index !== -1) ?? 0);
}

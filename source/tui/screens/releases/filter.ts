import {describeFluxStatus, type RowWithHealth} from '../../../health/releases/rows.ts';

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
		.split(/\s+/u)
		.map(term => parseTerm(term))
		.filter(term => term !== null);
	return terms.length === 0 ? rows : rows.filter(row => terms.every(matches => matches(row)));
};

/** Applies the value flags of an upgrade. */
import {lookupField} from '../shared/field-path.ts';
import {parseJson, type JsonValue, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {
	formatValuePath,
	listLeaves,
	mergeValues,
	parseValuePath,
	removeEscapes,
	replaceValue,
	type Assignment,
} from './paths.ts';

/** Follows Helm's `typedVal`, except that an integer beyond 2^53 stays a string so that it keeps its digits. */
const parseScalar = (text: string): JsonValue => {
	if (/^(?:true|false|null)$/iu.test(text)) {
		return parseJson(text.toLowerCase());
	}

	return /^(?:0|[1-9]\d*|[+-]\d+)$/u.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : text;
};

const assignmentPattern =
	/(?<key>(?:\\.|[^,=\\])+)=(?:\{(?<list>(?:\\.|[^\\}])*)\}|(?!\{)(?<scalar>(?:\\.|[^,\\])*))(?:,|$)/gsuy;

type SetFlags = {readonly set?: readonly string[]; readonly setString?: readonly string[]};

/** Errors never quote the input, which may be a secret. */
export const parseAssignments = ({set = [], setString = []}: SetFlags): Result<readonly Assignment[]> => {
	const assignments: Assignment[] = [];
	for (const [flag, texts, convert] of [
		['--set', set, parseScalar],
		['--set-string', setString, String],
	] as const) {
		for (const [index, text] of texts.entries()) {
			const matches = text.matchAll(assignmentPattern).toArray();
			const paths = matches.map(({groups}) => parseValuePath(groups!['key']!));
			if (text === '' || matches.map(([match]) => match).join('') !== text || paths.includes(null)) {
				return fail(
					'usage',
					`${flag}${texts.length > 1 ? ` number ${index + 1}` : ''} is not of the form KEY=VALUE.`,
					String.raw`Examples: image.tag=1.2, args={a,b}, env[0].name=MODE. Write a comma in a value as "\,".`,
				);
			}

			for (const [position, {groups}] of matches.entries()) {
				const {list, scalar = ''} = groups!;
				const value =
					list === undefined
						? convert(removeEscapes(scalar))
						: `${list},`
								.match(/(?:\\.|[^,\\])*,/gsu)!
								.map(item => convert(removeEscapes(item.slice(0, -1))));
				assignments.push({path: paths[position]!, value});
			}
		}
	}

	return ok(assignments);
};

type ValueChanges = SetFlags & {
	readonly restored?: Mapping;
	readonly unset?: readonly string[];
	readonly files?: readonly Mapping[];
	readonly assignments?: readonly Assignment[];
};

export const applyValueChanges = (
	current: Mapping,
	{restored = {}, unset = [], files = [], assignments = [], ...flags}: ValueChanges,
): Result<Mapping> => {
	const original = mergeValues(restored, current);
	let values = original;
	// Later list items and children go first, so that every key refers to the values as the user saw them.
	for (const key of [...new Set(unset)].toSorted((a, b) => b.localeCompare(a, 'en', {numeric: true}))) {
		const path = parseValuePath(key);
		if (path === null || lookupField(original, path) === null) {
			const suggestion = suggestClosestMatch(
				key,
				listLeaves(original, false).map(leaf => formatValuePath(leaf.path)),
			);
			return fail(
				'usage',
				`Cannot unset ${key}: it is not one of the release's user-supplied values.`,
				suggestion === null ? 'To remove a chart default, use --set KEY=null.' : `Did you mean ${suggestion}?`,
			);
		}

		values = replaceValue(values, path) as Mapping;
	}

	for (const file of files) {
		values = mergeValues(values, file);
	}

	const parsed = parseAssignments(flags);
	if (!parsed.ok) {
		return parsed;
	}

	for (const {path, value} of [...assignments, ...parsed.value]) {
		values = replaceValue(values, path, value) as Mapping;
	}

	return ok(values);
};

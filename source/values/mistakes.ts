/** Finds supplied values that the chart reads, but that do not mean what the user intended. */
import type {Release} from '../helm/types.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {decodeBase64Text} from '../redact/plain-values.ts';
import {lookupField} from '../shared/field-path.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import {asMapping, isJsonEqual, isList, isMapping, type JsonValue, type Mapping} from '../shared/json.ts';
import {joinManifests, type RenderedChange} from './fields.ts';
import type {ValuesSubject} from './ignored.ts';
import {inspectChart} from './inspect-chart.ts';
import {formatValuePath, listLeaves, mergeValues, type Assignment, type ValuePath} from './paths.ts';
import {getUsage} from './usage.ts';

export type ValueMistake = {
	readonly code: 'value-wrong-type' | 'list-replaced';
	readonly path: ValuePath;
	/** Neither sentence quotes the value or has a final period. */
	readonly message: string;
	readonly advice: string;
	/** The assignments that correct it, if they are known. */
	readonly corrections: readonly Assignment[];
	/** A correction that is easier to keep, but that only a render can show to be safe. */
	readonly alternative?: Pick<ValueMistake, 'advice' | 'corrections'>;
};

export const describeType = (value: JsonValue): string =>
	isList(value) ? 'a list' : isMapping(value) ? 'a map' : `a ${typeof value}`;

export const quoteAdvice = 'Quote it in the values file, or pass it with --set-string';

const integerAdvice = 'Pass it with --set, or convert it with int64 in the template';

export const isInt64 = (value: JsonValue): value is number =>
	Number.isInteger(value) && Math.abs(value as number) < 2 ** 63;

/** Go prints 1000000 as `1e+06` if it is a float. */
export const containsAsFloat = (text: string, value: JsonValue): boolean => {
	if (!isInt64(value) || Math.abs(value) < 1e6) {
		return false;
	}

	const float = value.toExponential().replace(/\+(?=\d$)/u, '+0');
	return text.includes(float) || text.includes(btoa(float));
};

/** Whether a field only has numbers written out in full afterward. Quotes around one would change its type. */
export function changesOnlyDigits({before, after}: Pick<RenderedChange, 'before' | 'after'>): boolean {
	const expand = (value: JsonValue): string =>
		JSON.stringify(value).replaceAll(/\d(?:\.\d+)?e\+\d{2}\b/gu, number =>
			BigInt(Math.round(Number(number))).toString(),
		);
	const decode = (value: JsonValue): JsonValue =>
		(typeof value === 'string' ? decodeBase64Text(value) : null) ?? value;
	return expand(before) === expand(after) || expand(decode(before)) === expand(decode(after));
}

type TypeMismatch = Assignment & {readonly expected: JsonValue};

/** Many charts accept several types, so a mismatch is no mistake by itself. */
function listTypeMismatches(value: JsonValue, expected: JsonValue, path: ValuePath = []): readonly TypeMismatch[] {
	if (isMapping(value) && isMapping(expected)) {
		return Object.entries(value).flatMap(([key, child]) =>
			listTypeMismatches(child, lookupField(expected, [key])?.value ?? null, [...path, key]),
		);
	}

	if (isList(value) && isList(expected)) {
		return value.flatMap((item, index) => listTypeMismatches(item, expected[0] ?? null, [...path, index]));
	}

	return value === null || expected === null || describeType(value) === describeType(expected)
		? []
		: [{path, value, expected}];
}

const toTypeMistake = ({path, value, expected}: TypeMismatch): ValueMistake => ({
	code: 'value-wrong-type',
	path,
	message: `${formatValuePath(path)} is ${describeType(value)}, but the chart expects ${describeType(expected)}`,
	advice:
		typeof expected === 'string' && typeof value !== 'object' ? quoteAdvice : `Make it ${describeType(expected)}`,
	corrections: [],
});

const typeErrorPattern =
	/wrong type for value|can't evaluate field|range can't iterate|incompatible types|cannot unmarshal|invalid value; expected|can't index|invalid type|got \w+, want/iu;

/** Names the values behind a type error from Helm, among those that `isSuspect` selects. */
export function explainTypeError(
	message: string,
	values: Mapping,
	defaults: Mapping,
	isSuspect: (path: ValuePath) => boolean,
): readonly ValueMistake[] {
	if (!typeErrorPattern.test(message)) {
		return [];
	}

	const mismatches = listTypeMismatches(values, defaults).filter(({path}) => isSuspect(path));
	const actual = /(?:expected string; got |unmarshal (?=.*of type string))(?<type>float|int|number|bool)/u.exec(
		message,
	)?.groups?.['type'];
	const unquoted = listLeaves(values, true)
		.filter(({value}) => actual !== undefined && typeof value === (actual === 'bool' ? 'boolean' : 'number'))
		.filter(({path}) => isSuspect(path) && (lookupField(defaults, path)?.value ?? null) === null)
		.map(leaf => ({...leaf, expected: ''}));
	const named = [...mismatches, ...unquoted].filter(({path}) => message.includes(`.${formatValuePath(path)}`));
	const unnamed = mismatches.length === 0 && unquoted.length === 1 ? unquoted : mismatches;
	return (named.length > 0 ? named : unnamed).map(mismatch => toTypeMistake(mismatch));
}

function findMisreadScalar({release, chart}: ValuesSubject, {path, value}: Assignment): readonly ValueMistake[] {
	const report = (problem: string, advice: string, corrected: JsonValue): readonly ValueMistake[] => [
		{
			code: 'value-wrong-type',
			path,
			message: `${formatValuePath(path)} ${problem}`,
			advice,
			corrections: [{path, value: corrected}],
		},
	];
	if (typeof value === 'number' && Math.abs(value) >= 1e6) {
		// A field that holds only the number is parsed as a number again.
		const strings = joinManifests(release).replaceAll(/: -?[\d.]+e\+\d+$/gmu, '');
		return containsAsFloat(strings, value)
			? report('is a number that Helm printed in exponent notation', integerAdvice, value).map(mistake => ({
					...mistake,
					alternative: {advice: quoteAdvice, corrections: [{path, value: String(value)}]},
				}))
			: [];
	}

	const usage = typeof value === 'string' && /^false$/iu.test(value) ? inspectChart(release, chart) : null;
	const isOnlyTested =
		usage !== null && getUsage(usage, path).verdict === 'read' && getUsage(usage, [...path, '']).verdict !== 'read';
	return isOnlyTested && typeof lookupField(release.chartValues, path)?.value !== 'string'
		? report(
				'is the string "false", which templates treat as true',
				'Remove the quotes, or pass it with --set',
				false,
			)
		: [];
}

/** Go prints a map or list in its own syntax where a template expects a string. */
const isPrintedAsGoValue = (release: Release, {value, expected}: TypeMismatch): boolean =>
	typeof expected !== 'object' &&
	isMapping(value) &&
	joinManifests(release).includes(`map[${Object.keys(value).toSorted()[0]}:`);

const identifyingKeys = new Set(['name', 'host', 'key']);

/** `--set list[1].field=x` looks like an edit, but replaces the default list with a partial one. */
function findPartialList({path, value}: Assignment, original: JsonValue): readonly ValueMistake[] {
	if (!isList(value) || !isList(original) || original.length === 0) {
		return [];
	}

	const gaps = value.flatMap((item, index) => {
		const model = original[index];
		if (item === null) {
			return [`item ${index} is empty`];
		}

		const isPart = isMapping(item) && isMapping(model) && Object.keys(item).every(key => key in model);
		const lost = isPart
			? Object.keys(model).filter(
					key =>
						!(key in item) &&
						(key === 'name' ||
							(isList(model[key]!) &&
								model[key].length > 0 &&
								identifyingKeys.has(Object.keys(item).join(',')))),
				)
			: [];
		return lost.length === 0 ? [] : [`item ${index} has no ${lost.join(' or ')}`];
	});
	const merged = original.map((model, index) => {
		const item = value[index] ?? model;
		return isMapping(item) && isMapping(model) ? mergeValues(model, item) : item;
	});
	return gaps.length === 0
		? []
		: [
				{
					code: 'list-replaced',
					path,
					message: `${formatValuePath(path)} replaces the chart's list of ${formatCount(original.length, 'item')}, so ${joinWithAnd(gaps.slice(0, 2))}`,
					advice: 'Supply the whole list: Helm does not merge lists, even with an index in --set',
					corrections: listLeaves(merged, true, path).filter(
						leaf => !isJsonEqual(lookupField(value, leaf.path.slice(path.length)), {value: leaf.value}),
					),
				},
			];
}

export function findValueMistakes(subject: ValuesSubject): readonly ValueMistake[] {
	const {release, defaults} = subject;
	return [
		...listLeaves(release.config, true).flatMap(leaf => findMisreadScalar(subject, leaf)),
		...listTypeMismatches(release.config, defaults)
			.filter(mismatch => isPrintedAsGoValue(release, mismatch))
			.map(mismatch => toTypeMistake(mismatch)),
		...listLeaves(release.config, false).flatMap(leaf =>
			findPartialList(leaf, lookupField(defaults, leaf.path)?.value ?? null),
		),
	];
}

/** The string fields that charts most often fill from values without quoting. */
const stringFieldPattern =
	/(?:\.env\[\d+\]\.value|\.tolerations\[\d+\]\.value|\.(?:args|command)\[\d+\]|(?:^data|^stringData|\.(?:labels|annotations|matchLabels|nodeSelector|selector))\.(?:\\.|[^.\\])+)$/u;

export type MistypedField = Assignment & {readonly expected: string};

const goTypes: ReadonlyArray<readonly [RegExp, string]> = [
	[/^string/u, 'a string'],
	[/^(?:u?int|float|num)/u, 'a number'],
	[/^bool/u, 'a boolean'],
	[/^(?:\[\]|list|array)/u, 'a list'],
	[/^(?:map|object|v\d)/u, 'a map'],
];

/** How client-side apply, server-side apply and CRD validation report a field of the wrong type. */
const decodeErrorPatterns = [
	/cannot unmarshal \w+(?: \S+)? into Go struct field \w*(?<field>\.\S+) of type (?<type>\S+)/gu,
	/(?<=\s)(?<field>\.\S+): expected (?<type>\w+)/gu,
	/(?<=\s)(?<field>\S+) in body must be of type (?<type>\w+)/gu,
];

function listNodes(value: JsonValue, path: ValuePath = []): readonly Assignment[] {
	const children = isList(value) ? [...value.entries()] : Object.entries(asMapping(value));
	return [{path, value}, ...children.flatMap(([key, child]) => listNodes(child, [...path, key]))];
}

/** Finds the fields that the API server's `error` is about. Go's path has no list indexes or map keys. */
export function findMistypedFields({value: content}: ManifestDocument, error: string): readonly MistypedField[] {
	const rejected = decodeErrorPatterns
		.flatMap(pattern => [...error.matchAll(pattern)])
		.map(({groups}) => ({
			field: groups!['field']!.replaceAll(/^\.|\[[^\]]*\]|\.\d+\b|\.[A-Z][a-z]\w*(?=\.)/gu, ''),
			expected: goTypes.find(([pattern]) => pattern.test(groups!['type']!))?.[1],
		}));
	const isUnspecific = /unrecognized type: string|ReadString: expects/u.test(error);
	return (rejected.length > 0 || isUnspecific ? listNodes(content) : []).flatMap(({path, value}) => {
		const field = path.filter(key => typeof key === 'string').join('.');
		const isStringField = typeof value !== 'object' && stringFieldPattern.test(formatValuePath(path));
		const expected =
			isStringField &&
			(isUnspecific || rejected.some(other => other.expected === 'a string' && field.startsWith(other.field)))
				? 'a string'
				: rejected.find(other => other.field === field && typeof path.at(-1) === 'string')?.expected;
		const isContainer =
			expected === 'a string' && stringFieldPattern.test(formatValuePath([...path, isList(value) ? 0 : 'key']));
		return expected === undefined || value === null || isContainer || describeType(value) === expected
			? []
			: [{path, value, expected}];
	});
}

/** Finds the supplied value with a field's content. Of several, takes the one whose surroundings match the field's. */
export function findSuppliedSource(
	{config}: Release,
	{value: content}: ManifestDocument,
	field: Assignment,
): Assignment | null {
	const toText = (value: JsonValue): string => (typeof value === 'string' ? value : JSON.stringify(value));
	const listNames = (root: JsonValue, path: ValuePath): readonly string[] =>
		[
			lookupField(root, [...path.slice(0, -1), 'name'])?.value,
			path.findLast(key => typeof key === 'string' && key !== 'value'),
		]
			.filter(name => typeof name === 'string')
			.map(name => name.toLowerCase().replaceAll(/[_-]/gu, ''));
	const [wanted = ''] = listNames(content, field.path.at(-1) === 'value' ? field.path : field.path.slice(-2));
	const matches = listNodes(config).filter(
		({path, value}) =>
			toText(value) === toText(field.value) &&
			(typeof value === 'object' ||
				listNames(config, path).some(
					name => name.includes(wanted.replace(/s$/u, '')) || wanted.includes(name),
				)),
	);
	return matches.length === 1 ? matches[0]! : null;
}

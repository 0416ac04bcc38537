import type {ObjectName} from '../kubernetes/resource-name.ts';
import {
	formatPathScalar,
	lookupSegment,
	resolveFieldPath,
	type FieldLookup,
	type FieldPathSegment,
} from '../shared/field-path.ts';
import {matchesGlob, type Glob} from '../shared/glob.ts';
import {splitJsonPointer} from '../shared/json-patch.ts';
import {asList, isList, isMapping, parseJson, type JsonValue} from '../shared/json.ts';

/** A JSON Pointer token (a key or an index), or a selector that matches a list item by merge keys or by value. */
type PatternSegment =
	| {readonly kind: 'token'; readonly text: string}
	| {readonly kind: 'keys'; readonly keys: ReadonlyArray<readonly [name: string, value: string]>}
	| {readonly kind: 'value'; readonly text: string};

type ItemSelector = Exclude<PatternSegment, {readonly kind: 'token'}>;

/** A path from an ignore rule, as written and as parsed. An empty path selects the whole resource. */
export type FieldPattern = {readonly text: string; readonly steps: readonly PatternSegment[]};

/** On failure, `why` completes a sentence whose subject is the invalid pattern. */
type FieldPatternResult =
	| {readonly ok: true; readonly value: FieldPattern}
	| {readonly ok: false; readonly why: string};

const rejectPattern = (why: string): FieldPatternResult => ({ok: false, why});

/** In RFC 6901, `~0` escapes a tilde and `~1` a slash. Any other use of `~` is invalid. */
const parseJsonPointer = (text: string): FieldPatternResult => {
	const invalidEscape = /~(?![01])/u.exec(text);
	const steps = splitJsonPointer(text).map(token => ({kind: 'token', text: token}) as const);
	return invalidEscape === null
		? {ok: true, value: {text, steps}}
		: rejectPattern(
				`has an invalid ~ escape at character ${invalidEscape.index + 1}; use ~0 for a tilde or ~1 for a slash`,
			);
};

/** Matches the first segment of a dotted field path. */
const pathSegmentPattern =
	/^(?:(?<dot>\.?)(?<key>[$A-Z_a-z][\w$-]*)|\[(?<quoted>"(?:[^"\\]|\\.)*")\]|\[(?<position>\d+)\]|\[=(?<item>[^\]]*)\]|\[(?<keys>[^"=\]]+=[^\]]*)\])/u;

const parseKeySelector = (text: string): PatternSegment => ({
	kind: 'keys',
	keys: text
		.split(/,(?=[^,=]+=)/u)
		.map(pair => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const),
});

/** Parses a path in the format of the drift output: `spec.template.spec.containers[name=api].image`. */
const parseDottedPath = (text: string): FieldPatternResult => {
	if (/^\$[.[]/u.test(text)) {
		return rejectPattern(
			'looks like JSONPath, which is not supported; ' +
				'use a JSON Pointer (/spec/replicas) or a path from the drift output (spec.replicas)',
		);
	}

	const steps: PatternSegment[] = [];
	let rest = text;
	while (rest !== '') {
		const found = pathSegmentPattern.exec(rest);
		const {dot, key, quoted, position, item, keys} = found?.groups ?? {};
		const token = quoted === undefined ? (key ?? position) : (parseJson(quoted) as string | null);
		const isMisplacedDot = key !== undefined && (dot === '') !== (steps.length === 0);
		if (found === null || token === null || isMisplacedDot) {
			return rejectPattern(
				`is invalid at character ${text.length - rest.length + 1}; ` +
					'use a JSON Pointer (/spec/replicas) or a path from the drift output',
			);
		}

		steps.push(
			token === undefined
				? keys === undefined
					? {kind: 'value', text: item!}
					: parseKeySelector(keys)
				: {kind: 'token', text: token},
		);
		rest = rest.slice(found[0].length);
	}

	return {ok: true, value: {text, steps}};
};

/** Parses an RFC 6901 JSON Pointer, as used by Argo CD and Flux, or a path in the format of the drift output. */
export const parseFieldPattern = (text: string): FieldPatternResult =>
	text === '' || text.startsWith('/') ? parseJsonPointer(text) : parseDottedPath(text);

const matchesKeySelector = (item: JsonValue, keys: ReadonlyArray<readonly [string, string]>): boolean =>
	isMapping(item) &&
	keys.every(([name, value]) => Object.hasOwn(item, name) && formatPathScalar(item[name]!) === value);

const matchesItemSelector = (item: JsonValue, step: ItemSelector): boolean =>
	step.kind === 'keys' ? matchesKeySelector(item, step.keys) : formatPathScalar(item) === step.text;

/** Returns the index of the list item that a pattern segment selects, or -1. */
const findIndexByPattern = (list: readonly JsonValue[], step: PatternSegment): number => {
	if (step.kind !== 'token') {
		return list.findIndex(item => matchesItemSelector(item, step));
	}

	return /^(?:0|[1-9]\d*)$/u.test(step.text) && Number(step.text) < list.length ? Number(step.text) : -1;
};

/** The stored and live values of one field. A side is null if the field is missing there. */
export type StoredAndLive = {readonly stored: JsonValue; readonly live: JsonValue};

const findIndexBySegment = (side: JsonValue, segment: FieldPathSegment): number => {
	const position = resolveFieldPath(side, [segment])?.[0];
	return typeof position === 'number' ? position : -1;
};

/**
 * Whether a pattern segment matches a segment of a difference's path.
 *
 * An index refers to the stored list, and to the live list only if it is out of range in the stored one. It can
 * therefore select an added item, but never two items at once.
 */
export const matchesPathSegment = (
	step: PatternSegment,
	segment: FieldPathSegment,
	{stored, live}: StoredAndLive,
	liveSegment = segment,
): boolean => {
	if (typeof segment === 'string') {
		return step.kind === 'token' && step.text === segment;
	}

	const [storedList, liveList] = [asList(stored), asList(live)];
	const [storedIndex, liveIndex] = [findIndexBySegment(stored, segment), findIndexBySegment(live, liveSegment)];
	if (step.kind !== 'token') {
		return [storedList[storedIndex], liveList[liveIndex]].some(
			item => item !== undefined && matchesItemSelector(item, step),
		);
	}

	const position = findIndexByPattern(storedList, step);
	return position === -1
		? storedIndex === -1 && liveIndex !== -1 && findIndexByPattern(liveList, step) === liveIndex
		: position === storedIndex;
};

/** Returns the value that a pattern selects, or null if there is none. */
export const lookupPattern = (root: JsonValue, [step, ...rest]: readonly PatternSegment[]): FieldLookup => {
	if (step === undefined) {
		return {value: root};
	}

	const segment = isList(root) ? findIndexByPattern(root, step) : step.kind === 'token' ? step.text : -1;
	const found = lookupSegment(root, segment);
	return found && lookupPattern(found.value, rest);
};

const isNullOrEmpty = (value: JsonValue): boolean =>
	value === null || (typeof value === 'object' && Object.keys(value).length === 0);

/** Returns a copy without the field that a pattern selects, or null if nothing remains. */
export const omitPattern = (value: JsonValue, [step, ...rest]: readonly PatternSegment[]): JsonValue => {
	if (step === undefined) {
		return null;
	}

	if (isList(value)) {
		const position = findIndexByPattern(value, step);
		if (position === -1) {
			return value;
		}

		const inner = omitPattern(value[position]!, rest);
		const remaining = isNullOrEmpty(inner) ? value.toSpliced(position, 1) : value.with(position, inner);
		return isNullOrEmpty(remaining) ? null : remaining;
	}

	if (step.kind !== 'token' || !isMapping(value) || !Object.hasOwn(value, step.text)) {
		return value;
	}

	const {[step.text]: found = null, ...others} = value;
	const inner = omitPattern(found, rest);
	const remaining = isNullOrEmpty(inner) ? others : {...others, [step.text]: inner};
	return isNullOrEmpty(remaining) ? null : remaining;
};

/** Null matches anything. An empty group is the core group; an empty namespace matches cluster-scoped resources. */
export type IgnoreRuleTarget = Readonly<Record<keyof IgnoreRuleSubject, Glob | null>>;

export type IgnoreRuleSubject = Omit<ObjectName, 'apiVersion'> & {readonly group: string};

/** A `drift.ignore` entry from the config file. */
export type IgnoreRule = {
	/** The rule's position in the list, starting at 1. */
	readonly number: number;
	/** The line on which the rule begins, starting at 1. */
	readonly line: number;
	readonly target: IgnoreRuleTarget;
	readonly paths: readonly FieldPattern[];
	/** The explanation given in the config file, if any. */
	readonly reason: string | null;
};

export const matchesRuleTarget = ({target}: IgnoreRule, {group, kind, namespace, name}: IgnoreRuleSubject): boolean =>
	matchesGlob(target.group, group) &&
	matchesGlob(target.kind, kind) &&
	matchesGlob(target.namespace, namespace ?? '') &&
	matchesGlob(target.name, name);

export type IgnoreRules = {
	/** The config file path as given, or null if there is no config file. */
	readonly file: string | null;
	readonly rules: readonly IgnoreRule[];
};

export const emptyIgnoreRules: IgnoreRules = {file: null, rules: []};

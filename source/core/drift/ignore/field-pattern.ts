import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {placeAt} from '../fields/steps.ts';
import type {Segment} from '../path.ts';

/** A JSON Pointer token (a key or an index), or a selector that matches a list item by merge keys or by value. */
type PatternStep =
	| {readonly kind: 'token'; readonly text: string}
	| {readonly kind: 'keys'; readonly keys: ReadonlyArray<readonly [name: string, value: string]>}
	| {readonly kind: 'value'; readonly text: string};

type ItemStep = Exclude<PatternStep, {readonly kind: 'token'}>;

/** A path from an ignore rule, as written and as parsed. An empty path selects the whole resource. */
export type FieldPattern = {readonly text: string; readonly steps: readonly PatternStep[]};

/** On failure, `why` completes a sentence whose subject is the invalid pattern. */
type ReadPattern = {readonly ok: true; readonly value: FieldPattern} | {readonly ok: false; readonly why: string};

const wrong = (why: string): ReadPattern => ({ok: false, why});

/** In RFC 6901, `~0` escapes a tilde and `~1` a slash. Any other use of `~` is invalid. */
const readPointer = (text: string): ReadPattern => {
	const stray = /~(?![01])/v.exec(text);
	return stray === null
		? {ok: true, value: {text, steps: text.split('/').slice(1).map(token => ({kind: 'token', text: token.replaceAll('~1', '/').replaceAll('~0', '~')}))}}
		: wrong(`has an invalid ~ escape at character ${stray.index + 1}; use ~0 for a tilde or ~1 for a slash`);
};

/** Matches the first segment of a dotted field path. */
const grammar = /^(?:(?<dot>\.?)(?<key>[$A-Z_a-z][\w$\-]*)|\[(?<quoted>"(?:[^"\\]|\\.)*")\]|\[(?<position>\d+)\]|\[=(?<item>[^\]]*)\]|\[(?<keys>[^"=\]]+=[^\]]*)\])/v;

const unquoted = (text: string): string | null => {
	try {
		return JSON.parse(text) as string;
	} catch {
		return null;
	}
};

const readKeys = (text: string): PatternStep => ({
	kind: 'keys',
	keys: text.split(/,(?=[^,=]+=)/v).map(pair => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const),
});

/** Parses a path in the format of the drift output: `spec.template.spec.containers[name=api].image`. */
const readOwnPath = (text: string): ReadPattern => {
	if (/^\$[.\[]/v.test(text)) {
		return wrong('looks like JSONPath, which is not supported; use a JSON Pointer (/spec/replicas) or a path from the drift output (spec.replicas)');
	}

	const steps: PatternStep[] = [];
	let rest = text;
	while (rest !== '') {
		const found = grammar.exec(rest);
		const {dot, key, quoted, position, item, keys} = found?.groups ?? {};
		const token = quoted === undefined ? key ?? position : unquoted(quoted);
		const isMisplacedDot = key !== undefined && (dot === '') !== (steps.length === 0);
		if (found === null || token === null || isMisplacedDot) {
			return wrong(`is invalid at character ${text.length - rest.length + 1}; use a JSON Pointer (/spec/replicas) or a path from the drift output`);
		}

		steps.push(token === undefined ? (keys === undefined ? {kind: 'value', text: item!} : readKeys(keys)) : {kind: 'token', text: token});
		rest = rest.slice(found[0].length);
	}

	return {ok: true, value: {text, steps}};
};

/** Parses an RFC 6901 JSON Pointer, as used by Argo CD and Flux, or a path in the format of the drift output. */
export const readFieldPattern = (text: string): ReadPattern => text === '' || text.startsWith('/') ? readPointer(text) : readOwnPath(text);

const printed = (value: JsonValue): string => typeof value === 'string' ? value : JSON.stringify(value);

const hasKeys = (item: JsonValue, keys: ReadonlyArray<readonly [string, string]>): boolean => isMapping(item)
	&& keys.every(([name, value]) => Object.hasOwn(item, name) && printed(item[name]!) === value);

const isNamed = (item: JsonValue, step: ItemStep): boolean => step.kind === 'keys' ? hasKeys(item, step.keys) : printed(item) === step.text;

/** Returns the index of the list item that a pattern segment selects, or -1. */
const positionIn = (list: readonly JsonValue[], step: PatternStep): number => {
	if (step.kind !== 'token') {
		return list.findIndex(item => isNamed(item, step));
	}

	return /^(?:0|[1-9]\d*)$/v.test(step.text) && Number(step.text) < list.length ? Number(step.text) : -1;
};

/** The stored and live values of one field. A side is null if the field is missing there. */
export type BothSides = {readonly stored: JsonValue; readonly live: JsonValue};

const positionOf = (side: JsonValue, segment: Segment): number => {
	const position = placeAt(side, [segment])?.[0];
	return typeof position === 'number' ? position : -1;
};

/**
 * Whether a pattern segment matches a segment of a difference's path.
 *
 * An index refers to the stored list, and to the live list only if it is out of range in the stored one. It can
 * therefore select an added item, but never two items at once.
 */
export const namesSegment = (step: PatternStep, segment: Segment, {stored, live}: BothSides): boolean => {
	if (typeof segment === 'string') {
		return step.kind === 'token' && step.text === segment;
	}

	const [storedList, liveList] = [stored, live].map(side => isList(side) ? side : []) as [readonly JsonValue[], readonly JsonValue[]];
	const [storedAt, liveAt] = [positionOf(stored, segment), positionOf(live, segment)];
	if (step.kind !== 'token') {
		return [storedList[storedAt], liveList[liveAt]].some(item => item !== undefined && isNamed(item, step));
	}

	const position = positionIn(storedList, step);
	return position === -1 ? storedAt === -1 && liveAt !== -1 && positionIn(liveList, step) === liveAt : position === storedAt;
};

/** Returns the value that a pattern selects, or null if there is none. */
export const standsAt = (root: JsonValue, steps: readonly PatternStep[]): {readonly value: JsonValue} | null => {
	let value = root;
	for (const step of steps) {
		if (isList(value)) {
			const position = positionIn(value, step);
			if (position === -1) {
				return null;
			}

			value = value[position]!;
		} else if (step.kind === 'token' && isMapping(value) && Object.hasOwn(value, step.text)) {
			value = value[step.text]!;
		} else {
			return null;
		}
	}

	return {value};
};

const isNothing = (value: JsonValue): boolean => value === null || (typeof value === 'object' && Object.keys(value).length === 0);

/** Returns a copy without the field that a pattern selects, or null if nothing remains. */
export const without = (value: JsonValue, [step, ...rest]: readonly PatternStep[]): JsonValue => {
	if (step === undefined) {
		return null;
	}

	if (isList(value)) {
		const position = positionIn(value, step);
		if (position === -1) {
			return value;
		}

		const inner = without(value[position]!, rest);
		const left = isNothing(inner) ? value.toSpliced(position, 1) : value.with(position, inner);
		return isNothing(left) ? null : left;
	}

	if (step.kind !== 'token' || !isMapping(value) || !Object.hasOwn(value, step.text)) {
		return value;
	}

	const {[step.text]: found = null, ...others} = value;
	const inner = without(found, rest);
	const left = isNothing(inner) ? others : {...others, [step.text]: inner};
	return isNothing(left) ? null : left;
};

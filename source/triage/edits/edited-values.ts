/** Finds the Helm values that would render a manual edit. */
import type {DriftChange, ObjectDrift} from '../../drift/types.ts';
import {getKeySensitivity} from '../../redact/secret-names.ts';
import {formatFieldPath, isPathPrefix, type FieldPath} from '../../shared/field-path.ts';
import type {JsonValue} from '../../shared/json.ts';
import {mentionsValue, type RenderedChange} from '../../values/fields.ts';
import {formatValuePath, type Assignment, type ValuePath} from '../../values/paths.ts';
import type {ValueSetting} from '../request.ts';
import type {Facts} from '../types.ts';
import {
	createSetting,
	findTrial,
	findValuePath,
	getLatestRelease,
	listSettableValues,
} from '../options/upgrade-options.ts';

type Scalar = string | number | boolean;

/** `before` and `after` are the stored and the live content as text. */
type EditedField = {readonly path: FieldPath; readonly live: Scalar; readonly before: string; readonly after: string};

/** A part of an edited field that one value may set. `key` matches the conventional names of that value. */
type EditedPart = {readonly before: string; readonly after: string; readonly key: RegExp | null};

/** `change` is null if the content is too long or too sensitive for a command. */
type Setting = {readonly key: string; readonly change: ValueSetting | null};

export type EditedValue = {
	readonly path: FieldPath;
	/** Null if no value was found. */
	readonly setting: Setting | null;
	/** The settings that a render has yet to try. */
	readonly candidates: readonly ValueSetting[];
	/** Every field that the setting changes. Empty until it has been rendered. */
	readonly fields: readonly RenderedChange[];
};

/** In a large chart, thousands of values can equal a common number such as `1`. Only the best matches are kept. */
const maxSettings = 50;

/** How many of those matches are tried with `helm template`. */
const maxCandidates = 3;

/** More edited lines than this are a rewrite, which only a value with the whole text can reproduce. */
const maxEditedLines = 3;

const isScalar = (value: JsonValue): value is Scalar => typeof value !== 'object';

/** Matches the value keys that are named like a field or environment variable: `logLevel` or `log.level` for `LOG_LEVEL`. */
function buildKeyPattern(path: FieldPath): RegExp | null {
	const field = path.at(-1);
	if (field === 'replicas') {
		return /(?:^|\.)replica(?:s|Count)$/u;
	}

	const name = field === 'value' ? (/=([^\]]+)\]\.value$/u.exec(formatFieldPath(path))?.[1] ?? field) : field;
	const words = typeof name === 'string' ? name.match(/[A-Z]?[\da-z]+|[\dA-Z]+/gu) : null;
	return words && new RegExp(`${words.join('[._-]?')}$`, 'iu');
}

/** Charts build an image from a repository and a tag, and a file from one value per line. */
function splitEdit({path, before, after}: EditedField): readonly EditedPart[] {
	const [oldImage, newImage] = [before, after].map(text => /^([^@]+):([\w.-]+)$/u.exec(text));
	if (path.at(-1) === 'image' && oldImage && newImage) {
		return [
			{before: oldImage[1]!, after: newImage[1]!, key: /image\.?(?:repository|name)?$/iu},
			{before: oldImage[2]!, after: newImage[2]!, key: /image\.?tag$/iu},
		].filter(part => part.before !== part.after);
	}

	const [oldLines, newLines] = [before.split('\n'), after.split('\n')];
	const lines = oldLines
		.map((line, index) => ({before: line, after: newLines[index] ?? '', key: null}))
		.filter(part => part.before !== part.after);
	return oldLines.length > 1 && oldLines.length === newLines.length && lines.length <= maxEditedLines
		? lines
		: [{before, after, key: buildKeyPattern(path)}];
}

/** Returns what must replace `content` to turn `before` into `after`, or null if the edit lies elsewhere. */
function findReplacement(content: string, {before, after}: EditedPart): string | null {
	for (let start = before.indexOf(content); start !== -1; start = before.indexOf(content, start + 1)) {
		const [prefix, suffix] = [before.slice(0, start), before.slice(start + content.length)];
		if (after.startsWith(prefix) && after.slice(start).endsWith(suffix)) {
			return after.slice(start, after.length - suffix.length);
		}
	}

	return null;
}

/** A number or boolean stays one, because templates compare and quote them differently. */
function toTypeOf(model: JsonValue, text: string): Scalar {
	if (typeof model === 'number' && /^-?\d+$/u.test(text)) {
		return Number(text);
	}

	return typeof model === 'boolean' && /^(?:true|false)$/u.test(text) ? text === 'true' : text;
}

function buildSetting(facts: Facts, path: ValuePath, value: Scalar): Setting {
	const key = formatValuePath(path);
	const isPublic = getKeySensitivity(key.split('.').at(-1)!) === 'none';
	return {key, change: isPublic ? createSetting(facts, {path, value}) : null};
}

/** Lists the values whose content appears where the edit is, and the unset ones that are named like the field. */
function listSettings(facts: Facts, field: EditedField, part: EditedPart): readonly Setting[] {
	const findContent = (value: JsonValue): string | null => {
		const content = isScalar(value) ? String(value) : null;
		return content && (content === field.before ? field.after : findReplacement(content, part));
	};

	const isNamed = ({path}: Assignment): boolean => part.key?.test(path.join('.')) === true;
	return listSettableValues(getLatestRelease(facts))
		.flatMap(item => {
			const {value} = item;
			if (value === null || value === '') {
				return isNamed(item) ? [{item, value: toTypeOf(field.live, part.after), isNamed: true, length: 0}] : [];
			}

			const text = findContent(value);
			return text
				? [{item, value: toTypeOf(value, text), isNamed: isNamed(item), length: JSON.stringify(value).length}]
				: [];
		})
		.toSorted((a, b) => (a.isNamed === b.isNamed ? b.length - a.length : Number(b.isNamed) - Number(a.isNamed)))
		.slice(0, maxSettings)
		.map(({item, value}) => buildSetting(facts, item.path, value));
}

export const isSameField = (resource: ObjectDrift, path: FieldPath, field: RenderedChange): boolean =>
	field.kind === resource.kind &&
	field.name === resource.name &&
	(isPathPrefix(field.path, path) || isPathPrefix(path, field.path));

/** A value that appears on several lines of a file must not change those that were not edited. */
function changesOnlyEditedLines({before, after}: EditedField, rendered: JsonValue): boolean {
	const known = new Set([...before.split('\n'), ...after.split('\n')]);
	return (
		typeof rendered !== 'string' || !before.includes('\n') || rendered.split('\n').every(line => known.has(line))
	);
}

/**
 * Picks the value whose `helm template` output shows the edit. If the chart was not rendered, picks a value only if it
 * equals the stored field and is named like it.
 */
function findSetting(facts: Facts, resource: ObjectDrift, edited: EditedField, part: EditedPart): EditedValue {
	const settings = listSettings(facts, edited, part);
	const candidates = settings
		.flatMap(({change}) => change ?? [])
		.slice(0, maxCandidates)
		.filter(change => findTrial(facts, [change]) === undefined);
	const rendered = settings.flatMap(setting => {
		const trial = setting.change === null ? undefined : findTrial(facts, [setting.change]);
		return trial === undefined ? [] : [{setting, fields: trial.fields}];
	});
	const [proven] = rendered
		.filter(({fields}) =>
			fields.some(
				field =>
					isSameField(resource, edited.path, field) &&
					mentionsValue(field.after, part.after) &&
					changesOnlyEditedLines(edited, field.after),
			),
		)
		.toSorted((a, b) => a.fields.length - b.fields.length);
	const guessedPath = part.key && findValuePath(facts, resource.name, {key: part.key, from: part.before});
	const guess = guessedPath && formatValuePath(guessedPath);
	const untried = settings.find(setting => setting.key === guess && !rendered.some(item => item.setting === setting));
	return {path: edited.path, candidates, setting: untried ?? null, fields: [], ...proven};
}

/**
 * Finds the Helm values that would reproduce one edited field. There can be several: the repository and tag of an image,
 * or one value for each edited line of a config file.
 */
export function findEditedValues(facts: Facts, resource: ObjectDrift, change: DriftChange): readonly EditedValue[] {
	const {path, before, after} = change;
	if (resource.kind === 'Secret' || !isScalar(before) || !isScalar(after) || String(before) === String(after)) {
		return [{path, setting: null, candidates: [], fields: []}];
	}

	const field = {path, live: after, before: String(before), after: String(after)};
	return splitEdit(field).map(part => findSetting(facts, resource, field, part));
}

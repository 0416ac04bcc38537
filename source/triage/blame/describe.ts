/** Describes blamed changes, and traces each back to the Helm value that it was rendered from. */
import {createValuesDiffRedactor} from '../../diff/format.ts';
import {compareValues} from '../../diff/values.ts';
import type {Release} from '../../helm/types.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import type {FieldChange, LocatedChange} from '../../shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {formatAge, parseTimestamp} from '../../shared/time.ts';
import {formatValuePath} from '../../values/paths.ts';
import {formatResource} from '../causes/cause.ts';
import type {Blame} from '../causes/types.ts';
import {isStoredIn} from '../resources/graphs.ts';
import {findStoredDocument} from '../resources/lookup.ts';
import type {DecodedRevision} from '../revisions.ts';
import type {Facts, ResourceReference} from '../types.ts';
import {flattenChange, formatValue, splitIntoEdits, type SuspectChange} from '../evidence/field-changes.ts';
import type {RankedChange} from './rank.ts';

const maxInlineValueLength = 100;

type DescribedChanges = Pick<Blame, 'changes' | 'values'> & {readonly changedValueCount: number};

const maxExcerptLength = 60;
const contextLength = 12;

const toExcerpt = (text: string): string =>
	text.length > maxExcerptLength ? `${text.slice(0, maxExcerptLength).toWellFormed()}…` : text;

/** Cuts what two long values have in common, so that the part that changes is shown. */
function trimCommon(before: string, after: string): readonly string[] {
	const countCommon = (a: string[], b: string[]): number => {
		const index = a.findIndex((character, position) => character !== b[position]);
		return Math.max(0, (index === -1 ? a.length : index) - contextLength);
	};

	const start = countCommon([...before], [...after]);
	const [a, b] = [[...before].slice(start), [...after].slice(start)];
	const end = countCommon(a.toReversed(), b.toReversed());
	return [a, b].map(
		side => (start > 0 ? '…' : '') + toExcerpt(side.slice(0, side.length - end).join('') + (end > 0 ? '…' : '')),
	);
}

function formatEdit({before, after, line}: SuspectChange['edit']): string {
	const place = line === null ? '' : `line ${line}`;
	const [oldText, newText] = [before, after].map(side => (side === '' ? '""' : side?.replaceAll(/\s*\n\s*/gu, ' ')));
	if (oldText === newText) {
		return `${place} changed`.trim();
	}

	if (oldText === undefined || newText === undefined) {
		const text = (oldText ?? newText)!;
		const isLong = text.length > maxInlineValueLength;
		return line === null && !isLong
			? `${oldText ?? '(unset)'} → ${newText ?? '(unset)'}`
			: `${place} ${oldText === undefined ? 'added' : 'removed'}: ${isLong ? toExcerpt(text) : text}`.trim();
	}

	const isLong = Math.max(oldText.length, newText.length) > maxInlineValueLength;
	return (place && `${place}: `) + (isLong ? trimCommon(oldText, newText) : [oldText, newText]).join(' → ');
}

export const formatChangedLine = ({edit, tiedLines}: RankedChange): string =>
	formatEdit(edit) + (tiedLines > 1 ? `, one of ${tiedLines} changed lines` : '');

/** The path of a variable has its name, unless the name occurs twice in its list. */
function formatVariable(value: JsonValue, path: FieldPath): string | null {
	if (!isMapping(value) || Object.keys(value).toSorted().join(' ') !== 'name value') {
		return formatValue(value);
	}

	const text = formatValue(value['value']!);
	return typeof path.at(-1) === 'number' ? `${formatValue(value['name']!)}=${text}` : text;
}

/** Reduces multi-line values, such as configuration files, to the first line that differs. */
export const formatTransition = ({path, before, after}: FieldChange): string =>
	formatEdit(splitIntoEdits(formatVariable(before, path), formatVariable(after, path))[0]!);

export const formatField = (resource: ResourceReference, path: FieldPath): string =>
	(
		`${formatResource(resource)} ` +
		formatFieldPath(path).replace(
			/^spec\.(?:jobTemplate\.spec\.)?(?:template\.spec\.(?:containers\[[^\]]+\]\.)?|(?=template\.))/u,
			'',
		)
	).trim();

export const formatChangeAge = ({now, nowIsFloor}: Facts, time: string | null): string | null =>
	now === null || nowIsFloor || time === null ? null : formatAge(parseTimestamp(time), now, 'sentence');

function appearsIn(part: JsonValue, whole: JsonValue): boolean {
	const normalize = (text: JsonValue): string =>
		` ${(formatValue(text) ?? '').replaceAll(/[^\w.-]+/gu, ' ').trim()} `;
	return part === null || part === '' || normalize(whole).includes(normalize(part));
}

/** Whether a value's old and new contents appear in the old and new field, or the value contains the changed line. */
function isRenderedInto(value: LocatedChange, field: SuspectChange): boolean {
	const {before, after} = field.edit.line !== null || field.suspect.resource.kind === 'Secret' ? field.edit : field;
	const matches = ([oldValue, newValue]: readonly [JsonValue, JsonValue]): boolean =>
		(appearsIn(oldValue, before) && appearsIn(newValue, after)) ||
		(field.edit.line !== null && appearsIn(before, oldValue) && appearsIn(after, newValue));
	return matches([value.before, value.after]) && !matches([value.after, value.before]);
}

/** A switch such as `metrics.enabled` does not appear in what it adds or removes, but its name does. */
function isSwitchFor({path, after}: LocatedChange, field: SuspectChange): boolean {
	const feature = path.at(-2);
	return (
		typeof feature === 'string' &&
		path.at(-1) === 'enabled' &&
		field.change === (after === true ? 'added' : 'removed') &&
		(formatFieldPath(field.path) || field.suspect.resource.name).split(/\W/u).includes(feature)
	);
}

/** Uses what a render has shown, or else matches by content. An ambiguous match is dropped. */
function findSourceValue(facts: Facts, field: SuspectChange, values: readonly LocatedChange[]): LocatedChange | null {
	const keys = findValuesForField(facts, field.suspect.resource, formatFieldPath(field.path));
	const rendered = values.filter(value => keys.includes(formatValuePath(toValueKeys(value))));
	// A value that sets a file need not set the blamed line.
	if (rendered.length === 1 && field.edit.line === null) {
		return rendered[0]!;
	}

	const names = new Set([field.suspect.resource.name, ...field.path]);
	const [best, second] = values
		.filter(value => isRenderedInto(value, field) || isSwitchFor(value, field))
		.map(value => ({value, score: value.path.filter(segment => names.has(segment)).length}))
		.toSorted((a, b) => b.score - a.score);
	return best === undefined || best.score === second?.score ? null : best.value;
}

/** Helm replaces lists as a whole, so a path ends at the first one. */
function toValueKeys({path}: LocatedChange): readonly string[] {
	const end = path.findIndex(key => typeof key !== 'string');
	return path.slice(0, end === -1 ? undefined : end).filter(key => typeof key === 'string');
}

/** A new mapping whose values are all blamed is named itself, so that removing them leaves no empty mapping. */
function listBlamedValues(
	blamed: readonly LocatedChange[],
	all: readonly LocatedChange[],
	before: JsonValue,
): DescribedChanges['values'] {
	const paths = blamed.map(change => {
		const keys = toValueKeys(change);
		return (
			keys
				.map((_, index) => keys.slice(0, index + 1))
				.find(
					parent =>
						lookupField(before, parent) === null &&
						all.every(
							other => blamed.includes(other) || parent.some((key, index) => other.path[index] !== key),
						),
				) ?? keys
		);
	});
	return [...new Map(paths.map(path => [JSON.stringify(path), path])).values()];
}

const hasSameTemplates = (a: Release, b: Release): boolean =>
	isJsonEqual(
		readChartFiles(a, () => true),
		readChartFiles(b, () => true),
	);

/** `revisions` are those after the baseline, newest first. */
export function describeRevisionChanges(
	facts: Facts,
	fields: readonly RankedChange[],
	baseline: DecodedRevision,
	revisions: readonly DecodedRevision[],
): DescribedChanges {
	const values = {
		before: computeReleaseValues(baseline.release),
		after: computeReleaseValues(revisions[0]!.release),
		computed: true,
	};
	const valueChanges = [...compareValues(values.before, values.after, null)].flatMap(change => flattenChange(change));
	const redactValue = createValuesDiffRedactor(facts.redactor, values);
	const sources = fields.map(field => findSourceValue(facts, field, valueChanges));
	const changes = fields.map((field, index) => {
		const {kind, namespace, name} = field.suspect.resource;
		const resource = {kind, namespace, name};
		const hasChange = ({release}: DecodedRevision): boolean => {
			const document = findStoredDocument(release, resource);
			return field.path.length === 0
				? (document === null) === (field.change === 'removed')
				: isJsonEqual(lookupField(document?.value ?? null, field.path)?.value ?? null, field.after);
		};

		const {revision, release} = revisions.findLast(candidate => hasChange(candidate)) ?? revisions[0]!;
		const {redacted, edit, confidence, reason} = field;
		const source = sources[index] ?? null;
		const isSecret = !isJsonEqual(redacted.before, field.before) || !isJsonEqual(redacted.after, field.after);
		const displayed = source === null || isSecret || source.change !== 'changed' ? redacted : redactValue(source);
		const valuePath = source === null ? null : formatFieldPath(source.path);
		const isLine = edit.line !== null && kind !== 'Secret';
		const subject = source?.change === 'changed' && !isLine ? valuePath : formatField(resource, field.path);
		const origin =
			valuePath !== null && subject !== valuePath
				? ` (value ${valuePath})`
				: release.chart.version === baseline.release.chart.version
					? ''
					: ` (chart ${baseline.release.chart.version} → ${release.chart.version})`;
		const time = revision.record.object.createdAt;
		const isWhole = field.path.length === 0 && subject !== valuePath;
		const difference = isLine
			? formatChangedLine(field)
			: isWhole
				? field.change + (field.change === 'added' && !isStoredIn(release, resource) ? ' as a hook' : '')
				: formatTransition(displayed);
		const isRenamed = field.replacement !== undefined && subject !== valuePath;
		const transition = isRenamed ? `replaced by ${field.replacement}` : difference;
		return {
			revision: revision.revision,
			manager: null,
			time,
			resource,
			path: formatFieldPath(field.path),
			valuePath,
			before: formatValue(redacted.before),
			after: formatValue(redacted.after),
			author: `Revision ${revision.revision}`,
			age: formatChangeAge(facts, time),
			description: `${subject} ${transition}${origin}`,
			parts: {subject: subject!, transition, ...(isWhole && !isRenamed && {verb: field.change})},
			confidence,
			reason,
		};
	});
	return {
		changes,
		changedValueCount: valueChanges.length,
		// A getter, because `hasSameTemplates` parses two release records and some callers need only `changes`.
		get values() {
			// If only one Helm value changed and the templates did not, that value caused every changed field.
			const blamed = sources.every(source => source !== null)
				? sources
				: valueChanges.length === 1 && hasSameTemplates(baseline.release, revisions[0]!.release)
					? valueChanges
					: [];
			return listBlamedValues(blamed, valueChanges, values.before);
		},
	};
}

const isInside = (path: string, parent: string): boolean =>
	path.startsWith(parent) && ['', '.', '['].includes(path.charAt(parent.length));

/** Lists the keys of the changed values that a render has shown to set a field. Empty until the chart is rendered. */
export const findValuesForField = (
	{values}: Facts,
	{kind, name}: Pick<ResourceReference, 'kind' | 'name'>,
	path: string,
): readonly string[] =>
	[...(values?.fieldsByKey ?? [])]
		.filter(([, fields]) =>
			fields.some(field => {
				const other = formatFieldPath(field.path);
				return field.kind === kind && field.name === name && (isInside(path, other) || isInside(other, path));
			}),
		)
		.map(([key]) => key);

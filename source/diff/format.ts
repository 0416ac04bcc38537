import type {ChartIdentity} from '../helm/types.ts';
import {createRedactedLookup, type Redactor} from '../redact/types.ts';
import {readFieldChange, type LocatedChange, type FieldChange, type Sides} from '../shared/diff/change.ts';
import {formatFieldChanges, realignLists} from '../shared/diff/fields.ts';
import {formatFieldPath, lookupField} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import type {JsonValue} from '../shared/json.ts';
import {createStyledLine, joinLineBlocks, type StyledLine} from '../shared/styled-line.ts';
import {getDiffKind, getRepeatedChangeKey, mergeRenames, sortByImportance, type ArrangedDiff} from './arrange.ts';
import {
	abbreviateChecksums,
	condensedFormat,
	findRepeatedChanges,
	formatImageChange,
	getMetadataChangeKey,
	isCrdSchemaField,
	limitItems,
	limitLines,
	overviewLabelWidth,
	shortenAddress,
	toOverviewRows,
} from './condense.ts';
import {findImageChanges, findReplicaChanges, hasChartChanged, hasDifferences} from './summary.ts';
import type {DiffHighlight, DiffSummary, ObjectDiff, RevisionDiff, ValuesDiff} from './types.ts';

/** Returns the change with both values redacted. */
type ChangeRedactor = (change: LocatedChange) => FieldChange;

type DiffRedactor = Pick<Redactor, 'json' | 'fingerprint'>;

const createChangeRedactor = (
	redactor: DiffRedactor,
	documents: Sides<JsonValue>,
	root: readonly string[],
): ChangeRedactor => {
	const [redactBefore, redactAfter] = [
		createRedactedLookup(redactor, documents.before, root),
		createRedactedLookup(redactor, documents.after, root),
	];
	return ({path, change, before, after, locations}) => ({
		path,
		change,
		before: redactBefore(locations.before, before),
		after: redactAfter(locations.after, after),
	});
};

/** Creates a function that redacts both values of a change in the context of the whole resource. */
export const createObjectDiffRedactor = (
	redactor: DiffRedactor,
	{before, after}: Pick<ObjectDiff, 'before' | 'after'>,
): ChangeRedactor => createChangeRedactor(redactor, {before: before?.value ?? null, after: after?.value ?? null}, []);

/** Creates a function that redacts changes to release values in the same way as `show NAME values`. */
export const createValuesDiffRedactor = (
	redactor: DiffRedactor,
	values: Pick<ValuesDiff, 'before' | 'after' | 'computed'>,
): ChangeRedactor => createChangeRedactor(redactor, values, [values.computed ? 'values' : 'config']);

/** Both revisions must be registered with the redactor. `isLate` returns true once the time limit has passed. */
type DiffFormatOptions = {
	readonly redactor: Pick<Redactor, 'json' | 'fingerprint' | 'text'>;
	readonly isLate: () => boolean;
	/** Sorts the resources, folds repeated changes, renames and CRD schemas, and limits long changes. */
	readonly condensed?: boolean;
};

const maxLinesPerResource = 40;
const maxOverviewItems = 8;
const contextLineCount = 3;

/** Unnamed resources are identified by kind, template and line. */
const formatResourceTitle = ({address, source, hook, before, after}: ObjectDiff, isShort = false): string => {
	const {kind, line} = (after ?? before)!;
	const name =
		(isShort && address !== null ? shortenAddress(address) : address) ??
		`unnamed ${kind ?? 'document'}${source === null ? '' : ` from ${source}`}, line ${line}`;
	return hook ? `${name} (hook)` : name;
};

const getShortName = (object: ObjectDiff): string =>
	object.address === null ? formatResourceTitle(object) : shortenAddress(object.address);

function formatDiffChanges(
	changes: readonly LocatedChange[],
	documents: Sides<JsonValue>,
	redact: ChangeRedactor,
	{redactor, isLate, condensed = false}: DiffFormatOptions,
): readonly StyledLine[] {
	const fields = realignLists(
		changes.map(change => redact(change)),
		path => redact(readFieldChange(path, documents)),
	);
	return formatFieldChanges(condensed ? fields.map(field => abbreviateChecksums(field)) : fields, {
		redactor,
		isLate,
		context: contextLineCount,
		...(condensed && condensedFormat),
	});
}

const formatObjectChanges = (object: ObjectDiff, options: DiffFormatOptions): readonly StyledLine[] =>
	formatDiffChanges(
		object.changes,
		{before: object.before?.value ?? null, after: object.after?.value ?? null},
		createObjectDiffRedactor(options.redactor, object),
		options,
	);

function describeState({state, renamedFrom}: ArrangedDiff): string {
	if (renamedFrom !== undefined) {
		return `replaces ${shortenAddress(renamedFrom)}, which is removed`;
	}

	return state === 'differs' ? 'changed' : state;
}

function formatObjectDiff(object: ArrangedDiff, options: DiffFormatOptions): readonly StyledLine[] {
	const title = formatResourceTitle(object, options.condensed);
	const changedLines = formatObjectChanges(object, options);
	return [
		createStyledLine(`${title}  ${describeState(object)}`, 'strong', object.changes.length === 0),
		...(object.why === null ? [] : [createStyledLine(`  ${object.why}`, 'bad')]),
		...object.errors.map(({side, line, column, message}) =>
			createStyledLine(`  parse error (${side}) at line ${line}, column ${column}: ${message}`, 'bad'),
		),
		...changedLines,
	];
}

function formatChartChange({before, after}: RevisionDiff['chart']): string {
	const describe = (format: (chart: ChartIdentity) => string): string =>
		[...new Set([format(before), format(after)])].join(' → ');
	const chart = describe(({name, version}) => `${name ?? 'unknown'} ${version ?? '(unknown version)'}`);
	return before.appVersion === after.appVersion
		? chart
		: `${chart}, app version ${describe(({appVersion}) => appVersion ?? '(none)')}`;
}

function formatValuesDiff({values}: RevisionDiff, options: DiffFormatOptions): ReadonlyArray<readonly StyledLine[]> {
	if (values.changes.length === 0 && values.why === null) {
		return [];
	}

	const redact = createValuesDiffRedactor(options.redactor, values);
	const changedLines = formatDiffChanges(values.changes, values, redact, options);
	return [
		[
			createStyledLine(values.computed ? 'Computed values' : 'User-supplied values', 'strong'),
			...(values.why === null ? [] : [createStyledLine(`  ${values.why}`, 'bad')]),
			...changedLines,
		],
	];
}

export const formatDiffSummary = (summary: DiffSummary): string => {
	const {objects, equal, differs, added, removed, values, complete} = summary;
	const states = Object.entries({changed: differs, added, removed, unchanged: equal})
		.filter(([, count]) => count > 0)
		.map(([state, count]) => `${count} ${state}`);
	return [
		`${formatCount(objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...(values === 0 ? [] : [`${formatCount(values, 'value')} changed`]),
		...(complete ? [] : ['time limit reached, so some resources were compared as text only']),
	].join('; ');
};

const startsRollout = (object: ObjectDiff): boolean => {
	const getSetting = (...path: readonly string[]): JsonValue | undefined =>
		lookupField(object.after?.value ?? null, ['spec', ...path])?.value;
	return (
		['Deployment', 'StatefulSet', 'DaemonSet'].includes(getDiffKind(object) ?? '') &&
		object.changes.some(({path}) => path[0] === 'spec' && path[1] === 'template') &&
		getSetting('paused') !== true &&
		getSetting('updateStrategy', 'type') !== 'OnDelete'
	);
};

const formatOverview = (
	diff: Omit<RevisionDiff, 'objects'> & {readonly objects: readonly ArrangedDiff[]},
	limit: number,
): readonly StyledLine[] => {
	const {objects, chart, images, replicas} = diff;
	const list = (matches: (object: ArrangedDiff) => boolean): readonly string[] =>
		objects.filter(object => !object.hook && matches(object)).map(object => getShortName(object));
	const formatReplicas = ({address, path, before, after}: DiffHighlight): string =>
		`${shortenAddress(address ?? 'unnamed')} ${formatFieldPath(path)} ${before ?? '(none)'} → ${after ?? '(none)'}`;
	const jobs = hasDifferences(diff) ? objects.filter(object => object.hook && getDiffKind(object) === 'Job') : [];
	const itemsByLabel = {
		Removed: list(({state}) => state === 'removed'),
		Added: list(({state}) => state === 'added'),
		Renamed: objects.flatMap(object =>
			object.renamedFrom === undefined ? [] : `${shortenAddress(object.renamedFrom)} → ${getShortName(object)}`,
		),
		Chart: hasChartChanged(diff) ? [formatChartChange(chart)] : [],
		Images: images.map(({before, after}) =>
			formatImageChange(String(before ?? '(none)'), String(after ?? '(none)')),
		),
		Replicas: replicas.map(change => formatReplicas(change)),
		Restarts: list(object => object.renamedFrom === undefined && startsRollout(object)),
		Hooks: jobs.map(job => `${getShortName(job)} (${job.state})`),
	};
	return Object.entries(itemsByLabel)
		.flatMap(([label, items]) => toOverviewRows(label, limitItems([...new Set(items)], limit)))
		.map(({label, text}) => createStyledLine(`${label.padEnd(overviewLabelWidth)}${text}`));
};

function formatOwnChanges(
	object: ArrangedDiff,
	own: readonly LocatedChange[],
	options: DiffFormatOptions,
): readonly StyledLine[] {
	if (own.length === 0 && object.errors.length === 0 && object.why === null) {
		return [];
	}

	const changes = own.filter(({path}) => !isCrdSchemaField(getDiffKind(object), path));
	return [
		...limitLines(formatObjectDiff({...object, changes}, options), maxLinesPerResource),
		...(changes.length === own.length
			? []
			: [createStyledLine(`    … ${formatCount(own.length - changes.length, 'schema change')}`, 'quiet')]),
	];
}

/** A repeated change stands where its first resource would. Repeated labels and annotations come last. */
function formatCondensedResources(
	unsorted: readonly ArrangedDiff[],
	options: DiffFormatOptions,
): ReadonlyArray<readonly StyledLine[]> {
	const objects = sortByImportance(unsorted);
	const repeated = findRepeatedChanges(objects, ({changes}) => changes, getRepeatedChangeKey);
	const collapsed = new Set(repeated.flatMap(({changes}) => changes));
	const {metadata = [], fields = []} = Object.groupBy(repeated, ({changes}) =>
		getMetadataChangeKey(changes[0]!) === null ? 'fields' : 'metadata',
	);
	const formatGroups = (groups: typeof repeated, isNamed: boolean): ReadonlyArray<readonly StyledLine[]> => {
		const byResources = Map.groupBy(groups, ({resources}) =>
			resources.map(item => formatResourceTitle(item)).join(','),
		);
		return [...byResources.values()].map(group => {
			const {resources} = group[0]!;
			const names = limitItems(
				resources.map(item => getShortName(item)),
				maxOverviewItems,
			).join(', ');
			const title = `Same ${group.length === 1 ? 'change' : 'changes'} in ${resources.length} resources`;
			const lines = formatObjectChanges(
				{...resources[0]!, changes: group.map(({changes}) => changes[0]!)},
				options,
			);
			return [
				createStyledLine(isNamed ? `${title}: ${names}` : title, 'strong'),
				...limitLines(lines, maxLinesPerResource),
			];
		});
	};

	const fieldsByFirst = Map.groupBy(fields, ({resources}) => resources[0]);
	return [
		...objects.flatMap(object => [
			...formatGroups(fieldsByFirst.get(object) ?? [], true),
			formatOwnChanges(
				object,
				object.changes.filter(change => !collapsed.has(change)),
				options,
			),
		]),
		...formatGroups(metadata, false),
	];
}

/** Formats a revision diff: an overview and the values, followed by each changed resource. */
export function formatRevisionDiff(diff: RevisionDiff, options: DiffFormatOptions): readonly StyledLine[] {
	if (options.condensed !== true) {
		return joinLineBlocks([
			formatOverview(diff, Infinity),
			...formatValuesDiff(diff, options),
			...diff.objects
				.filter(({state, errors}) => state !== 'equal' || errors.length > 0)
				.map(object => formatObjectDiff(object, options)),
		]);
	}

	const objects = diff.summary.complete ? mergeRenames(diff.objects) : diff.objects;
	const highlights = objects.length < diff.objects.length && {
		images: findImageChanges(objects),
		replicas: findReplicaChanges(objects),
	};
	return joinLineBlocks([
		formatOverview({...diff, ...highlights, objects}, maxOverviewItems),
		...formatValuesDiff(diff, options),
		...formatCondensedResources(objects, options),
	]);
}

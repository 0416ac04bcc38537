import type {ChartIdentity} from '../helm/types.ts';
import {createRedactedLookup, type Redactor} from '../redact/types.ts';
import {formatFieldPath, lookupField} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import type {JsonValue} from '../shared/json.ts';
import {createStyledLine, formatDiffSide, joinLineBlocks, type StyledLine} from '../shared/styled-line.ts';
import {
	excerptLongLines,
	findRepeatedChanges,
	getMetadataChangeKey,
	isCrdSchemaField,
	limitItems,
	limitLines,
	overviewLabelWidth,
	shortenAddress,
	toOverviewRows,
} from './condense.ts';
import {diffLines} from './lines.ts';
import {hasChartChanged, hasDifferences} from './summary.ts';
import type {DiffChange, DiffHighlight, ObjectDiff, RevisionDiff, ValuesDiff} from './types.ts';

export type RedactedChange = {readonly before: JsonValue; readonly after: JsonValue};

type DiffRedactor = Pick<Redactor, 'json' | 'fingerprint'>;

const createChangeRedactor = (
	redactor: DiffRedactor,
	documents: {readonly before: JsonValue; readonly after: JsonValue},
	root: readonly string[],
): ((change: DiffChange) => RedactedChange) => {
	const [redactBefore, redactAfter] = [
		createRedactedLookup(redactor, documents.before, root),
		createRedactedLookup(redactor, documents.after, root),
	];
	return ({before, after, locations: paths}) => ({
		before: redactBefore(paths.before, before),
		after: redactAfter(paths.after, after),
	});
};

/** Creates a function that redacts both values of a change in the context of the whole resource. */
export const createObjectDiffRedactor = (
	redactor: DiffRedactor,
	{before, after}: Pick<ObjectDiff, 'before' | 'after'>,
): ((change: DiffChange) => RedactedChange) =>
	createChangeRedactor(redactor, {before: before?.value ?? null, after: after?.value ?? null}, []);

/** Creates a function that redacts changes to release values in the same way as `show NAME values`. */
export const createValuesDiffRedactor = (
	redactor: DiffRedactor,
	values: Pick<ValuesDiff, 'before' | 'after' | 'computed'>,
): ((change: DiffChange) => RedactedChange) =>
	createChangeRedactor(redactor, values, [values.computed ? 'values' : 'config']);

/** Both revisions must be registered with the redactor. `isLate` returns true once the time limit has passed. */
type DiffFormatOptions = {
	readonly redactor: Pick<Redactor, 'json' | 'fingerprint' | 'text'>;
	readonly isLate: () => boolean;
	/** Starts with an overview, collapses repeated labels and CRD schemas, and shortens long values. */
	readonly condensed?: boolean;
};

const maxLinesPerChange = 16;
const maxLinesPerResource = 40;
const maxOverviewItems = 8;

const diffMarkerStyles = {'-': 'before', '+': 'after', ' ': 'quiet', '@': 'quiet'} as const;

const isMultilineString = (value: JsonValue): value is string => typeof value === 'string' && value.includes('\n');

/** Formats a line diff, or only the line counts if the time limit has passed or too many lines differ. */
const formatTextDiff = (name: string, before: string, after: string, isLate: () => boolean): readonly StyledLine[] => {
	const head = createStyledLine(`    ${name}:`, 'plain', true);
	if (before === after) {
		return [head, createStyledLine('      only redacted values differ', 'quiet')];
	}

	const timedOut = isLate();
	const lines = timedOut ? null : diffLines(before, after);
	const getLineCount = (text: string): number => text.trimEnd().split('\n').length;
	return lines === null
		? [
				head,
				createStyledLine(
					`      ${timedOut ? 'comparison timed out' : 'too many changes to show'}: ` +
						`${formatCount(getLineCount(before), 'line')} before, ` +
						`${formatCount(getLineCount(after), 'line')} after`,
					'bad',
				),
			]
		: [
				head,
				...lines.map(({mark, text}) =>
					mark === '@'
						? createStyledLine(`      ${text}`, 'quiet')
						: createStyledLine(`  ${mark}   ${text}`, diffMarkerStyles[mark]),
				),
			];
};

const formatDiffChange = (
	{path, change}: DiffChange,
	{before, after}: RedactedChange,
	{isLate}: DiffFormatOptions,
): readonly StyledLine[] => {
	const name = formatFieldPath(path);
	if (
		change === 'changed' &&
		typeof before === 'string' &&
		typeof after === 'string' &&
		(isMultilineString(before) || isMultilineString(after))
	) {
		return formatTextDiff(name, before, after, isLate);
	}

	return [
		...(change === 'added' ? [] : formatDiffSide({name, value: before, mark: '-', first: true})),
		...(change === 'removed' ? [] : formatDiffSide({name, value: after, mark: '+', first: change === 'added'})),
	];
};

/** Unnamed resources are identified by kind, template and line. */
const formatResourceTitle = ({address, source, hook, before, after}: ObjectDiff): string => {
	const {kind, line} = (after ?? before)!;
	const name = address ?? `unnamed ${kind ?? 'document'}${source === null ? '' : ` from ${source}`}, line ${line}`;
	return hook ? `${name} (hook)` : name;
};

function formatDiffChanges(
	changes: readonly DiffChange[],
	redact: (change: DiffChange) => RedactedChange,
	options: DiffFormatOptions,
): readonly StyledLine[] {
	const lines: StyledLine[] = [];
	for (const change of changes) {
		const formatted = formatDiffChange(change, redact(change), options);
		lines.push(
			...(options.condensed === true
				? limitLines(excerptLongLines(formatted, options.redactor), maxLinesPerChange)
				: formatted),
		);
	}

	return lines;
}

function formatObjectDiff(object: ObjectDiff, options: DiffFormatOptions): readonly StyledLine[] {
	const redact = createObjectDiffRedactor(options.redactor, object);
	const changedLines = formatDiffChanges(object.changes, change => redact(change), options);
	return [
		createStyledLine(`${formatResourceTitle(object)}  ${object.state}`, 'strong', object.changes.length === 0),
		...(object.why === null ? [] : [createStyledLine(`  ${object.why}`, 'bad')]),
		...object.faults.map(({side, line, column, message}) =>
			createStyledLine(`  parse error (${side}) at line ${line}, column ${column}: ${message}`, 'bad'),
		),
		...changedLines,
	];
}

const formatChartIdentity = ({name, version, appVersion}: ChartIdentity): string =>
	`${name ?? 'unknown'} ${version ?? '(unknown version)'}${appVersion === null ? '' : `, app version ${appVersion}`}`;

const formatHighlights = (title: string, highlights: readonly DiffHighlight[]): ReadonlyArray<readonly StyledLine[]> =>
	highlights.length === 0
		? []
		: [
				[
					createStyledLine(title, 'strong'),
					...highlights.flatMap(({address, path, before, after}) => [
						createStyledLine(`    ${address ?? 'unnamed resource'} ${formatFieldPath(path)}`),
						...(before === null ? [] : [createStyledLine(`  - ${before}`, 'before')]),
						...(after === null ? [] : [createStyledLine(`  + ${after}`, 'after')]),
					]),
				],
			];

function formatValuesDiff({values}: RevisionDiff, options: DiffFormatOptions): ReadonlyArray<readonly StyledLine[]> {
	if (values.changes.length === 0 && values.why === null) {
		return [];
	}

	const redact = createValuesDiffRedactor(options.redactor, values);
	const changedLines = formatDiffChanges(values.changes, change => redact(change), options);
	return [
		[
			createStyledLine(values.computed ? 'Computed values' : 'User-supplied values', 'strong'),
			...(values.why === null ? [] : [createStyledLine(`  ${values.why}`, 'bad')]),
			...changedLines,
		],
	];
}

const formatChartDiff = (diff: RevisionDiff): ReadonlyArray<readonly StyledLine[]> =>
	hasChartChanged(diff)
		? [
				[
					createStyledLine('Chart', 'strong'),
					createStyledLine(`  - ${formatChartIdentity(diff.chart.before)}`, 'before'),
					createStyledLine(`  + ${formatChartIdentity(diff.chart.after)}`, 'after'),
				],
			]
		: [];

export const formatDiffSummary = ({
	objects,
	equal,
	differs,
	added,
	removed,
	changes,
	values,
	complete,
}: RevisionDiff['summary']): string => {
	const states = Object.entries({differs, added, removed, equal})
		.filter(([, count]) => count > 0)
		.map(([state, count]) => `${count} ${state === 'differs' && count > 1 ? 'differ' : state}`);
	return [
		`${formatCount(objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...(changes === 0 ? [] : [formatCount(changes, 'difference')]),
		...(values === 0 ? [] : [`${formatCount(values, 'value')} changed`]),
		...(complete ? [] : ['time limit reached, so some resources were compared as text only']),
	].join('; ');
};

const getKind = ({before, after}: ObjectDiff): string | null => (after ?? before)!.kind;

const startsRollout = (object: ObjectDiff): boolean => {
	const getSetting = (...path: readonly string[]): JsonValue | undefined =>
		lookupField(object.after?.value ?? null, ['spec', ...path])?.value;
	return (
		['Deployment', 'StatefulSet', 'DaemonSet'].includes(getKind(object) ?? '') &&
		object.changes.some(({path}) => path[0] === 'spec' && path[1] === 'template') &&
		getSetting('paused') !== true &&
		getSetting('updateStrategy', 'type') !== 'OnDelete'
	);
};

const formatOverview = (diff: RevisionDiff): readonly StyledLine[] => {
	const {objects, chart, images, replicas} = diff;
	const rows = (label: string, items: readonly string[]) =>
		toOverviewRows(label, limitItems([...new Set(items)], maxOverviewItems));
	const getName = (object: ObjectDiff): string =>
		object.address === null ? formatResourceTitle(object) : shortenAddress(object.address);
	const list = (matches: (object: ObjectDiff) => boolean): readonly string[] =>
		objects.filter(object => !object.hook && matches(object)).map(object => getName(object));
	const formatChange = ({before, after}: DiffHighlight): string => `${before ?? '(none)'} → ${after ?? '(none)'}`;
	const jobs = hasDifferences(diff) ? objects.filter(object => object.hook && getKind(object) === 'Job') : [];
	return [
		...rows(
			'Removed',
			list(({state}) => state === 'removed'),
		),
		...rows(
			'Added',
			list(({state}) => state === 'added'),
		),
		...rows(
			'Chart',
			hasChartChanged(diff) ? [`${formatChartIdentity(chart.before)} → ${formatChartIdentity(chart.after)}`] : [],
		),
		...rows(
			'Images',
			images.map(image => formatChange(image)),
		),
		...rows(
			'Replicas',
			replicas.map(
				change =>
					`${shortenAddress(change.address ?? 'unnamed')} ${formatFieldPath(change.path)} ${formatChange(change)}`,
			),
		),
		...rows('Restarts', list(startsRollout)),
		...rows(
			'Hooks',
			jobs.map(job => `${getName(job)} (${job.state})`),
		),
	].map(({label, text}) => createStyledLine(`${label.padEnd(overviewLabelWidth)}${text}`));
};

const formatCondensedDiff = (diff: RevisionDiff, options: DiffFormatOptions): readonly StyledLine[] => {
	const repeated = findRepeatedChanges(diff.objects, ({changes}) => changes, getMetadataChangeKey);
	const collapsed = new Set(repeated.flatMap(({changes}) => changes));
	const resources = diff.objects.map(object => {
		const own = object.changes.filter(change => !collapsed.has(change));
		if (own.length === 0 && object.faults.length === 0 && object.why === null) {
			return [];
		}

		const changes = own.filter(({path}) => !isCrdSchemaField(getKind(object), path));
		return [
			...limitLines(formatObjectDiff({...object, changes}, options), maxLinesPerResource),
			...(changes.length === own.length
				? []
				: [createStyledLine(`    … ${formatCount(own.length - changes.length, 'schema change')}`, 'quiet')]),
		];
	});
	const shared = repeated.map(({resource, changes, count}) => [
		createStyledLine(`Same change in ${count} resources`, 'strong'),
		...formatDiffChanges(changes.slice(0, 1), createObjectDiffRedactor(options.redactor, resource), options),
	]);
	return joinLineBlocks(
		[formatOverview(diff), ...formatValuesDiff(diff, options), ...resources, ...shared].filter(
			block => block.length > 0,
		),
	);
};

/**
 * Formats a revision diff: the chart, images, replicas and values, followed by each changed resource with its old (`-`)
 * and new (`+`) fields.
 */
export const formatRevisionDiff = (diff: RevisionDiff, options: DiffFormatOptions): readonly StyledLine[] =>
	options.condensed === true
		? formatCondensedDiff(diff, options)
		: joinLineBlocks([
				...formatChartDiff(diff),
				...formatHighlights('Images', diff.images),
				...formatHighlights('Replicas', diff.replicas),
				...formatValuesDiff(diff, options),
				...diff.objects
					.filter(({state, faults}) => state !== 'equal' || faults.length > 0)
					.map(object => formatObjectDiff(object, options)),
			]);

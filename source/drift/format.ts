import type {Health, HealthStatus, PodHealth} from '../health/types.ts';
import type {Redactor} from '../redact/types.ts';
import {formatFieldPath} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import {
	createStyledLine,
	formatDiffSide,
	joinLineBlocks,
	type LineStyle,
	type StyledLine,
} from '../shared/styled-line.ts';
import {isResourceIgnored} from './ignore.ts';
import {createDriftRedactors, type DriftRedactors} from './redact.ts';
import type {
	ApplyOutcomeStatus,
	DriftChange,
	DriftReport,
	DriftState,
	DriftSummary,
	FieldOwner,
	IgnoreRuleUsage,
	ObjectDrift,
} from './types.ts';

const unusedRuleMessages: Readonly<Record<Exclude<IgnoreRuleUsage['idle'], null>, string>> = {
	'no-object': 'matches no resource in this release',
	'no-field': 'the matching resources have no such field',
	'no-difference': 'no differences at this path',
};

const formatUnusedRule = ({number, line, paths, idle: unused}: IgnoreRuleUsage): StyledLine =>
	createStyledLine(
		`  rule ${number}, line ${line} ` +
			`(${paths.map(path => (path === '' ? 'entire resource' : path)).join(', ')}): ` +
			(unused === null ? '' : unusedRuleMessages[unused]),
		unused === 'no-field' ? 'attention' : 'quiet',
	);

/**
 * Formats the ignore rules that had no effect.
 *
 * A rule for a nonexistent field is always listed, because it is probably a mistake. Rules for other releases are only
 * counted. With `all`, every unused rule is listed.
 */
export const formatUnusedRules = (
	{rules, rulesFile}: Pick<DriftReport, 'rules' | 'rulesFile'>,
	all: boolean,
): readonly StyledLine[] => {
	const unused = rules.filter(rule => rule.idle !== null);
	const listedRules = all ? unused : unused.filter(rule => rule.idle === 'no-field');
	const unmatchedCount = all ? 0 : unused.filter(rule => rule.idle === 'no-object').length;
	return listedRules.length + unmatchedCount === 0
		? []
		: [
				createStyledLine(`Unused ignore rules in ${rulesFile ?? 'the config file'}`),
				...listedRules.map(rule => formatUnusedRule(rule)),
				...(unmatchedCount === 0
					? []
					: [
							createStyledLine(
								`  ${formatCount(unmatchedCount, 'rule')} matching no resource in this release`,
								'quiet',
							),
						]),
			];
};

const outcomeLabels: Readonly<Record<ApplyOutcomeStatus, string>> = {
	restored: 'reverted',
	survives: 'kept',
	fails: 'fails',
	unknown: 'unknown',
};

/** Returns no lines for a missing or unlisted resource, whose state already describes the change. */
const formatFieldValues = (
	{path, change, stored, live}: Pick<DriftChange, 'path' | 'change' | 'stored' | 'live'>,
	redactors: DriftRedactors,
): readonly StyledLine[] =>
	path.length === 0
		? []
		: [
				...(change === 'extra'
					? []
					: formatDiffSide({
							name: formatFieldPath(path),
							value: redactors.stored(path, stored),
							mark: '-',
							first: true,
						})),
				...(change === 'missing'
					? []
					: formatDiffSide({
							name: formatFieldPath(path),
							value: redactors.live(path, live),
							mark: '+',
							first: change === 'extra',
						})),
			];

const formatFieldOwner = (blame: FieldOwner | null): string => {
	if (blame === null) {
		return 'an unknown field manager';
	}

	const {manager, operation, subresource, time, label} = blame;
	const displayName = label ?? manager ?? 'an unnamed field manager';
	return [
		displayName,
		...(manager === null || manager === displayName ? [] : [`field manager ${manager}`]),
		...(operation === null ? [] : [operation]),
		...(subresource === null ? [] : [`subresource ${subresource}`]),
		...(time === null ? [] : [time]),
	].join(', ');
};

const describeOutcomes = ({next: {upgrade, rollback}}: DriftChange): readonly string[] => [
	`next upgrade: ${outcomeLabels[upgrade.outcome]}. ${upgrade.reason}`,
	`rollback: ${outcomeLabels[rollback.outcome]}. ${rollback.reason}`,
];

/** Returns the predictions that hold for every change, if the changes fall into several groups. */
const findSharedOutcomes = (groups: ReadonlyArray<readonly DriftChange[]>): readonly string[] => {
	const [first = [], ...rest] = groups.flat().map(change => describeOutcomes(change));
	return groups.filter(group => group.length > 0).length < 2
		? []
		: first.filter(text => rest.every(outcomes => outcomes.includes(text)));
};

/** The predictions that a report states once, and that `buildDriftSection` can therefore leave out. */
export const findReportOutcomes = ({objects}: Pick<DriftReport, 'objects'>): readonly string[] =>
	findSharedOutcomes(objects.map(({changes}) => changes));

export const formatReportOutcomes = (outcomes: readonly string[]): readonly StyledLine[] =>
	outcomes.length === 0
		? []
		: [createStyledLine('For every difference:'), ...outcomes.map(text => createStyledLine(`  ${text}`))];

/** Lists fields together if they have the same field manager and fare the same in the next upgrade or rollback. */
const formatDriftChanges = (
	changes: readonly DriftChange[],
	redactors: DriftRedactors,
	stated: readonly string[],
): readonly StyledLine[] => {
	const groups = [
		...Map.groupBy(changes, change =>
			[formatFieldOwner(change.blame), ...describeOutcomes(change)].join('\n'),
		).values(),
	];
	const shared = findSharedOutcomes(groups).filter(text => !stated.includes(text));
	return [
		...groups.flatMap(group => {
			const first = group[0]!;
			return [
				...group.flatMap(change => formatFieldValues(change, redactors)),
				...(first.blame === null ? [] : [createStyledLine(`      ${formatFieldOwner(first.blame)}`)]),
				...describeOutcomes(first)
					.filter(text => !stated.includes(text) && !shared.includes(text))
					.map(text => createStyledLine(`      ${text}`, 'quiet')),
			];
		}),
		...shared.map(text => createStyledLine(`  For all of these, ${text}`, 'quiet')),
	];
};

/** Lists the fields that share an explanation together, followed by that explanation. */
const formatExplainedFields = <T>(
	fields: readonly T[],
	explain: (field: T) => string,
	format: (field: T) => readonly StyledLine[],
): readonly StyledLine[] =>
	[...Map.groupBy(fields, explain)].flatMap(([explanation, group]) => [
		...group.flatMap(field => format(field)),
		createStyledLine(`      ${explanation}`, 'quiet'),
	]);

const healthStatusStyles: Readonly<Record<HealthStatus, LineStyle>> = {
	ready: 'good',
	progressing: 'attention',
	failed: 'bad',
	unknown: 'quiet',
};

const isFailedOrProgressing = ({health}: Pick<ObjectDrift, 'health'>): boolean =>
	health !== null && (health.status === 'failed' || health.status === 'progressing');

/** Appends the restart count unless the reason already includes it. */
const formatPodLine = ({name, restarts, reason}: PodHealth): StyledLine =>
	createStyledLine(
		`    pod ${name}: ${reason ?? 'ready'}` +
			(restarts === 0 || (reason ?? '').includes(formatCount(restarts, 'restart'))
				? ''
				: `, ${formatCount(restarts, 'restart')}`),
	);

/** Formats the pods that are not ready, the warning events and the end of a failing container's log. */
const formatHealthDetails = ({pods, events, log}: Health): readonly StyledLine[] => [
	...pods.filter(({reason}) => reason !== null).map(pod => formatPodLine(pod)),
	...events.map(event =>
		createStyledLine(
			`    event ${event.reason} on ${event.object}, ${formatCount(event.count, 'time')}: ${event.message}`,
		),
	),
	...log.map(text => createStyledLine(`    | ${text}`, 'quiet')),
];

const formatHealthLines = (health: Health): readonly StyledLine[] => [
	createStyledLine(
		`  ${health.status}${health.reason === null ? '' : `: ${health.reason}`}`,
		healthStatusStyles[health.status],
	),
	...formatHealthDetails(health),
];

const driftStateStyles: Readonly<Record<DriftState, LineStyle>> = {
	equal: 'good',
	differs: 'attention',
	missing: 'bad',
	foreign: 'bad',
	unlisted: 'attention',
	waiting: 'quiet',
	unknown: 'quiet',
};

/** A collapsible section for one resource. `body` is always visible, and `hidden` appears when it is expanded. */
export type ResourceSection = {
	readonly address: string;
	/** The short status shown in the heading. */
	readonly label: string;
	/** The counts shown in the heading, such as `2 fields, 5 ignored`. May be empty. */
	readonly counts: string;
	readonly role: LineStyle;
	/** Whether the resource as a whole needs attention, as opposed to individual fields. */
	readonly change: boolean;
	readonly body: readonly StyledLine[];
	readonly hidden: readonly StyledLine[];
};

const joinWithCommas = (...parts: ReadonlyArray<string | null>): string =>
	parts.filter(part => part !== null).join(', ');

/**
 * Builds the drift section for a resource. Ignored differences and fields added by others are slow to format, so they
 * are included only if `isExpanded` is set. The live resource must already be registered with the redactor.
 */
export function buildDriftSection(
	object: ObjectDrift,
	redactor: Redactor,
	isExpanded: boolean,
	reportOutcomes: readonly string[] = [],
): ResourceSection {
	const {address, state, why, changes, warnings, folded, extras, health} = object;
	const redactors = createDriftRedactors(redactor, object);
	const driftLines = formatDriftChanges(changes, redactors, reportOutcomes);
	const ignoredLines = formatExplainedFields(
		isExpanded ? folded : [],
		({reason}) => `ignored: ${reason}`,
		field => formatFieldValues(field, redactors),
	);
	const addedLines = formatExplainedFields(
		isExpanded ? extras : [],
		({blame}) => `added by ${formatFieldOwner(blame)}`,
		({path, live}) =>
			formatDiffSide({name: formatFieldPath(path), value: redactors.live(path, live), mark: '+', first: true}),
	);
	const fieldCount = changes.filter(({path}) => path.length > 0).length;
	return {
		address,
		label: state,
		counts: joinWithCommas(
			fieldCount === 0 ? null : formatCount(fieldCount, 'field'),
			folded.length === 0 ? null : `${folded.length} ignored`,
			extras.length === 0 ? null : `${extras.length} added by others`,
		),
		role: driftStateStyles[state],
		change: fieldCount < changes.length || state === 'unknown',
		body: [
			...(why === null ? [] : [createStyledLine(`  ${why}`)]),
			...driftLines,
			...warnings.map(({message}) => createStyledLine(`  warning: ${message}`, 'attention')),
			...(health !== null && isFailedOrProgressing(object) ? formatHealthLines(health) : []),
		],
		hidden: [...ignoredLines, ...addedLines],
	};
}

/** Counts the pods for the heading and lists the ready ones for the expanded view. */
const summarizePods = (health: Health | null): Pick<ResourceSection, 'counts' | 'hidden'> => {
	const pods = health?.pods ?? [];
	const ready = pods.filter(({reason}) => reason === null);
	const notReadyCount = pods.length - ready.length;
	const uncheckedCount = Math.max((health?.podCount ?? 0) - pods.length, 0);
	const folded = ready.length + uncheckedCount;
	return {
		counts: joinWithCommas(
			notReadyCount === 0 ? null : `${formatCount(notReadyCount, 'pod')} not ready`,
			folded === 0 ? null : `${formatCount(folded, notReadyCount === 0 ? 'pod' : 'other pod')} hidden`,
		),
		hidden: [
			...ready.map(pod => formatPodLine(pod)),
			...(uncheckedCount === 0
				? []
				: [createStyledLine(`    and ${formatCount(uncheckedCount, 'more pod')} (not checked)`, 'quiet')]),
		],
	};
};

/** Builds the health section for a resource, with its pods, warning events and logs. Ready pods are collapsed. */
export const buildHealthSection = ({address, state, why, health}: ObjectDrift): ResourceSection => {
	const isPresent = state === 'equal' || state === 'differs';
	const status = health?.status ?? 'unknown';
	const {counts, hidden} = summarizePods(health);
	const reason = health?.reason ?? null;
	return {
		address,
		label: isPresent ? status : joinWithCommas(state, health?.status ?? null),
		counts,
		role: isPresent ? healthStatusStyles[status] : driftStateStyles[state],
		change: state === 'missing' || isFailedOrProgressing({health}),
		body: [
			...(why === null ? [] : [createStyledLine(`  ${why}`)]),
			...(reason === null ? [] : [createStyledLine(`  ${reason}`)]),
			...(health === null ? [] : formatHealthDetails(health)),
		],
		hidden,
	};
};

const needsAttention = ({change, body}: ResourceSection): boolean => change || body.length > 0;

/** Moves sections that have something to report to the front, otherwise preserving the order. */
export const sortSectionsByAttention = <T extends ResourceSection>(blocks: readonly T[]): readonly T[] => [
	...blocks.filter(block => needsAttention(block)),
	...blocks.filter(block => !needsAttention(block)),
];

const healthOrder: readonly string[] = ['failed', 'progressing', 'unknown', 'ready'];

/** Returns a sort key that puts missing resources first, followed by the least healthy. */
export const getHealthRank = ({state, health}: Pick<ObjectDrift, 'state' | 'health'>): number =>
	state === 'missing' ? -1 : healthOrder.indexOf(health?.status ?? 'unknown');

/** Formats the counts for a title, such as `3 differences, 23 ignored`. */
export const formatDriftCounts = ({changes, folded: ignored, extras, unknown}: DriftSummary): string =>
	[
		changes === 0 ? 'no drift' : `${changes} ${changes === 1 ? 'difference' : 'differences'}`,
		...(ignored === 0 ? [] : [`${ignored} ignored`]),
		...(extras === 0 ? [] : [`${extras} added by others`]),
		...(unknown === 0 ? [] : [`${unknown} unknown`]),
	].join(', ');

export const formatDriftSummary = (summary: DriftSummary): string => {
	const states = (Object.keys(driftStateStyles) as DriftState[])
		.filter(state => (summary[state] ?? 0) > 0)
		.map(state => `${summary[state]} ${state}`);
	return [
		`${formatCount(summary.objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...(summary.changes === 0 ? [] : [formatCount(summary.changes, 'difference')]),
		...(summary.folded === 0 ? [] : [`${summary.folded} ignored`]),
		...(summary.extras === 0 ? [] : [`${summary.extras} added by others`]),
	].join('; ');
};

const formatResourceSection = ({
	address,
	label: status,
	role,
	change,
	body,
	hidden,
}: ResourceSection): readonly StyledLine[] => [
	createStyledLine(`${address}  ${status}`, role, change),
	...body,
	...hidden,
];

/** Lists what could not be read, with the missing permission if there is one. */
export const formatDriftReadErrors = ({unknown}: Pick<DriftReport, 'unknown'>): readonly StyledLine[] =>
	unknown.length === 0
		? []
		: [
				createStyledLine('Not checked'),
				...unknown.map(({what, verb}) =>
					createStyledLine(`  ${what}${verb === null ? '' : ` (${verb})`}`, 'quiet'),
				),
			];

/**
 * Formats each drifted resource with its stored (`-`) and live (`+`) values. Matching resources appear only if they are
 * unhealthy or have warnings. `all` adds ignored differences and fields added by others.
 *
 * The live resources must already have been registered with the redactor.
 */
export const formatDriftReport = (report: DriftReport, redactor: Redactor, all: boolean): readonly StyledLine[] => {
	const outcomes = findReportOutcomes(report);
	return joinLineBlocks([
		...report.objects
			.filter(
				object =>
					(object.state !== 'equal' && !isResourceIgnored(object)) ||
					object.warnings.length > 0 ||
					isFailedOrProgressing(object) ||
					(all && object.folded.length + object.extras.length > 0),
			)
			.map(object => formatResourceSection(buildDriftSection(object, redactor, all, outcomes))),
		...[formatReportOutcomes(outcomes), formatUnusedRules(report, all), formatDriftReadErrors(report)].filter(
			lines => lines.length > 0,
		),
	]);
};

export const formatReadyCount = ({objects}: DriftReport): string => {
	const evaluated = objects.filter(({health}) => health !== null);
	const ready = evaluated.filter(({health}) => health?.status === 'ready').length;
	const missing = objects.filter(({state}) => state === 'missing').length;
	return (
		`${ready} of ${objects.length} ${objects.length === 1 ? 'resource' : 'resources'} ` +
		`ready${missing === 0 ? '' : `, ${missing} missing`}`
	);
};

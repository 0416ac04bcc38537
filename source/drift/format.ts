import type {Redactor} from '../redact/types.ts';
import {compact} from '../shared/compact.ts';
import {readFieldChange, type FieldChange} from '../shared/diff/change.ts';
import {formatFieldChanges, realignLists} from '../shared/diff/fields.ts';
import {formatCount} from '../shared/format.ts';
import {createStyledLine, joinLineBlocks, type LineStyle, type StyledLine} from '../shared/styled-line.ts';
import {isResourceIgnored} from './ignore.ts';
import {getSidePath} from './location.ts';
import {describeFieldManager} from './managed-fields/managers.ts';
import {hasDrifted, isAdopted} from './object-state.ts';
import {createDriftRedactors, type DriftRedactors} from './redact.ts';
import type {
	ApplyOutcome,
	ApplyOutcomeStatus,
	DriftChange,
	DriftField,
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
const formatUnusedRules = (
	{rules, rulesFile}: Pick<DriftReport, 'rules' | 'rulesFile'>,
	all: boolean,
): readonly StyledLine[] => {
	const unused = rules.filter(rule => rule.idle !== null);
	const listedRules = all ? unused : unused.filter(rule => rule.idle === 'no-field');
	const unmatchedCount = all ? 0 : unused.filter(rule => rule.idle === 'no-object').length;
	return listedRules.length + unmatchedCount === 0
		? []
		: compact([
				createStyledLine(`Unused ignore rules in ${rulesFile ?? 'the config file'}`),
				...listedRules.map(rule => formatUnusedRule(rule)),
				unmatchedCount > 0 &&
					createStyledLine(
						`  ${formatCount(unmatchedCount, 'rule')} matching no resource in this release`,
						'quiet',
					),
			]);
};

/** `time` is when a field manager last wrote. Each front end appends it to the text in its own form. */
export type DriftLine = StyledLine & {readonly time?: string | null};

const outcomeLabels: Readonly<Record<ApplyOutcomeStatus, string>> = {
	restored: 'reverts it',
	survives: 'keeps it',
	fails: 'fails',
	unknown: 'unknown',
};

type ResourceContext = {readonly object: ObjectDrift; readonly redactor: Redactor; readonly sides: DriftRedactors};

/** Formats fields from their stored to their live values. The state describes a missing or unlisted resource. */
function formatFields(
	fields: readonly DriftField[],
	{object, redactor, sides}: ResourceContext,
): readonly StyledLine[] {
	const redact = (field: DriftField): FieldChange => ({
		path: field.path,
		change: field.change,
		before: sides.stored(getSidePath(field, 'before'), field.before),
		after: sides.live(getSidePath(field, 'after'), field.after),
	});
	const changes = realignLists(
		fields.filter(({path}) => path.length > 0).map(field => redact(field)),
		path => redact(readFieldChange(path, {before: object.document?.value ?? null, after: object.live})),
	);
	return formatFieldChanges(changes, {redactor, context: 0});
}

function formatOwner(verb: string, owner: FieldOwner | null): DriftLine {
	const name = (owner && describeFieldManager(owner)) ?? owner?.manager ?? 'an unknown field manager';
	const author = `${owner?.isGuess === true ? 'perhaps ' : ''}by ${name}`;
	return {...createStyledLine(`  ${verb} ${author}`), time: owner?.time ?? null};
}

/**
 * Removes the field manager's name from a prediction, so that identical predictions can be printed once. The
 * "Changed by" line already names the manager.
 */
const omitOwner = ({reason, ownership}: ApplyOutcome, blame: FieldOwner | null): string =>
	ownership !== undefined && blame !== null && !blame.isGuess && ownership.manager === (blame.manager ?? '')
		? `Another field manager owns it, ${ownership.effect}.`
		: reason;

/** A rollback is mentioned only if there is one and it would do something else than an upgrade. */
const describeOutcomes = ({next: {upgrade, rollback}, blame}: DriftChange): readonly string[] => [
	`Next upgrade: ${outcomeLabels[upgrade.outcome]}. ${omitOwner(upgrade, blame)}`,
	...(rollback.outcome === upgrade.outcome || rollback.lacksTarget
		? []
		: [`Rollback: ${outcomeLabels[rollback.outcome]}. ${rollback.reason}`]),
];

/** Returns null if there is nothing to predict. An operation can also fail on a difference that is ignored. */
function predictOperation(objects: readonly ObjectDrift[], operation: 'upgrade' | 'rollback'): string | null {
	const outcomes = objects
		.filter(object => !isAdopted(object))
		.flatMap(({changes}) => changes.map(({next}) => next[operation]))
		.filter(({lacksTarget}) => !lacksTarget);
	const has = (status: ApplyOutcomeStatus): boolean => outcomes.some(({outcome}) => outcome === status);
	if (has('fails') || objects.some(({warnings}) => warnings.some(({code}) => code === `${operation}-fails`))) {
		return 'will fail';
	}

	if (has('unknown') || outcomes.length === 0) {
		return has('unknown') ? 'cannot be fully predicted' : null;
	}

	return has('restored') ? `will revert ${has('survives') ? 'some of ' : ''}the changes` : 'will keep the changes';
}

/** Says what the next upgrade and a rollback will do with the drift as a whole. */
function formatOutlook({objects}: DriftReport): readonly StyledLine[] {
	const [upgrade, rollback] = [predictOperation(objects, 'upgrade'), predictOperation(objects, 'rollback')];
	const sentences =
		upgrade !== null && upgrade === rollback
			? [`The next upgrade or rollback ${upgrade}.`]
			: [upgrade && `The next upgrade ${upgrade}.`, rollback && `A rollback ${rollback}.`].filter(
					text => text !== null,
				);
	const role = [upgrade, rollback].includes('will fail') ? 'bad' : 'attention';
	return sentences.length === 0 ? [] : [createStyledLine(sentences.join(' '), role)];
}

/** Lists fields by their field manager. Fields with the same predicted outcome share one "Next upgrade" line. */
const formatDriftChanges = (context: ResourceContext): readonly DriftLine[] =>
	[...Map.groupBy(context.object.changes, change => describeOutcomes(change).join('\n')).values()].flatMap(
		changes => [
			...[...Map.groupBy(changes, ({blame}) => JSON.stringify(blame)).values()].flatMap(group => [
				...(group[0]!.path.length === 0 && group[0]!.blame === null
					? []
					: [formatOwner('Changed', group[0]!.blame)]),
				...formatFields(group, context),
			]),
			...describeOutcomes(changes[0]!).map(text => createStyledLine(`  ${text}`, 'quiet')),
		],
	);

const formatHarmlessFields = (context: ResourceContext): readonly DriftLine[] => [
	...[...Map.groupBy(context.object.folded, ({reason}) => reason)].flatMap(([reason, group]) => [
		createStyledLine(`  Ignored: ${reason}`, 'quiet'),
		...formatFields(group, context),
	]),
	...[...Map.groupBy(context.object.extras, ({blame}) => JSON.stringify(blame)).values()].flatMap(group => [
		formatOwner('Added', group[0]!.blame),
		...formatFields(group, context),
	]),
];

export const driftStateLabels: Readonly<Record<DriftState, string>> = {
	equal: 'unchanged',
	differs: 'changed',
	missing: 'missing',
	foreign: 'not owned by this release',
	unlisted: 'not in the manifest',
	waiting: 'not applied yet',
	unknown: 'not checked',
};

const driftStateStyles: Readonly<Record<DriftState, LineStyle>> = {
	equal: 'good',
	differs: 'attention',
	missing: 'bad',
	foreign: 'bad',
	unlisted: 'attention',
	waiting: 'quiet',
	unknown: 'quiet',
};

/** The lines of one resource. `hidden` lists its harmless differences, which are shown on request. */
export type DriftSection = {
	/** Not redacted. */
	readonly object: ObjectDrift;
	readonly label: string;
	readonly role: LineStyle;
	/** Whether the resource is listed even if harmless differences are not. */
	readonly isNotable: boolean;
	readonly body: readonly DriftLine[];
	readonly hidden: readonly DriftLine[];
};

function buildSection(object: ObjectDrift, redactor: Redactor, withHarmless: boolean): DriftSection {
	const {state, why, warnings} = object;
	const context = {object, redactor, sides: createDriftRedactors(redactor, object)};
	const isIgnored = isResourceIgnored(object);
	if (isAdopted(object)) {
		const body = [createStyledLine('  Run the upgrade again to add it to the manifest.')];
		return {object, label: 'adopted', role: 'quiet', isNotable: true, body, hidden: []};
	}

	return {
		object,
		label: `${driftStateLabels[state]}${isIgnored ? ' (ignored)' : ''}`,
		role: isIgnored ? 'quiet' : driftStateStyles[state],
		isNotable: (state !== 'equal' && !isIgnored) || warnings.length > 0,
		body: [
			...(why === null ? [] : [createStyledLine(`  ${why}`)]),
			...formatDriftChanges(context),
			...warnings.map(({message}) => createStyledLine(`  Warning: ${message}`, 'attention')),
		],
		hidden: withHarmless ? formatHarmlessFields(context) : [],
	};
}

const formatStateCounts = (summary: DriftSummary): string => {
	const states = (Object.keys(driftStateLabels) as DriftState[])
		.filter(state => (summary[state] ?? 0) > 0)
		.map(state => `${summary[state]} ${driftStateLabels[state]}`);
	return `${formatCount(summary.objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`;
};

function formatHeadline({objects, unknown}: DriftReport): string {
	const count = objects.filter(object => hasDrifted(object)).length;
	if (count > 0) {
		return `Drift in ${formatCount(count, 'resource')}`;
	}

	const isComplete = unknown.length === 0 && objects.every(({state}) => state !== 'unknown');
	return isComplete ? 'No drift' : 'No drift in what could be checked';
}

/** Matching the manifest does not mean working, so each unhealthy resource gets a line. Its pods are left to triage. */
const formatUnhealthyResources = ({objects}: DriftReport): readonly StyledLine[] =>
	objects.flatMap(({kind, name, health}) =>
		health?.status === 'failed' || health?.status === 'progressing'
			? [
					createStyledLine(
						`${kind}/${name} is not ready${health.reason === null ? '' : `: ${health.headline ?? health.reason}`}`,
					),
				]
			: [],
	);

/** Lists what could not be read, with the missing permission if there is one. */
const formatReadErrors = ({unknown}: DriftReport): readonly StyledLine[] =>
	unknown.length === 0
		? []
		: [
				createStyledLine('Not checked'),
				...unknown.map(({what, verb}) =>
					createStyledLine(`  ${what}${verb === null ? '' : ` (${verb})`}`, 'quiet'),
				),
			];

/** A drift report as both front ends show it. */
export type DriftText = Pick<DriftReport, 'release' | 'method'> & {
	readonly headline: string;
	readonly counts: string;
	/** The number of ignored differences and fields added by others. */
	readonly harmless: number;
	readonly outlook: readonly StyledLine[];
	/** Notable resources come first. */
	readonly sections: readonly DriftSection[];
	readonly footer: readonly StyledLine[];
};

/**
 * Harmless differences are slow to format, so `withHarmless` asks for them. `allRules` lists every unused ignore rule.
 * The live resources must already have been registered with the redactor.
 */
export const formatDrift = (
	report: DriftReport,
	redactor: Redactor,
	{withHarmless, allRules}: {readonly withHarmless: boolean; readonly allRules: boolean},
): DriftText => ({
	release: report.release,
	method: report.method,
	headline: formatHeadline(report),
	counts: formatStateCounts(report.summary),
	harmless: report.summary.folded + report.summary.extras,
	outlook: formatOutlook(report),
	sections: report.objects
		.map(object => buildSection(object, redactor, withHarmless))
		.toSorted((a, b) => Number(b.isNotable) - Number(a.isNotable)),
	footer: joinLineBlocks([
		formatUnhealthyResources(report),
		formatUnusedRules(report, allRules),
		formatReadErrors(report),
	]),
});

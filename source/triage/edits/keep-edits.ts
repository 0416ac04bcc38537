/** Offers to keep manual edits by copying them into the values. */
import type {DriftChange, ObjectDrift} from '../../drift/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {formatField, type RenderedChange} from '../../values/fields.ts';
import {buildChartFix, formatNames, formatResource} from '../causes/cause.ts';
import {formatSetting, type ValueSetting} from '../request.ts';
import type {Facts, Option} from '../types.ts';
import {findEditedValues, isSameField, type EditedValue} from './edited-values.ts';
import {postpone} from '../options/options.ts';
import {isController} from './revert-edits.ts';
import {listUniqueChanges, offerUpgrade} from '../options/upgrade-options.ts';

/** Beyond this, a command is too long to review, and finding its values takes too many renders. */
const maxKeptFields = 8;

/** What a controller set, such as an autoscaler's replica count, does not belong in the values. */
const isControlled = ({blame}: DriftChange): boolean => isController(blame?.manager);

const listManualEdits = ({changes}: ObjectDrift): readonly DriftChange[] =>
	changes.filter(change => !isControlled(change));

const listEditedValues = (facts: Facts, resource: ObjectDrift): readonly EditedValue[] =>
	listManualEdits(resource)
		.slice(0, maxKeptFields)
		.flatMap(change => findEditedValues(facts, resource, change));

const listSettings = (values: readonly EditedValue[]): readonly ValueSetting[] =>
	listUniqueChanges(values.flatMap(({setting}) => setting?.change ?? []));

/** Whether --set flags can reproduce every edit. They cannot if two edits would set the same key to different values. */
const isComplete = (resources: readonly ObjectDrift[], values: readonly EditedValue[]): boolean =>
	resources.every(
		({state, changes}) =>
			state === 'differs' && changes.length <= maxKeptFields && !changes.some(change => isControlled(change)),
	) &&
	values.length > 0 &&
	values.every(({setting}) => Boolean(setting?.change)) &&
	new Set(values.map(({setting}) => setting!.key)).size === listSettings(values).length;

/** The fields that the values would change although nobody edited them. */
const listSideEffects = (
	resources: readonly ObjectDrift[],
	values: readonly EditedValue[],
): readonly RenderedChange[] =>
	values
		.flatMap(({fields}) => fields)
		.filter(field => !resources.some(item => item.changes.some(({path}) => isSameField(item, path, field))));

const formatAssignments = (settings: readonly ValueSetting[]): string =>
	joinWithAnd(
		settings.map(setting => formatSetting(setting)),
		3,
	);

function offerValues(
	facts: Facts,
	subject: string,
	resources: readonly ObjectDrift[],
	values: readonly EditedValue[],
): Option {
	const others = [...new Set(listSideEffects(resources, values).map(field => formatField(field)))];
	// Server-side apply shares a field with the manager that set the same value (verified on Helm 4.3.1).
	const isShared = resources.some(({changes}) => changes.some(({next}) => next.upgrade.outcome === 'fails'));
	return offerUpgrade(facts, {
		title: `Keep ${subject}: set ${formatAssignments(listSettings(values))}`,
		effect: [
			'Upgrades with the edited values. Make the same change in your repository.',
			others.length > 0 && `This also changes ${joinWithAnd(others, 2)}.`,
			isShared &&
				'The field manager that made the edit still co-owns these fields, so the next upgrade that changes them needs --force-conflicts.',
		]
			.filter(Boolean)
			.join(' '),
		values: listSettings(values),
	});
}

/**
 * Offers one upgrade that copies all manual edits into the values. Returns null if an edit has no matching Helm value,
 * if the values would also change an unedited field outside `metadata`, or if a workload was scaled to zero.
 */
export function offerKeepAllEdits(facts: Facts, objects: readonly ObjectDrift[]): Option | null {
	const resources = objects.filter(({state}) => state !== 'equal');
	const changes = resources.flatMap(resource => resource.changes);
	if (changes.length > maxKeptFields || changes.some(({path, after}) => path.at(-1) === 'replicas' && after === 0)) {
		return null;
	}

	const values = resources.flatMap(resource => listEditedValues(facts, resource));
	const subject = resources.length === 1 ? `the edit of ${formatResource(resources[0]!)}` : 'all edits';
	return isComplete(resources, values) &&
		listSideEffects(resources, values).every(({path}) => path.includes('metadata'))
		? offerValues(facts, subject, resources, values)
		: null;
}

function describeChartChange(resource: ObjectDrift, values: readonly EditedValue[]): string {
	const {kind, changes} = resource;
	const formatPaths = (items: ReadonlyArray<Pick<DriftChange, 'path'>>): string =>
		joinWithAnd([...new Set(items.map(({path}) => formatFieldPath(path)))], 3);
	const unprinted = [...new Set(values.flatMap(({setting}) => (setting?.change === null ? [setting.key] : [])))];
	const unmatched = values.filter(({setting, candidates}) => setting === null && candidates.length === 0);
	const unconfirmed = values.flatMap(({setting, candidates}) => (setting === null ? candidates.slice(0, 1) : []));
	const unsearched = listManualEdits(resource).slice(maxKeptFields);
	const controlled = changes.filter(change => isControlled(change));
	return [
		listSettings(values).length > 0 && `Set ${formatAssignments(listSettings(values))}.`,
		unconfirmed.length > 0 && `Try ${formatAssignments(unconfirmed)}, which no render has confirmed.`,
		unprinted.length > 0 && `Copy the live content into ${joinWithAnd(unprinted, 3)}.`,
		unmatched.length > 0 &&
			(kind === 'Secret'
				? `Copy ${formatPaths(unmatched)} from the live Secret into your values file or the chart's template.`
				: `No value was found for ${formatPaths(unmatched)}: make that change in the values or the template.`),
		unsearched.length > 0 &&
			`Values were searched for ${maxKeptFields} fields only: also copy the edit of ${formatPaths(unsearched)}.`,
		controlled.length > 0 &&
			`If ${controlled[0]!.blame!.manager} should control ${formatPaths(controlled)}, remove that from the template.`,
	]
		.filter(Boolean)
		.join(' ');
}

/** An upgrade applies the whole release, so it reverts the edits of other resources, or fails on them. */
function describeOtherEdits(resource: ObjectDrift, objects: readonly ObjectDrift[]): string | null {
	const others = objects.filter(
		other =>
			other !== resource &&
			other.state === 'differs' &&
			other.changes.some(({next}) => next.upgrade.outcome !== 'survives'),
	);
	return others.length === 0
		? null
		: `a decision on ${formatNames(others.map(other => formatResource(other)))} first, because an upgrade applies every resource: revert those edits, or add their values`;
}

/**
 * Lists the settings to try with `helm template`. Covers all drifted resources, so that one upgrade can keep every
 * edit. If more than `maxKeptFields` fields were edited in total, covers only `resource`.
 */
function listCandidates(facts: Facts, resource: ObjectDrift, objects: readonly ObjectDrift[]): readonly ValueSetting[] {
	const resources = objects.flatMap(({changes}) => changes).length > maxKeptFields ? [resource] : objects;
	return resources.flatMap(item => listEditedValues(facts, item)).flatMap(({candidates}) => candidates);
}

/**
 * Offers to keep the manual edits of `resource`. The option has a command only if a Helm value was found for each edit
 * and the upgrade would not revert or conflict with an edit of the other drifted resources in `objects`.
 */
export function offerKeepEdit(
	facts: Facts,
	resource: ObjectDrift,
	objects: readonly ObjectDrift[] = [resource],
): Option {
	const subject = `the edit of ${formatResource(resource)}`;
	const values = listEditedValues(facts, resource);
	const candidates = facts.values === undefined ? listCandidates(facts, resource, objects) : [];
	const untried = candidates.length > 0 && {candidates: candidates.map(setting => [setting])};
	if (!isComplete([resource], values)) {
		return {...buildChartFix(`Keep ${subject}`, describeChartChange(resource, values)), ...untried};
	}

	const option = offerValues(facts, subject, [resource], values);
	const first = describeOtherEdits(resource, objects);
	const {command, needs} = first === null ? option : postpone(option, first);
	return {...option, command, needs, ...untried};
}

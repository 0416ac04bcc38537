/** Finds the Helm values that give a field a wanted value. Candidates come from the chart, and a render decides. */
import type {Release} from '../../helm/types.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {formatFieldPath, lookupField} from '../../shared/field-path.ts';
import {chainComparisons, joinWithAnd} from '../../shared/format.ts';
import {isJsonEqual, type Mapping} from '../../shared/json.ts';
import {perturb} from '../../values/experiment.ts';
import {mentionsValue, type RenderedChange} from '../../values/fields.ts';
import {inspectChart} from '../../values/inspect-chart.ts';
import {listKnownPaths} from '../../values/intended.ts';
import {formatValuePath, listLeaves, type Assignment, type ValuePath} from '../../values/paths.ts';
import type {ValueSetting} from '../request.ts';
import type {Facts, Option} from '../types.ts';
import {buildUpgradeOption} from './options.ts';
import {
	createSetting,
	findTrial,
	findValuePath,
	getLatestRelease,
	getTrialKey,
	listValuesEqualTo,
	offerUpgrade,
} from './upgrade-options.ts';

export type ValueEdit = {
	/** The conventional names of the value. */
	readonly key: RegExp;
	/** A field of the container or the pod, such as `readinessProbe.httpGet.port`. A render finds its value under any key. */
	readonly field?: string;
	/** Omit for a field of the pod. */
	readonly container?: string;
	/** The current content. Omit if the field is not set. */
	readonly from?: string;
	/** Null if only the user can choose the new value. */
	readonly to: string | number | null;
	/** The other fields that a new block needs, such as the handler of a probe. */
	readonly siblings?: Mapping;
};

/** The first setting is the one for the field itself. */
type Candidate = readonly ValueSetting[];

const maxCandidates = 6;

/** Lists the keys that the chart copies into the field's block, such as `podSecurityContext`, or that are named like it. */
function listNamedPaths(release: Release, field: string, isSet: boolean): readonly ValuePath[] {
	const [block = '', ...rest] = field.split('.');
	return listKnownPaths({defaults: release.chartValues, usage: inspectChart(release)}).flatMap(path => {
		const key = String(path.at(-1));
		if (key.toLowerCase().endsWith(block.toLowerCase())) {
			return [[...path, ...rest]];
		}

		return !isSet && key === rest.at(-1) ? [path] : [];
	});
}

/** A block that has an `enabled` switch gets its structure from the template. */
function listSiblings(values: Mapping, path: ValuePath, siblings: Mapping): readonly Assignment[] {
	const block = path.slice(0, -1);
	const leaves = Object.keys(siblings).length === 0 ? [] : listLeaves(siblings, true, block);
	return lookupField(values, [...block, 'enabled'])?.value === false
		? [{path: [...block, 'enabled'], value: true}, ...leaves.filter(leaf => leaf.path.length === path.length)]
		: leaves;
}

function listCandidates(facts: Facts, resourceName: string, edit: ValueEdit): readonly Candidate[] {
	const {key, field, container, from, to, siblings = {}} = edit;
	const release = getLatestRelease(facts);
	if (release === null || field === undefined) {
		return [];
	}

	const owners = `${resourceName} ${container ?? ''}`.replaceAll('-', '').toLowerCase();
	const isOwn = ([first]: ValuePath): boolean => owners.includes(String(first).replaceAll('-', '').toLowerCase());
	const isNamed = (path: ValuePath): boolean => key.test(formatValuePath(path));
	const values = computeReleaseValues(release);
	const paths = [
		...(from === undefined ? [] : listValuesEqualTo(release, from).map(({path}) => path)),
		...listNamedPaths(release, field, from !== undefined),
	].toSorted((a, b) =>
		chainComparisons(Number(isNamed(b)) - Number(isNamed(a)), Number(isOwn(b)) - Number(isOwn(a))),
	);
	const candidates = paths.flatMap(path => {
		const settings = [
			{path, value: to ?? perturb(from ?? '')},
			...(from === undefined ? listSiblings(values, path, siblings) : []),
		].map(assignment => createSetting(facts, assignment));
		return settings.every(setting => setting !== null) ? [settings] : [];
	});
	return [...new Map(candidates.map(item => [getTrialKey(item), item])).values()].slice(0, maxCandidates);
}

function setsField(resourceName: string, {field, container, to}: ValueEdit, change: RenderedChange): boolean {
	const suffix = container === undefined ? `spec.${field}` : `[name=${container}].${field}`;
	return (
		change.name === resourceName &&
		listLeaves([change.after], true).some(
			({path, value}) =>
				formatFieldPath([...change.path, ...path.slice(1)]).endsWith(suffix) &&
				(to === null || mentionsValue(value, to)),
		)
	);
}

/** Prefers the rendered candidate that changes least. Without a render, only a value's name and content count. */
function chooseCandidate(
	facts: Facts,
	resourceName: string,
	edit: ValueEdit,
	candidates: readonly Candidate[],
): Candidate | null {
	const {key, from, to} = edit;
	const rendered = candidates.flatMap(settings => {
		const trial = findTrial(facts, settings);
		return trial === undefined ? [] : [{settings, fields: trial.fields}];
	});
	const [proven] = rendered
		.filter(({fields}) => fields.some(change => setsField(resourceName, edit, change)))
		.toSorted((a, b) => a.fields.length - b.fields.length);
	if (proven !== undefined) {
		return to === null ? [{...proven.settings[0]!, value: 'VALUE'}] : proven.settings;
	}

	const path = from === undefined ? null : findValuePath(facts, resourceName, {key, from});
	const isRefuted = rendered.some(({settings}) => isJsonEqual(settings[0]!.path, path));
	const setting = path === null || isRefuted ? null : createSetting(facts, {path, value: to ?? 'VALUE'});
	return setting && [setting];
}

/** Offers to set a field through the chart's values. Returns null if no value sets it. */
export function offerValueEdit(facts: Facts, resourceName: string, edit: ValueEdit): Option | null {
	const {field, to} = edit;
	const candidates = listCandidates(facts, resourceName, edit);
	const values = chooseCandidate(facts, resourceName, edit, candidates);
	const untried = facts.values === undefined && candidates.length > 0 ? {candidates} : null;
	if (values === null) {
		return untried && {...buildUpgradeOption(`Change the value or template that sets ${field}.`), ...untried};
	}

	const names = values.map(({path}) => formatValuePath(path));
	const [name] = names;
	return {
		...untried,
		...offerUpgrade(facts, {
			title: `Upgrade with ${to === null ? `another ${name}` : `${name}=${to}`}`,
			effect: `Changes ${joinWithAnd(names, 2)} and keeps all other values.`,
			values,
			...(to === null && {needs: `a new value for ${name}`, isIncomplete: true}),
		}),
	};
}

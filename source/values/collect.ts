/** Answers questions about values by experiment. */
import type {ChartFiles, Release} from '../helm/types.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import {lookupField} from '../shared/field-path.ts';
import {compact} from '../shared/compact.ts';
import {joinWithAnd} from '../shared/format.ts';
import type {JsonValue, Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {listChartCopies, loadChartCopy} from './complete-chart.ts';
import {
	createExperiment,
	perturb,
	rendersStoredManifest,
	type Experiment,
	type Outcome,
	type RenderSession,
} from './experiment.ts';
import {containsField, mentionsValue, type RenderedChange} from './fields.ts';
import {
	attachChanges,
	findSuspects,
	isReportable,
	listUnexplainedChanges,
	type IgnoredValue,
	type ValuesSubject,
} from './ignored.ts';
import {formatValuePath, readStoredValues, replaceValue, type Assignment, type ValuePath} from './paths.ts';
import {addressesSubchart, hasStoredChart, readStoredChart} from './subcharts.ts';

export type ValuesCheck = {readonly ignored: readonly IgnoredValue[]; readonly notChecked: readonly string[]};

const hasEffect = ({fields, error}: Outcome): boolean => fields.length > 0 || error !== null;

/** Finds the fields that a supplied or default value sets. */
export async function traceValue(
	experiment: Experiment,
	release: Release,
	path: ValuePath,
): Promise<Result<readonly RenderedChange[]>> {
	const subchart = readStoredChart(release).subcharts.find(candidate => addressesSubchart(path, candidate));
	const needsSubchart = fail('usage', `Helm does not store the subchart ${subchart?.key}`);
	if (subchart?.key === path[0]) {
		return needsSubchart;
	}

	const stored = readStoredValues(release);
	const computed = computeReleaseValues(release);
	const changed = replaceValue(
		computed,
		path,
		perturb((lookupField(stored, path) ?? lookupField(computed, path))?.value ?? null),
	);
	// A list can only be overridden as a whole.
	const listStart = path.findIndex(key => typeof key === 'number');
	const key = listStart === -1 ? path : path.slice(0, listStart);
	let outcome = await experiment(replaceValue(stored, key, lookupField(changed, key)!.value) as Mapping);
	if (outcome.ok && outcome.value.fields.length === 0 && lookupField(stored, path) !== null) {
		const removed = await experiment(replaceValue(stored, path) as Mapping);
		outcome = removed.ok && !hasEffect(removed.value) ? outcome : removed;
	}

	if (!outcome.ok) {
		return outcome;
	}

	const {fields, error} = outcome.value;
	if (error !== null) {
		return fail('usage', 'the chart reads this value, but does not render with another one');
	}

	return fields.length === 0 && subchart !== undefined ? needsSubchart : ok(fields);
}

function editAll(values: Mapping, leaves: readonly Assignment[], edit?: (value: JsonValue) => JsonValue): Mapping {
	let edited: JsonValue = values;
	for (const {path, value} of leaves) {
		edited = replaceValue(edited, path, edit?.(value));
	}

	return edited as Mapping;
}

/** Removes all suspects at once, then changes them. If that has an effect, halves them to find the innocent ones. */
async function confirmSuspects(
	experiment: Experiment,
	values: Mapping,
	suspects: readonly IgnoredValue[],
): Promise<ValuesCheck> {
	// An application may read a copy of all values, so the copy is disregarded only for what looks like a mistake.
	const options = {ignoresCopies: suspects.every(({intended}) => intended !== null)};
	for (const edit of suspects.length === 0 ? [] : [undefined, perturb]) {
		const outcome = await experiment(editAll(values, suspects, edit), options);
		if (!outcome.ok) {
			return {
				ignored: suspects,
				notChecked: [`ignored values were not confirmed by rendering: ${outcome.problem.message}`],
			};
		}

		if (hasEffect(outcome.value)) {
			const middle = Math.floor(suspects.length / 2);
			const halves = middle === 0 ? [] : [suspects.slice(0, middle), suspects.slice(middle)];
			const checks = await Promise.all(halves.map(async half => confirmSuspects(experiment, values, half)));
			return {
				ignored: checks.flatMap(({ignored}) => ignored),
				notChecked: checks.flatMap(({notChecked}) => notChecked),
			};
		}
	}

	return {ignored: suspects.map(suspect => ({...suspect, confidence: 'certain'})), notChecked: []};
}

/** Renders the previous revision to learn which fields the values used to set, and keeps those that have changed. */
async function findLostEffects(
	session: RenderSession,
	subject: ValuesSubject,
	ignored: readonly IgnoredValue[],
	signal: AbortSignal,
): Promise<readonly IgnoredValue[]> {
	const {previous} = subject;
	if (previous === null || ignored.every(({previousPath}) => previousPath === null)) {
		return ignored;
	}

	const experiment = createExperiment(session, previous, signal);
	const changed = listUnexplainedChanges(subject, ignored);
	return Promise.all(
		ignored.map(async item => {
			const traced =
				item.previousPath === null ? null : await traceValue(experiment, previous, item.previousPath);
			if (traced?.ok !== true) {
				return item;
			}

			const changes = changed.filter(
				change =>
					traced.value.some(field => containsField(change, field)) &&
					!(typeof item.value === 'string' && mentionsValue(change.after, item.value)),
			);
			return attachChanges(subject, item, changes);
		}),
	);
}

/** The UI checks the same record again at every refresh. */
const cachedCharts = new WeakMap<Release, ChartFiles | null>();

async function loadCachedChart(
	session: RenderSession,
	release: Release,
	signal: AbortSignal,
): Promise<ChartFiles | null> {
	if (cachedCharts.has(release)) {
		return cachedCharts.get(release)!;
	}

	const sources = await listChartCopies(session, release, 'cache', signal);
	for (const source of sources.ok ? sources.value : []) {
		const chart = await loadChartCopy(session, release, source, signal);
		if (chart.ok && (await rendersStoredManifest(session, release, chart.value, signal))) {
			cachedCharts.set(release, chart.value);
			return chart.value;
		}
	}

	if (!signal.aborted) {
		cachedCharts.set(release, null);
	}

	return null;
}

/** Finds the supplied values that have no effect. Without suspects, nothing is rendered. */
export async function checkValues(
	session: RenderSession,
	subject: ValuesSubject,
	signal: AbortSignal,
	experiment: Experiment = createExperiment(session, subject.release, signal, subject.chart),
): Promise<ValuesCheck> {
	const {release, chart} = subject;
	if (!hasStoredChart(release) || readStoredChart(release).isRedacted) {
		return {ignored: [], notChecked: ['ignored values: this record has no templates, as in an older snapshot']};
	}

	const suspects = findSuspects(subject);
	const lacksSubcharts = chart === undefined && readStoredChart(release).subcharts.length > 0;
	const complete = lacksSubcharts && suspects.length > 0 ? await loadCachedChart(session, release, signal) : null;
	if (complete !== null) {
		return checkValues(session, {...subject, chart: complete}, signal);
	}

	const unconfirmed = suspects.filter(
		item => item.needsSubchart && !isReportable(item) && item.intended?.mistake === 'misspelled',
	);
	const {ignored, notChecked} = await confirmSuspects(
		experiment,
		readStoredValues(release),
		suspects.filter(({needsSubchart}) => !needsSubchart),
	);
	const reportable = [...ignored, ...suspects.filter(({needsSubchart}) => needsSubchart)].filter(item =>
		isReportable(item),
	);
	const missing =
		chart === undefined
			? readStoredChart(release)
					.subcharts.map(({key}) => key)
					.filter(key => Object.hasOwn(release.config, key))
			: [];
	return {
		ignored: await findLostEffects(session, subject, reportable, signal),
		notChecked: compact([
			...new Set(notChecked),
			...unconfirmed.map(
				({path, intended}) =>
					`whether a subchart reads ${formatValuePath(path)}, which resembles ${formatValuePath(intended!.path)}`,
			),
			missing.length > 0 &&
				`values for ${joinWithAnd(missing)} were only compared with the defaults: Helm does not store subcharts`,
		]),
	};
}

import type {ChartLocation, Release} from '../../helm/types.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import type {CachedSession} from '../../session/types.ts';
import {lookupField} from '../../shared/field-path.ts';
import type {Mapping} from '../../shared/json.ts';
import {applyValueChanges} from '../../values/changes.ts';
import {checkValues} from '../../values/collect.ts';
import {listChartCopies} from '../../values/complete-chart.ts';
import {createExperiment, limitRenderTime, type Experiment, type Outcome} from '../../values/experiment.ts';
import type {RenderedChange} from '../../values/fields.ts';
import type {ValuesSubject} from '../../values/ignored.ts';
import {formatValuePath, listChangedPaths, readStoredValues, replaceValue} from '../../values/paths.ts';
import {addressesSubchart, hasStoredChart, readStoredChart} from '../../values/subcharts.ts';
import {getTrialKey} from '../options/upgrade-options.ts';
import {getValueChanges, type ValueChange} from '../request.ts';
import type {Facts, Option, Triage} from '../types.ts';
import type {ValuesSubjectFacts} from '../facts/values.ts';
import {getValuesSubject, listCorrections} from '../edits/value-corrections.ts';

const maxTracedValues = 24;

/** Returns null if the changes are invalid, or if a missing subchart would make the render inconclusive. */
function applyChanges({history}: Facts, release: Release, changes: readonly ValueChange[]): Mapping | null {
	const stored = readStoredValues(release);
	const restore = changes.find(change => change.kind === 'restore');
	const source = restore && getRevisionByNumber(history, restore.revision)?.record.decoded?.release;
	const values = applyValueChanges(stored, {
		restored: readStoredValues(source ?? null),
		unset: changes.filter(change => change.kind === 'unset').map(({path}) => formatValuePath(path)),
		assignments: changes.filter(change => change.kind === 'set'),
	});
	const {subcharts} = readStoredChart(release);
	return values.ok &&
		!listChangedPaths(stored, values.value).some(path =>
			subcharts.some(subchart => addressesSubchart(path, subchart)),
		)
		? values.value
		: null;
}

async function tryFixes(
	experiment: Experiment,
	facts: Facts,
	release: Release,
	options: readonly Option[],
): Promise<{readonly trials: ReadonlyMap<string, Outcome>; readonly notChecked: readonly string[]}> {
	const fixes = options.flatMap(({request, candidates = []}) => [
		request?.release === undefined ? getValueChanges(request) : [],
		...candidates,
	]);
	const trials = new Map<string, Outcome>();
	const reasons = new Set<string>();
	await Promise.all(
		[
			...Map.groupBy(
				fixes.filter(changes => changes.length > 0),
				changes => getTrialKey(changes),
			),
		].map(async ([key, [changes]]) => {
			const values = applyChanges(facts, release, changes!);
			const assignments = changes!.filter(change => change.kind === 'set');
			const outcome = values === null ? null : await experiment(values, {validates: true, assignments});
			if (outcome?.ok === true) {
				trials.set(key, outcome.value);
			} else {
				reasons.add(outcome?.problem.message ?? 'Helm does not store subcharts');
			}
		}),
	);
	return {trials, notChecked: [...reasons].map(reason => `a suggested upgrade was not rendered: ${reason}`)};
}

/** Sets each changed value back by itself, which also finds the fields that are computed from it. */
async function traceChangedValues(
	experiment: Experiment,
	{release, previous}: ValuesSubject,
): Promise<ReadonlyMap<string, readonly RenderedChange[]>> {
	const [before, after] = [readStoredValues(previous ?? release), readStoredValues(release)];
	return new Map(
		await Promise.all(
			listChangedPaths(before, after)
				.slice(0, maxTracedValues)
				.map(async path => {
					const outcome = await experiment(
						replaceValue(after, path, lookupField(before, path)?.value) as Mapping,
					);
					return [formatValuePath(path), outcome.ok ? outcome.value.fields : []] as const;
				}),
		),
	);
}

/** The plan of the upgrade verifies the chart. */
async function locateChart(
	session: CachedSession,
	release: Release,
	signal: AbortSignal,
): Promise<ChartLocation | undefined> {
	for (const location of ['cache', 'repositories'] as const) {
		const sources = await listChartCopies(session, release, location, signal);
		if (sources.ok && sources.value.length > 0) {
			return location;
		}
	}

	return undefined;
}

/** Renders to confirm suspect values, to try the suggested fixes, and to trace blamed fields whose value is unknown. */
export async function collectRenderedValues(
	session: CachedSession,
	facts: Facts,
	{findings}: Triage,
	parentSignal: AbortSignal,
): Promise<ValuesSubjectFacts> {
	const subject = getValuesSubject(facts);
	if (subject === null || session.helm?.template === undefined || !hasStoredChart(subject.release)) {
		return {};
	}

	const signal = limitRenderTime(parentSignal);
	const experiment = createExperiment(session, subject.release, signal);
	const check = await checkValues(session, subject, signal, experiment);
	const hasComputedField = findings.some(
		({changes: [change] = []}) => change?.valuePath === null && change.revision === subject.release.version,
	);
	const options = [...findings.flatMap(finding => finding.options), ...listCorrections(facts, check.ignored)];
	const needsSubcharts =
		readStoredChart(subject.release).subcharts.length > 0 &&
		options.some(({id, request}) => id === 'upgrade' || request?.action === 'upgrade');
	const [{trials, notChecked}, fieldsByKey, chartLocation] = await Promise.all([
		tryFixes(experiment, facts, subject.release, options),
		hasComputedField ? traceChangedValues(experiment, subject) : new Map<string, never>(),
		needsSubcharts ? locateChart(session, subject.release, limitRenderTime(parentSignal)) : undefined,
	]);
	return {
		values: {
			ignored: check.ignored,
			notChecked: [...check.notChecked, ...notChecked],
			trials,
			fieldsByKey,
			chartLocation,
		},
	};
}

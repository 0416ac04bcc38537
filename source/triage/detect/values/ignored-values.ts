/** Helm accepts values that no template reads, so a misspelled, misplaced or renamed key silently has no effect. */
import {limitItems} from '../../../diff/condense.ts';
import {isJsonEqual} from '../../../shared/json.ts';
import {describeFieldChange} from '../../../values/fields.ts';
import {describeIgnoredValue, type IgnoredValue} from '../../../values/ignored.ts';
import {buildRollbackOption} from '../../options/options.ts';
import {findTrial} from '../../options/upgrade-options.ts';
import {getValueChanges} from '../../request.ts';
import type {Facts, Option} from '../../types.ts';
import {buildChartFix, createCause, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause, PodFailure} from '../../causes/types.ts';
import {touchesFailure} from './fields.ts';
import {getValuesSubject, formatKeys, offerCorrection} from '../../edits/value-corrections.ts';

const maxListedValues = 12;

const listIgnoredValues = (facts: Facts): readonly IgnoredValue[] =>
	facts.values?.ignored ?? getValuesSubject(facts)?.suspects ?? [];

/** Offers to correct the ignored settings that were meant for a failing container field. */
export function offerMisplacedValues(
	facts: Facts,
	{containerFields = []}: Pick<PodFailure, 'containerFields'>,
): Option | null {
	const fields = new Set<unknown>(containerFields.flatMap(field => /^\w+/u.exec(field) ?? []));
	const ignored = listIgnoredValues(facts).filter(({intended}) => intended?.path.some(key => fields.has(key)));
	return ignored.length === 0 ? null : offerCorrection(facts, ignored);
}

/** Whether correcting a value changes a field that can cause the failure. */
function explainsFailure(facts: Facts, ignored: IgnoredValue, failure: Cause): boolean {
	const values = failure.impact.level === 'info' ? [] : getValueChanges(offerCorrection(facts, [ignored])?.request);
	if (values.length === 0) {
		return false;
	}

	const trial = findTrial(facts, values);
	return trial === undefined
		? failure.fixes.some(({request}) => getValueChanges(request).some(change => isJsonEqual(change, values[0]!)))
		: touchesFailure(trial.fields, failure);
}

const offerFix = (facts: Facts, ignored: readonly IgnoredValue[]): Option =>
	offerCorrection(facts, ignored) ?? buildChartFix(`Replace or remove ${formatKeys(ignored)}`);

const createIgnoredCause = (facts: Facts, ignored: readonly IgnoredValue[], details: Partial<Cause>): Cause =>
	createCause({
		code: 'value-ignored',
		rule: 'resource-misconfigured',
		resource: {...facts.release, kind: 'Release'},
		confidence: ignored.every(({confidence}) => confidence === 'certain') ? 'certain' : 'likely',
		summary: `The chart does not read ${formatKeys(ignored)}`,
		impact: {level: 'info', summary: "The chart's defaults apply instead."},
		evidence: limitItems(
			ignored.map(item => describeIgnoredValue(facts.redactor, item)),
			maxListedValues,
		).map(text => createEvidence(text, 'the stored chart')),
		fixes: [offerFix(facts, ignored)],
		...details,
	});

function reportLostEffects(facts: Facts, ignored: readonly IgnoredValue[], causes: readonly Cause[]): Cause {
	const {release, previous} = getValuesSubject(facts)!;
	const changes = ignored.flatMap(item => item.changes);
	const isRenamed = ignored.every(({path, previousPath}) => isJsonEqual(path, previousPath));
	return createIgnoredCause(facts, ignored, {
		code: 'value-no-longer-read',
		rule: 'values-ineffective',
		summary: `Chart ${release.chart.version} ${isRenamed ? 'no longer reads' : 'does not read'} ${formatKeys(ignored)}: ${describeFieldChange(facts.redactor, changes[0]!)}`,
		impact: {
			level: 'blocked',
			summary: `The chart's defaults replace settings that worked in revision ${previous!.version}.`,
		},
		explains: causes.filter(cause => touchesFailure(changes, cause)).map(({resource}) => resource),
		fixes: [
			offerFix(facts, ignored),
			buildRollbackOption(facts, {to: previous!.version!, warning: 'This also reverts the other changes.'}),
		],
		recommended: 'upgrade',
	});
}

/** A value that never had an effect is information, unless it explains one of the detected failures. */
export function traceIgnoredValues(facts: Facts, causes: readonly Cause[]): readonly Cause[] {
	const {lost, unused = []} = Object.groupBy(listIgnoredValues(facts), ({changes}) =>
		changes.length > 0 ? 'lost' : 'unused',
	);
	const byFailure = Map.groupBy(unused, item => causes.find(cause => explainsFailure(facts, item, cause)));
	return [
		...(lost === undefined ? [] : [reportLostEffects(facts, lost, causes)]),
		...[...byFailure].map(([failure, ignored]) =>
			createIgnoredCause(
				facts,
				ignored,
				failure === undefined
					? {}
					: {
							impact: {
								level: 'risk',
								summary: `Under the intended key, this would change the setting that ${formatResource(failure.resource)} fails on.`,
							},
						},
			),
		),
	];
}

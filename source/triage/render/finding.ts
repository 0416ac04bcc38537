import {formatCount} from '../../shared/format.ts';
import {toReference, compareImpact} from '../causes/cause.ts';
import {createEvidence} from '../causes/evidence.ts';
import {quoteLogError} from '../detect/operations/log-errors.ts';
import {isNote, lockRuleIds, supportingRuleIds} from '../link/rank.ts';
import type {Diagnosis} from '../link/types.ts';
import type {Evidence, Facts, Finding} from '../types.ts';
import {explainSymptom} from './headline.ts';
import {renderTitle} from './title.ts';

/** Once a cause explains one of these states, the timeline and the failing resources show all of its evidence. */
const impliedRuleIds: ReadonlySet<Finding['row']> = new Set([
	'not-ready',
	'drift',
	'wait-timed-out',
	'failed-but-serving',
	'hook-failed',
]);

function listEvidence(
	facts: Facts,
	{root, effects, states: [state], logErrors, advice}: Diagnosis,
): readonly Evidence[] {
	// The cause says why its resource is not ready, and what a failed hook did.
	const isAnswered = ({seen, unready}: Evidence): boolean =>
		seen
			? unready?.kind === root.resource.kind && unready.name === root.resource.name
			: state?.rule === 'hook-failed';
	const isImplied = state !== undefined && impliedRuleIds.has(state.rule);
	return [
		...root.evidence,
		...effects
			.toSorted(compareImpact)
			.flatMap(({summary, evidence}) => [{...createEvidence(summary), kind: 'status' as const}, ...evidence]),
		...(state?.evidence.filter(item => !isAnswered(item)) ?? []).map(item =>
			item.seen && isImplied ? {...item, kind: 'status' as const} : item,
		),
		...logErrors.map(logError => quoteLogError(facts, logError)),
		...(advice.evidence ?? []),
	].toSorted((a, b) => Number(b.seen) - Number(a.seen));
}

/** What an upgrade changed is only context, unless the change touches something that fails. */
function describeContext({history}: Facts, all: readonly Diagnosis[]): Partial<Finding> {
	const meaning = 'This is context: nothing links the change to the problem.';
	return all.some(({changes}) => changes.some(({revision}) => revision === history.helmView.last))
		? {confidence: 'likely'}
		: {confidence: 'cannot-tell', meaning, impact: {level: 'info', summary: meaning}, avoid: []};
}

export function renderFinding(facts: Facts, diagnosis: Diagnosis, all: readonly Diagnosis[]): Finding {
	const {root, effects, duplicateCount, states, rule, severity, impact, changes, advice, symptomOf} = diagnosis;
	const {code, reason, resource, upstream} = root;
	const [state] = states;
	const isLock = lockRuleIds.includes(rule);

	const summary =
		root.summary + (duplicateCount === 0 ? '' : `; same for ${formatCount(duplicateCount, 'other workload')}`);
	const hasCode =
		!root.isReleaseState || ((root.isRejection === true || code !== root.rule) && symptomOf === undefined);
	// Only the first finding is a headline. The others are listed in a line each.
	const explanation = diagnosis === all[0] ? explainSymptom(facts, diagnosis) : null;
	const setting = root.setting ?? explanation?.setting;
	const runTimes = [root, ...effects].flatMap(({survivedMs}) => survivedMs ?? []);
	return {
		row: rule,
		severity,
		confidence: state && isLock ? state.confidence : root.confidence,
		...renderTitle(facts, diagnosis, summary, explanation),
		meaning:
			state && (isLock || rule === 'hook-failed') ? `${impact.summary} ${state.impact.summary}` : impact.summary,
		impact,
		changes,
		...advice,
		evidence: listEvidence(facts, diagnosis),
		...(hasCode && {cause: {code, reason, summary, resource: toReference(resource)}}),
		...(symptomOf !== undefined && {symptomOf}),
		...(upstream && {upstream}),
		...(root.failsNextDeploy && {failsNextDeploy: true}),
		...(setting && {setting}),
		...(root.quote !== undefined && {quote: root.quote}),
		...(isNote(diagnosis) && {isNote: true}),
		...(runTimes.length > 0 && {survivedMs: Math.max(...runTimes)}),
		...(supportingRuleIds.includes(rule) && describeContext(facts, all)),
	};
}

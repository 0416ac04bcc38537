import type {RuleId} from '../../explain/types.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts} from '../types.ts';
import {getSeverity, isNote, lockRuleIds, supportingRuleIds} from './rank.ts';
import {createProblem, findRoots} from './roots.ts';
import {linkStates, type ConfirmedState} from './states.ts';
import type {Problem} from './types.ts';

/** At `info` severity, only these rules report a failure for which an upgrade's changes are useful context. */
const unsettledRuleIds: ReadonlySet<RuleId> = new Set(['not-ready', 'operation-in-progress', 'sequence-stuck']);

/** A lock hides every other state, because it must be cleared first. */
function findExplainedStates(
	{root, effects, impact, severity}: Problem,
	open: readonly ConfirmedState[],
	isManualEdit: (cause: Cause) => boolean,
): readonly ConfirmedState[] {
	if (severity === 'info') {
		return [];
	}

	const rules = new Set([root.rule, ...[root, ...effects].flatMap(({symptoms = []}) => symptoms)]);
	const lock = open.find(({state}) => impact.level !== 'risk' && lockRuleIds.includes(state.rule));
	return lock
		? [lock]
		: open.filter(({state: {rule}}) => rules.has(rule) || (rule === 'drift' && isManualEdit(root)));
}

function joinStates(problem: Problem, explained: readonly ConfirmedState[]): Problem {
	const {state, logErrors} = explained[0]!;
	const keepsSeverity = state.severity === 'critical' || lockRuleIds.includes(state.rule);
	return {
		...problem,
		states: explained.map(item => item.state),
		logErrors,
		rule: state.rule,
		severity: keepsSeverity ? getSeverity(state) : problem.severity,
	};
}

/** While Helm is running, a pod that is still starting is reported only if it has a log, which may show why it is not ready. */
const explainsWait = ({root}: Problem): boolean => root.code === 'pod-starting' && root.quotesLog === true;

/** Groups causes into problems. Each release state goes to the worst root that explains it, or stands by itself. */
export function linkCauses(
	facts: Facts,
	causes: readonly Cause[],
	isManualEdit: (cause: Cause) => boolean,
): readonly Problem[] {
	const {release = [], resources = []} = Object.groupBy(causes, cause =>
		cause.isReleaseState ? 'release' : 'resources',
	);
	const states = linkStates(facts, release);
	const explanations = new Map<ConfirmedState, Problem>();
	const standalone: Problem[] = [];
	for (const problem of findRoots(facts, resources)) {
		const explained = findExplainedStates(
			problem,
			states.filter(state => !explanations.has(state)),
			isManualEdit,
		);
		for (const state of explained) {
			explanations.set(state, joinStates(problem, explained));
		}

		if (explained.length === 0 && (facts.lock?.verdict !== 'held' || explainsWait(problem))) {
			standalone.push(problem);
		}
	}

	const problems = [
		...states.map(item => {
			const problem = explanations.get(item);
			return problem?.states[0] === item.state
				? problem
				: {
						...createProblem(item.state),
						logErrors: item.logErrors,
						...(problem && {symptomOf: problem.root.code}),
					};
		}),
		...standalone,
	];
	const needsContext = problems.some(
		problem => problem.severity !== 'info' || (unsettledRuleIds.has(problem.rule) && !isNote(problem)),
	);
	return problems.filter(({rule}) => needsContext || !supportingRuleIds.includes(rule));
}

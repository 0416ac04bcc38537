import type {RuleId, Severity} from '../../explain/types.ts';
import {chainComparisons} from '../../shared/format.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts, Impact} from '../types.ts';
import type {Diagnosis, Problem} from './types.ts';
import {compareImpact} from '../causes/cause.ts';

/** Most severe first. */
export const severitiesDescending: readonly Severity[] = ['critical', 'warning', 'info'];

const severities: Readonly<Record<Impact['level'], Severity>> = {
	outage: 'critical',
	degraded: 'warning',
	blocked: 'warning',
	risk: 'warning',
	info: 'info',
};

export const getSeverity = ({severity, impact}: Pick<Cause, 'severity' | 'impact'>): Severity =>
	severity ?? severities[impact.level];

export const rankSeverity = (cause: Pick<Cause, 'severity' | 'impact'>): number =>
	severitiesDescending.indexOf(getSeverity(cause));

/** Rules that are only reported to explain another finding. */
export const supportingRuleIds: readonly RuleId[] = [
	'image-changed-alone',
	'values-changed-alone',
	'chart-changed-alone',
];

/** Rules for an unfinished operation whose resources may also be failing. */
export const lockRuleIds: readonly RuleId[] = [
	'operation-in-progress',
	'stale-upgrade-lock',
	'first-install-stuck',
	'pending-rollback',
	'uninstall-stuck',
];

/** When critical, these rules rank above an outage, because Helm cannot fix it until they are resolved. */
const prerequisiteRuleIds: ReadonlySet<RuleId> = new Set([
	...lockRuleIds,
	'corrupt-record',
	'final-write-lost',
	'removed-api',

	'stolen-object',
]);

const noteRuleIds: ReadonlySet<RuleId> = new Set(['log-errors', 'resource-misconfigured', 'values-ineffective']);

export const isNote = ({rule, severity, root}: Problem): boolean =>
	severity === 'info' && (noteRuleIds.has(rule) || root.code === 'recent-restart');

export const hasMisplacedRecords = ({history}: Facts): boolean =>
	history.anomalies.some(({code}) => code === 'elsewhere');

/** Problems that require waiting or block Helm come first, and those that only add context come last. */
function getPriority(facts: Facts, problem: Problem): number {
	const {rule, severity, symptomOf} = problem;
	if (rule === 'operation-in-progress' || (rule === 'history-hole' && hasMisplacedRecords(facts))) {
		return -2;
	}

	if (severity === 'critical' && prerequisiteRuleIds.has(rule)) {
		return -1;
	}

	return symptomOf !== undefined || isNote(problem) || supportingRuleIds.includes(rule)
		? severitiesDescending.length
		: rankSeverity(problem);
}

/** A specific cause says more about a failure than a release state, and most if it is known how to undo it. */
function rankSpecificity({root, impact, advice}: Diagnosis): number {
	if (!root.isReleaseState && advice.recommended === 'rollback') {
		return 2;
	}

	const isSpecific = !root.isReleaseState || root.isRejection === true || root.logError !== undefined;
	return Number(isSpecific && impact.level === 'blocked');
}

export const rankDiagnoses = (facts: Facts, diagnoses: readonly Diagnosis[]): readonly Diagnosis[] =>
	diagnoses.toSorted((a, b) =>
		chainComparisons(
			getPriority(facts, a) - getPriority(facts, b),
			compareImpact(a, b),
			// Errors in the log of a ready pod usually follow from something else.
			Number(a.root.code === 'log-errors') - Number(b.root.code === 'log-errors'),
			rankSpecificity(b) - rankSpecificity(a),
		),
	);

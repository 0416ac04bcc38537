import type {RuleId} from '../../explain/types.ts';
import type {Finding, Impact, Severity} from '../types.ts';

/**
 * A finding of rule `of` with at least severity `from` suppresses the listed rules. `recorded` requires evidence from a
 * release record, since a log may be out of date.
 */
type RuleSuppression = {
	readonly of: RuleId;
	readonly from: Severity;
	readonly recorded?: true;
	readonly rows: readonly RuleId[];
};

/** Rules that explain why the latest revision failed. */
const failureCauseRuleIds: readonly RuleId[] = [
	'hook-leftover',
	'hook-failed',
	'immutable-field',
	'apply-conflict',
	'ownership-refused',
	'cluster-blocks',
	'forbidden',
	'object-invalid',
	'sequence-stuck',
	'mixed-writers',
];

/** Findings that are hidden when their root cause is also reported. */
export const ruleSuppressions: readonly RuleSuppression[] = [
	{of: 'operation-in-progress', from: 'info', rows: ['no-deployed-release', 'failed-but-serving']},
	// If the latest record is unreadable, Helm falls back to an older one, whose status is misleading.
	{
		of: 'corrupt-record',
		from: 'critical',
		rows: [
			'no-deployed-release',
			'failed-but-serving',
			'uninstalled-kept',
			'wait-timed-out',
			'wrong-rollback-target',
			'drift',
			'not-ready',
			'values-lost',
			'objects-deleted-by-upgrade',
			'rollback-no-effect',
		],
	},
	{of: 'wait-timed-out', from: 'warning', rows: ['failed-but-serving']},
	...failureCauseRuleIds.map((cause): RuleSuppression => ({
		of: cause,
		from: 'warning',
		recorded: true,
		rows: ['no-deployed-release', 'failed-but-serving', 'wait-timed-out'],
	})),
	{of: 'wrong-rollback-target', from: 'warning', recorded: true, rows: ['failed-but-serving']},
	{of: 'ledger-mismatch', from: 'warning', rows: ['no-deployed-release']},
	{of: 'uninstall-stuck', from: 'critical', rows: ['no-deployed-release']},
	{of: 'uninstalled-kept', from: 'info', rows: ['no-deployed-release']},
	{of: 'final-write-lost', from: 'critical', rows: ['no-deployed-release']},
	{of: 'stale-upgrade-lock', from: 'critical', rows: ['no-deployed-release']},
	{of: 'first-install-stuck', from: 'critical', rows: ['no-deployed-release']},
	{of: 'pending-rollback', from: 'critical', rows: ['no-deployed-release']},
	// A removed API is the cause of both the stuck rollback and the rejected upgrade.
	{of: 'removed-api', from: 'critical', rows: ['pending-rollback', 'no-deployed-release']},
];

/** Most severe first. */
export const severitiesDescending: readonly Severity[] = ['critical', 'warning', 'info'];

/**
 * Rules that rank first regardless of severity, because a running operation must finish before anything else is done.
 */
export const topPriorityRuleIds: readonly RuleId[] = ['operation-in-progress'];

/** At `info` severity, these rules only give context and do not indicate a failure that needs explaining. */
export const contextOnlyRuleIds: readonly RuleId[] = [
	'forbidden',
	'cluster-blocks',
	'huge-ledger',
	'mixed-writers',
	'removed-api',
	'unattended-action',
];

/** Rules that are only reported to explain another finding. */
export const supportingRuleIds: readonly RuleId[] = [
	'image-changed-alone',
	'values-changed-alone',
	'chart-changed-alone',
];

/** Rules for a pending revision whose resources may also be failing. */
export const lockRuleIds: readonly RuleId[] = [
	'operation-in-progress',
	'stale-upgrade-lock',
	'first-install-stuck',
	'pending-rollback',
];

/** When critical, these rules rank above an outage, because Helm cannot fix it until they are resolved. */
export const prerequisiteRuleIds: readonly RuleId[] = [
	...lockRuleIds,
	'corrupt-record',
	'final-write-lost',
	'removed-api',
	'uninstall-stuck',
	'stolen-object',
];

/** A warning from these rules does not stop the next deploy. */
const riskRuleIds: ReadonlySet<RuleId> = new Set([
	'rollback-no-effect',
	'values-lost',
	'objects-deleted-by-upgrade',
	'not-ready',
	'drift',
	'mixed-writers',
	'history-hole',
	'huge-ledger',
	'unattended-action',
]);

export const getImpact = ({impact, row, severity, meaning}: Finding): Impact =>
	impact ?? {
		level: severity === 'info' ? 'info' : severity === 'warning' && riskRuleIds.has(row) ? 'risk' : 'blocked',
		summary: meaning,
	};

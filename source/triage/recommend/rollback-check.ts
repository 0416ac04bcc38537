import {buildTriageCommand} from './options.ts';
import type {Facts, Finding, Option, OptionId} from '../types.ts';

/** The result of the rollback action's preflight for one target revision. */
export type RollbackCheck = {
	readonly revision: number;
	/** Why the rollback would fail or do harm, whoever runs it. */
	readonly blockers: readonly string[];
	/** Why the preflight is incomplete, or null if it is complete. */
	readonly unchecked: string | null;
	readonly lacksPermissions: boolean;
	/** Whether the plan deletes or restarts pods, which `helm rollback` alone would not. */
	readonly replacesPods: boolean;
};

/** A `fix` that names a revision applies it again through `helm rollback`. */
export const runsRollback = ({id, revision}: Option): boolean =>
	revision !== null && (id === 'rollback' || id === 'fix');

export const forcesConflicts = ({command, needs}: Option): boolean =>
	`${command} ${needs}`.includes(' --force-conflicts');

/** The other options need evidence that only their rule can weigh. */
const fallbackOptionIds: ReadonlySet<OptionId> = new Set(['mark-failed', 'upgrade', 'fix', 'delete-pod', 'restart']);

function annotateOption(facts: Facts, option: Option, check: RollbackCheck): Option {
	const [blocker, ...others] = check.blockers;
	const guided = buildTriageCommand(facts, 'rollback', [
		String(check.revision),
		...(forcesConflicts(option) ? ['--force-conflicts'] : []),
	]);
	if (blocker !== undefined) {
		const more = others.length === 0 ? '' : ` The plan lists ${others.length} more.`;
		return {...option, ...guided, risk: 'high', effect: `Blocked by preflight: ${blocker}${more}`};
	}

	return {
		...option,
		...(check.replacesPods && !forcesConflicts(option) && guided),
		...(check.lacksPermissions && {needs: 'an account with the RBAC permissions to roll back'}),
	};
}

/** A blocked rollback stays listed with its reason, and the next best option is recommended instead. */
export function applyRollbackCheck(finding: Finding, facts: Facts, check: RollbackCheck): Finding {
	const isChecked = (option: Option): boolean => runsRollback(option) && option.revision === check.revision;
	const options = finding.options.map(option => (isChecked(option) ? annotateOption(facts, option, check) : option));
	if (
		check.blockers.length === 0 ||
		!options.some(option => isChecked(option) && option.id === finding.recommended)
	) {
		return {...finding, options};
	}

	const fallback = options.find(
		option => fallbackOptionIds.has(option.id) && option.risk !== 'high' && !runsRollback(option),
	);
	return {...finding, options, recommended: fallback?.id ?? null};
}

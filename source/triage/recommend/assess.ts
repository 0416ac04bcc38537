import {buildUpgradePolicyFlags} from '../../config/describe-policy.ts';
import type {RuleId} from '../../explain/types.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import {formatResourceList, formatResourceOwner, getForeignOwnedResources} from '../detect/foreign-resources.ts';
import type {Facts, Option, OptionId, Risk} from '../types.ts';
import {predictDamage} from '../options/consequences.ts';
import {buildTriageCommand, type OptionCommand} from '../options/options.ts';
import {canUpgradeFromRecord, findTrial, isFailedTrial} from '../options/upgrade-options.ts';

/** The result of the rollback action's preflight for one target revision. */
export type RollbackCheck = {
	readonly revision: number;
	/** Why the rollback would fail or do harm, whoever runs it. */
	readonly blockers: readonly string[];
	/** Why the preflight is incomplete, or null if it is complete. */
	readonly unchecked: string | null;
	readonly lacksPermissions: boolean;
	/** Whether the plan replaces pods or changes the wait strategy, which `helm rollback` alone would not. */
	readonly replacesPods: boolean;
};

export const runsRollback = ({request, revision}: Option): boolean =>
	request?.action === 'rollback' && request.release === undefined && revision !== null;

export const forcesConflicts = ({request}: Option): boolean =>
	request?.arguments.includes('--force-conflicts') === true;

/** What one check has against an option. */
type Objection = {
	readonly risk?: Risk;
	readonly warning?: string;
	/** Replaces the effect, which the option would not have. */
	readonly blocker?: string;
	readonly needs?: string;
	readonly command?: OptionCommand;
	/** The option stays listed, but is not recommended. */
	readonly isUnsafe?: boolean;
};

const buildGuidedRollback = (facts: Facts, {request}: Option): OptionCommand =>
	buildTriageCommand(facts, 'rollback', request!.arguments);

function checkPreflight(facts: Facts, option: Option, check?: RollbackCheck): Objection {
	if (check === undefined || !runsRollback(option) || option.revision !== check.revision) {
		return {};
	}

	const command = buildGuidedRollback(facts, option);
	const [blocker, ...others] = check.blockers;
	if (blocker !== undefined) {
		const more = others.length === 0 ? '' : ` The plan lists ${others.length} more.`;
		return {command, risk: 'high', isUnsafe: true, blocker: `Blocked by preflight: ${blocker}${more}`};
	}

	return {
		...(check.replacesPods && {command}),
		...(check.lacksPermissions && {needs: 'an account with the RBAC permissions to roll back'}),
	};
}

/**
 * A rollback silently takes ownership of everything in its target manifest, and an upgrade of everything that is also
 * in the deployed manifest (verified on Helm 3.22.0 and 4.3.1).
 */
function checkOwnership(facts: Facts, {id, revision}: Option): Objection {
	const written = id === 'rollback' ? revision : facts.history.believed.last;
	const foreign = getForeignOwnedResources(facts).filter(({revisions}) => revisions.includes(written ?? -1));
	if (foreign.length === 0) {
		return {};
	}

	const [objects, owner] = [formatResourceList(foreign), formatResourceOwner(foreign[0]!.owner)];
	const objections: Partial<Record<OptionId, Objection>> = {
		rollback: {
			risk: 'high',
			isUnsafe: true,
			warning: `Helm silently takes over ${objects} from ${owner} and overwrites the content.`,
		},
		uninstall: {isUnsafe: true, warning: `Helm before 4.3 also deletes ${objects}, which ${owner} uses.`},
		upgrade: {
			command: {
				command: null,
				needs: `a chart without ${objects}, which ${owner} now owns; then helm-triage upgrade with --chart`,
			},
		},
	};
	return objections[id] ?? {};
}

/** A complete command needs no note, because the upgrade action applies the team's policy itself. */
function checkPolicy({policies, helm}: Facts, {id, command, needs, request}: Option): Objection {
	const policy = buildUpgradePolicyFlags(policies.upgrade, helm.known ? helm.value : null);
	if (policy === null || id !== 'upgrade' || (command !== null && needs === null)) {
		return {};
	}

	const given = new Set(request?.arguments.map(flag => flag.split('=')[0]));
	const flags = policy.flags.filter(flag => !given.has(flag.split('=')[0]));
	const added = flags.length === 0 ? [] : [`your policy adds ${flags.join(' ')} (${policy.sources.join('; ')})`];
	return {needs: [...added, ...policy.notes].join('; ')};
}

const maxListedConsequences = 2;

function checkDamage(facts: Facts, option: Option): Objection {
	const damage = predictDamage(facts, option);
	if (damage.length === 0) {
		return {};
	}

	const losesData = damage[0]!.impact === 'data-loss';
	const isUnsafe = losesData || damage.some(({kind}) => kind === 'address');
	const all = [...new Set(damage.map(({message}) => message))];
	const messages = all.slice(0, maxListedConsequences);
	const more = all.length > messages.length ? ` The plan lists ${all.length - messages.length} more.` : '';
	return {
		risk: isUnsafe ? 'high' : 'medium',
		isUnsafe,
		warning: messages.join(' ') + more,
		// Unlike Helm, the rollback action asks before it loses data.
		...(losesData && runsRollback(option) && {command: buildGuidedRollback(facts, option)}),
	};
}

/** Applying the latest revision again is no return to an earlier state. */
function checkRollbackHelps({history}: Facts, option: Option, survivesRollback: string | null): Objection {
	if (!runsRollback(option) || option.revision === history.believed.last) {
		return {};
	}

	const failure = getRevisionByNumber(history, option.revision!)?.seenFailing;
	const warning =
		failure === undefined
			? survivesRollback
			: `Revision ${option.revision} may not work: ${failure.replace(/\.$/u, '')}.`;
	return warning === null ? {} : {risk: 'high', isUnsafe: true, warning};
}

/** A deleted resource stays deleted if the upgrade that should recreate it cannot run. */
function checkFollowingUpgrade(facts: Facts, {unblocksUpgrade, command, needs}: Option): Objection {
	const [blocker] = facts.upgradeBlockers ?? [];
	if (unblocksUpgrade === undefined || facts.upgradeBlockers?.length === 0) {
		return {};
	}

	const dryRun = `helm-triage upgrade --dry-run${canUpgradeFromRecord(facts) ? '' : ' --chart=CHART'}`;
	return {
		isUnsafe: true,
		command: {
			command: null,
			needs: `${dryRun} to show no other blocker; ${command === null ? needs : `then run: ${command}`}`,
		},
		...(blocker !== undefined && {warning: `The upgrade cannot run yet: ${blocker}`}),
	};
}

/** A render has shown that the proposed values have no effect, or that the chart rejects them. */
const checkRenderedValues = (facts: Facts, {request}: Option): Objection => ({
	isUnsafe: isFailedTrial(findTrial(facts, request?.arguments ?? [])),
});

type AssessmentContext = {
	readonly rule: RuleId;
	readonly survivesRollback?: string | null;
	readonly check?: RollbackCheck | undefined;
};

/** Checks a proposed option against everything that is known about the release, whichever cause it came from. */
export function assessOption(
	facts: Facts,
	proposed: Option,
	{rule, survivesRollback = null, check}: AssessmentContext,
): {readonly option: Option; readonly isSafe: boolean} {
	const preflight = checkPreflight(facts, proposed, check);
	const objections = proposed.request?.release
		? []
		: [
				preflight,
				// A blocked plan has named the loss more precisely.
				preflight.isUnsafe ? {} : checkDamage(facts, proposed),
				checkRollbackHelps(facts, proposed, survivesRollback),
				checkFollowingUpgrade(facts, proposed),
				checkRenderedValues(facts, proposed),
				rule === 'stolen-object' ? {} : checkOwnership(facts, proposed),
				checkPolicy(facts, proposed),
			];
	const list = <Key extends keyof Objection>(key: Key) =>
		objections.map(objection => objection[key]).filter(value => value !== undefined);
	const {command, needs} = list('command').at(-1) ?? proposed;
	const prerequisites = [needs, ...list('needs')].filter(Boolean);
	const risks = new Set([proposed.risk, ...list('risk')]);
	return {
		option: {
			...proposed,
			command,
			needs: prerequisites.length === 0 ? null : prerequisites.join('; '),
			risk: (['high', 'medium'] as const).find(risk => risks.has(risk)) ?? 'low',
			effect: [list('blocker')[0] ?? proposed.effect, ...list('warning')].join(' '),
		},
		isSafe: !list('isUnsafe').includes(true),
	};
}

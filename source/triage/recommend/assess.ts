import {buildUpgradePolicyFlags} from '../../config/describe-policy.ts';
import type {RuleId} from '../../explain/types.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import {formatResourceList, formatResourceOwner, getForeignOwnedResources} from '../detect/foreign-resources.ts';
import {getValueChanges, listArguments} from '../request.ts';
import type {Facts, Option, OptionId} from '../types.ts';
import {isSeriousLoss, predictDamage} from '../options/consequences.ts';
import {buildTriageCommand} from '../options/options.ts';
import {findTrial, isFailedTrial} from '../options/upgrade-options.ts';
import {checkPlanRisk, checkPreflight, type Objection, type Preflight} from './preflight.ts';

export const runsRollback = ({request, revision}: Option): boolean =>
	request?.action === 'rollback' && request.release === undefined && revision !== null;

/**
 * A rollback silently takes ownership of everything in its target manifest, and an upgrade of everything that is also
 * in the deployed manifest (verified on Helm 3.22.0 and 4.3.1).
 */
function checkOwnership(facts: Facts, {id, revision}: Option): Objection {
	const written = id === 'rollback' ? revision : facts.history.helmView.last;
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
				needs: [`a chart without ${objects}, which ${owner} now owns; then helm-triage upgrade with --chart`],
			},
		},
	};
	return objections[id] ?? {};
}

/** A complete command needs no note, because the upgrade action applies the team's policy itself. */
function checkPolicy({policies, helm}: Facts, {id, command, needs, request}: Option): Objection {
	const policy = buildUpgradePolicyFlags(policies.upgrade, helm.known ? helm.value : null);
	if (policy === null || id !== 'upgrade' || (command !== null && needs.length === 0)) {
		return {};
	}

	const given = new Set(request && listArguments(request).flags.map(([name]) => `--${name}`));
	const flags = policy.flags.filter(flag => !given.has(flag.split('=')[0]!));
	const added = flags.length === 0 ? [] : [`your policy adds ${flags.join(' ')} (${policy.sources.join('; ')})`];
	return {needs: [...added, ...policy.notes]};
}

const maxListedConsequences = 2;

function checkDamage(facts: Facts, option: Option, preflight: Objection): Objection {
	// The preflight has described the values that its command acknowledges.
	const isAcknowledged = preflight.command?.request?.acknowledge?.includes('loses-values') === true;
	const damage = predictDamage(facts, option).filter(({kind}) => !(isAcknowledged && kind === 'values'));
	if (damage.length === 0) {
		return {};
	}

	const losesData = damage[0]!.impact === 'data-loss';
	const isUnsafe =
		damage.some(consequence => isSeriousLoss(consequence)) || damage.some(({kind}) => kind === 'address');
	const all = [...new Set(damage.map(({message}) => message))];
	const messages = all.slice(0, maxListedConsequences);
	const more = all.length > messages.length ? ` The plan lists ${all.length - messages.length} more.` : '';
	return {
		risk: isUnsafe || damage.some(({replacesReadyVersion = false}) => replacesReadyVersion) ? 'high' : 'medium',
		isUnsafe,
		warning: messages.join(' ') + more,
		// Unlike Helm, the rollback action asks before it loses data.
		...(losesData &&
			runsRollback(option) &&
			preflight.command === undefined && {command: buildTriageCommand(facts, option.request!)}),
	};
}

/** Applying the latest revision again is no return to an earlier state. */
function checkRollbackHelps({history}: Facts, option: Option, survivesRollback: string | null): Objection {
	if (!runsRollback(option) || option.revision === history.helmView.last) {
		return {};
	}

	const failure = getRevisionByNumber(history, option.revision)?.seenFailing;
	const warning =
		failure === undefined
			? survivesRollback
			: `Revision ${option.revision} may not work: ${failure.replace(/\.$/u, '')}.`;
	return warning === null ? {} : {risk: 'high', isUnsafe: true, warning};
}

/** A render has shown that the proposed values have no effect, or that the chart rejects them. */
const checkRenderedValues = (facts: Facts, {request}: Option): Objection => ({
	isUnsafe: isFailedTrial(findTrial(facts, getValueChanges(request))),
});

type AssessmentContext = {
	readonly rule: RuleId;
	readonly survivesRollback?: string | null;
	readonly check?: Preflight | undefined;
};

/** Checks a proposed option against everything that is known about the release, whichever cause it came from. */
export function assessOption(
	facts: Facts,
	proposed: Option,
	{rule, survivesRollback = null, check}: AssessmentContext,
): {readonly option: Option; readonly isSafe: boolean; readonly mustWait: boolean} {
	const preflight = checkPreflight(facts, proposed, check);
	const objections = proposed.request?.release
		? []
		: [
				preflight,
				checkPlanRisk(proposed, check),
				// A blocked plan has named the loss more precisely.
				preflight.isUnsafe ? {} : checkDamage(facts, proposed, preflight),
				checkRollbackHelps(facts, proposed, survivesRollback),
				checkRenderedValues(facts, proposed),
				rule === 'stolen-object' ? {} : checkOwnership(facts, proposed),
				checkPolicy(facts, proposed),
			];
	const list = <Key extends keyof Objection>(key: Key) =>
		objections.map(objection => objection[key]).filter(value => value !== undefined);
	const {command, helmCommand, needs, request = proposed.request} = list('command').at(-1) ?? proposed;
	const risks = new Set([proposed.risk, ...list('risk')]);
	return {
		option: {
			...proposed,
			...(request && {request}),
			command,
			helmCommand,
			needs: [...needs, ...list('needs').flat()],
			risk: (['high', 'medium'] as const).find(risk => risks.has(risk)) ?? 'low',
			effect: [list('blocker')[0] ?? proposed.effect, ...list('warning')].join(' '),
		},
		isSafe: !list('isUnsafe').includes(true),
		mustWait: list('mustWait').includes(true),
	};
}

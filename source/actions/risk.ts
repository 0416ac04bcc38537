/** Rates a plan. Triage shows the same rating for each option that it has planned. */
import {policyFlagNames} from '../config/policy.ts';
import {getRevisionByNumber, getRollbackTarget} from '../release/history/revisions.ts';
import {isPending} from '../release/history/status.ts';
import type {History, Revision} from '../release/history/types.ts';
import {joinWithAnd} from '../shared/format.ts';
import {findStartedHooks, isSeriousLoss} from '../triage/queries.ts';
import {getCommandName, listArguments} from '../triage/request.ts';
import type {Option, Risk, Triage} from '../triage/types.ts';
import {getBlockerKind} from './plan/blocker.ts';
import {isAwaitedHook} from './plan/hooks.ts';
import type {Plan, PlanRisk, RiskReason} from './plan/types.ts';
import type {RequestArguments} from './request-arguments.ts';

/** What triage knows about the release. */
type Knowledge = {readonly history: History; readonly triage: Triage};

const levels: readonly Risk[] = ['low', 'medium', 'high'];

const rank = ({level}: {readonly level: Risk}): number => levels.indexOf(level);

const maxListedNames = 3;

const formatNames = (names: readonly string[]): string => joinWithAnd([...new Set(names)], maxListedNames);

/** Consequences and blockers are explained elsewhere in the plan, so their reasons only name them. */
function assessConsequences({consequences = []}: Plan): readonly RiskReason[] {
	const {'data-loss': losses = [], outage = [], unknown = []} = Object.groupBy(consequences, ({impact}) => impact);
	const describe = (items: typeof consequences): string =>
		formatNames(items.map(({resource}) => `${resource.kind}/${resource.name}`));
	const reasons: RiskReason[] = [];
	if (losses.length > 0) {
		const level = losses.some(loss => isSeriousLoss(loss)) ? 'high' : 'medium';
		reasons.push({code: 'data-loss', level, message: `Data in ${describe(losses)} may be lost.`});
	}

	const stopped = outage.filter(({kind}) => kind !== 'credentials');
	if (stopped.length > 0) {
		const level = stopped.some(({kind, replacesReadyVersion = false}) => kind === 'address' || replacesReadyVersion)
			? 'high'
			: 'medium';
		reasons.push({code: 'outage', level, message: `${describe(stopped)} may stop serving.`});
	}

	const revoked = outage.filter(({kind}) => kind === 'credentials');
	if (revoked.length > 0) {
		reasons.push({code: 'outage', level: 'medium', message: `The tokens of ${describe(revoked)} stop working.`});
	}

	if (unknown.length > 0) {
		reasons.push({code: 'not-checked', level: 'medium', message: `The effect on ${describe(unknown)} is unknown.`});
	}

	return reasons;
}

/** Acknowledging a blocker does not make it harmless. A lost value is rated as a consequence. */
function assessBlockers({reasons}: Plan): readonly RiskReason[] {
	const codes = reasons
		.filter(blocker => getBlockerKind(blocker) === 'harm' && blocker.code !== 'loses-values')
		.map(({code}) => code);
	return codes.length === 0
		? []
		: [{code: 'harmful', level: 'high', message: `Preflight found ${formatNames(codes)}.`}];
}

const assessRemoval = ({action, policy}: Plan): readonly RiskReason[] =>
	action === 'uninstall' && policy !== null
		? [
				{
					code: 'removes-release',
					level: 'high',
					message: 'The release stops running, and undo cannot bring it back.',
				},
			]
		: [];

/** Only Jobs and Pods do work, such as a migration. A rollback revision only has copies of its target's hook results. */
function listWorkingHooks(history: History, revision: Revision) {
	const isInstall = revision.status === 'pending-install' || revision.description === 'Install complete';
	const events = isInstall ? ['pre-install', 'post-install'] : ['pre-upgrade', 'post-upgrade'];
	const hooks = getRollbackTarget(revision) === null ? findStartedHooks(history, revision, events) : [];
	return hooks
		.filter(hook => isAwaitedHook(hook))
		.map(({kind, name, lastRun}) => ({
			label: `${kind}/${name} (revision ${revision.revision})`,
			hasSucceeded: lastRun.phase === 'Succeeded',
		}));
}

/** A hook that did not finish may have left its work half done, which neither revision expects. */
function assessHooks(history: History, to: number): readonly RiskReason[] {
	const hooks = history.revisions
		.filter(({revision}) => (revision ?? 0) > to)
		.flatMap(revision => listWorkingHooks(history, revision))
		.toSorted((a, b) => Number(a.hasSucceeded) - Number(b.hasSucceeded));
	if (hooks.length === 0) {
		return [];
	}

	const names = formatNames(hooks.map(({label}) => label));
	return [
		{
			code: 'hooks-ran',
			level: hooks.every(({hasSucceeded}) => hasSucceeded) ? 'medium' : 'high',
			message: `${names} may have changed data since revision ${to}. A rollback does not undo the effects of hooks.`,
		},
	];
}

function assessTarget({history, triage}: Knowledge, to: number): readonly RiskReason[] {
	const {seenFailing, completed, status = null} = getRevisionByNumber(history, to) ?? {};
	if (seenFailing !== undefined) {
		const message = `Revision ${to} may not work: ${seenFailing.replace(/\.$/u, '')}.`;
		return [{code: 'target-seen-failing', level: 'high', message}];
	}

	if (completed === false || isPending(status)) {
		return [{code: 'target-never-worked', level: 'high', message: `Revision ${to} never deployed successfully.`}];
	}

	const skipped = triage.target.passedOver.find(({revision}) => revision === to);
	return skipped === undefined
		? []
		: [{code: 'target-skipped', level: 'medium', message: `Triage skips revision ${to}: ${skipped.why}.`}];
}

/** Applying the latest revision again is no return to an earlier state. */
const assessRollback = ({action, from, to}: Plan, knowledge: Knowledge): readonly RiskReason[] =>
	action === 'rollback' && to !== null && to !== from
		? [...assessTarget(knowledge, to), ...assessHooks(knowledge.history, to)]
		: [];

/** Triage adds these to an option after it has planned it. */
const addedFlags: ReadonlySet<string> = new Set(['acknowledge', 'suspend']);

/** These change how an action runs, not what it deploys. */
const tuningFlags: ReadonlySet<string> = new Set([...Object.values(policyFlagNames), '--keep-pods']);

const toKeys = ({positionals, flags}: ReturnType<typeof listArguments>): readonly string[] =>
	[
		...positionals,
		...flags.filter(([name]) => !addedFlags.has(name)).map(([name, value]) => `--${name}=${value}`),
	].map(key => key.toLowerCase());

/** Finds the option of triage that asks for the same thing, preferring one that has every flag too. */
export function findMatchingOption({findings}: Triage, action: string, given: RequestArguments): Option | undefined {
	const wanted = toKeys(given);
	const matches = findings
		.flatMap(({options}) => options)
		.flatMap(option => {
			if (
				option.request === undefined ||
				getCommandName(option.request) !== action ||
				option.request.release !== undefined
			) {
				return [];
			}

			const offered = toKeys(listArguments(option.request));
			const extra = wanted.filter(key => !offered.includes(key));
			const isMatch =
				offered.every(key => wanted.includes(key)) &&
				extra.every(key => tuningFlags.has(key.split('=', 1)[0]!));
			return isMatch ? [{option, isExact: extra.length === 0}] : [];
		});
	return (matches.find(({isExact}) => isExact) ?? matches[0])?.option;
}

/**
 * The level is that of the worst reason. Finding nothing against a plan does not make it low: triage must also offer
 * it, as `option`, at low risk. `knowledge` is null if the release could not be diagnosed.
 */
export function assessRisk(plan: Plan, knowledge: Knowledge | null, option: Option | undefined): PlanRisk {
	const reasons = [
		...(knowledge === null ? [] : assessRollback(plan, knowledge)),
		...assessRemoval(plan),
		...assessConsequences(plan),
		...assessBlockers(plan),
	].toSorted((a, b) => rank(b) - rank(a));
	if (option?.risk === 'high' && reasons[0]?.level !== 'high') {
		return {level: 'high', reasons: [{code: 'diagnosis', level: 'high', message: option.effect}, ...reasons]};
	}

	return {level: reasons[0]?.level ?? option?.risk ?? 'medium', reasons};
}

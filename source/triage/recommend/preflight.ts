/** Turns the plan of an option into what the user must pass, accept or do before it runs. */
import {joinWithAnd} from '../../shared/format.ts';
import {buildTriageCommand, postpone, type OptionCommand} from '../options/options.ts';
import {formatArguments, getCommandName, type OptionRequest} from '../request.ts';
import type {Facts, Option, Risk} from '../types.ts';

export type PreflightBlocker = {
	readonly code: string;
	readonly object: string | null;
	readonly message: string;
	/**
	 * `permission`: another account can run it. `routine`: acknowledging it is part of the fix. `harm`: it would destroy
	 * something. `failure`: it cannot succeed as things are.
	 */
	readonly kind: 'permission' | 'routine' | 'harm' | 'failure';
	readonly canAcknowledge: boolean;
};

export type OptionPlan = {
	/** Absent if no plan could be made. */
	readonly risk?: {
		readonly level: Risk;
		readonly reasons: ReadonlyArray<{readonly code: string; readonly message: string}>;
	};
	readonly blockers: readonly PreflightBlocker[];
	/** Why the preflight is incomplete, or null if it is complete. */
	readonly unchecked: string | null;
	/** Whether the plan does more than the plain Helm command would, such as replacing pods. */
	readonly goesBeyondHelm: boolean;
};

/** The options that have been planned, by `getRequestKey`. */
export type Preflight = ReadonlyMap<string, OptionPlan & {readonly action: string}>;

/** Leaves out what is added to an option after it has been assessed. */
export const getRequestKey = (request: OptionRequest): string =>
	[getCommandName(request), ...formatArguments({...request, acknowledge: [], suspend: false})].join(' ');

/** What one check has against an option. */
export type Objection = {
	readonly risk?: Risk;
	readonly warning?: string;
	/** Replaces the effect, which the option would not have. */
	readonly blocker?: string;
	readonly needs?: Option['needs'];
	readonly command?: OptionCommand;
	/** The option stays listed, but is not recommended. */
	readonly isUnsafe?: boolean;
	/** The option says what to do first, so it is recommended only if no other one can run. */
	readonly mustWait?: boolean;
};

/** The prerequisite names the blocker, and the effect explains it. */
function describeBlockers(blockers: readonly PreflightBlocker[]): {readonly need: string; readonly blocker: string} {
	const [{code, object, message}, ...others] = blockers as [PreflightBlocker, ...PreflightBlocker[]];
	const flags = [...new Set(blockers.map(item => `--acknowledge=${item.code}`))].join(' ');
	const subject = object === null ? '' : `${object}: `;
	const more = others.length === 0 ? '' : ` The plan lists ${others.length} more.`;
	return {
		need: blockers.every(({canAcknowledge}) => canAcknowledge) ? `a fix, or ${flags}` : `a fix for ${code}`,
		blocker: `Blocked by preflight: ${subject}${message}${more}`,
	};
}

/** The plan may know of a risk that the detector did not. */
export function checkPlanRisk({request, risk}: Option, preflight?: Preflight): Objection {
	const planned = request && preflight?.get(getRequestKey(request))?.risk;
	if (planned === undefined || planned.level === risk) {
		return {};
	}

	// The other checks describe the remaining reasons in more detail.
	const reason = planned.reasons.find(({code}) =>
		['hooks-ran', 'target-never-worked', 'target-skipped'].includes(code),
	);
	return {risk: planned.level, ...(risk !== 'high' && reason !== undefined && {warning: reason.message})};
}

export function checkPreflight(facts: Facts, {request, needs}: Option, preflight?: Preflight): Objection {
	const plan = request && preflight?.get(getRequestKey(request));
	if (request === undefined || plan === undefined) {
		return {};
	}

	const {permission = [], routine = [], harm = [], failure = []} = Object.groupBy(plan.blockers, ({kind}) => kind);
	const acknowledge = [...(request.acknowledge ?? []), ...routine.map(({code}) => code)];
	const built = buildTriageCommand(facts, {...request, acknowledge, isBlocked: undefined});
	const command = built.command === null ? built : {...built, needs};
	const serious = [...harm, ...failure];
	if (harm.length > 0 || (failure.length > 0 && request.action === 'rollback')) {
		const {need, blocker} = describeBlockers(serious);
		return {command, risk: 'high', isUnsafe: true, blocker, needs: [need]};
	}

	if (failure.length > 0) {
		const {need, blocker} = describeBlockers(failure);
		return {command: postpone(command, need), blocker, mustWait: true};
	}

	if (permission.length > 0) {
		const objects = [...new Set(permission.map(({object}) => object ?? 'the release records'))];
		return {command: postpone(command, `an account with the RBAC permissions for ${joinWithAnd(objects, 3)}`)};
	}

	return {
		...((plan.goesBeyondHelm || routine.length > 0) && {command}),
		// The option's own effect describes an outage.
		...(routine.length > 0 && routine[0]!.code !== 'reduces-availability' && {warning: routine[0]!.message}),
	};
}

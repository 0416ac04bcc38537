import type {Session} from '../session/types.ts';
import type {AsyncTask} from '../shared/progress.ts';
import {ok, type Result} from '../shared/result.ts';
import {triage} from '../triage/evaluate.ts';
import type {ReleaseFacts} from '../triage/pipeline.ts';
import type {Action, ActionRequest, GroupSupport, HelmText, RequestText} from './action.ts';
import {adopt} from './adopt/action.ts';
import {flux} from './flux/action.ts';
import {describeInvocation} from './invocation.ts';
import {formatWatchTitle, getWatchSeconds} from './plan/build.ts';
import {collectFactsForPlan, isDiagnosed, openPlanningSession, type FactListener} from './plan/facts.ts';
import {planAndRecordReadErrors} from './plan/read-errors.ts';
import type {Plan, PlanTarget} from './plan/types.ts';
import {deletePod, restart} from './pods/action.ts';
import {repair} from './repair/action.ts';
import {listRequestArguments} from './request-arguments.ts';
import {assessRisk, findMatchingOption} from './risk.ts';
import {rollback} from './rollback/action.ts';
import {undo} from './undo/action.ts';
import {uninstall} from './uninstall/action.ts';
import {unlock} from './unlock/action.ts';
import {upgrade} from './upgrade/action.ts';

/** In the order in which help lists them. */
const builtInActions = [rollback, upgrade, unlock, adopt, repair, restart, deletePod, flux, uninstall, undo] as const;

export type ActionName = (typeof builtInActions)[number]['name'];

const actions = new Map<string, Action>();

export const listActions = (): readonly Action[] => actions.values().toArray();

/** Adds an action and returns a function that removes it. Throws if another action has its name or key. */
export const registerAction = (action: Action): (() => void) => {
	const conflict = listActions().find(({name, key}) => name === action.name || key.key === action.key.key);
	if (conflict !== undefined) {
		throw new Error(`Action "${action.name}" has the same name or key as "${conflict.name}".`);
	}

	actions.set(action.name, action);
	return () => {
		actions.delete(action.name);
	};
};

for (const action of builtInActions) {
	registerAction(action);
}

export const findAction = (name: string): Action | null => actions.get(name) ?? null;

/** Throws for an unknown name. Use `findAction` for user input. */
export const getAction = (name: string): Action => {
	const action = findAction(name);
	if (action === null) {
		throw new Error(`Action "${name}" is not registered.`);
	}

	return action;
};

type GroupCapableAction = Action & {readonly group: GroupSupport};

export const listGroupActions = (): readonly GroupCapableAction[] =>
	listActions().filter((action): action is GroupCapableAction => action.group !== undefined);

export const getGroupSupport = (name: string): GroupSupport => {
	const {group} = getAction(name);
	if (group === undefined) {
		throw new Error(`Action "${name}" does not support groups.`);
	}

	return group;
};

/** Plans an action for any front end, group or option of triage, and rates the plan with what triage knows. */
export async function* planAction(
	session: Session,
	request: ActionRequest,
	target: PlanTarget,
	signal: AbortSignal,
): AsyncTask<Plan> {
	const action = getAction(request.kind);
	let collected = null as Result<ReleaseFacts> | null;
	const listener: FactListener = {
		onFacts(read) {
			collected = read;
		},
	};
	const planned = yield* planAndRecordReadErrors({...session, ...listener}, observed =>
		action.plan(observed, {...request, ...target}, signal),
	);
	if (!planned.ok) {
		return planned;
	}

	const plan = planned.value;
	const {namespace, name} = plan.release;
	const read = collected ?? (yield* collectFactsForPlan(openPlanningSession(session), {namespace, name}, signal));
	const known = isDiagnosed(session) ? session.unplanned : undefined;
	const knowledge = read.ok ? {history: read.value.history, triage: known ?? triage(read.value.facts)} : null;
	const given = listRequestArguments(action, request, plan);
	const option = knowledge === null ? undefined : findMatchingOption(knowledge.triage, action.name, given);
	const title = formatWatchTitle(getWatchSeconds(session));
	return ok({
		...plan,
		risk: assessRisk(plan, knowledge, option),
		invocation: describeInvocation(request, given, plan, session.redactor),
		steps: plan.steps.map(step => (step.id === 'watch' ? {...step, title} : step)),
	});
}

export const describeHelmRun = (plan: Plan): HelmText =>
	findAction(plan.action === 'install' ? 'upgrade' : plan.action)?.describePlan(plan).helm ?? {
		step: 'run Helm',
		progress: 'Helm is running',
		interruptedState: 'partly changed',
		interruptedDetail: 'the release keeps the changes made so far',
	};

export const describeRequest = (request: ActionRequest, name: string, plan: Plan | null): RequestText =>
	getAction(request.kind).describe(request, {name, to: plan?.to ?? null});

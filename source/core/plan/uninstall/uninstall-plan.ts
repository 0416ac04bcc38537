import {hasLiveKeepPolicy} from '../../object/resource-policy.ts';
import {formatHookLabel} from '../hooks.ts';
import {buildBasePlan} from '../plan-frame.ts';
import {toPlanBlocker} from '../stops/stop.ts';
import type {UninstallFacts} from './facts.ts';
import {listUninstallHooks} from './hooks.ts';
import {buildUninstallNotes} from './notes.ts';
import {planUninstallResources} from './objects.ts';
import {buildUninstallSteps} from './steps.ts';
import {findUninstallBlockers} from './stops/find-stops.ts';
import type {UninstallPlan} from './types.ts';

export const buildUninstallPlan = (facts: UninstallFacts): UninstallPlan => {
	const {history, acknowledge, policy, keepHistory} = facts;
	const objects = planUninstallResources(facts);
	const hooks = listUninstallHooks(facts).map(({event, hook}) => formatHookLabel(event, hook));
	return {
		...buildBasePlan('uninstall', history.release, facts, {
			reasons: findUninstallBlockers(facts, objects).map(blocker => toPlanBlocker(blocker, acknowledge)),
			steps: buildUninstallSteps(facts, objects, hooks.length),
			objects,
		}),
		from: history.believed.last,
		to: null,
		hooks,
		prunes: keepHistory ? [] : history.revisions.filter(({record}) => record.decoded?.ok !== false).map(({record, revision, status}) => ({name: record.object.name, revision, status})),
		method: null,
		images: [],
		policy,
		keepHistory,
		notes: buildUninstallNotes(facts, objects, ({live}) => hasLiveKeepPolicy(live)),
	};
};

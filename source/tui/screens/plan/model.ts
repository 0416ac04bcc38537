import {describeRequest} from '../../../actions/registry.ts';
import {withTone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {getPlanBindings} from './bindings.ts';
import {initialFlow} from './flow.ts';
import {selectPlan, type PlanModel} from './select.ts';
import {getPlanBusyReason, type PlanState} from './state.ts';
import {updatePlan} from './update.ts';

export const planScreen: Screen<PlanState, PlanModel, Pick<PlanState, 'release' | 'actionRequest' | 'clientDeadOverride'>> = {
	open: ({release, actionRequest, clientDeadOverride: word}) => ({...initialFlow, kind: 'plan', release, actionRequest, clientDeadOverride: word}),
	update: updatePlan,
	select: selectPlan,
	bindings: getPlanBindings,
	helpTitle: ({startedAt}) => startedAt === null ? 'plan' : 'action progress',
	header: ({release, actionRequest, plan}) => ({crumbs: getReleaseBreadcrumbs(release), title: withTone(describeRequest(actionRequest, release.name, plan.value).label, 'accent'), loading: plan}),
	busyReason: getPlanBusyReason,
};

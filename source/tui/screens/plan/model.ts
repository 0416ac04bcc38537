import {describeRequest} from '../../../actions/registry.ts';
import {toned} from '../../state/model.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import {planBindings} from './bindings.ts';
import {initialFlow} from './flow.ts';
import {selectPlan, type PlanModel} from './select.ts';
import {whyNotLeave, type PlanState} from './state.ts';
import {updatePlan} from './update.ts';

export const planScreen: Screen<PlanState, PlanModel, Pick<PlanState, 'release' | 'goal' | 'word'>> = {
	open: ({release, goal, word}) => ({...initialFlow, kind: 'plan', release, goal, word}),
	update: updatePlan,
	select: selectPlan,
	bindings: planBindings,
	helpTitle: ({startedAt}) => startedAt === null ? 'plan' : 'action progress',
	header: ({release, goal, plan}) => ({crumbs: releaseCrumbs(release), title: toned(describeRequest(goal, release.name, plan.value).label, 'accent'), loading: plan}),
	busyReason: whyNotLeave,
};

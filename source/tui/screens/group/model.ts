import {getGroupSupport} from '../../../actions/registry.ts';
import {toned} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {initialFlow} from '../plan/flow.ts';
import {groupBindings} from './bindings.ts';
import {selectGroup, type GroupModel} from './select.ts';
import {whyNotLeave, type GroupState} from './state.ts';
import {updateGroup} from './update.ts';

export const groupScreen: Screen<GroupState, GroupModel, Pick<GroupState, 'goal' | 'releases'>> = {
	open: ({goal, releases}) => ({...initialFlow, kind: 'group', goal, releases, withDependents: false, chosen: new Map(), stopping: false}),
	update: updateGroup,
	select: selectGroup,
	bindings: groupBindings,
	helpTitle: ({startedAt}) => startedAt === null ? 'group plan' : 'group progress',
	header: ({goal, plan}) => ({crumbs: ['group'], title: toned(`${getGroupSupport(goal.kind).verb.base} a group`, 'accent'), loading: plan}),
	busyReason: whyNotLeave,
};

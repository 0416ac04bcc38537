import {getGroupSupport} from '../../../actions/registry.ts';
import {withTone} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {initialFlow} from '../plan/flow.ts';
import {getGroupBindings} from './bindings.ts';
import {selectGroup, type GroupModel} from './select.ts';
import {getGroupBusyReason, type GroupState} from './state.ts';
import {updateGroup} from './update.ts';

export const groupScreen: Screen<GroupState, GroupModel, Pick<GroupState, 'actionRequest' | 'releases'>> = {
	open: ({actionRequest, releases}) => ({...initialFlow, kind: 'group', actionRequest, releases, withDependents: false, chosen: new Map(), stopping: false}),
	update: updateGroup,
	select: selectGroup,
	bindings: getGroupBindings,
	helpTitle: ({startedAt}) => startedAt === null ? 'group plan' : 'group progress',
	header: ({actionRequest, plan}) => ({crumbs: ['group'], title: withTone(`${getGroupSupport(actionRequest.kind).verb.base} a group`, 'accent'), loading: plan}),
	busyReason: getGroupBusyReason,
};

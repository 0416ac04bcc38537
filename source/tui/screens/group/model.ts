import {toned} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {groupBindings} from './bindings.ts';
import {type GroupModel, selectGroup} from './select.ts';
import {type GroupState, initialGroup, whyNotLeave} from './state.ts';
import {updateGroup} from './update.ts';

export const groupScreen: Screen<GroupState, GroupModel, Pick<GroupState, 'action' | 'releases'>> = {
	open: ({action, releases}) => initialGroup(action, releases),
	update: updateGroup,
	select: selectGroup,
	bindings: groupBindings,
	helpTitle: ({startedAt}) => startedAt === null ? 'a group of releases' : 'the run of a group',
	header: ({action, plan}) => ({crumbs: ['group'], title: toned(action === 'rollback' ? 'roll back a group' : 'uninstall a group', 'accent'), loading: plan}),
	busyReason: whyNotLeave,
};

import {withTone} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {flowScreen, type PlanModel} from '../plan/model.ts';
import {getRequestLabel, initialFlow, type GroupState} from '../plan/state.ts';

export const groupScreen: Screen<GroupState, PlanModel, Pick<GroupState, 'actionRequest' | 'releases'>> = {
	...flowScreen,
	open: input => ({...initialFlow, ...input, kind: 'group', withDependents: false, chosen: new Map()}),
	helpTitle: ({startedAt}) => (startedAt === null ? 'group plan' : 'group progress'),
	header: state => ({
		crumbs: ['group'],
		title: withTone(`${getRequestLabel(state)} a group`, 'accent'),
		loading: state.plan,
	}),
};

import type {ReactElement} from 'react';
import {NoticeView} from '../../components/said-view.tsx';
import type {SafeModel} from '../../components/shown-model.ts';
import {PlanPreviewView} from './planned/view.tsx';
import {RunView} from './run/view.tsx';
import type {PlanModel} from './select.ts';

type PlanViewProperties = {readonly model: Pick<SafeModel<PlanModel>, 'body'>; readonly columns: number; readonly height: number};

/** Renders the plan or the run of an action, for one release or for a group. */
export const PlanView = ({model: {body}, columns, height}: PlanViewProperties): ReactElement => {
	switch (body.kind) {
		case 'planned': {
			return <PlanPreviewView model={body} columns={columns} height={height}/>;
		}

		case 'run': {
			return <RunView model={body} columns={columns} height={height}/>;
		}

		case 'said': {
			return <NoticeView model={body} columns={columns} height={height}/>;
		}
	}
};

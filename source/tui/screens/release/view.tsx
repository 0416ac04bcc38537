import type {ReactElement} from 'react';
import {NoticeView} from '../../components/said-view.tsx';
import type {ViewProperties} from '../../components/shown-model.ts';
import {TextView} from '../../components/text-view.tsx';
import {TriageView} from './decision/view.tsx';
import {HistoryView} from './history/view.tsx';
import type {ReleaseModel} from './model.ts';

export const ReleaseView = ({model: {body}, columns, height}: ViewProperties<ReleaseModel>): ReactElement => {
	switch (body.kind) {
		case 'decision': {
			return <TriageView model={body} columns={columns} height={height}/>;
		}

		case 'history': {
			return <HistoryView model={body} columns={columns} height={height}/>;
		}

		case 'text': {
			return <TextView model={body} columns={columns} height={height}/>;
		}

		case 'said': {
			return <NoticeView model={body} columns={columns} height={height}/>;
		}
	}
};

import type {ReactElement} from 'react';
import type {ViewProperties} from '../../components/span.ts';
import {TextView} from '../../components/text-pane.tsx';
import {HistoryView} from './history/view.tsx';
import {LiveView} from './live/view.tsx';
import type {ReleaseModel} from './model.ts';
import {RecordView} from './record/view.tsx';
import {TriageView} from './triage/view.tsx';

export const ReleaseView = ({model: body, columns, height}: ViewProperties<ReleaseModel>): ReactElement => {
	switch (body.kind) {
		case 'decision': {
			return <TriageView model={body} columns={columns} height={height} />;
		}

		case 'history': {
			return <HistoryView model={body} columns={columns} height={height} />;
		}

		case 'live': {
			return <LiveView model={body} columns={columns} height={height} />;
		}

		case 'record': {
			return <RecordView model={body} columns={columns} height={height} />;
		}

		case 'text':
		case 'said': {
			return <TextView model={body} columns={columns} height={height} />;
		}
	}
};

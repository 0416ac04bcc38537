import type {ReactElement} from 'react';
import {clampToReadableWidth, type ViewProperties} from '../../components/span.ts';
import {TextView} from '../../components/text-pane.tsx';
import type {RunbookModel} from './model.ts';

export const RunbookView = ({model, columns, height}: ViewProperties<RunbookModel>): ReactElement => (
	<TextView model={model.body} columns={clampToReadableWidth(columns)} height={height} />
);

import type {ValuesAnnotations} from '../../../../values/inspect.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {notLoaded, type LoadState} from '../../../state/loading.ts';
import {recordParts, type RecordPart, type RecordRequest, type RecordText} from '../../../state/record.ts';
import {emptyPane} from '../../../state/text-pane.ts';
import type {TextPane} from '../../../state/text-rows.ts';

/** The revision to show. A pasted record has no cluster to compare with. */
export type RecordSource = Pick<RecordRequest, 'history' | 'revision'> & {readonly isPasted: boolean};

export type RecordState = {
	readonly part: RecordPart;
	/** The parts for which the user chose the alternate view. */
	readonly alternates: readonly RecordPart[];
	readonly isRevealed: boolean;
	readonly request: RecordRequest | null;
	readonly text: LoadState<RecordText>;
	readonly panes: Readonly<Partial<Record<RecordPart, TextPane>>>;
	readonly annotations: LoadState<ValuesAnnotations>;
};

export const initialRecordState: RecordState = {
	part: 'values',
	alternates: [],
	isRevealed: false,
	request: null,
	text: notLoaded,
	panes: {
		values: {...emptyPane, cursor: 0},
		order: {...emptyPane, wrap: true},
		notes: {...emptyPane, wrap: true},
		metadata: {...emptyPane, wrap: true},
	},
	annotations: notLoaded,
};

export const listRecordParts = ({revision, isPasted}: RecordSource): readonly RecordPart[] =>
	revision.record.decoded?.release ? recordParts.filter(part => part !== 'order' || !isPasted) : ['metadata'];

/** Differs from `state.part` while the record cannot be decoded. */
export const getVisiblePart = ({request, part}: RecordState): RecordPart => request?.part ?? part;

export const getRecordPane = (state: RecordState): TextPane => state.panes[getVisiblePart(state)] ?? emptyPane;

/** The rows about the selected value, with a blank row above them. */
export const valueDetailRows = 5;

export const hasValueDetails = (state: RecordState, {isPasted}: RecordSource): boolean =>
	getVisiblePart(state) === 'values' && !isPasted;

/** Excludes the rows of the encoding layers, the parts and the details. */
export const getPaneContext = (state: RecordState, source: RecordSource, context: ScreenContext): ScreenContext => ({
	...context,
	height: context.height - 2 - (hasValueDetails(state, source) ? valueDetailRows : 0),
});

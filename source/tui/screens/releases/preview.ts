/** Shows the Triage tab of the selected release beside or below the list. */
import {hasRecords, type RowWithHealth} from '../../../health/releases/rows.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {toReleaseName} from '../../state/intent.ts';
import {notLoaded} from '../../state/loading.ts';
import {createLoadingNotice, type NoticeModel} from '../../state/text-pane.ts';
import {createReleaseState, type ReleaseState} from '../release/state.ts';
import {selectTriage, type TriageModel} from '../release/triage/select.ts';
import {getListLayout} from './layout.ts';
import {findDiagnosis, findPreview, getWatchStatus, type ReleasesState} from './state.ts';

export type PreviewModel = {
	readonly title: string;
	readonly body: TriageModel | NoticeModel;
	readonly columns: number;
	readonly rows: number;
	readonly isBeside: boolean;
};

/** The release screen as it would be if the row had been opened. Null until the release has been read. */
export function toReleaseScreen(state: ReleasesState, row: RowWithHealth): ReleaseState | null {
	const preview = findPreview(state, row);
	return preview === undefined
		? null
		: {
				...createReleaseState(toReleaseName(row), hasRecords(row) ? row : null, 'decision'),
				opened: {...notLoaded, value: preview.release, at: preview.entry.at},
			};
}

/** The cursor belongs to the list. */
const removeCursor = (model: TriageModel): TriageModel => ({
	...model,
	options: model.options.map(option => ({...option, isSelected: false})),
	also: model.also.map(finding => ({...finding, isSelected: false})),
	detail: [],
	command: null,
});

export function selectPreview(state: ReleasesState, row: RowWithHealth, context: ScreenContext): PreviewModel | null {
	const {preview: pane} = getListLayout(context);
	if (pane === null) {
		return null;
	}

	const connection = getWatchStatus(state);
	const result = findDiagnosis(state, row)?.result;
	const screen = connection.kind === 'offline' ? null : toReleaseScreen(state, row);
	const failure = result?.ok === false ? result.problem : null;
	const triage = screen && selectTriage(screen, {...context, size: pane, height: pane.rows - 1});
	return {
		...pane,
		title: [row.namespace, row.name].filter(Boolean).join('/'),
		body:
			(triage && removeCursor(triage)) ??
			createLoadingNotice({problem: connection.kind === 'offline' ? connection.problem : failure}, 'Triaging'),
	};
}

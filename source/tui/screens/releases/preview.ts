import type {RowWithHealth} from '../../../health/releases/rows.ts';
import {formatChartWithVersion} from '../../../release/history/revisions.ts';
import {capitalize} from '../../../shared/format.ts';
import type {Result} from '../../../shared/result.ts';
import {advanceAges} from '../../state/ages.ts';
import type {Diagnosis} from '../../state/diagnosis.ts';
import {withGlyphTone, withTone, type Glyph, type Tone, type TonedText} from '../../state/model.ts';
import {createChangesCell, buildTable, type TableModel} from '../../state/table.ts';
import type {ReleaseRowStatus} from './row-status.ts';

/** A short diagnosis of the selected release. */
export type PreviewModel = {
	readonly glyph: Glyph | null;
	readonly tone: Tone;
	readonly title: string;
	readonly impact: readonly TonedText[];
	readonly revisions: TableModel;
	readonly advice: readonly TonedText[];
};

function describeChart(row: RowWithHealth): string {
	const parts = {chart: formatChartWithVersion(row), app: row.appVersion, 'written by': row.writer};
	return Object.entries(parts)
		.flatMap(([label, value]) => (value === null ? [] : [`${label} ${value}`]))
		.join(', ');
}

/** Until the diagnosis arrives, the preview shows what the row itself says. */
export function selectPreview(
	row: RowWithHealth,
	status: ReleaseRowStatus,
	result: Result<Diagnosis> | undefined,
	{formatAgeOf, elapsedMs}: {readonly formatAgeOf: (time: string | null) => string; readonly elapsedMs: number},
): PreviewModel {
	const diagnosis = result?.ok === true ? result.value : null;
	const pending =
		result?.ok === false
			? result.problem.message
			: row.newest === null
				? 'Press Enter for the diagnosis.'
				: 'Triaging …';
	const {option = null, avoid = null} = diagnosis ?? {};
	return {
		...withGlyphTone(status.glyph),
		title: advanceAges(
			diagnosis?.title ?? capitalize(status.what === '' ? status.status : status.what),
			diagnosis === null ? 0 : elapsedMs,
		),
		impact: diagnosis?.impact.map(text => withTone(advanceAges(text, elapsedMs))) ?? [
			withTone(pending, result === undefined ? 'quiet' : 'attention'),
		],
		revisions: buildTable<Diagnosis['revisions'][number]>(
			[
				{title: 'REV', kind: 'number', cell: ({revision}) => String(revision ?? '·')},
				{title: 'AGE', kind: 'number', cell: ({created}) => withTone(formatAgeOf(created), 'quiet')},
				{title: 'CHANGES', min: 8, cell: ({changes}) => createChangesCell({groups: [changes]})},
			],
			diagnosis?.revisions ?? [],
			({glyph}) => withGlyphTone(glyph),
		),
		advice: [
			withTone(option === null ? '' : `Suggested: ${option.title} (risk ${option.risk})`, 'strong'),
			withTone(avoid ?? '', 'attention'),
			withTone(describeChart(row), 'quiet'),
		].filter(({text}) => text !== ''),
	};
}

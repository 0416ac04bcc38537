import type {Revision} from '../../../../release/history/types.ts';
import type {EncodingLayer} from '../../../../release/record/types.ts';
import {formatBytes, formatCount} from '../../../../shared/format.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {withTone, type TonedText} from '../../../state/model.ts';
import type {RecordPart} from '../../../state/record.ts';
import {createLoadingNotice, type NoticeModel, type TextModel} from '../../../state/text-pane.ts';
import {selectTextScreen} from '../../../state/text-screen.ts';
import {
	getPaneContext,
	getRecordPane,
	getVisiblePart,
	hasValueDetails,
	listRecordParts,
	type RecordSource,
	type RecordState,
} from './state.ts';

export type RecordModel = {
	readonly kind: 'record';
	readonly layers: readonly TonedText[];
	readonly parts: ReadonlyArray<{readonly label: string; readonly current: boolean}>;
	readonly body: (TextModel & {readonly isRevealed: boolean}) | NoticeModel;
	/** What is known about the selected value. */
	readonly details: readonly string[] | null;
};

const partLabels: Readonly<Record<RecordPart, string>> = {
	values: 'Values',
	manifest: 'Manifest',
	hooks: 'Hooks',
	order: 'Order',
	notes: 'Notes',
	files: 'Chart files',
	json: 'JSON',
	metadata: 'Metadata',
};

const layerLabels: Readonly<Record<EncodingLayer, string>> = {
	object: 'YAML',
	'outer-base64': 'base64',
	base64: 'base64',
	gzip: 'gzip',
	json: 'JSON',
	release: 'release',
};

function selectLayers({record: {decoded, object}}: Revision): readonly TonedText[] {
	const formatSize = (bytes: number | null = null): string => (bytes === null ? '' : ` ${formatBytes(bytes)}`);
	return [
		withTone(`${decoded?.object.kind ?? object.kind}${formatSize(decoded?.sizes.payload)}`),
		...(decoded?.layers ?? [])
			.filter(({layer, ok: isOk}) => !isOk || (layer !== 'object' && layer !== 'release'))
			.flatMap(({layer, ok: isOk}) => [
				withTone(' ─▸ ', 'quiet'),
				withTone(
					`${layerLabels[layer]}${layer === 'json' ? formatSize(decoded?.sizes.json) : ''} `,
					isOk ? 'plain' : 'bad',
				),
				isOk ? withTone('✔', 'fine') : withTone('✖', 'bad'),
			]),
	];
}

function formatTitle(state: RecordState, {history: {revisions}, revision, isPasted}: RecordSource): string {
	const part = getVisiblePart(state);
	const index = revisions.indexOf(revision);
	const position = index > 0 ? `${index} before latest` : revisions.length === 1 ? 'only revision' : 'latest';
	const subject = `revision ${revision.revision ?? '·'}${isPasted ? '' : ` (${position})`}`;
	if (part !== 'values') {
		return `${partLabels[part]} of ${subject}`;
	}

	return state.alternates.includes(part)
		? `Computed values of ${subject}: chart defaults included`
		: `Values of ${subject}: user-supplied`;
}

function selectBody(state: RecordState, source: RecordSource, context: ScreenContext): RecordModel['body'] {
	const {text, annotations} = state;
	if (text.value === null || text.problem !== null) {
		return createLoadingNotice(text, 'Loading');
	}

	const {tones, isRevealed} = text.value;
	const marks = hasValueDetails(state, source) ? annotations.value?.marks : undefined;
	const aside = [
		source.revision.record.object.name,
		...(marks === undefined || marks.size === 0 ? [] : [`${formatCount(marks.size, 'mistake')} marked`]),
		...(isRevealed ? ['SECRETS REVEALED'] : []),
		...(!isRevealed && text.value.text.includes('⟨#') ? ['⟨#…⟩ is a hidden secret'] : []),
	].join(' · ');
	const model = selectTextScreen(
		{pane: getRecordPane(state), lines: []},
		getPaneContext(state, source, context),
		formatTitle(state, source),
		aside,
	);
	const {lines, top} = model.pane;
	return {
		...model,
		isRevealed,
		pane: {
			...model.pane,
			isYaml: tones === null,
			lines: lines.map((content, index) =>
				marks?.has(top + index) === true ? `${content}  # ${marks.get(top + index)}` : content,
			),
		},
		tones: lines.map((_, index) =>
			marks?.has(top + index) === true ? 'attention' : (tones?.[top + index] ?? 'plain'),
		),
	};
}

export const selectRecord = (state: RecordState, source: RecordSource, context: ScreenContext): RecordModel => ({
	kind: 'record',
	layers: selectLayers(source.revision),
	parts: listRecordParts(source).map(part => ({label: partLabels[part], current: part === getVisiblePart(state)})),
	body: selectBody(state, source, context),
	details:
		hasValueDetails(state, source) && state.text.value !== null
			? (state.annotations.value?.details ?? [state.annotations.problem?.message ?? 'Checking this value …'])
			: null,
});

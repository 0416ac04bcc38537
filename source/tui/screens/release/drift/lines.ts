import type {StyledLine, LineStyle} from '../../../../core/print/told.ts';
import type {DriftText, IndexedResourceBlock} from '../../../state/effect.ts';
import type {ResourceBlockLine, DriftTabName, ResourceListState, ReleaseState} from '../state.ts';

const resourceStatusMarkers: Readonly<Partial<Record<LineStyle, string>>> = {good: '✔', attention: '▲', bad: '✖'};

const emptyDriftMessages: Readonly<Record<DriftTabName, string>> = {
	drift: 'No drift: the live resources match the stored manifest.',
	live: 'The stored manifest has no resources.',
};

export const isBlockExpanded = ({all, toggled: turned}: Pick<ResourceListState, 'all' | 'toggled'>, {address}: IndexedResourceBlock): boolean => all !== turned.includes(address);

const formatBlockHeading = ({address, label: word, counts, role, change}: IndexedResourceBlock): StyledLine => ({text: `${resourceStatusMarkers[role] ?? '◆'} ${address}  ${word}${counts === '' ? '' : `: ${counts}`}`, role, change});

const flattenResourceBlocks = (blocks: readonly IndexedResourceBlock[], view: ResourceListState): readonly ResourceBlockLine[] => {
	let wasMultiline = false;
	return blocks.flatMap((block, index) => {
		// Jumping to the next difference skips ignored differences.
		const hidden = isBlockExpanded(view, block) ? block.hidden.map(line => ({...line, change: false})) : [];
		const bodyLines = [...block.body, ...hidden];
		// Only multi-line resources are separated by blank lines.
		const needsSeparator = index > 0 && (wasMultiline || bodyLines.length > 0);
		wasMultiline = bodyLines.length > 0;
		return [
			...needsSeparator ? [{text: '', role: 'plain', change: false, block: null} as const] : [],
			...[formatBlockHeading(block), ...bodyLines].map(line => ({...line, block: index})),
		];
	});
};

export const getResourceBlocks = ({comparison}: ReleaseState, tab: DriftTabName): readonly IndexedResourceBlock[] => comparison.text.value?.[tab] ?? [];

/**
 * Builds the lines of the Drift or Live tab: resources, unused ignore rules and read errors, plus a message if there is
 * nothing to report.
 */
export const buildDriftTabLines = (value: DriftText, tab: DriftTabName, view: ResourceListState): readonly ResourceBlockLine[] => {
	const toStandaloneLine = (line: StyledLine): ResourceBlockLine => ({...line, block: null});
	const {summary: {differs, missing, foreign, unlisted, unknown}} = value;
	const isInSync = tab === 'drift' && value.readErrors.length === 0 && differs + missing + foreign + unlisted + unknown === 0;
	const noticeLines = isInSync || value[tab].length === 0 ? [{text: emptyDriftMessages[tab], role: 'good', change: false} as const] : [];
	const parts = [noticeLines.map(line => toStandaloneLine(line)), flattenResourceBlocks(value[tab], view), (tab === 'drift' ? value.rules : []).map(line => toStandaloneLine(line)), value.readErrors.map(line => toStandaloneLine(line))].filter(lines => lines.length > 0);
	return parts.flatMap((lines, index) => index === 0 ? lines : [toStandaloneLine({text: '', role: 'plain', change: false}), ...lines]);
};

export const getSelectedBlock = (state: ReleaseState, tab: DriftTabName): IndexedResourceBlock | null => {
	const {pane: {cursor}, lines} = state.comparison[tab];
	const blockIndex = lines[cursor ?? 0]?.block ?? null;
	return blockIndex === null ? null : getResourceBlocks(state, tab)[blockIndex] ?? null;
};

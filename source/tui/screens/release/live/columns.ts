import type {ResourceNode} from '../../../../drift/resource-tree.ts';
import type {HealthStatus} from '../../../../health/types.ts';
import {formatShortDuration} from '../../../../shared/time.ts';
import {withGlyphTone, withTone, type Glyph, type TonedText} from '../../../state/model.ts';
import type {Column} from '../../../state/table.ts';

/** `label` names the resource, with the branches of the tree in front. `now` is the server time. */
export type ResourceRow = {readonly node: ResourceNode; readonly label: string; readonly now: number | null};

const healthGlyphs: Readonly<Record<HealthStatus, Glyph | null>> = {
	ready: 'fine',
	progressing: 'progress',
	failed: 'broken',
	unknown: null,
};

export const getResourceIcon = ({status}: ResourceNode): ReturnType<typeof withGlyphTone> =>
	withGlyphTone(healthGlyphs[status]);

const withHealthTone = (text: string, node: ResourceNode): TonedText =>
	withTone(text, node.status === 'ready' ? 'plain' : getResourceIcon(node).tone);

const defineColumns = (title: string): ReadonlyArray<Column<ResourceRow>> => [
	{title, kind: 'name', min: 16, comfortable: 28, cell: ({node, label}) => withHealthTone(label, node)},
	{title: 'READY', cell: ({node}) => node.ready},
	{title: 'STATUS', min: 10, comfortable: 17, cell: ({node}) => withHealthTone(node.label, node)},
	{title: 'RESTARTS', kind: 'number', cell: ({node}) => String(node.restarts ?? '')},
	{title: 'REV', kind: 'number', cell: ({node}) => String(node.revision ?? '')},
	{
		title: 'AGE',
		kind: 'number',
		cell: ({node: {created}, now}) =>
			withTone(
				now === null || created === null ? '' : formatShortDuration(Math.max(now - created, 0) / 1000),
				'quiet',
			),
	},
];

export const resourceColumns = defineColumns('RESOURCE');

export const podColumns = defineColumns('POD');

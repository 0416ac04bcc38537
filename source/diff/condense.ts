import {parseResourceAddress} from '../manifest/address.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {formatShortPath} from '../shared/diff/fields.ts';
import type {FieldPath} from '../shared/field-path.ts';
import {formatCount} from '../shared/format.ts';
import type {JsonValue} from '../shared/json.ts';
import {createStyledLine, type StyledLine} from '../shared/styled-line.ts';

/** A line of the overview above a plan or diff. The label is empty if it continues the previous row. */
export type OverviewRow = {readonly label: string; readonly text: string};

export const overviewLabelWidth = 10;

const minRepetitions = 3;
const maxLinesPerField = 24;

/** Turns `Deployment.apps/shop/web` into `Deployment/web`. */
export function shortenAddress(address: string): string {
	const {kind, name} = parseResourceAddress(address);
	return name === '' ? kind : `${kind}/${name}`;
}

/** Leaves out the registry and path if they do not change. */
function shortenImages(before: string, after: string): readonly [string, string] {
	const prefix = before.slice(0, before.lastIndexOf('/') + 1);
	const isShared = prefix === after.slice(0, after.lastIndexOf('/') + 1);
	return isShared ? [before.slice(prefix.length), after.slice(prefix.length)] : [before, after];
}

export const formatImageChange = (before: string, after: string): string => shortenImages(before, after).join(' → ');

export function abbreviateImage<Change extends FieldChange>(change: Change): Change {
	if (change.path.at(-1) !== 'image' || typeof change.before !== 'string' || typeof change.after !== 'string') {
		return change;
	}

	const [before, after] = shortenImages(change.before, change.after);
	return {...change, before, after};
}

export const limitItems = (items: readonly string[], limit: number): readonly string[] =>
	items.length <= limit + 1 ? items : [...items.slice(0, limit), `and ${items.length - limit} more`];

export const toOverviewRows = (label: string, texts: readonly string[]): readonly OverviewRow[] =>
	texts.filter(text => text !== '').map((text, index) => ({label: index === 0 ? label : '', text}));

/** Returns a key that is equal for identical changes to a label or annotation, or null for any other field. */
export const getMetadataChangeKey = ({path, before, after}: FieldChange): string | null =>
	path.at(-3) === 'metadata' && (path.at(-2) === 'labels' || path.at(-2) === 'annotations')
		? JSON.stringify([path.slice(-2), before, after])
		: null;

const versionLabels: ReadonlySet<unknown> = new Set(['helm.sh/chart', 'chart', 'app.kubernetes.io/version']);

/** Whether a label that names the chart or app version gets a new value. A selector's labels do not count. */
export const isVersionLabel = ({path, change}: FieldChange): boolean =>
	change === 'changed' && path.at(-3) === 'metadata' && path.at(-2) === 'labels' && versionLabels.has(path.at(-1));

/** Groups the changes that several resources share, such as a chart version label. */
export const findRepeatedChanges = <Resource, Change>(
	resources: readonly Resource[],
	listChanges: (resource: Resource) => readonly Change[],
	getKey: (change: Change) => string | null,
): ReadonlyArray<{readonly resources: readonly Resource[]; readonly changes: readonly Change[]}> => {
	const all = resources.flatMap(resource => listChanges(resource).map(change => ({resource, change})));
	return [...Map.groupBy(all, ({change}) => getKey(change))].flatMap(([key, group]) => {
		const sharing = [...new Set(group.map(({resource}) => resource))];
		return key === null || sharing.length < minRepetitions
			? []
			: [{resources: sharing, changes: group.map(({change}) => change)}];
	});
};

export const isCrdSchemaField = (kind: string | null, path: FieldPath): boolean =>
	kind === 'CustomResourceDefinition' && path.includes('openAPIV3Schema');

const checksumPattern = /^[\da-f]{40,}$/u;

/** The first digits of a checksum annotation are enough to show that it changed. */
export const abbreviateChecksums = <Change extends FieldChange>(change: Change): Change => {
	const abbreviate = (value: JsonValue): JsonValue =>
		typeof value === 'string' && checksumPattern.test(value) ? `${value.slice(0, 12)}…` : value;
	const [before, after] = [abbreviate(change.before), abbreviate(change.after)];
	return change.path.includes('annotations') && before !== after ? {...change, before, after} : change;
};

/** Short paths, and a limit on the lines of each field. */
export const condensedFormat = {
	formatPath: formatShortPath,
	limit: (lines: readonly StyledLine[]): readonly StyledLine[] => limitLines(lines, maxLinesPerField),
};

export const limitLines = (lines: readonly StyledLine[], limit: number): readonly StyledLine[] =>
	lines.length <= limit + 1
		? lines
		: [
				...lines.slice(0, limit),
				createStyledLine(`    … ${formatCount(lines.length - limit, 'more line')}`, 'quiet'),
			];

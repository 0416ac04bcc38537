/** The rows that say what a plan changes. */
import {limitLines, shortenAddress} from '../../diff/condense.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {createStyledLine, type LineStyle, type StyledLine} from '../../shared/styled-line.ts';
import {getDisplayWidth} from '../../shared/text-layout.ts';
import type {SafeText} from '../../shared/safe-text.ts';
import type {FormattedPlan} from '../plan/overview.ts';
import type {PlannedObject} from '../plan/types.ts';
import {toNestedRows, type PlanRow} from './row.ts';

const maxValueLines = 5;
const maxListedResources = 6;
const maxRepeatedChanges = 2;

/** The listed resources share these lines, but each gets the minimum. */
const resourceLines = {total: 10, min: 2};

const changeStyles: Readonly<Record<PlannedObject['change'], LineStyle>> = {
	create: 'plain',
	patch: 'plain',
	recreate: 'attention',
	delete: 'attention',
	keep: 'quiet',
	same: 'quiet',
	unknown: 'attention',
};

const changeLabels: Readonly<Record<PlannedObject['change'], string>> = {
	create: 'created',
	patch: 'changed',
	recreate: 'recreated',
	delete: 'deleted',
	keep: 'kept',
	same: 'unchanged',
	unknown: 'unknown',
};

const getLabel = ({change, refusal}: PlannedObject): string => (refusal === null ? changeLabels[change] : 'rejected');

const describeResource = ({address, change, why, refusal, owner}: PlannedObject): Partial<PlanRow> => ({
	style: refusal === null ? changeStyles[change] : 'bad',
	address,
	details: compact([
		`${address}: ${why}`,
		refusal !== null && refusal.message,
		owner !== null && `owned by ${owner}`,
	]),
});

export const listAllChanges = ({objects, formatted, valueLines, hookLines}: FormattedPlan): readonly PlanRow[] => [
	...toNestedRows('values', valueLines),
	...objects
		.filter(({change, fields}) => change !== 'same' || fields.length > 0)
		.flatMap((object): PlanRow[] => [
			{
				...describeResource(object),
				section: 'resources',
				cells: [getLabel(object), object.address],
				text: object.why,
			},
			...toNestedRows('resources', formatted[object.address]),
		]),
	...toNestedRows('hooks', hookLines),
];

const toRemark = (text: string, style: LineStyle = 'quiet'): StyledLine => createStyledLine(`    ${text}`, style);

/** The name stands beside the first line. Aligning the values too would push them off a narrow screen. */
const toChangeRows = (name: string, lines: readonly StyledLine[], first: Partial<PlanRow> = {}): readonly PlanRow[] =>
	lines.map((line, index) => ({
		...(index === 0 && first),
		section: 'changes',
		cells: [index === 0 ? name : ''],
		text: line.text,
		line: line.diff?.kind === 'field' ? {...line, diff: {...line.diff, nameWidth: 0}} : line,
	}));

function toResourceRows(object: PlannedObject, lines: readonly StyledLine[]): readonly PlanRow[] {
	const {address, change, refusal, why} = object;
	const description = describeResource(object);
	const needsLabel = lines.length === 0 || refusal !== null || !['patch', 'same'].includes(change);
	const label = refusal === null && lines.length === 0 ? `${getLabel(object)}: ${why}` : getLabel(object);
	const remarks = needsLabel ? [toRemark(label, description.style)] : [];
	return toChangeRows(shortenAddress(address), [...remarks, ...lines], description);
}

/** The most important changes. The overview already names what is deleted, and what Helm keeps. */
export function listMainChanges({
	objects,
	policy,
	condensed,
	valueLines,
	hookLines,
}: FormattedPlan): readonly PlanRow[] {
	const {repeated, versionLabels} = condensed;
	const byAddress = new Map(objects.map(object => [object.address, object]));
	const resources = condensed.resources
		.map(({address, lines}) => ({object: byAddress.get(address)!, lines}))
		.filter(
			({object: {change, refusal}}) =>
				refusal !== null || (change !== 'delete' && (change !== 'keep' || policy === null)),
		);
	const listed = resources.length > maxListedResources + 1 ? resources.slice(0, maxListedResources) : resources;
	const share = Math.floor(resourceLines.total / listed.filter(({lines}) => lines.length > 0).length);
	const summarize = (count: number, noun: string, text: string): readonly PlanRow[] =>
		count > 0 ? toChangeRows(formatCount(count, noun), [toRemark(text)]) : [];
	return [
		...toChangeRows('Values', limitLines(valueLines, maxValueLines)),
		...listed.flatMap(({object, lines}) =>
			toResourceRows(object, limitLines(lines, Math.max(share, resourceLines.min))),
		),
		...summarize(resources.length - listed.length, 'more resource', 'not shown'),
		...repeated.slice(0, maxRepeatedChanges).flatMap(({count, lines}) => toChangeRows(`${count} resources`, lines)),
		...summarize(repeated.length - maxRepeatedChanges, 'more change', 'repeated labels or annotations'),
		...(versionLabels.only > 0
			? summarize(versionLabels.only, 'resource', 'version labels only')
			: summarize(versionLabels.count, 'resource', 'version labels')),
		...toChangeRows('Hooks', limitLines(hookLines, maxValueLines)),
	];
}

/** The width of the names beside the changes. A name that takes over a third of the line gets a line of its own. */
export const measureChangeNames = (names: readonly SafeText[], columns: number): number =>
	Math.max(0, ...names.map(name => getDisplayWidth(name)).filter(width => width <= columns / 3));

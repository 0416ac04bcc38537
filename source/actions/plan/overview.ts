import {
	excerptDifference,
	findRepeatedChanges,
	getMetadataChangeKey,
	isCrdSchemaField,
	limitItems,
	shortenAddress,
	toOverviewRows,
	type OverviewRow,
} from '../../diff/condense.ts';
import {helmManager} from '../../drift/managed-fields/managers.ts';
import type {DriftRedactors} from '../../drift/redact.ts';
import type {Redactor} from '../../redact/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {isPodDeletion} from '../pods/steps.ts';
import {listWorkloadImages} from '../rollback/facts.ts';
import {formatPlanDiffs, redactPlannedResource, type PlanDiffs} from './format.ts';
import {sortJobsFirst} from './hooks.ts';
import type {Plan, PlannedField, PlannedObject, PlannedValue} from './types.ts';

const maxOverviewItems = 4;
const maxValueLength = 48;

const listImageChanges = ({kind, change, fields, live, wanted}: PlannedObject): readonly string[] => {
	if ((change !== 'patch' && change !== 'create') || kind === 'Secret' || kind === 'ConfigMap') {
		return [];
	}

	const replaced = fields.flatMap(({path, outcome, live: from, wanted: to}) =>
		path.at(-1) === 'image' && outcome !== 'survives' && typeof from === 'string' && typeof to === 'string'
			? [{from, to}]
			: [],
	);
	const known = new Set([...listWorkloadImages(live), ...replaced.map(({to}) => to)]);
	return [
		...replaced.map(({from, to}) => `${from} → ${to}`),
		...listWorkloadImages(wanted)
			.filter(image => !known.has(image))
			.map(image => `${image} (added)`),
	];
};

const formatValueChange = ({path, change, from, to}: PlannedValue, isFull: boolean): string => {
	const before = change === 'added' ? '(unset)' : JSON.stringify(from);
	const after = change === 'removed' ? '(unset)' : JSON.stringify(to);
	return isFull
		? `${path}: ${before} → ${after}`
		: `${path}: ${excerptDifference(before, after, maxValueLength)} → ${excerptDifference(after, before, maxValueLength)}`;
};

/** Lists what to know before confirming a plan, most dangerous first. */
export const buildPlanOverview = (plan: Plan, isFull = false): readonly OverviewRow[] => {
	const {objects, steps, hooks, policy, chart, rollouts = [], warnings = [], consequences = []} = plan;
	const limit = (items: readonly string[]): readonly string[] =>
		isFull ? items : limitItems(items, maxOverviewItems);
	const join = (items: readonly string[], fallback = ''): readonly string[] => [
		items.length === 0 ? fallback : limit(items).join(', '),
	];
	const listResources = (expected: PlannedObject['change']): readonly string[] =>
		objects.filter(({change}) => change === expected).map(({address}) => shortenAddress(address));
	const formatValues = (changes: readonly PlannedValue[] = []): readonly string[] =>
		limit(changes.map(change => formatValueChange(change, isFull)));
	const warningRows = limit(warnings).map(text => ({label: 'Warning', text}));
	if (policy === null || (plan.values !== undefined && steps.length === 0)) {
		return warningRows;
	}

	const pods = steps.flatMap(({patch}) => (isPodDeletion(patch) ? [shortenAddress(patch.object)] : []));
	const lost = consequences.filter(({isDeleted}) => isDeleted).map(({object}) => object);
	const deleted = [
		...new Set([...lost, ...objects.filter(({change}) => change === 'delete').map(({address}) => address)]),
	];
	const isUncertain = consequences.some(({impact}) => impact === 'unknown');
	const restarts = rollouts.map(
		({workload: {kind, name}, pods: count, strategy}) =>
			`${kind}/${name} (${formatCount(count, 'pod')}, ${strategy})`,
	);
	return [
		...warningRows,
		...toOverviewRows(
			'Deletes',
			join(
				[...deleted.map(address => shortenAddress(address)), ...pods],
				isUncertain ? 'not fully checked' : 'nothing',
			),
		),
		...toOverviewRows('Keeps', join(listResources('keep'))),
		...toOverviewRows(
			'Chart',
			chart === undefined || chart.from === chart.to ? [] : [`${chart.from} → ${chart.to}`],
		),
		...toOverviewRows('Values', plan.values?.length === 0 ? ['unchanged'] : formatValues(plan.values)),
		...toOverviewRows('Images', limit([...new Set(objects.flatMap(object => listImageChanges(object)))])),
		...toOverviewRows('Restarts', join(restarts)),
		...toOverviewRows('Hooks', [
			...join(isFull ? hooks : sortJobsFirst(hooks), 'none'),
			...formatValues(plan.hookChanges),
		]),
	];
};

/** One redacted line per changed field, most important first. */
type CondensedChanges = {
	readonly resources: ReadonlyArray<{readonly address: string; readonly fields: readonly string[]}>;
	/** Labels and annotations that change in the same way on `count` resources. */
	readonly repeated: ReadonlyArray<{readonly count: number; readonly field: string}>;
};

/** Returns null if Helm simply updates a field of its own. */
const describeException = ({outcome, taken, owner}: PlannedField): string | null => {
	const manager = owner?.label ?? owner?.manager ?? 'an unknown manager';
	if (outcome !== 'restored') {
		return {survives: 'not restored', fails: 'rejected', unknown: 'outcome unknown'}[outcome];
	}

	if (taken) {
		return `taken by force from ${manager}`;
	}

	return (owner?.manager ?? helmManager) === helmManager ? null : `owned by ${manager}`;
};

const formatField = (field: PlannedField, sides: DriftRedactors, redactor: Redactor): string => {
	const {path, live, wanted} = field;
	const isTypeChanged = live !== null && wanted !== null && typeof live !== typeof wanted;
	const toText = (value: JsonValue): string => {
		const text = typeof value === 'string' && value !== '' && !isTypeChanged ? value : JSON.stringify(value);
		return value === null ? '(none)' : redactor.text(text).replaceAll('\n', String.raw`\n`);
	};

	const [from, to] = [toText(sides.live(path, live)), toText(sides.stored(path, wanted))];
	const name = formatFieldPath(path)
		.replace(/^spec\.template\.spec\./u, '')
		.replace(/^spec\.template\.metadata\./u, 'pod ');
	const length = /^[\da-f]{40,}$/u.test(from) ? 12 : maxValueLength;
	const exception = describeException(field);
	return (
		`${name} ${excerptDifference(from, to, length)} → ${excerptDifference(to, from, length)}` +
		(exception === null ? '' : ` (${exception})`)
	);
};

/** A checksum annotation only shows that something else changed. */
export const isChecksum = ({path, live, wanted}: Pick<PlannedField, 'path' | 'live' | 'wanted'>): boolean =>
	path.includes('annotations') &&
	(/checksum|hash/iu.test(formatFieldPath(path)) || /^"[\da-f]{32,}"$/u.test(JSON.stringify(wanted ?? live)));

/** Images follow the other spec fields, because the overview already lists them. */
const rankField = (field: PlannedField): number => {
	const rank = field.path.includes('metadata') ? 2 : Number(field.path.at(-1) === 'image');
	return isChecksum(field) ? 6 : rank + (describeException(field) === null ? 3 : 0);
};

const hasOnlyChecksums = (fields: readonly PlannedField[]): boolean =>
	fields.length > 0 && fields.every(field => isChecksum(field));

const rankResource = ({refusal, change, fields, kind, wanted}: PlannedObject): number =>
	[
		refusal !== null,
		change === 'delete',
		fields.some(field => describeException(field) !== null),
		listWorkloadImages(wanted).length > 0 && !hasOnlyChecksums(fields),
		kind !== 'CustomResourceDefinition' && !hasOnlyChecksums(fields),
		true,
	].indexOf(true);

/** Collapses repeated labels and CRD schemas, and excerpts long values. */
export const condensePlanChanges = ({objects}: Pick<Plan, 'objects'>, redactor: Redactor): CondensedChanges => {
	const repeated = findRepeatedChanges(
		objects,
		({fields}) => fields,
		field =>
			describeException(field) === null
				? getMetadataChangeKey({path: field.path, before: field.live, after: field.wanted})
				: null,
	);
	const collapsed = new Set(repeated.flatMap(({changes}) => changes));
	const resources = objects
		.toSorted((a, b) => rankResource(a) - rankResource(b))
		.flatMap(object => {
			const own = object.fields.filter(field => !collapsed.has(field));
			if (own.length === 0 && (object.change === 'same' || object.fields.length > 0)) {
				return [];
			}

			const sides = redactPlannedResource(redactor, object);
			const listed = own.filter(({path}) => !isCrdSchemaField(object.kind, path));
			const fields = [
				...listed
					.toSorted((a, b) => rankField(a) - rankField(b))
					.map(field => formatField(field, sides, redactor)),
				...(listed.length === own.length ? [] : [formatCount(own.length - listed.length, 'schema change')]),
			];
			return [{address: object.address, fields}];
		});
	return {
		resources,
		repeated: repeated.map(({resource, changes, count}) => ({
			count,
			field: formatField(changes[0]!, redactPlannedResource(redactor, resource), redactor),
		})),
	};
};

/** A plan whose changes are redacted in advance, because screens lack the context to do so. */
export type FormattedPlan = Plan & {readonly formatted: PlanDiffs; readonly condensed: CondensedChanges};

export const formatPlan = (plan: Plan, redactor: Redactor): FormattedPlan => ({
	...plan,
	formatted: formatPlanDiffs(plan, redactor),
	condensed: condensePlanChanges(plan, redactor),
});

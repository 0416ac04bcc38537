import {
	findRepeatedChanges,
	formatImageChange,
	getMetadataChangeKey,
	isCrdSchemaField,
	limitItems,
	shortenAddress,
	toOverviewRows,
	type OverviewRow,
} from '../../diff/condense.ts';
import {listWorkloadImages} from '../../kubernetes/workloads.ts';
import type {Redactor} from '../../redact/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldChanges} from '../../shared/diff/fields.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import {createStyledLine, type StyledLine} from '../../shared/styled-line.ts';
import {describeException, formatPlanDiffs, formatPlannedFields, type PlanDiffs} from './format.ts';
import {formatHookLabel, isAwaitedHook} from './hooks.ts';
import {isPodDeletion} from './pod-steps.ts';
import type {Plan, PlannedField, PlannedObject, PlannedRollout, PlannedValue} from './types.ts';

const maxOverviewItems = 4;

const listImageChanges = ({kind, change, fields, live, wanted}: PlannedObject): readonly string[] => {
	if (!['patch', 'create', 'recreate'].includes(change) || kind === 'Secret' || kind === 'ConfigMap') {
		return [];
	}

	const replaced = fields.flatMap(({path, outcome, before: from, after: to}) =>
		path.at(-1) === 'image' && outcome !== 'survives' && typeof from === 'string' && typeof to === 'string'
			? [{from, to}]
			: [],
	);
	const known = new Set([...listWorkloadImages(live), ...replaced.map(({to}) => to)]);
	return [
		...replaced.map(({from, to}) => formatImageChange(from, to)),
		...listWorkloadImages(wanted)
			.filter(image => !known.has(image))
			.map(image => `${image} (added)`),
	];
};

/** Says "nothing" only if everything was checked and neither data nor a release record is lost. */
function describeDeletions({objects, steps, prunes, consequences = []}: Plan, resources: readonly string[]): string {
	const isUncertain =
		steps.length === 0 ||
		objects.some(({change}) => change === 'unknown') ||
		consequences.some(({impact}) => impact === 'unknown');
	const removedKeys = objects.flatMap(({kind, fields}) =>
		kind === 'Secret' || kind === 'ConfigMap'
			? fields.filter(
					({path, after, outcome}) => path[0] !== 'metadata' && after === null && outcome !== 'survives',
				)
			: [],
	);
	const items = [
		...resources,
		...(removedKeys.length === 0 ? [] : ['keys of a Secret or ConfigMap']),
		...(prunes.length === 0 ? [] : [formatCount(prunes.length, 'release record')]),
	];
	if (items.length > 0) {
		return `${items.join(', ')}${isUncertain ? '; the rest is not fully checked' : ''}`;
	}

	const losesData = consequences.some(({impact}) => impact === 'data-loss');
	return isUncertain ? 'not fully checked' : losesData ? 'no resource, but data may be lost' : 'nothing';
}

const describeRollouts = (rollouts: readonly PlannedRollout[]): readonly string[] =>
	rollouts.flatMap(({workload: {kind, name}, pods, keptPods = 0, strategy}) => {
		const kept = `${formatCount(keptPods, 'pod')} ${keptPods === 1 ? 'keeps' : 'keep'} running`;
		if (pods === 0) {
			return keptPods === 0 ? [] : [`none in ${kind}/${name} (${kept})`];
		}

		return [`${kind}/${name} (${formatCount(pods, 'pod')}, ${strategy}${keptPods === 0 ? '' : `; ${kept}`})`];
	});

/** The level, then each reason. */
function describeRisk({risk}: Plan): readonly string[] {
	if (risk === undefined) {
		return [];
	}

	const [first, ...others] = risk.reasons.map(({message}) => message);
	return [first === undefined ? risk.level : `${risk.level}: ${first}`, ...others];
}

/** Lists what to know before confirming a plan, most dangerous first. */
export const buildPlanOverview = (plan: Plan, isFull = false): readonly OverviewRow[] => {
	const {objects, steps, hooks, policy, chart, rollouts = [], warnings = [], consequences = []} = plan;
	const limit = (items: readonly string[]): readonly string[] =>
		isFull ? items : limitItems(items, maxOverviewItems);
	const join = (items: readonly string[], fallback = ''): readonly string[] => [
		items.length === 0 ? fallback : limit(items).join(', '),
	];
	const listResources = (expected: PlannedObject['change']): readonly string[] =>
		objects.filter(({change}) => change === expected).map(({kind, name}) => `${kind}/${name}`);
	const warningRows = [
		...toOverviewRows('Risk', describeRisk(plan)),
		...limit(warnings).map(text => ({label: 'Warning', text})),
	];
	const restartRows = toOverviewRows('Restarts', join(describeRollouts(rollouts)));
	if (policy === null || (plan.values !== undefined && steps.length === 0)) {
		return objects.length === 0 ? warningRows : [...warningRows, ...restartRows];
	}

	const pods = steps.flatMap(({patch}) => (isPodDeletion(patch) ? [`Pod/${patch.target.name}`] : []));
	const jobsFirst = hooks.toSorted((a, b) => Number(isAwaitedHook(b.hook)) - Number(isAwaitedHook(a.hook)));
	const hookLabels = (isFull ? hooks : jobsFirst).map(run => formatHookLabel(run));
	const lost = consequences.filter(({isDeleted}) => isDeleted).map(({object}) => object);
	const deleted = [
		...new Set([...lost, ...objects.filter(({change}) => change === 'delete').map(({address}) => address)]),
	];
	return [
		...warningRows,
		...toOverviewRows('Deletes', [
			describeDeletions(plan, limit([...deleted.map(address => shortenAddress(address)), ...pods])),
		]),
		...toOverviewRows('Keeps', join(listResources('keep'))),
		...toOverviewRows(
			'Chart',
			chart === undefined || chart.from === chart.to ? [] : [`${chart.from} → ${chart.to}`],
		),
		...toOverviewRows('Values', plan.values?.length === 0 ? ['unchanged'] : []),
		...toOverviewRows('Images', limit([...new Set(objects.flatMap(object => listImageChanges(object)))])),
		...restartRows,
		...toOverviewRows('Hooks', join(hookLabels, 'none')),
	];
};

/** The redacted changes of each resource, most important first. */
type CondensedChanges = {
	readonly resources: ReadonlyArray<{readonly address: string; readonly lines: readonly StyledLine[]}>;
	/** Labels and annotations that change in the same way on `count` resources. */
	readonly repeated: ReadonlyArray<{readonly count: number; readonly lines: readonly StyledLine[]}>;
};

/** A checksum annotation only shows that something else changed. */
export const isChecksum = ({path, before, after}: FieldChange): boolean =>
	path.includes('annotations') &&
	(/checksum|hash/iu.test(formatFieldPath(path)) || /^"[\da-f]{32,}"$/u.test(JSON.stringify(after ?? before)));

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
		change === 'delete' || change === 'recreate',
		fields.some(field => describeException(field) !== null),
		listWorkloadImages(wanted).length > 0 && !hasOnlyChecksums(fields),
		kind !== 'CustomResourceDefinition' && !hasOnlyChecksums(fields),
		true,
	].indexOf(true);

/** Collapses repeated labels and CRD schemas. */
export const condensePlanChanges = ({objects}: Pick<Plan, 'objects'>, redactor: Redactor): CondensedChanges => {
	const repeated = findRepeatedChanges(
		objects,
		({fields}) => fields,
		field => (describeException(field) === null ? getMetadataChangeKey(field) : null),
	);
	const collapsed = new Set(repeated.flatMap(({changes}) => changes));
	const resources = objects
		.toSorted((a, b) => rankResource(a) - rankResource(b))
		.flatMap(object => {
			const own = object.fields.filter(field => !collapsed.has(field));
			if (own.length === 0 && (object.change === 'same' || object.fields.length > 0)) {
				return [];
			}

			const listed = own.filter(({path}) => !isCrdSchemaField(object.kind, path));
			const sorted = listed.toSorted((a, b) => rankField(a) - rankField(b));
			const schemaChanges = createStyledLine(
				`    … ${formatCount(own.length - listed.length, 'schema change')}`,
				'quiet',
			);
			const lines = formatPlannedFields(object, sorted, redactor, false);
			return [{address: object.address, lines: listed.length === own.length ? lines : [...lines, schemaChanges]}];
		});
	return {
		resources,
		repeated: repeated.map(({resource, changes, count}) => ({
			count,
			lines: formatPlannedFields(resource, changes.slice(0, 1), redactor, false),
		})),
	};
};

const formatValueChanges = (redactor: Redactor, values: readonly PlannedValue[] = []): readonly StyledLine[] =>
	formatFieldChanges(
		values.map(value => ({...value, path: [value.path]})),
		// The first segment is a path that is already formatted.
		{
			redactor,
			context: 0,
			formatPath: ([name, ...rest]) => (name as string) + formatFieldPath(['_', ...rest]).slice(1),
		},
	);

/** A plan whose changes are redacted in advance, because screens lack the context to do so. */
export type FormattedPlan = Plan & {
	readonly formatted: PlanDiffs;
	readonly condensed: CondensedChanges;
	readonly valueLines: readonly StyledLine[];
	readonly hookLines: readonly StyledLine[];
};

export const formatPlan = (plan: Plan, redactor: Redactor): FormattedPlan => ({
	...plan,
	formatted: formatPlanDiffs(plan, redactor),
	condensed: condensePlanChanges(plan, redactor),
	valueLines: formatValueChanges(redactor, plan.values),
	hookLines: formatValueChanges(redactor, plan.hookChanges),
});

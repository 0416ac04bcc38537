import {
	findRepeatedChanges,
	formatImageChange,
	getMetadataChangeKey,
	isCrdSchemaField,
	isVersionLabel,
	limitItems,
	shortenAddress,
	toOverviewRows,
	type OverviewRow,
} from '../../diff/condense.ts';
import {listWorkloadImages} from '../../kubernetes/workloads.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Redactor} from '../../redact/types.ts';
import {compact} from '../../shared/compact.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldChanges} from '../../shared/diff/fields.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import {createStyledLine, type StyledLine} from '../../shared/styled-line.ts';
import {describeException, formatPlanDiffs, formatPlannedFields, type PlanDiffs} from './format.ts';
import {formatHookLabel, isAwaitedHook} from './hooks.ts';
import type {Plan, PlannedField, PlannedObject, PlannedRollout, PlannedValue} from './types.ts';

const maxOverviewItems = 4;
const maxListedDeletions = 12;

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
function describeDeletions(
	{objects, steps, prunes, verdict, consequences = []}: Plan,
	resources: readonly string[],
): string {
	const isUncertain =
		steps.length === 0 ||
		(verdict === 'stop' && objects.length === 0) ||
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

const strategyLabels: Readonly<Record<PlannedRollout['strategy'], string>> = {
	rolling: 'in a rolling update',
	recreate: 'all at once',
	delete: 'by deletion',
};

const describeRollouts = (rollouts: readonly PlannedRollout[]): readonly string[] =>
	rollouts.flatMap(({workload: {kind, name}, pods, keptPods = 0, strategy}) => {
		const kept = `${formatCount(keptPods, 'pod')} ${keptPods === 1 ? 'keeps' : 'keep'} running`;
		if (pods === 0) {
			return keptPods === 0 ? [] : [`no pod of ${kind}/${name}; ${kept}`];
		}

		const replaced = `${formatCount(pods, 'pod')} of ${kind}/${name}, ${strategyLabels[strategy]}`;
		return [keptPods === 0 ? replaced : `${replaced}; ${kept}`];
	});

/** What holds data comes first. */
function listDeletions({objects, steps, consequences = []}: Plan): readonly string[] {
	const recreated = new Set(objects.filter(({change}) => change === 'recreate').map(({address}) => address));
	const {record: records = [], object: others = []} = Object.groupBy(
		steps.flatMap(({patch}) => (patch?.operation === 'delete' ? [patch] : [])),
		({subject}) => subject,
	);
	const countsRecords = records.length > maxOverviewItems;
	const addresses = new Set([
		...consequences.filter(({isDeleted}) => isDeleted).map(({resource}) => formatResourceAddress(resource)),
		...objects.filter(({change}) => change === 'delete').map(({address}) => address),
		...recreated,
		...[...others, ...(countsRecords ? [] : records)].map(({object}) => object),
	]);
	const names = [...addresses].map(
		address => shortenAddress(address) + (recreated.has(address) ? ' (created again)' : ''),
	);
	return countsRecords ? [...names, formatCount(records.length, 'release record')] : names;
}

/** Lists what to know before confirming a plan, most dangerous first. Warnings are never left out. */
export const buildPlanOverview = (plan: Plan, isFull = false): readonly OverviewRow[] => {
	const {objects, steps, hooks, policy, chart, rollouts = [], warnings = []} = plan;
	const limit = (items: readonly string[], count = maxOverviewItems): readonly string[] =>
		isFull ? items : limitItems(items, count);
	const deletions = limit(listDeletions(plan), maxListedDeletions);
	const effects = [
		...warnings.map(text => ({label: 'Warning', text})),
		...toOverviewRows('Replaces', limit(describeRollouts(rollouts))),
	];
	// What a controller does after a direct write is not predicted, so these plans cannot promise "nothing".
	if (policy === null || (plan.values !== undefined && steps.length === 0)) {
		return [...effects, ...toOverviewRows('Deletes', [deletions.join(', ')])];
	}

	const jobsFirst = hooks.toSorted((a, b) => Number(isAwaitedHook(b.hook)) - Number(isAwaitedHook(a.hook)));
	const kept = objects.filter(({change}) => change === 'keep').map(({kind, name}) => `${kind}/${name}`);
	const images = isFull ? [...new Set(objects.flatMap(object => listImageChanges(object)))] : [];
	return [
		...effects,
		...toOverviewRows('Deletes', [describeDeletions(plan, deletions)]),
		...toOverviewRows('Keeps', [limit(kept).join(', ')]),
		...toOverviewRows('Hooks', limit((isFull ? hooks : jobsFirst).map(run => formatHookLabel(run)))),
		...toOverviewRows(
			'Chart',
			chart === undefined || chart.from === chart.to ? [] : [`${chart.from} → ${chart.to}`],
		),
		...toOverviewRows('Values', plan.values?.length === 0 ? ['unchanged'] : []),
		...toOverviewRows('Images', images),
	];
};

/** The redacted changes of each resource, most important first. */
type CondensedChanges = {
	readonly resources: ReadonlyArray<{readonly address: string; readonly lines: readonly StyledLine[]}>;
	/** Labels and annotations that change in the same way on `count` resources. */
	readonly repeated: ReadonlyArray<{readonly count: number; readonly lines: readonly StyledLine[]}>;
	/** How many resources get a new chart or app version label, and how many of them change in no other way. */
	readonly versionLabels: {readonly count: number; readonly only: number};
};

/** A checksum annotation only shows that something else changed. */
export const isChecksum = ({path, before, after}: FieldChange): boolean =>
	path.includes('annotations') &&
	(/checksum|hash/iu.test(formatFieldPath(path)) || /^"[\da-f]{32,}"$/u.test(JSON.stringify(after ?? before)));

/** What will not simply be updated comes first, then the image, the rest of the spec and the metadata. */
const rankField = (field: PlannedField): number => {
	const rank = field.path.includes('metadata') ? 2 : Number(field.path.at(-1) !== 'image');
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

/** Checksums and CRD schemas are only counted. */
function condenseFields(
	object: PlannedObject,
	fields: readonly PlannedField[],
	redactor: Redactor,
): readonly StyledLine[] {
	const classify = (field: PlannedField) => {
		if (isCrdSchemaField(object.kind, field.path)) {
			return 'schema';
		}

		return isChecksum(field) && describeException(field) === null ? 'checksums' : 'listed';
	};

	const {listed = [], schema = [], checksums = []} = Object.groupBy(fields, classify);
	const sorted = listed.toSorted((a, b) => rankField(a) - rankField(b));
	const counts = compact([
		schema.length > 0 && formatCount(schema.length, 'schema change'),
		checksums.length > 0 && formatCount(checksums.length, 'checksum annotation'),
	]);
	return [
		...formatPlannedFields(object, sorted, redactor, false),
		...counts.map(text => createStyledLine(`    ${text}`, 'quiet')),
	];
}

/** Collapses repeated labels, checksums and CRD schemas. */
export const condensePlanChanges = ({objects}: Pick<Plan, 'objects'>, redactor: Redactor): CondensedChanges => {
	const isVersionChange = (field: PlannedField): boolean =>
		describeException(field) === null && isVersionLabel(field);
	const relabeled = objects.filter(({fields}) => fields.some(field => isVersionChange(field)));
	const repeated = findRepeatedChanges(
		objects,
		({fields}) => fields.filter(field => !isVersionChange(field)),
		field => (describeException(field) === null ? getMetadataChangeKey(field) : null),
	);
	const collapsed = new Set(repeated.flatMap(({changes}) => changes));
	const resources = objects
		.toSorted((a, b) => rankResource(a) - rankResource(b))
		.flatMap(object => {
			const own = object.fields.filter(field => !collapsed.has(field) && !isVersionChange(field));
			const isFolded = object.change === 'same' || (object.change === 'patch' && object.fields.length > 0);
			if (own.length === 0 && object.refusal === null && isFolded) {
				return [];
			}

			return [{address: object.address, lines: condenseFields(object, own, redactor)}];
		});
	return {
		resources,
		versionLabels: {
			count: relabeled.length,
			only: relabeled.filter(
				({change, fields}) => change === 'patch' && fields.every(field => isVersionChange(field)),
			).length,
		},
		repeated: repeated.map(({resources: sharing, changes}) => ({
			count: sharing.length,
			lines: formatPlannedFields(sharing[0]!, changes.slice(0, 1), redactor, false),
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

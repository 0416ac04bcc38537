import {abbreviateChecksums, abbreviateImage, condensedFormat} from '../../diff/condense.ts';
import {helmManager} from '../../drift/managed-fields/managers.ts';
import {createDriftRedactors, type DriftRedactors} from '../../drift/redact.ts';
import type {PlannedChange} from '../../kubernetes/object-patch.ts';
import type {Redactor} from '../../redact/types.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {createFieldChange, readFieldChange, type FieldChange} from '../../shared/diff/change.ts';
import {formatFieldChanges, realignLists} from '../../shared/diff/fields.ts';
import {formatFieldPath, isPathPrefix, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import {asList, type JsonValue} from '../../shared/json.ts';
import {createStyledLine, type StyledLine} from '../../shared/styled-line.ts';
import {type Plan, type PlannedField, type PlannedObject, listPatches} from './types.ts';

const contextLineCount = 3;

/** True for record fields that contain YAML: the release manifest and hook manifests. */
const isManifestField = (path: string): boolean => path === 'manifest' || /^hooks\.\d+\.manifest$/u.test(path);

const getManifestTexts = ({path, from, to}: PlannedChange): {readonly from: string; readonly to: string} | null =>
	isManifestField(path) && typeof from === 'string' && typeof to === 'string' ? {from, to} : null;

/** Returns a redacted line diff of a manifest change. Returns null for other fields, which fit on one line. */
export function formatManifestChange(
	change: PlannedChange,
	redactor: Pick<Redactor, 'yaml' | 'text'>,
): readonly StyledLine[] | null {
	const texts = getManifestTexts(change);
	return (
		texts &&
		formatFieldChanges([createFieldChange([], redactor.yaml(texts.from), redactor.yaml(texts.to))], {
			redactor,
			context: contextLineCount,
			formatPath: () => change.path,
		})
	);
}

/** Redacts both sides of a manifest change. Other changes are returned as they are. */
export const redactPlannedChange = (
	change: PlannedChange,
	redactor: Pick<Redactor, 'yaml'>,
): {readonly from: JsonValue; readonly to: JsonValue} => {
	const texts = getManifestTexts(change);
	return texts === null ? change : {from: redactor.yaml(texts.from), to: redactor.yaml(texts.to)};
};

/** Summarizes a change for the journal, which must not contain manifests. */
export const summarizePlannedChange = (change: PlannedChange, redactor: Pick<Redactor, 'text'>): string => {
	const {path, from, to} = change;
	const texts = getManifestTexts(change);
	return texts === null
		? `${path}: ${redactor.text(JSON.stringify(from))} to ${redactor.text(JSON.stringify(to))}`
		: `${path}: ${formatCount(texts.from.length, 'character')} to ${texts.to.length}`;
};

/** In the result, `live` gives the current value of a field and `stored` the desired value. */
export const redactPlannedResource = (
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	{apiVersion, kind, live, wanted: desired}: PlannedObject,
): DriftRedactors => createDriftRedactors(redactor, {apiVersion, kind, document: {value: desired}, live});

/** Returns null if Helm simply updates a field of its own. */
export const describeException = ({outcome, taken, owner, before}: PlannedField): string | null => {
	const manager = owner?.label ?? owner?.manager ?? 'an unknown manager';
	const verb = before === null && owner?.isGuess === true ? 'removed' : 'set';
	const ownership = (owner?.manager ?? helmManager) === helmManager ? null : `${verb} by ${manager}`;
	if (outcome !== 'restored') {
		const label = {survives: 'not restored', fails: 'rejected', unknown: 'outcome unknown'}[outcome];
		return ownership === null ? label : `${label}; ${ownership}`;
	}

	return taken ? `taken by force from ${manager}` : ownership;
};

const containersPath = ['spec', 'template', 'spec', 'containers'];

/** The only container of a workload needs no name. */
function formatContainerPath({live, wanted}: PlannedObject, path: FieldPath): string {
	const hasOne = [live, wanted].every(side => asList(lookupField(side, containersPath)?.value).length === 1);
	const inner = path.slice(containersPath.length + 1);
	return hasOne && isPathPrefix(containersPath, path) && inner.length > 0
		? formatFieldPath(inner)
		: condensedFormat.formatPath(path);
}

/**
 * Formats fields from their live to their desired values. The full form also says why a field is not updated. The live
 * resource's secrets must already be registered with the redactor.
 */
export function formatPlannedFields(
	object: PlannedObject,
	fields: readonly PlannedField[],
	redactor: Redactor,
	isFull: boolean,
): readonly StyledLine[] {
	const redacted = redactPlannedResource(redactor, object);
	const redact = ({path, before, after}: FieldChange): FieldChange =>
		createFieldChange(path, redacted.live(path, before), redacted.stored(path, after));
	const changes = realignLists(
		fields.map(field => ({...redact(field), note: describeException(field)})),
		path => redact(readFieldChange(path, {before: object.live, after: object.wanted})),
	);
	const reasons = new Set(fields.filter(({outcome}) => outcome !== 'restored').map(({reason}) => reason));
	return isFull
		? [
				...formatFieldChanges(changes, {redactor, context: contextLineCount}),
				...[...reasons].map(reason => createStyledLine(`    ${reason}`, 'quiet')),
			]
		: formatFieldChanges(
				changes.map(change => abbreviateImage(abbreviateChecksums(change))),
				{redactor, context: 0, ...condensedFormat, formatPath: path => formatContainerPath(object, path)},
			);
}

export const getManifestDiffKey = (
	{object}: Pick<PlannedPatch, 'object'>,
	{path}: Pick<PlannedChange, 'path'>,
): string => `${object} ${path}`;

/** Redacted diffs, keyed by resource address or `getManifestDiffKey`. */
export type PlanDiffs = Readonly<Record<string, readonly StyledLine[]>>;

export function formatPlanDiffs(plan: Plan, redactor: Redactor): PlanDiffs {
	const resources = plan.objects.map(
		object => [object.address, formatPlannedFields(object, object.fields, redactor, true)] as const,
	);
	const manifests = listPatches(plan).flatMap(patch =>
		patch.changes.flatMap(change => {
			const lines = formatManifestChange(change, redactor);
			return lines === null ? [] : [[getManifestDiffKey(patch, change), lines] as const];
		}),
	);
	return Object.fromEntries([...resources, ...manifests]);
}

const resourceChangeLabels: ReadonlyArray<readonly [PlannedObject['change'], string]> = [
	['delete', 'deleted'],
	['recreate', 'recreated'],
	['create', 'created'],
	['patch', 'changed'],
	['keep', 'kept'],
	['unknown', 'unknown'],
	['same', 'unchanged'],
];

/** Returns one line of resource counts by type of change. */
export const summarizePlannedResources = (objects: readonly PlannedObject[]): string => {
	const rejectedCount = objects.filter(({refusal}) => refusal !== null).length;
	const count = (change: PlannedObject['change']): number =>
		objects.filter(object => object.refusal === null && object.change === change).length;
	return [
		...(rejectedCount === 0 ? [] : [`${rejectedCount} rejected`]),
		...resourceChangeLabels
			.map(([change, label]) => ({number: count(change), label}))
			.filter(({number, label}) => number > 0 || ['deleted', 'created', 'changed'].includes(label))
			.map(({number, label}) => `${number} ${label}`),
	].join(', ');
};

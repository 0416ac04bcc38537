import {diffLines} from '../../diff/lines.ts';
import {createDriftRedactors, type DriftRedactors} from '../../drift/redact.ts';
import type {FieldOwner} from '../../drift/types.ts';
import type {PlannedChange} from '../../kubernetes/object-patch.ts';
import type {Redactor} from '../../redact/types.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {createStyledLine, formatDiffSide, type StyledLine} from '../../shared/styled-line.ts';
import type {Plan, PlannedField, PlannedObject} from './types.ts';

/** True for record fields that contain YAML: the release manifest and hook manifests. */
const isManifestField = (path: string): boolean => path === 'manifest' || /^hooks\.\d+\.manifest$/u.test(path);

const getManifestTexts = ({path, from, to}: PlannedChange): {readonly from: string; readonly to: string} | null =>
	isManifestField(path) && typeof from === 'string' && typeof to === 'string' ? {from, to} : null;

const diffLineStyles = {'-': 'before', '+': 'after', ' ': 'quiet', '@': 'quiet'} as const;

const maxManifestDiffLines = 400;

/** Returns a redacted line diff of a manifest change. Returns null for other fields, which fit on one line. */
export function formatManifestChange(
	change: PlannedChange,
	redactor: Pick<Redactor, 'yaml'>,
): readonly StyledLine[] | null {
	const texts = getManifestTexts(change);
	if (texts === null) {
		return null;
	}

	const before = redactor.yaml(texts.from);
	const lines = diffLines(before, redactor.yaml(texts.to));
	const formatLineCount = (text: string): string => formatCount(text.trimEnd().split('\n').length, 'line');
	if (lines === null) {
		return [
			createStyledLine(
				`${change.path}: ${formatLineCount(texts.from)} before, ${formatLineCount(texts.to)} after, ` +
					'too different to show line by line',
				'attention',
				true,
			),
		];
	}

	return [
		createStyledLine(`${change.path}:`, 'plain', true),
		...lines
			.slice(0, maxManifestDiffLines)
			.map(({mark, text}) =>
				mark === '@'
					? createStyledLine(text, 'quiet')
					: createStyledLine(`${mark} ${text}`, diffLineStyles[mark]),
			),
		...(lines.length > maxManifestDiffLines
			? [
					createStyledLine(
						`${formatCount(lines.length - maxManifestDiffLines, 'more line')} in the diff`,
						'quiet',
					),
				]
			: []),
	];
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

type FieldRedactor = Pick<Redactor, 'json' | 'fingerprint'>;

/** In the result, `live` gives the current value of a field and `stored` the desired value. */
export const redactPlannedResource = (
	redactor: FieldRedactor,
	{apiVersion, kind, live, wanted: desired}: PlannedObject,
): DriftRedactors => createDriftRedactors(redactor, {apiVersion, kind, document: {value: desired}, live});

const formatFieldOwner = ({label, manager, time}: FieldOwner): string =>
	`${label ?? manager ?? 'an unknown manager'}${time === null ? '' : `, ${time}`}`;

const fieldOutcomeLabels = {survives: 'not restored', fails: 'rejected', unknown: 'unknown'} as const;

const getFieldOutcomeLabel = ({outcome, live, wanted: desired}: PlannedField): string => {
	if (outcome !== 'restored') {
		return fieldOutcomeLabels[outcome];
	}

	return desired === null ? 'removed' : live === null ? 'added' : 'changed';
};

function formatPlannedField(field: PlannedField, redacted: DriftRedactors): readonly StyledLine[] {
	const {path, live, wanted: desired, outcome, reason, owner, taken: isForced} = field;
	const name = formatFieldPath(path);
	const liveLines =
		live === null ? [] : formatDiffSide({name, value: redacted.live(path, live), mark: '-', first: true});
	return [
		...liveLines,
		...(desired === null
			? []
			: formatDiffSide({name, value: redacted.stored(path, desired), mark: '+', first: live === null})),
		...(live === null && desired === null ? [createStyledLine(`    ${name}`, 'plain', true)] : []),
		createStyledLine(
			`      ${getFieldOutcomeLabel(field)}${isForced ? ' by force' : ''}` +
				(owner === null ? '' : `; owned by ${formatFieldOwner(owner)}`),
			outcome === 'restored' && !isForced ? 'quiet' : 'attention',
		),
		...(outcome === 'restored' ? [] : [createStyledLine(`      ${reason}`, 'quiet')]),
	];
}

/**
 * Formats each field as its live value (`-`), desired value (`+`), outcome and field manager. The live resource's
 * secrets must already be registered with the redactor.
 */
function formatPlannedFields(object: PlannedObject, redactor: FieldRedactor): readonly StyledLine[] {
	const {fields} = object;
	const lines: StyledLine[] = [];
	const redacted = redactPlannedResource(redactor, object);
	for (const field of fields) {
		const formatted = formatPlannedField(field, redacted);
		lines.push(...formatted);
	}

	return lines;
}

/** Returns the key of a manifest diff in `PlanDiffs`. */
export const getManifestDiffKey = (
	{object}: Pick<PlannedPatch, 'object'>,
	{path}: Pick<PlannedChange, 'path'>,
): string => `${object} ${path}`;

/** Redacted diffs, keyed by resource address or `getManifestDiffKey`. */
export type PlanDiffs = Readonly<Record<string, readonly StyledLine[]>>;

export function formatPlanDiffs(plan: Plan, redactor: FieldRedactor & Pick<Redactor, 'yaml'>): PlanDiffs {
	const lines: Array<readonly [string, readonly StyledLine[]]> = [];
	for (const object of plan.objects) {
		lines.push([object.address, formatPlannedFields(object, redactor)]);
	}

	for (const {patch} of plan.steps) {
		for (const change of patch?.changes ?? []) {
			const changed = formatManifestChange(change, redactor);
			lines.push(
				...(patch === null || changed === null ? [] : [[getManifestDiffKey(patch, change), changed] as const]),
			);
		}
	}

	return Object.fromEntries(lines);
}

const resourceChangeLabels: ReadonlyArray<readonly [PlannedObject['change'], string]> = [
	['delete', 'deleted'],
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
			.filter(
				({number, label}) => number > 0 || label === 'deleted' || label === 'created' || label === 'changed',
			)
			.map(({number, label}) => `${number} ${label}`),
	].join(', ');
};

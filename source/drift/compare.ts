import {textAt} from '../kubernetes/fields.ts';
import {compact} from '../shared/compact.ts';
import {alignByListType, type ItemPair} from '../shared/diff/align-lists.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../shared/field-path.ts';
import {asList, isJsonEqual, isList, isMapping, type JsonValue} from '../shared/json.ts';
import {getSidePath, locateChild} from './location.ts';
import {findReleaseManager} from './managed-fields/managers.ts';
import {isOwnedAtomically, type ManagedFieldsEntry} from './managed-fields/parse.ts';
import {getListType} from './merge-keys.ts';
import type {DriftClusterContext, Normalizer, NormalizerContext} from './normalizer.ts';
import {encodeStringData} from './predict/documents.ts';
import type {ApplyPredictions} from './predict/next-operation.ts';
import {findSchemaNode} from './schema/lookup.ts';
import type {Difference, DriftField, DriftWarning, DuplicateListItem, ExtraField, IgnoredDifference} from './types.ts';
import {
	classifyExtraField,
	createDifferenceWalker,
	getSchemaContext,
	walkLeafFields,
	type SchemaContext,
} from './walk.ts';

/** The context shared by all differences in one resource. */
type SharedNormalizerContext = Omit<NormalizerContext, 'storedParent' | 'liveParent' | 'shape'>;

/** Returns the difference with the first reason to ignore it, or null if there is no such reason. */
export const normalizeDifference = (
	{change, storedParent, liveParent, shape, relation: category}: Difference,
	sharedContext: SharedNormalizerContext,
	normalizers: readonly Normalizer[],
): IgnoredDifference | null => {
	const context: NormalizerContext = {...sharedContext, storedParent, liveParent, shape};
	for (const {code, reason} of normalizers) {
		const explanation = reason(change, context);
		if (explanation !== null) {
			return {...change, code, reason: explanation};
		}
	}

	return category === 'order'
		? {...change, code: 'order', reason: 'only the order differs, and order does not matter in this list'}
		: null;
};

const createChildDifference = (
	{change, shape, relation}: Difference,
	child: string | ItemPair,
	live: JsonValue,
): Difference => ({
	change: {...locateChild(change, child), change: 'added', before: null, after: live},
	storedParent: null,
	liveParent: change.after,
	shape: [...shape, typeof child === 'string' ? child : '[]'],
	relation,
});

/**
 * Splits a live-only map or keyed list into children that may have different owners. Scalars, atomic values and list
 * items, such as a container, are not split.
 */
const splitDifference = (
	difference: Difference,
	context: SchemaContext & {readonly managers: readonly ManagedFieldsEntry[]},
): readonly Difference[] => {
	const {change, shape} = difference;
	const {after} = change;
	if (shape.at(-1) === '[]' || isOwnedAtomically(context.managers, getSidePath(change, 'after'))) {
		return [];
	}

	if (isMapping(after)) {
		return Object.keys(after)
			.filter(key => after[key] !== null)
			.map(key => createChildDifference(difference, key, after[key]!));
	}

	const listType = getListType(context.group, context.kind, shape, context.proven);
	const items = isList(after) ? alignByListType([], after, listType) : null;
	return items?.pairs.map(pair => createChildDifference(difference, pair, asList(after)[pair.after!]!)) ?? [];
};

/** Whether the field is a map whose keys are reported individually, such as labels, annotations or data. */
const isMapField = ({group, kind}: SchemaContext, {shape}: Difference): boolean =>
	findSchemaNode(group, kind, shape)?.shape.value.form === 'map';

/** `arrived` lists the `stringData` keys whose values match the live `data`. */
type NormalizedSecret = {readonly desired: JsonValue; readonly arrived: readonly Difference[]};

/**
 * Moves a Secret's `stringData` into `data`, so that a changed key produces a single difference. Matching keys are
 * returned separately so they can be reported as ignored differences.
 */
const normalizeSecret = (group: string, kind: string, desired: JsonValue, live: JsonValue): NormalizedSecret => {
	const stringData = lookupField(desired, ['stringData'])?.value ?? null;
	if (group !== '' || kind !== 'Secret' || !isMapping(stringData) || lookupField(live, ['stringData']) !== null) {
		return {desired, arrived: []};
	}

	const served = encodeStringData(desired);
	const matchesLive = (key: string): boolean => {
		const [desiredField, liveField] = [lookupField(served, ['data', key]), lookupField(live, ['data', key])];
		return desiredField !== null && liveField !== null && isJsonEqual(desiredField.value, liveField.value);
	};

	const matchingKeys = Object.keys(stringData)
		.filter(key => matchesLive(key))
		.map((key): Difference => ({
			change: {path: ['stringData', key], change: 'removed', before: stringData[key]!, after: null},
			storedParent: stringData,
			liveParent: null,
			shape: ['stringData', key],
			relation: 'stored',
		}));
	return {desired: served, arrived: matchingKeys};
};

const itemLabelsByList: Readonly<Record<string, string>> = {
	env: 'env',
	ports: 'port',
	volumeMounts: 'mount',
	volumes: 'volume',
};

const getItemLabel = (path: FieldPath): string => {
	const list = path.at(-1);
	return typeof list === 'string' && Object.hasOwn(itemLabelsByList, list) ? itemLabelsByList[list]! : 'item';
};

const createDuplicateWarning = ({path, name}: DuplicateListItem): DriftWarning => {
	const label = getItemLabel(path);
	return {
		code: `duplicate-${label}`,
		message:
			`${formatFieldPath(path)} contains ${name} more than ` +
			`once${label === 'env' ? ' (the last value wins)' : ''}. ` +
			'Server-side apply rejects this (duplicate entries for key), and client-side apply may drop one of the ' +
			'entries.',
	};
};

/**
 * Duplicate merge keys are not drift, but they can break an upgrade with either apply method (verified on Helm 3.22.0
 * and 4.3.1).
 */
export const createDuplicateWarnings = (duplicates: readonly DuplicateListItem[]): readonly DriftWarning[] =>
	duplicates.map(duplicate => createDuplicateWarning(duplicate));

/** Warns about a field with an API default that an earlier revision set and the manifest now omits. */
export const createLeftBehindWarning = (path: FieldPath, releaseManager: string): DriftWarning => ({
	code: 'left-behind',
	message:
		`${formatFieldPath(path)} was set by ${releaseManager} but is no longer in the manifest. ` +
		'Client-side apply keeps the value; server-side apply resets it to the default.',
});

/** Whether another field manager owns the field of an ignored difference, or one of its ancestors. */
export const isOwnedByOtherManager = (
	ignored: readonly IgnoredDifference[],
	managers: readonly ManagedFieldsEntry[],
	releaseManager: string | null,
): boolean => {
	const otherManagers = managers.filter(
		({manager, subresource}) => manager !== releaseManager && subresource !== 'status',
	);
	return (
		otherManagers.length > 0 &&
		ignored.some(({path}) =>
			path.some((_step, index) => otherManagers.some(({owns}) => owns(path.slice(0, index + 1)))),
		)
	);
};

/**
 * Warns that an upgrade or rollback will fail on a resource that has no drift.
 *
 * Server-side apply compares fields owned by others literally: `0.1` conflicts with `100m`, and an atomic list
 * conflicts with the same list after defaulting (verified on Helm 4.3.1 with a Deployment, a PersistentVolumeClaim and
 * a NetworkPolicy).
 */
export const createApplyFailureWarnings = ({upgrade, rollback}: ApplyPredictions): readonly DriftWarning[] =>
	compact([
		upgrade.outcome === 'fails' && {
			code: 'upgrade-fails',
			message: `This resource has no drift, but the next upgrade will fail on it. ${upgrade.reason}`,
		},
		rollback.outcome === 'fails' && {
			code: 'rollback-fails',
			message: `This resource has no drift, but a rollback will fail on it. ${rollback.reason}`,
		},
	]);

/** Warns if the live resource is terminating or was read in a different API version. */
export const findResourceWarnings = (desired: JsonValue, live: JsonValue): readonly DriftWarning[] => {
	const deletionTimestamp = textAt(live, 'metadata.deletionTimestamp');
	const [storedVersion, liveVersion] = [textAt(desired, 'apiVersion'), textAt(live, 'apiVersion')];
	return compact([
		deletionTimestamp !== null && {
			code: 'terminating',
			message:
				`The live resource has been terminating since ${deletionTimestamp} and will be deleted ` +
				'once its finalizers are removed.',
		},
		storedVersion !== null &&
			liveVersion !== null &&
			storedVersion !== liveVersion && {
				code: 'other-version',
				message:
					`The manifest uses ${storedVersion}, but the live resource was read as ${liveVersion}. ` +
					'Some differences may be due to the API version.',
			},
	]);
};

export type ComparisonInput = {
	/** The stored document plus the metadata that Helm adds on apply. See `buildDesiredObject`. */
	readonly desired: JsonValue;
	readonly live: JsonValue;
	/** The parsed `managedFields` of the live resource. */
	readonly managers: readonly ManagedFieldsEntry[];
	/** Tried in order. The first one to return a reason marks the difference as ignored. */
	readonly normalizers: readonly Normalizer[];
	readonly clusterContext: DriftClusterContext;
};

export type ObjectComparison = {
	/** The differences that count as drift, in manifest order. */
	readonly changes: readonly DriftField[];
	readonly folded: readonly IgnoredDifference[];
	/** Live-only fields that do not count as drift, usually added by other field managers. */
	readonly extras: readonly ExtraField[];
	readonly warnings: readonly DriftWarning[];
	/** The field manager that applies the release, or null if it cannot be determined. */
	readonly releaseManager: string | null;
};

type ClassifiedDifference =
	| {readonly as: 'change'; readonly change: FieldChange}
	| {readonly as: 'folded'; readonly folded: IgnoredDifference}
	| {readonly as: 'extra'; readonly extra: ExtraField; readonly left: boolean};

const getOwnerKey = (classified: ClassifiedDifference): string =>
	classified.as === 'extra' ? `extra ${classified.extra.blame?.manager ?? ''}` : classified.as;

/** Whether all children of a live-only field have the same owner, so they can be reported as one difference. */
const hasSingleOwner = (
	parts: readonly ClassifiedDifference[],
	{change}: Difference,
	managers: readonly ManagedFieldsEntry[],
): boolean => {
	const rest = parts.filter(({as}) => as !== 'folded');
	const isUniform = new Set(rest.map(getOwnerKey)).size === 1 && !rest.some(part => part.as === 'extra' && part.left);
	return isUniform && (rest.length === parts.length || managers.some(({owns}) => owns(getSidePath(change, 'after'))));
};

/** Creates a function that classifies each difference as drift, an ignored difference or an extra field. */
const createClassifier = (context: SharedNormalizerContext & SchemaContext, normalizers: readonly Normalizer[]) => {
	const classify = (difference: Difference): readonly ClassifiedDifference[] => {
		const {change, relation: category} = difference;
		const ignored = normalizeDifference(difference, context, normalizers);
		if (ignored !== null) {
			return [{as: 'folded', folded: ignored}];
		}

		if (category === 'stored' || category === 'counted') {
			return [{as: 'change', change}];
		}

		const parts = splitDifference(difference, context).flatMap(part => classify(part));
		if (
			parts.length > 0 &&
			(isMapField(context, difference) || !hasSingleOwner(parts, difference, context.managers))
		) {
			return parts;
		}

		const verdict = classifyExtraField(difference, context);
		if (verdict.as === 'change') {
			return [{as: 'change', change}];
		}

		// Helm can own a defaulted map, such as `resources: {}`, whose contents someone else has set.
		const hasOtherOwner = parts.some(part => part.as === 'extra' && getOwnerKey(part) !== getOwnerKey(verdict));
		return hasOtherOwner ? parts : [verdict];
	};

	return classify;
};

/**
 * Compares a live resource with its stored manifest and separates drift from ignored differences and extra fields.
 *
 * The comparison is structural and makes no API calls: it uses the Kubernetes 1.37.2 schema and `managedFields`. Values
 * are compared by JSON type. Live-only fields are classified by their owner; see `classifyExtraField`.
 */
export function compareObjects(input: ComparisonInput): ObjectComparison {
	const {desired, live, managers, normalizers} = input;
	const schema = getSchemaContext(desired, managers);
	const storedPaths = walkLeafFields(desired, schema).map(({path}) => path);
	const releaseManager = findReleaseManager(managers, storedPaths);
	const context = {...input, ...schema, apiVersion: textAt(desired, 'apiVersion') ?? '', releaseManager};
	const classify = createClassifier(context, normalizers);
	const served = normalizeSecret(schema.group, schema.kind, desired, live);
	const {walk, duplicates} = createDifferenceWalker(context);
	const classified = [...walk(served.desired, live), ...served.arrived].flatMap(difference => classify(difference));
	const extras = classified.filter(entry => entry.as === 'extra');
	return {
		changes: classified.filter(entry => entry.as === 'change').map(({change}) => change),
		folded: classified.filter(entry => entry.as === 'folded').map(({folded: ignored}) => ignored),
		extras: extras.map(({extra}) => extra),
		warnings: [
			...findResourceWarnings(desired, live),
			...createDuplicateWarnings(duplicates),
			...extras
				.filter(({left: isLeftBehind}) => isLeftBehind)
				.map(({extra}) => createLeftBehindWarning(extra.path, releaseManager ?? 'the release')),
		],
		releaseManager,
	};
}

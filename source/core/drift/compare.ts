import {getApiGroup} from '../manifest/address.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import {findReleaseManager} from './fields/ours.ts';
import type {ManagedFieldsEntry} from './fields/types.ts';
import {normalizeDifference, type SharedNormalizerContext} from './fold-difference.ts';
import type {Normalizer, DriftClusterContext} from './fold.ts';
import {classifyExtraField, type ExtraFieldContext} from './judge-extra.ts';
import {walkLeafFields} from './leaves.ts';
import {isMapField, splitDifference} from './parts.ts';
import type {FieldPath} from './path.ts';
import {inferListTypes} from './proven-lists.ts';
import {normalizeSecret} from './served-secret.ts';
import type {DriftWarning, ExtraField, IgnoredDifference, FieldDifference} from './types.ts';
import {createDifferenceWalker, type SchemaContext} from './walk.ts';
import {createDuplicateWarnings, createLeftBehindWarning, findResourceWarnings} from './warnings.ts';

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
	readonly changes: readonly FieldDifference[];
	readonly folded: readonly IgnoredDifference[];
	/** Live-only fields that do not count as drift, usually added by other field managers. */
	readonly extras: readonly ExtraField[];
	readonly warnings: readonly DriftWarning[];
	/** The field manager that applies the release, or null if it cannot be determined. */
	readonly releaseManager: string | null;
};

type ClassifiedDifference =
	| {readonly as: 'change'; readonly change: FieldDifference}
	| {readonly as: 'folded'; readonly folded: IgnoredDifference}
	| {readonly as: 'extra'; readonly extra: ExtraField; readonly left: boolean};

/** Returns the string at `key`, or an empty string if there is none. */
export const getStringField = (object: JsonValue, key: string): string => {
	const value = isMapping(object) && Object.hasOwn(object, key) ? object[key] : null;
	return typeof value === 'string' ? value : '';
};

const getOwnerKey = (classified: ClassifiedDifference): string => classified.as === 'extra' ? `extra ${classified.extra.blame?.manager ?? ''}` : classified.as;

/** Whether all children of a live-only field have the same owner, so they can be reported as one difference. */
const hasSingleOwner = (parts: readonly ClassifiedDifference[], {change: {path}}: Difference, managers: readonly ManagedFieldsEntry[]): boolean => {
	const rest = parts.filter(({as}) => as !== 'folded');
	const isUniform = new Set(rest.map(getOwnerKey)).size === 1 && !rest.some(part => part.as === 'extra' && part.left);
	return isUniform && (rest.length === parts.length || managers.some(({owns}) => owns(path)));
};

/** Creates a function that classifies each difference as drift, an ignored difference or an extra field. */
const createClassifier = (objectContext: ExtraFieldContext & SchemaContext, context: SharedNormalizerContext, normalizers: readonly Normalizer[]) => {
	const classify = (difference: Difference): readonly ClassifiedDifference[] => {
		const {change, relation: category} = difference;
		const ignored = normalizeDifference(difference, context, normalizers);
		if (ignored !== null) {
			return [{as: 'folded', folded: ignored}];
		}

		if (category === 'stored' || category === 'counted') {
			return [{as: 'change', change}];
		}

		const parts = splitDifference(difference, objectContext).flatMap(part => classify(part));
		if (parts.length > 0 && (isMapField(objectContext, difference) || !hasSingleOwner(parts, difference, objectContext.managers))) {
			return parts;
		}

		const verdict = classifyExtraField(difference, objectContext);
		return [verdict.as === 'change' ? {as: 'change', change} : verdict];
	};

	return classify;
};

/**
 * Compares a live resource with its stored manifest and separates drift from ignored differences and extra fields.
 *
 * The comparison is structural and makes no API calls: it uses the Kubernetes 1.37.2 schema and `managedFields`. Values
 * are compared by JSON type. Live-only fields are classified by their owner; see `classifyExtraField`.
 */
export function compareObjects({desired, live, managers, normalizers, clusterContext}: ComparisonInput): ObjectComparison {
	const [apiVersion, kind] = [getStringField(desired, 'apiVersion'), getStringField(desired, 'kind')];
	const group = getApiGroup(apiVersion);
	const inferredLists = inferListTypes(managers);
	const storedPaths: FieldPath[] = [];
	for (const {path} of walkLeafFields(desired, {group, kind, proven: inferredLists})) {
		storedPaths.push(path);
	}

	const releaseManager = findReleaseManager(managers, storedPaths);
	const objectContext = {
		group,
		kind,
		proven: inferredLists,
		desired,
		managers,
		releaseManager,
	};
	const classify = createClassifier(objectContext, {
		group,
		apiVersion,
		kind,
		desired,
		live,
		managers,
		releaseManager,
		clusterContext,
	}, normalizers);

	const served = normalizeSecret(group, kind, desired, live);
	const {walk, duplicates} = createDifferenceWalker(objectContext);
	const classified: ClassifiedDifference[] = [];
	for (const difference of walk(served.desired, live)) {
		classified.push(...classify(difference));
	}

	classified.push(...served.arrived.flatMap(difference => classify(difference)));
	const extras = classified.filter(entry => entry.as === 'extra');
	return {
		changes: classified.filter(entry => entry.as === 'change').map(({change}) => change),
		folded: classified.filter(entry => entry.as === 'folded').map(({folded: ignored}) => ignored),
		extras: extras.map(({extra}) => extra),
		warnings: [
			...findResourceWarnings(desired, live),
			...createDuplicateWarnings(duplicates),
			...extras.filter(({left: isLeftBehind}) => isLeftBehind).map(({extra}) => createLeftBehindWarning(extra.path, releaseManager ?? 'the release')),
		],
		releaseManager,
	};
}

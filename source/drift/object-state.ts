import {findOwner} from '../graph/owners.ts';
import {triageFieldManager} from '../kubernetes/object-metadata.ts';
import {getLiveObjectName, type ObjectName} from '../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {isMapping, type JsonValue} from '../shared/json.ts';
import {
	managedByLabel,
	releaseNameAnnotation,
	releaseNamespaceAnnotation,
	type HelmOwnershipMetadata,
} from './desired.ts';
import {isResourceIgnored} from './ignore.ts';
import {findFieldOwner, helmManager, isPersonManager} from './managed-fields/managers.ts';
import {readManagedFields} from './managed-fields/parse.ts';
import type {DriftState, DriftSummary, DriftWarning, IgnoredDifference, ObjectDrift} from './types.ts';

const driftedStates: ReadonlySet<ObjectDrift['state']> = new Set(['differs', 'missing', 'foreign', 'unlisted']);

/** An adopted resource is in no manifest until the upgrade that it was adopted for has run. */
export const isAdopted = ({state, live}: Pick<ObjectDrift, 'state' | 'live'>): boolean =>
	state === 'unlisted' &&
	findFieldOwner(readManagedFields(live), ['metadata', 'annotations', releaseNameAnnotation], helmManager)
		?.manager === triageFieldManager;

/** Whether a resource deviates from the manifest and is not covered by an ignore rule. */
export const hasDrifted = (object: Pick<ObjectDrift, 'state' | 'folded' | 'live'>): boolean =>
	driftedStates.has(object.state) && !isAdopted(object) && !isResourceIgnored(object);

export type ExpectedOwner = {readonly release: string; readonly namespace: string};

/**
 * Explains why a live resource does not belong to this release: another release owns it, or it was created manually
 * without ownership metadata. Returns null if it belongs to this release or its owner is unknown.
 *
 * Helm 3 and 4 are stricter and require the label and both annotations (`checkOwnership` in `pkg/action/validate.go`).
 * Here, partially missing metadata is reported as ordinary drift.
 */
export const describeForeignOwner = (
	{release, namespace}: HelmOwnershipMetadata,
	expected: ExpectedOwner,
	releaseManager: string | null,
): string | null => {
	if (release === null) {
		return namespace === null && isPersonManager(releaseManager)
			? `The live resource has no Helm ownership metadata. It was created by ${releaseManager!}.`
			: null;
	}

	return release === expected.release && (namespace ?? expected.namespace) === expected.namespace
		? null
		: `The live resource is owned by release ${namespace === null ? release : `${namespace}/${release}`}.`;
};

const ownershipAnnotationKeys: ReadonlySet<unknown> = new Set([releaseNameAnnotation, releaseNamespaceAnnotation]);

const isMissingAnnotation = ({path, change}: FieldChange): boolean =>
	change === 'removed' && path.length === 3 && path[1] === 'annotations' && ownershipAnnotationKeys.has(path[2]);

const isOwnershipChange = (change: FieldChange): boolean =>
	isMissingAnnotation(change) ||
	(change.path.length === 3 && change.path[1] === 'labels' && change.path[2] === managedByLabel);

const missingOwnershipWarning: DriftWarning = {
	code: 'no-marks',
	message:
		'The live resource has no Helm ownership metadata. ' +
		'The next upgrade adds it if the resource is in the deployed revision, and fails otherwise. ' +
		'Helm 4.3 does not delete the resource on uninstall.',
};

type NormalizedOwnership = {
	readonly changes: readonly FieldChange[];
	readonly folded: readonly IgnoredDifference[];
	readonly warnings: readonly DriftWarning[];
};

/**
 * Ignores missing ownership metadata, with a warning, if neither Helm nor kubectl manages the resource. Tools such as
 * Argo CD render a chart and apply it without that metadata.
 */
export const normalizeOwnership = (
	changes: readonly FieldChange[],
	releaseManager: string | null,
): NormalizedOwnership => {
	const lacksOwnership =
		changes.filter(change => isMissingAnnotation(change)).length === ownershipAnnotationKeys.size;
	// A person's tool does not render charts, so a resource that it created was created manually.
	if (!lacksOwnership || releaseManager === helmManager || isPersonManager(releaseManager)) {
		return {changes, folded: [], warnings: []};
	}

	const reason =
		releaseManager === null
			? 'the live resource has no Helm ownership metadata and no known field manager'
			: `${releaseManager} manages this resource and does not add Helm ownership metadata`;
	return {
		changes: changes.filter(change => !isOwnershipChange(change)),
		folded: changes
			.filter(change => isOwnershipChange(change))
			.map(change => ({...change, code: 'no-marks', reason})),
		warnings: [missingOwnershipWarning],
	};
};

export const getDriftState = (
	changes: readonly FieldChange[],
	foreignOwnerMessage: string | null,
): ObjectDrift['state'] => {
	if (foreignOwnerMessage !== null) {
		return 'foreign';
	}

	return changes.length > 0 ? 'differs' : 'equal';
};

export const summarizeDrift = (objects: readonly ObjectDrift[]): DriftSummary => {
	const countByState = (state: DriftState): number => objects.filter(object => object.state === state).length;
	const sum = (count: (object: ObjectDrift) => number): number =>
		objects.reduce((total, object) => total + count(object), 0);
	return {
		objects: objects.length,
		equal: countByState('equal'),
		differs: countByState('differs'),
		missing: countByState('missing'),
		foreign: countByState('foreign'),
		unlisted: countByState('unlisted'),
		unknown: countByState('unknown'),
		...(countByState('waiting') > 0 && {waiting: countByState('waiting')}),
		changes: sum(({changes}) => changes.length),
		folded: sum(({folded}) => folded.length),
		extras: sum(({extras}) => extras.length),
	};
};

/** A live resource that has the release's ownership metadata but is not in its manifest. */
export type UnlistedResource = ObjectName & {readonly address: string; readonly live: JsonValue};

/**
 * Finds owned resources that are neither in the manifest nor hooks.
 *
 * Resources with a controller, such as Pods and ReplicaSets, are skipped because they only inherit the metadata.
 */
export const findUnlistedResources = (
	ownedResources: readonly JsonValue[],
	storedAddresses: ReadonlySet<string>,
): readonly UnlistedResource[] =>
	ownedResources
		.filter(object => isMapping(object))
		.flatMap(object => {
			const identity = getLiveObjectName(object);
			const hasController = findOwner(object)?.source['controller'] === true;
			const address = formatResourceAddress(identity);
			return storedAddresses.has(address) || hasController ? [] : [{...identity, address, live: object}];
		});

import {managedByLabel, releaseNameAnnotation, releaseNamespaceAnnotation} from './desired.ts';
import {helmManager} from './fields/ours.ts';
import type {Marks} from './marks.ts';
import type {DriftWarning, Folded, ObjectDrift, RawChange} from './types.ts';

export type ReleaseName = {readonly release: string; readonly namespace: string};

/** kubectl does not render charts, so a resource that it created was created manually. */
const isByHand = (ours: string | null): boolean => ours?.startsWith('kubectl') ?? false;

/**
 * Explains why a live resource does not belong to this release: another release owns it, or it was created manually
 * without ownership metadata. Returns null if it belongs to this release or its owner is unknown.
 *
 * Helm 3 and 4 are stricter and require the label and both annotations (`checkOwnership` in `pkg/action/validate.go`).
 * Here, partially missing metadata is reported as ordinary drift.
 */
export const foreignBecause = ({release, namespace}: Marks, mine: ReleaseName, ours: string | null): string | null => {
	if (release === null) {
		return namespace === null && isByHand(ours) ? `The live resource has no Helm ownership metadata. It was created by ${ours!}.` : null;
	}

	return release === mine.release && (namespace ?? mine.namespace) === mine.namespace ? null : `The live resource is owned by release ${namespace === null ? release : `${namespace}/${release}`}.`;
};

const annotationKeys: ReadonlySet<unknown> = new Set([releaseNameAnnotation, releaseNamespaceAnnotation]);

const isMissingAnnotation = ({path, change}: RawChange): boolean => change === 'missing' && path.length === 3 && path[1] === 'annotations' && annotationKeys.has(path[2]);

const isMark = (change: RawChange): boolean => isMissingAnnotation(change) || (change.path.length === 3 && change.path[1] === 'labels' && change.path[2] === managedByLabel);

const noMarks: DriftWarning = {
	code: 'no-marks',
	message: 'The live resource has no Helm ownership metadata. The next upgrade adds it if the resource is in the deployed revision, and fails otherwise. Helm 4.3 does not delete the resource on uninstall.',
};

type FoldedMarks = {readonly changes: readonly RawChange[]; readonly folded: readonly Folded[]; readonly warnings: readonly DriftWarning[]};

/**
 * Ignores missing ownership metadata, with a warning, if neither Helm nor kubectl manages the resource. Tools such as
 * Argo CD render a chart and apply it without that metadata.
 */
export const foldMarks = (changes: readonly RawChange[], ours: string | null): FoldedMarks => {
	const isUnmarked = changes.filter(change => isMissingAnnotation(change)).length === annotationKeys.size;
	if (!isUnmarked || ours === helmManager || isByHand(ours)) {
		return {changes, folded: [], warnings: []};
	}

	const reason = ours === null ? 'the live resource has no Helm ownership metadata and no known field manager' : `${ours} manages this resource and does not add Helm ownership metadata`;
	return {
		changes: changes.filter(change => !isMark(change)),
		folded: changes.filter(change => isMark(change)).map(change => ({...change, code: 'no-marks', reason})),
		warnings: [noMarks],
	};
};

export const stateOf = (changes: readonly RawChange[], foreign: string | null): ObjectDrift['state'] => {
	if (foreign !== null) {
		return 'foreign';
	}

	return changes.length > 0 ? 'differs' : 'equal';
};

import {objectAt} from '../kubernetes/fields.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {isApiObject, isMapping, parseJson, type JsonValue} from '../shared/json.ts';

/** The names that HIP-0025 proposes. No released Helm implements it, so they may still change. */
export const sequencingKeys = {
	group: 'helm.sh/resource-group',
	groupDependencies: 'helm.sh/depends-on/resource-groups',
	/** A proposed spelling that, unlike the one above, is a valid annotation key. */
	validGroupDependencies: 'helm.sh/depends-on-resource-groups',
	success: 'helm.sh/readiness-success',
	failure: 'helm.sh/readiness-failure',
	/** An annotation in Chart.yaml. */
	subcharts: 'helm.sh/depends-on/subcharts',
	/** A field of a dependency in Chart.yaml. */
	dependsOn: 'depends-on',
} as const;

/** Returns null for a missing or blank annotation. A value that is not a string is returned as it is. */
export const readAnnotation = ({value}: Pick<ManifestDocument, 'value'>, key: string): unknown => {
	const annotation = isApiObject(value) ? objectAt(value, 'metadata.annotations')[key] : null;
	return typeof annotation === 'string' ? annotation.trim() || null : (annotation ?? null);
};

export const hasSequencingAnnotation = (document: ManifestDocument): boolean =>
	Object.values(sequencingKeys).some(
		key => key !== sequencingKeys.dependsOn && readAnnotation(document, key) !== null,
	);

export const toStringList = (value: unknown): readonly string[] | null =>
	Array.isArray(value) && value.every(item => typeof item === 'string') ? value : null;

/** Parses a JSON array inside a string. Returns null if it is malformed. */
export const parseListAnnotation = (value: unknown): readonly string[] | null =>
	value === null ? [] : typeof value === 'string' ? toStringList(parseJson(value)) : null;

export const describeMalformedList = (key: string): string =>
	`${key} must be a JSON array of strings in quotes, such as '["a", "b"]'`;

/** A key with two slashes is invalid in Kubernetes, so a sequencing Helm stores it but does not apply it. */
export const stripStoredOnlyAnnotation = (annotations: JsonValue | undefined): JsonValue | undefined => {
	if (!isMapping(annotations)) {
		return annotations;
	}

	const {[sequencingKeys.groupDependencies]: _, ...applied} = annotations;
	return applied;
};

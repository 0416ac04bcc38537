import {compareObjects, type ObjectComparison} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {builtInNormalizers} from '../../source/drift/normalize/registry.ts';
import {emptyDriftClusterContext, type DriftClusterContext, type Normalizer} from '../../source/drift/normalizer.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import {parseHelmYaml} from '../../source/shared/go-yaml/read.ts';
import type {JsonValue} from '../../source/shared/json.ts';

/** Parses YAML as Helm does. */
export const yaml = (text: string): JsonValue => {
	const read = parseHelmYaml(text);
	if (!read.ok) {
		throw new Error(read.message);
	}

	return read.value;
};

type CompareOptions = {readonly normalizers?: readonly Normalizer[]; readonly clusterContext?: DriftClusterContext};

/** Compares a manifest resource with a live one, using all built-in normalizers by default. */
export const compareResources = (
	desired: JsonValue,
	live: JsonValue,
	{normalizers = builtInNormalizers, clusterContext = emptyDriftClusterContext}: CompareOptions = {},
): ObjectComparison => compareObjects({desired, live, managers: readManagedFields(live), normalizers, clusterContext});

/** Reduces a comparison to one short string per difference, normalizer and warning. */
export const summarizeComparison = ({changes, extras, folded, warnings}: ObjectComparison) => ({
	changes: changes.map(({change, path}) => `${change} ${formatFieldPath(path)}`),
	extras: extras.map(({path, blame}) =>
		blame === null ? formatFieldPath(path) : `${formatFieldPath(path)} by ${blame.manager ?? 'somebody'}`,
	),
	normalizers: [...new Set(folded.map(({code}) => code))].toSorted(),
	warnings: warnings.map(({code}) => code),
});

export const compareYaml = (desired: string, live: string, options?: CompareOptions) =>
	summarizeComparison(compareResources(yaml(desired), yaml(live), options));

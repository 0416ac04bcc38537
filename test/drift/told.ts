/** A comparison in a few words, so that a test says what it expects in one line a difference. */
import {compareObjects, type ObjectComparison} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {builtInNormalizers} from '../../source/drift/normalize/registry.ts';
import {
	emptyDriftClusterContext,
	type DriftClusterContext,
	type Normalizer,
} from '../../source/drift/normalize/types.ts';
import {formatFieldPath} from '../../source/shared/field-path.ts';
import {parseHelmYaml} from '../../source/shared/go-yaml/read.ts';
import type {JsonValue} from '../../source/shared/json.ts';

/** A YAML text as Helm reads it. */
export const yaml = (text: string): JsonValue => {
	const read = parseHelmYaml(text);
	if (!read.ok) {
		throw new Error(read.message);
	}

	return read.value;
};

type How = {readonly normalizers?: readonly Normalizer[]; readonly clusterContext?: DriftClusterContext};

/** Compares a stored object with a live one, with every fold unless a test wants others. */
export const compared = (
	desired: JsonValue,
	live: JsonValue,
	{normalizers: folds = builtInNormalizers, clusterContext: surroundings = emptyDriftClusterContext}: How = {},
): ObjectComparison =>
	compareObjects({
		desired,
		live,
		managers: readManagedFields(live),
		normalizers: folds,
		clusterContext: surroundings,
	});

/** What a comparison found: `change path`, paths with their holder for what others added, codes for the rest. */
export const told = ({changes, extras, folded, warnings}: ObjectComparison) => ({
	changes: changes.map(({change, path}) => `${change} ${formatFieldPath(path)}`),
	extras: extras.map(({path, blame}) =>
		blame === null ? formatFieldPath(path) : `${formatFieldPath(path)} by ${blame.manager ?? 'somebody'}`,
	),
	normalizers: [...new Set(folded.map(({code}) => code))].toSorted(),
	warnings: warnings.map(({code}) => code),
});

/** The same of two texts. */
export const toldOf = (desired: string, live: string, how?: How) => told(compared(yaml(desired), yaml(live), how));

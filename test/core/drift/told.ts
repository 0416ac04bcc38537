/** A comparison in a few words, so that a test says what it expects in one line a difference. */
import {compareObjects, type ObjectComparison} from '../../../source/core/drift/compare.ts';
import {readManagedFields} from '../../../source/core/drift/fields/managed-fields.ts';
import {emptyDriftClusterContext, type Normalizer, type DriftClusterContext} from '../../../source/core/drift/fold.ts';
import {builtInNormalizers} from '../../../source/core/drift/folds/folds.ts';
import {formatFieldPath} from '../../../source/core/drift/path.ts';
import {parseHelmYaml} from '../../../source/core/manifest/read-yaml.ts';
import type {JsonValue} from '../../../source/core/record/types.ts';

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
export const compared = (desired: JsonValue, live: JsonValue, {normalizers: folds = builtInNormalizers, clusterContext: surroundings = emptyDriftClusterContext}: How = {}): ObjectComparison => compareObjects({
	desired,
	live,
	managers: readManagedFields(live),
	normalizers: folds,
	clusterContext: surroundings,
});

/** What a comparison found: `change path`, paths with their holder for what others added, codes for the rest. */
export const told = ({changes, extras, folded, warnings}: ObjectComparison) => ({
	changes: changes.map(({change, path}) => `${change} ${formatFieldPath(path)}`),
	extras: extras.map(({path, blame}) => blame === null ? formatFieldPath(path) : `${formatFieldPath(path)} by ${blame.manager ?? 'somebody'}`),
	normalizers: [...new Set(folded.map(({code}) => code))].toSorted(),
	warnings: warnings.map(({code}) => code),
});

/** The same of two texts. */
export const toldOf = (desired: string, live: string, how?: How) => told(compared(yaml(desired), yaml(live), how));

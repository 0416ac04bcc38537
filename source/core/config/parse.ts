import {noDependencies} from '../group/dependencies.ts';
import {builtInProtection} from '../plan/protected.ts';
import {noTree, type PolicyTree, type ReleasePolicies} from '../policy/types.ts';
import {readShape} from './read.ts';
import {readDependencies} from './sections/dependencies.ts';
import {readDrift} from './sections/drift.ts';
import {checkNames, checkWaits, nonePolicies, noneReleases, readPolicies, readReleases, type ReadPolicies, type ReadReleases} from './sections/policies.ts';
import {readProtected} from './sections/protected.ts';
import {readRelease} from './sections/release.ts';
import {readRunbook} from './sections/runbook.ts';
import {openSource, type Source} from './source.ts';
import {noConfig, type Config, type ConfigFault} from './types.ts';

/** The parsed config, or all validation errors in file order. */
type ParsedConfig = {readonly ok: true; readonly value: Config} | {readonly ok: false; readonly faults: readonly ConfigFault[]};

type FoundPolicies = {readonly release: PolicyTree | null; readonly policies: ReadPolicies | null; readonly releases: ReadReleases | null};

/** Combines the `release`, `policies` and `releases` sections and validates them against each other. */
const policiesOf = (file: string, found: FoundPolicies | null, source: Source): ReleasePolicies => {
	const [named, chosen] = [found?.policies ?? nonePolicies, found?.releases ?? noneReleases];
	checkNames(named, chosen, source);
	const policies: ReleasePolicies = {
		file, defaults: found?.release ?? noTree, named: named.named, entries: chosen.entries,
	};
	checkWaits(policies, source);
	return policies;
};

/**
 * Parses a config file, given its name (for messages) and the valid runbook rule IDs.
 * Validation is strict: unknown, misplaced or duplicate keys, wrong types and missing values are all errors. A file
 * that is empty or has only comments yields the defaults.
 */
export const parseConfig = (text: string, {file, rows}: {readonly file: string; readonly rows: readonly string[]}): ParsedConfig => {
	const source = openSource(text, rows);
	const {root, isYaml} = source;
	if (root.node === null) {
		return isYaml ? {ok: true, value: {...noConfig, file}} : {ok: false, faults: source.faults()};
	}

	const found = readShape(root, source, '', {
		drift: readDrift,
		runbook: readRunbook,
		protected: readProtected,
		release: readRelease,
		policies: readPolicies,
		releases: readReleases,
		dependencies: readDependencies,
	});
	const policies = policiesOf(file, found, source);
	const faults = source.faults();
	return faults.length > 0
		? {ok: false, faults}
		: {
			ok: true,
			value: {
				file,
				ignore: {file, rules: found?.drift ?? []},
				runbook: found?.runbook ?? new Map(),
				protection: found?.protected ?? builtInProtection,
				policies,
				dependencies: found?.dependencies ?? noDependencies,
			},
		};
};

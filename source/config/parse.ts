import {
	emptyPoliciesSection,
	emptyReleasesSection,
	readPoliciesSection,
	readReleaseDefaults,
	readReleasesSection,
	validatePolicyReferences,
	validateWaitSettings,
	type ParsedPoliciesSection,
	type ParsedReleasesSection,
} from './policy-sections.ts';
import {emptyPolicyTree, type PolicyTree, type ReleasePolicies} from './policy.ts';
import {defaultProtection} from './protected.ts';
import {readConfigSection} from './read-values.ts';
import {readDependencies, readDriftSection, readProtectedSection, readRunbookSection} from './sections.ts';
import {createConfigSource, type ConfigSource} from './source.ts';
import {defaultConfig, noDependencies, type Config, type ConfigError} from './types.ts';

/** The parsed config, or all validation errors in file order. */
type ParsedConfig =
	| {readonly ok: true; readonly value: Config}
	| {readonly ok: false; readonly faults: readonly ConfigError[]};

type ParsedPolicySections = {
	readonly release: PolicyTree | null;
	readonly policies: ParsedPoliciesSection | null;
	readonly releases: ParsedReleasesSection | null;
};

/** Combines the `release`, `policies` and `releases` sections and validates them against each other. */
const buildReleasePolicies = (
	file: string,
	sections: ParsedPolicySections | null,
	source: ConfigSource,
): ReleasePolicies => {
	const [policiesSection, releasesSection] = [
		sections?.policies ?? emptyPoliciesSection,
		sections?.releases ?? emptyReleasesSection,
	];
	validatePolicyReferences(policiesSection, releasesSection, source);
	const policies: ReleasePolicies = {
		file,
		defaults: sections?.release ?? emptyPolicyTree,
		named: policiesSection.named,
		entries: releasesSection.entries,
	};
	validateWaitSettings(policies, source);
	return policies;
};

/**
 * Parses a config file, given its name (for messages) and the valid runbook rule IDs.
 * Validation is strict: unknown, misplaced or duplicate keys, wrong types and missing values are all errors. A file
 * that is empty or has only comments yields the defaults.
 */
export const parseConfig = (
	text: string,
	{file, rows: ruleIds}: {readonly file: string; readonly rows: readonly string[]},
): ParsedConfig => {
	const source = createConfigSource(text, ruleIds);
	const {root, isYaml} = source;
	if (root.node === null) {
		return isYaml ? {ok: true, value: {...defaultConfig, file}} : {ok: false, faults: source.faults()};
	}

	const sections = readConfigSection(root, source, '', {
		drift: readDriftSection,
		runbook: readRunbookSection,
		protected: readProtectedSection,
		release: readReleaseDefaults,
		policies: readPoliciesSection,
		releases: readReleasesSection,
		dependencies: readDependencies,
	});
	const policies = buildReleasePolicies(file, sections, source);
	const faults = source.faults();
	return faults.length > 0
		? {ok: false, faults}
		: {
				ok: true,
				value: {
					file,
					ignore: {file, rules: sections?.drift ?? []},
					runbook: sections?.runbook ?? new Map(),
					protection: sections?.protected ?? defaultProtection,
					policies,
					dependencies: sections?.dependencies ?? noDependencies,
				},
			};
};

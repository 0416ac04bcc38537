import {chainComparisons} from '../shared/format.ts';
import {findGraphCycles, formatGraphCycle} from '../shared/graph.ts';
import {isMapping} from '../shared/json.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {buildReleasePolicies} from './build-policies.ts';
import {validatePolicies} from './validate-policies.ts';
import type {IgnoreRule} from './ignore-rules.ts';
import {reportIssue} from './report-issues.ts';
import {configSchema, type ConfigFile} from './schema.ts';
import {createConfigSource, maxReportedConfigErrors, type ConfigSource} from './source.ts';
import {defaultConfig, type Config, type ConfigError, type Dependencies} from './types.ts';

/** The parsed config, or the validation errors in file order. */
type ParsedConfig =
	| {readonly ok: true; readonly value: Config}
	| {readonly ok: false; readonly errors: readonly ConfigError[]};

function validateRuleIds({value, locate, report}: ConfigSource, ruleIds: readonly string[]): void {
	const runbook = isMapping(value) ? value['runbook'] : null;
	for (const id of Object.keys(isMapping(runbook) ? runbook : {}).filter(key => !ruleIds.includes(key))) {
		const suggestion = suggestClosestMatch(id, ruleIds);
		const hint =
			suggestion === null ? 'Run `helm-triage runbook` to list the rules' : `Did you mean ${suggestion}?`;
		report(locate(['runbook', id]).keyAt, `unknown runbook rule ${JSON.stringify(id)}. ${hint}`);
	}
}

/** A cycle is reported at the dependency that closes it. */
function validateDependencies(dependencies: Dependencies, {locate, report, errors}: ConfigSource): void {
	for (const [release, names] of dependencies) {
		for (const [index, name] of names.entries().filter(([position, other]) => names.indexOf(other) < position)) {
			const field = locate(['dependencies', release, index]);
			report(field.at, `${field.name} is a duplicate of ${name}`);
		}
	}

	const remaining = new Map(dependencies);
	for (
		let cycles = findGraphCycles(remaining);
		cycles.length > 0 && errors.length < maxReportedConfigErrors;
		cycles = findGraphCycles(remaining)
	) {
		for (const cycle of cycles) {
			const [last, first] = cycle.slice(-2) as [string, string];
			const {at} = locate(['dependencies', last, dependencies.get(last)!.indexOf(first)]);
			report(at, `dependency cycle: ${formatGraphCycle(cycle, 'depends on')}`);
			// Remove this edge so that the next pass can find overlapping cycles.
			remaining.set(
				last,
				remaining.get(last)!.filter(release => release !== first),
			);
		}
	}
}

const buildIgnoreRules = ({drift}: ConfigFile, {locate, lineAt}: ConfigSource): readonly IgnoreRule[] =>
	(drift?.ignore ?? []).map(
		(
			{target: {group = null, kind = null, namespace = null, name = null} = {}, paths = [], reason = ''},
			index,
		) => ({
			number: index + 1,
			line: lineAt(locate(['drift', 'ignore', index]).at),
			target: {group, kind, namespace, name},
			paths,
			reason: reason === '' ? null : reason,
		}),
	);

function buildConfig(file: string, parsed: ConfigFile, source: ConfigSource): Config {
	const {runbook = {}, dependencies = {}, protected: {contexts = [], namespaces = [], except = {}} = {}} = parsed;
	return {
		file,
		ignore: {file, rules: buildIgnoreRules(parsed, source)},
		runbook: new Map(
			Object.entries(runbook).map(([id, {note = null, links = [], commands = []}]) => [
				id,
				{note, links, commands},
			]),
		),
		protection: {
			also: {contexts, namespaces},
			except: {contexts: except.contexts ?? [], namespaces: except.namespaces ?? []},
		},
		policies: buildReleasePolicies(file, parsed, source),
		dependencies: new Map(Object.entries(dependencies)),
	};
}

/** References between sections are checked once every section is valid. */
function readConfig(file: string, source: ConfigSource, ruleIds: readonly string[]): Config | null {
	const parsed = configSchema.safeParse(source.value, {reportInput: true});
	validateRuleIds(source, ruleIds);
	if (!parsed.success) {
		for (const issue of parsed.error.issues) {
			reportIssue(issue, source);
		}

		return null;
	}

	const config = buildConfig(file, parsed.data, source);
	validatePolicies(config.policies, source);
	validateDependencies(config.dependencies, source);
	return config;
}

/**
 * Parses a config file, given its name (for messages) and the valid runbook rule IDs.
 * Validation is strict: unknown, misplaced or duplicate keys, wrong types and missing values are all errors. A file
 * that is empty or has only comments yields the defaults.
 */
export function parseConfig(
	text: string,
	{file, rows: ruleIds}: {readonly file: string; readonly rows: readonly string[]},
): ParsedConfig {
	const source = createConfigSource(text);
	const config = source.value === undefined ? {...defaultConfig, file} : readConfig(file, source, ruleIds);
	return config === null || source.errors.length > 0
		? {ok: false, errors: source.errors.toSorted((a, b) => chainComparisons(a.line - b.line, a.column - b.column))}
		: {ok: true, value: config};
}

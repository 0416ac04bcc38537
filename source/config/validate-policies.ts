/** Checks the `release`, `policies` and `releases` sections against each other. */
import type {WaitStrategy} from '../helm/options.ts';
import {findGraphCycles, formatGraphCycle} from '../shared/graph.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {
	emptyPolicySection,
	type ConfiguredValue,
	type PolicyEntry,
	type PolicyMatch,
	type PolicyOperation,
	type ReleasePolicies,
} from './policy.ts';
import {findSettingInLayers, getPolicyLayers} from './resolve-policy.ts';
import {maxReportedConfigErrors, type ConfigPath, type ConfigSource} from './source.ts';

/** A combination of settings that enables waiting for Jobs while the wait strategy is `hookOnly`. */
type WaitConflict = {
	readonly jobs: ConfiguredValue<boolean>;
	readonly wait: ConfiguredValue<WaitStrategy>;
	readonly operation: PolicyOperation;
	/** The affected `releases` entry, or null for releases that match no entry. */
	readonly entry: PolicyEntry | null;
};

/** Helm 3 and 4 silently ignore `--wait-for-jobs` without `--wait`. Each conflicting setting is reported once. */
const findWaitConflicts = (policies: ReleasePolicies): readonly WaitConflict[] => {
	const conflicts = new Map<number, WaitConflict>();
	for (const entry of [null, ...policies.entries]) {
		const layers = getPolicyLayers(entry, policies);
		// Installs count only if they are configured, so that files without that section stay valid.
		const hasInstall = layers.some(({tree}) => tree.install !== emptyPolicySection);
		for (const operation of ['rollback', 'upgrade', ...(hasInstall ? ['install' as const] : [])] as const) {
			const jobs = findSettingInLayers(layers, operation, 'waitForJobs')?.written ?? null;
			const wait = findSettingInLayers(layers, operation, 'wait')?.written ?? null;
			if (jobs?.value === true && wait?.value === 'hookOnly' && !conflicts.has(jobs.at)) {
				conflicts.set(jobs.at, {jobs, wait, operation, entry});
			}
		}
	}

	return conflicts.values().toArray();
};

/**
 * Returns null for a pattern that matches everything. `*` does not for contexts, since a connection may have no
 * context.
 */
const normalizeMatchPattern = (part: keyof PolicyMatch, {[part]: pattern}: PolicyMatch): string | null =>
	pattern === null || (part !== 'context' && /^\*+$/u.test(pattern.text)) ? null : pattern.text;

/**
 * Lists the keys of matches that would shadow this one, where each field is either identical or matches everything.
 * Other overlapping globs are not detected.
 */
const listShadowingMatchKeys = (match: PolicyMatch): readonly string[] => {
	const context = normalizeMatchPattern('context', match);
	const contexts = context === null ? [null] : [context, '*', null];
	return contexts.flatMap(item =>
		[normalizeMatchPattern('namespace', match), null].flatMap(namespace =>
			[normalizeMatchPattern('name', match), null].map(name => JSON.stringify([item, namespace, name])),
		),
	);
};

function reportShadowedEntries({entries}: ReleasePolicies, {locate, report}: ConfigSource): void {
	const earlier = new Map<string, PolicyEntry>();
	for (const [index, entry] of entries.entries()) {
		const keys = listShadowingMatchKeys(entry.match);
		const shadowing = keys.map(key => earlier.get(key)).find(other => other !== undefined);
		if (shadowing !== undefined) {
			report(
				locate(['releases', index]).at,
				`releases[${index}] never applies: releases[${shadowing.number - 1}] on line ${shadowing.line} ` +
					'matches all of its releases, and the first match wins',
			);
		}

		// The first key is the entry's own.
		earlier.set(keys[0]!, earlier.get(keys[0]!) ?? entry);
	}
}

function reportInvalidReferences(
	names: readonly string[],
	path: ConfigPath,
	{named}: ReleasePolicies,
	{locate, report, errors}: ConfigSource,
): void {
	for (const [index, name] of names.entries()) {
		const field = locate([...path, index]);
		if (names.indexOf(name) < index) {
			report(field.at, `${field.name} is a duplicate of ${JSON.stringify(name)}`);
		} else if (!named.has(name)) {
			const known = [...named.keys()];
			const suggestion = errors.length < maxReportedConfigErrors ? suggestClosestMatch(name, known) : null;
			const available =
				known.length === 0
					? 'Define it under policies'
					: `Available policies: ${known.slice(0, 10).join(', ')}`;
			const hint = suggestion === null ? available : `Did you mean ${suggestion}?`;
			report(field.at, `${field.name} refers to the unknown policy ${JSON.stringify(name)}. ${hint}`);
		}
	}
}

export function validatePolicies(policies: ReleasePolicies, source: ConfigSource): void {
	const {named, entries} = policies;
	for (const {name, inherits} of named.values()) {
		reportInvalidReferences(inherits, ['policies', name, 'inherits'], policies, source);
	}

	for (const [index, entry] of entries.entries()) {
		reportInvalidReferences(entry.policies, ['releases', index, 'policies'], policies, source);
	}

	for (const cycle of findGraphCycles(new Map(named.entries().map(([name, {inherits}]) => [name, inherits])))) {
		const [child, parent] = cycle.slice(-2) as [string, string];
		const {at} = source.locate(['policies', child, 'inherits', named.get(child)!.inherits.indexOf(parent)]);
		source.report(at, `policy inheritance cycle: ${formatGraphCycle(cycle, 'inherits')}`);
	}

	reportShadowedEntries(policies, source);
	for (const {jobs, wait, operation, entry} of findWaitConflicts(policies)) {
		source.report(
			jobs.at,
			`${jobs.key} requires the wait strategy watcher or legacy, but ${wait.key} on line ${wait.line} ` +
				`sets hookOnly for ${operation}s${entry === null ? '' : ` matching releases[${entry.number - 1}]`}`,
		);
	}
}

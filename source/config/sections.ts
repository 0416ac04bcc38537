import {isValidNamespaceName, isValidReleaseName} from '../helm/command.ts';
import {createGlob} from '../shared/glob.ts';
import {findGraphCycles, formatGraphCycle} from '../shared/graph.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {parseFieldPattern, type FieldPattern, type IgnoreRule, type IgnoreRuleTarget} from './ignore-rules.ts';
import type {NamePatterns, ProtectionConfig} from './protected.ts';
import {
	createListReader,
	createNonEmptyGlobReader,
	readConfigEntries,
	readConfigGlob,
	readConfigSection,
	readConfigString,
	readNonEmptyString,
	readSingleLineString,
	type ConfigReader,
} from './read-values.ts';
import {maxReportedConfigErrors, type ConfigField} from './source.ts';
import type {Dependencies, TeamNote, TeamNotes} from './types.ts';

/** Checks for `NAMESPACE/NAME` with a valid namespace and release name. */
const isQualifiedReleaseName = (text: string): boolean => {
	const slash = text.indexOf('/');
	return isValidNamespaceName(text.slice(0, Math.max(slash, 0))) && isValidReleaseName(text.slice(slash + 1));
};

const releaseFormatHint = 'use NAMESPACE/NAME, such as shop/api';

type DependencyReference = {readonly release: string; readonly configNode: ConfigField};

const readDependency: ConfigReader<DependencyReference> = (field, source) => {
	const text = readSingleLineString(field, source);
	if (text === null) {
		return null;
	}

	return isQualifiedReleaseName(text)
		? {release: text, configNode: field}
		: source.fault(
				field.at,
				`${field.name} is ${JSON.stringify(text)}, which is not a valid release reference; ${releaseFormatHint}`,
			);
};

const readDependencyList = createListReader(readDependency);

const readUniqueDependencies: ConfigReader<readonly DependencyReference[]> = (field, source) => {
	const references = readDependencyList(field, source);
	for (const [
		index,
		{
			release,
			configNode: {at, name},
		},
	] of (references ?? []).entries()) {
		if (references!.findIndex(other => other.release === release) < index) {
			source.fault(at, `${name} is a duplicate of ${release}`);
		}
	}

	return references;
};

/** Reads the `dependencies` section. A cycle is reported at the dependency that closes it. */
export const readDependencies: ConfigReader<Dependencies> = (field, source) => {
	const references = new Map<string, readonly DependencyReference[]>();
	for (const {key, keyAt, value} of readConfigEntries(field, source) ?? []) {
		if (isQualifiedReleaseName(key)) {
			references.set(key, readUniqueDependencies(value, source) ?? []);
		} else {
			source.fault(
				keyAt,
				`${field.name} has the key ${JSON.stringify(key)}, which is not a valid release reference; ${releaseFormatHint}`,
			);
		}
	}

	const dependencies = new Map(
		references.entries().map(([release, list]) => [release, list.map(dependency => dependency.release)]),
	);
	for (
		let cycles = findGraphCycles(dependencies);
		cycles.length > 0 && source.count() < maxReportedConfigErrors;
		cycles = findGraphCycles(dependencies)
	) {
		for (const cycle of cycles) {
			const [last, first] = cycle.slice(-2) as [string, string];
			source.fault(
				references.get(last)!.find(({release}) => release === first)!.configNode.at,
				`dependency cycle: ${formatGraphCycle(cycle, 'depends on')}`,
			);
			// Remove this edge so that the next pass can find overlapping cycles.
			dependencies.set(
				last,
				dependencies.get(last)!.filter(release => release !== first),
			);
		}
	}

	return dependencies;
};

const matchAllResources: IgnoreRuleTarget = {group: null, kind: null, namespace: null, name: null};

const readIgnoreTarget: ConfigReader<IgnoreRuleTarget> = (field, source) =>
	readConfigSection(field, source, 'drift.ignore[].target', {
		group: readConfigGlob,
		kind: createNonEmptyGlobReader('kind'),
		namespace: readConfigGlob,
		name: createNonEmptyGlobReader('name'),
	});

const readIgnorePath: ConfigReader<FieldPattern> = (field, source) => {
	const text = readConfigString(field, source);
	const parsed = text === null ? null : parseFieldPattern(text);
	return parsed === null ? null : parsed.ok ? parsed.value : source.fault(field.at, `${field.name} ${parsed.why}`);
};

const readIgnoreRule: ConfigReader<Omit<IgnoreRule, 'number'>> = (field, source) => {
	const previousErrorCount = source.count();
	const values = readConfigSection(field, source, 'drift.ignore[]', {
		target: readIgnoreTarget,
		paths: createListReader(readIgnorePath),
		reason: readConfigString,
	});
	if (values === null) {
		return null;
	}

	const paths = values.paths ?? [];
	if (paths.length === 0 && source.count() === previousErrorCount) {
		return source.fault(
			field.at,
			`${field.name} has no paths: add a list of JSON Pointers such as /spec/replicas ("" matches the whole resource)`,
		);
	}

	const reason = values.reason?.trim() ?? '';
	return {
		line: source.lineAt(field.at),
		target: values.target ?? matchAllResources,
		paths,
		reason: reason === '' ? null : reason,
	};
};

export const readDriftSection: ConfigReader<readonly IgnoreRule[]> = (field, source) => {
	const values = readConfigSection(field, source, 'drift', {ignore: createListReader(readIgnoreRule)});
	return (values?.ignore ?? []).map((ignoreRule, index) => ({...ignoreRule, number: index + 1}));
};

const readGlobList = createListReader((field, source) => {
	const text = readSingleLineString(field, source);
	return text === null ? null : createGlob(text);
});

const toNamePatterns = ({
	contexts,
	namespaces,
}: {
	readonly contexts: NamePatterns['contexts'] | null;
	readonly namespaces: NamePatterns['namespaces'] | null;
}): NamePatterns => ({contexts: contexts ?? [], namespaces: namespaces ?? []});

const readProtectionExceptions: ConfigReader<NamePatterns> = (field, source) => {
	const values = readConfigSection(field, source, 'protected.except', {
		contexts: readGlobList,
		namespaces: readGlobList,
	});
	return values === null ? null : toNamePatterns(values);
};

/** Reads additional protected contexts and namespaces, and exceptions to the built-in production name patterns. */
export const readProtectedSection: ConfigReader<ProtectionConfig> = (field, source) => {
	const values = readConfigSection(field, source, 'protected', {
		contexts: readGlobList,
		namespaces: readGlobList,
		except: readProtectionExceptions,
	});
	return values === null
		? null
		: {also: toNamePatterns(values), except: values.except ?? toNamePatterns({contexts: null, namespaces: null})};
};

const readTeamNote: ConfigReader<TeamNote> = (field, source) => {
	const previousErrorCount = source.count();
	const values = readConfigSection(field, source, 'runbook.ROW', {
		note: readNonEmptyString,
		links: createListReader(readSingleLineString),
		commands: createListReader(readSingleLineString),
	});
	if (values === null) {
		return null;
	}

	const {note} = values;
	const [links, commands] = [values.links ?? [], values.commands ?? []];
	const isEmpty = note === null && links.length === 0 && commands.length === 0;
	return isEmpty && source.count() === previousErrorCount
		? source.fault(field.at, `${field.name} is empty: add a note, links or commands`)
		: {note, links, commands};
};

/** Reads the team's notes, keyed by runbook rule ID. */
export const readRunbookSection: ConfigReader<TeamNotes> = (field, source) => {
	const notes = new Map<string, TeamNote>();
	for (const {key, keyAt, value} of readConfigEntries(field, source) ?? []) {
		if (!source.rows.includes(key)) {
			const suggestion = suggestClosestMatch(key, source.rows);
			source.fault(
				keyAt,
				`unknown runbook rule ${JSON.stringify(key)}. ` +
					(suggestion === null
						? 'Run `helm-triage runbook` to list the rules'
						: `Did you mean ${suggestion}?`),
			);
			continue;
		}

		const note = readTeamNote(value, source);
		if (note !== null) {
			notes.set(key, note);
		}
	}

	return notes;
};

import {isMap, isScalar, isSeq, type Node} from 'yaml';
import {joinWithAnd} from '../shared/format.ts';
import {createGlob, type Glob} from '../shared/glob.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {parseDuration} from '../shared/time.ts';
import {describeYamlNode, isEmptyYamlNode, type ConfigField, type ConfigSource} from './source.ts';

const policyTreeKeys = [
	'timeout',
	'chart_hooks',
	'wait',
	'history',
	'rollback',
	'uninstall',
	'upgrade',
	'install',
] as const;

/**
 * The allowed keys of each config section.
 * `ROW` stands for a runbook rule ID, `NAME` for a policy name, `[]` for a list item and the empty path for the top
 * level. The sections under `release` also apply to named policies and `releases` entries.
 */
export const configKeysBySection = {
	'': ['drift', 'runbook', 'protected', 'release', 'policies', 'releases', 'dependencies'],
	drift: ['ignore'],
	'drift.ignore[]': ['target', 'paths', 'reason'],
	'drift.ignore[].target': ['group', 'kind', 'namespace', 'name'],
	'runbook.ROW': ['note', 'links', 'commands'],
	protected: ['contexts', 'namespaces', 'except'],
	'protected.except': ['contexts', 'namespaces'],
	release: policyTreeKeys,
	'release.wait': ['strategy', 'jobs'],
	'release.history': ['max'],
	'release.rollback': ['timeout', 'chart_hooks', 'wait', 'history', 'cleanup_on_failure'],
	'release.uninstall': ['timeout', 'chart_hooks', 'wait'],
	'release.uninstall.wait': ['strategy'],
	'release.upgrade': ['timeout', 'chart_hooks', 'wait', 'history', 'on_failure', 'cleanup_on_failure'],
	'release.install': ['timeout', 'chart_hooks', 'wait', 'crds', 'on_failure'],
	'policies.NAME': ['inherits', ...policyTreeKeys],
	'releases[]': ['match', 'policies', ...policyTreeKeys],
	'releases[].match': ['context', 'namespace', 'name'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

type ConfigSectionPath = keyof typeof configKeysBySection;

type ConfigSectionKey<S extends ConfigSectionPath> = (typeof configKeysBySection)[S][number];

const policyTreeRootPattern = /^(?:release|policies\.[^.\[]+|releases\[\d+\])(?=$|[.\[])/u;

const hasKey =
	(key: string) =>
	([, keys]: readonly [string, readonly string[]]): boolean =>
		keys.includes(key);

/**
 * Lists the sections in which a misplaced key is valid. Prefers sections of the `release` block, policy or entry that
 * the key appears in.
 */
const findSectionsForKey = (key: string, path: string): readonly string[] => {
	const allSections = Object.entries<readonly string[]>(configKeysBySection)
		.filter(hasKey(key))
		.map(([section]) => section);
	const treeRoot = policyTreeRootPattern.exec(path)?.[0] ?? null;
	const sectionsInTree = allSections
		.filter(section => /^release(?:$|\.)/u.test(section))
		.map(section => section.replace(/^release/u, () => treeRoot ?? 'release'));
	return (treeRoot === null || sectionsInTree.length === 0 ? allSections : sectionsInTree).map(section =>
		section === '' ? 'the top level of the file' : section,
	);
};

/** Reads one config field. If it is invalid, records the error in `source` and returns null. */
export type ConfigReader<T> = (field: ConfigField, source: ConfigSource) => T | null;

type ConfigMappingEntry = {readonly key: string; readonly keyAt: number; readonly value: ConfigField};

const formatConfigFieldName = ({name}: ConfigField): string => (name === '' ? 'the file' : name);

const reportWrongType = (
	field: ConfigField,
	node: Node | null,
	expected: string,
	{fault: reportError}: ConfigSource,
): null =>
	reportError(
		field.at,
		node === null || (isScalar(node) && node.value === null)
			? `${formatConfigFieldName(field)} has no value; set it to ${expected}, or remove the key`
			: `${formatConfigFieldName(field)} is ${describeYamlNode(node)}; expected ${expected}`,
	);

/** An empty value has no position of its own, so the fallback (the offset of its key) is used. */
const getNodeOffset = (node: Node | null, fallback: number): number =>
	isEmptyYamlNode(node) ? fallback : (node?.range?.[0] ?? fallback);

/** Reports and skips duplicate and non-string keys. Returns null if the node is not a mapping. */
export const readConfigEntries = (field: ConfigField, source: ConfigSource): readonly ConfigMappingEntry[] | null => {
	const node = source.resolved(field.node);
	if (!isMap<Node, Node | null>(node)) {
		return reportWrongType(field, node, 'a mapping', source);
	}

	const entries = new Map<string, ConfigMappingEntry>();
	for (const {key: keyNode, value} of node.items) {
		const keyAt = getNodeOffset(keyNode, field.at);
		const key = isScalar(keyNode) ? keyNode.value : null;
		if (typeof key !== 'string') {
			source.fault(
				keyAt,
				`a key in ${formatConfigFieldName(field)} is ${describeYamlNode(keyNode)}; keys must be strings`,
			);
			continue;
		}

		const first = entries.get(key);
		if (first === undefined) {
			entries.set(key, {
				key,
				keyAt,
				value: {
					node: value,
					at: getNodeOffset(value, keyAt),
					name: field.name === '' ? key : `${field.name}.${key}`,
				},
			});
		} else {
			source.fault(
				keyAt,
				`duplicate key ${key} in ${formatConfigFieldName(field)}; first defined on line ${source.lineAt(first.keyAt)}`,
			);
		}
	}

	return entries.values().toArray();
};

/** The documentation writes keys such as `wait.jobs`, which must be nested mappings in the file. */
const suggestNestedKey = (key: string, allowed: readonly string[]): string | null => {
	const [first, ...rest] = key.split('.');
	return rest.length > 0 && !rest.includes('') && allowed.includes(first!)
		? `${first!}: ${rest.map(part => `{${part}: `).join('')}…${'}'.repeat(rest.length)}`
		: null;
};

const describeUnknownKey = (key: string, field: ConfigField, allowed: readonly string[]): string => {
	const message = `unknown key ${JSON.stringify(key)} in ${formatConfigFieldName(field)}; allowed keys: ${joinWithAnd(allowed)}`;
	const mapping = suggestNestedKey(key, allowed);
	if (mapping !== null) {
		return `${message}. Write it as ${mapping}`;
	}

	const validSections = findSectionsForKey(key, field.name);
	const suggestion = suggestClosestMatch(key, allowed);
	const hints = [
		...(suggestion === null ? [] : [`Did you mean ${suggestion}?`]),
		...(validSections.length === 0
			? []
			: [`${suggestion === null ? 'It' : key} is valid in ${joinWithAnd(validSections)}`]),
	];
	return hints.length === 0 ? message : `${message}. ${hints.join(' ')}`;
};

type ConfigSectionValues<T extends Readonly<Record<string, ConfigReader<unknown>>>> = {
	readonly [K in keyof T]: ReturnType<T[K]> | null;
};

/**
 * Reads a mapping with one reader per key. Missing and invalid keys are null. Returns null if the node is not a
 * mapping.
 */
export const readConfigSection = <
	S extends ConfigSectionPath,
	T extends Readonly<Record<ConfigSectionKey<S>, ConfigReader<unknown>>>,
>(
	field: ConfigField,
	source: ConfigSource,
	section: S,
	readers: T,
): ConfigSectionValues<T> | null => {
	const entries = readConfigEntries(field, source);
	if (entries === null) {
		return null;
	}

	const allowed: readonly string[] = configKeysBySection[section];
	for (const {key, keyAt} of entries) {
		if (!allowed.includes(key)) {
			source.fault(keyAt, describeUnknownKey(key, field, allowed));
		}
	}

	return Object.fromEntries(
		allowed.map(name => {
			const entry = entries.find(({key}) => key === name);
			return [name, entry === undefined ? null : readers[name as ConfigSectionKey<S>](entry.value, source)];
		}),
	) as ConfigSectionValues<T>;
};

/** Invalid items are reported and omitted from the result. */
export const createListReader =
	<T>(readItem: ConfigReader<T>): ConfigReader<readonly T[]> =>
	(field, source) => {
		const node = source.resolved(field.node);
		return isSeq<Node | null>(node)
			? node.items
					.map((item, index) =>
						readItem(
							{node: item, at: getNodeOffset(item, field.at), name: `${field.name}[${index}]`},
							source,
						),
					)
					.filter(item => item !== null)
			: reportWrongType(field, node, 'a list', source);
	};

/** Accepts any string, even an empty one. Rejects unquoted values that YAML parses as a number, boolean or null. */
export const readConfigString: ConfigReader<string> = (field, source) => {
	const node = source.resolved(field.node);
	const value: unknown = isScalar(node) ? node.value : null;
	if (typeof value === 'string') {
		return value;
	}

	return typeof value === 'number' || typeof value === 'boolean'
		? source.fault(
				field.at,
				`${formatConfigFieldName(field)} is ${describeYamlNode(node)}; expected a string, so put it in quotes`,
			)
		: reportWrongType(field, node, 'a string', source);
};

export const readNonEmptyString: ConfigReader<string> = (field, source) => {
	const text = readConfigString(field, source);
	return text?.trim() === ''
		? source.fault(field.at, `${formatConfigFieldName(field)} is empty`)
		: (text?.trim() ?? null);
};

export const readSingleLineString: ConfigReader<string> = (field, source) => {
	const text = readNonEmptyString(field, source);
	return text !== null && /[\n\r]/u.test(text)
		? source.fault(field.at, `${formatConfigFieldName(field)} must be a single line`)
		: text;
};

/** Flux uses regular expressions for these fields. As a glob, one would silently match nothing. */
const regexSyntaxPattern = /[$\(\)\[\\\]^\{\|\}]|\.[*+]/u;

export const readConfigGlob: ConfigReader<Glob> = (field, source) => {
	const text = readConfigString(field, source);
	return text !== null && regexSyntaxPattern.test(text)
		? source.fault(
				field.at,
				`${field.name} looks like a regular expression; use a glob, where * matches any characters and ? matches one`,
			)
		: text === null
			? null
			: createGlob(text);
};

/** For fields that are never empty, such as a resource's kind, where an empty glob could not match. */
export const createNonEmptyGlobReader =
	(noun: string): ConfigReader<Glob> =>
	(field, source) => {
		const pattern = readConfigGlob(field, source);
		return pattern?.text === ''
			? source.fault(field.at, `${field.name} is empty and matches no ${noun}; omit the key to match any ${noun}`)
			: pattern;
	};

/** Returns undefined if the node is empty or is not a scalar. */
const getScalarValue = ({node}: ConfigField, {resolved}: ConfigSource): unknown => {
	const found = resolved(node);
	return isScalar(found) ? (found.value ?? undefined) : undefined;
};

/** In YAML 1.2, `yes`, `no`, `on` and `off` are strings, not booleans. */
export const readConfigBoolean: ConfigReader<boolean> = (field, source) => {
	const value = getScalarValue(field, source);
	return typeof value === 'boolean'
		? value
		: reportWrongType(field, source.resolved(field.node), 'true or false', source);
};

export const readConfigCount: ConfigReader<number> = (field, source) => {
	const value = getScalarValue(field, source);
	if (typeof value !== 'number') {
		return reportWrongType(field, source.resolved(field.node), 'a number', source);
	}

	// The upper bound matches that of the command-line flag.
	return Number.isSafeInteger(value) && value >= 0 && value <= 999_999
		? value
		: source.fault(field.at, `${field.name} is ${value}; expected an integer from 0 to 999999`);
};

const expectedDurationFormat = 'a duration with units, such as 90s, 5m or 1h30m';

/** Reads a Go duration and returns seconds. As in Go, only 0 may omit the unit. */
export const readConfigDuration: ConfigReader<number> = (field, source) => {
	const value = getScalarValue(field, source);
	if (typeof value !== 'string' && typeof value !== 'number') {
		return reportWrongType(field, source.resolved(field.node), expectedDurationFormat, source);
	}

	const text = String(value);
	const seconds = parseDuration(text);
	if (seconds !== null) {
		return seconds;
	}

	return text.startsWith('-')
		? source.fault(field.at, `${field.name} is ${text}, which is negative; expected ${expectedDurationFormat}`)
		: source.fault(
				field.at,
				`${field.name} is ${typeof value === 'number' ? `the number ${text}` : JSON.stringify(text)}; ` +
					`expected ${expectedDurationFormat}`,
			);
};

export const createEnumReader =
	<T extends string>(choices: readonly T[]): ConfigReader<T> =>
	(field, source) => {
		const value = getScalarValue(field, source);
		const found = choices.find(choice => choice === value);
		if (found !== undefined) {
			return found;
		}

		const expected = `one of ${joinWithAnd(choices)}`;
		if (typeof value !== 'string') {
			return reportWrongType(field, source.resolved(field.node), expected, source);
		}

		const suggestion = suggestClosestMatch(value, choices);
		return source.fault(
			field.at,
			`${field.name} is ${JSON.stringify(value)}; expected ${expected}` +
				(suggestion === null ? '' : `. Did you mean ${suggestion}?`),
		);
	};

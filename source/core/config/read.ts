import {isMap, isScalar, isSeq, type Node} from 'yaml';
import {joinWithAnd} from '../ledger/words.ts';
import {suggestClosestMatch} from '../text/suggest.ts';
import {findSectionsForKey, configKeysBySection, type ConfigSectionKey, type ConfigSectionPath} from './shapes.ts';
import {describeYamlNode, isEmptyYamlNode, type ConfigSource, type ConfigField} from './source.ts';

/** Reads one config field. If it is invalid, records the error in `source` and returns null. */
export type ConfigReader<T> = (field: ConfigField, source: ConfigSource) => T | null;

type ConfigMappingEntry = {readonly key: string; readonly keyAt: number; readonly value: ConfigField};

const formatConfigFieldName = ({name}: ConfigField): string => name === '' ? 'the file' : name;

export const reportWrongType = (field: ConfigField, node: Node | null, expected: string, {fault: reportError}: ConfigSource): null => reportError(
	field.at,
	node === null || (isScalar(node) && node.value === null)
		? `${formatConfigFieldName(field)} has no value; set it to ${expected}, or remove the key`
		: `${formatConfigFieldName(field)} is ${describeYamlNode(node)}; expected ${expected}`,
);

/** An empty value has no position of its own, so the fallback (the offset of its key) is used. */
const getNodeOffset = (node: Node | null, fallback: number): number => isEmptyYamlNode(node) ? fallback : node?.range?.[0] ?? fallback;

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
			source.fault(keyAt, `a key in ${formatConfigFieldName(field)} is ${describeYamlNode(keyNode)}; keys must be strings`);
			continue;
		}

		const first = entries.get(key);
		if (first === undefined) {
			entries.set(key, {key, keyAt, value: {node: value, at: getNodeOffset(value, keyAt), name: field.name === '' ? key : `${field.name}.${key}`}});
		} else {
			source.fault(keyAt, `duplicate key ${key} in ${formatConfigFieldName(field)}; first defined on line ${source.lineAt(first.keyAt)}`);
		}
	}

	return entries.values().toArray();
};

/** The documentation writes keys such as `wait.jobs`, which must be nested mappings in the file. */
const suggestNestedKey = (key: string, allowed: readonly string[]): string | null => {
	const [first, ...rest] = key.split('.');
	return rest.length > 0 && !rest.includes('') && allowed.includes(first!) ? `${first!}: ${rest.map(part => `{${part}: `).join('')}…${'}'.repeat(rest.length)}` : null;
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
		...suggestion === null ? [] : [`Did you mean ${suggestion}?`],
		...validSections.length === 0 ? [] : [`${suggestion === null ? 'It' : key} is valid in ${joinWithAnd(validSections)}`],
	];
	return hints.length === 0 ? message : `${message}. ${hints.join(' ')}`;
};

type ConfigSectionValues<T extends Readonly<Record<string, ConfigReader<unknown>>>> = {readonly [K in keyof T]: ReturnType<T[K]> | null};

/**
 * Reads a mapping with one reader per key. Missing and invalid keys are null. Returns null if the node is not a
 * mapping.
 */
export const readConfigSection = <S extends ConfigSectionPath, T extends Readonly<Record<ConfigSectionKey<S>, ConfigReader<unknown>>>>(field: ConfigField, source: ConfigSource, section: S, readers: T): ConfigSectionValues<T> | null => {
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

	return Object.fromEntries(allowed.map(name => {
		const entry = entries.find(({key}) => key === name);
		return [name, entry === undefined ? null : readers[name as ConfigSectionKey<S>](entry.value, source)];
	})) as ConfigSectionValues<T>;
};

/** Invalid items are reported and omitted from the result. */
export const createListReader = <T>(readItem: ConfigReader<T>): ConfigReader<readonly T[]> => (field, source) => {
	const node = source.resolved(field.node);
	return isSeq<Node | null>(node)
		? node.items.map((item, index) => readItem({node: item, at: getNodeOffset(item, field.at), name: `${field.name}[${index}]`}, source)).filter(item => item !== null)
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
		? source.fault(field.at, `${formatConfigFieldName(field)} is ${describeYamlNode(node)}; expected a string, so put it in quotes`)
		: reportWrongType(field, node, 'a string', source);
};

export const readNonEmptyString: ConfigReader<string> = (field, source) => {
	const text = readConfigString(field, source);
	return text?.trim() === '' ? source.fault(field.at, `${formatConfigFieldName(field)} is empty`) : text?.trim() ?? null;
};

export const readSingleLineString: ConfigReader<string> = (field, source) => {
	const text = readNonEmptyString(field, source);
	return text !== null && /[\n\r]/v.test(text) ? source.fault(field.at, `${formatConfigFieldName(field)} must be a single line`) : text;
};

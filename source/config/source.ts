import {isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, visit, type Document, type Node} from 'yaml';
import {formatCount} from '../shared/format.ts';
import type {JsonValue} from '../shared/json.ts';
import {fail} from '../shared/result.ts';
import type {ConfigError} from './types.ts';

/** Passing the wrong file can produce hundreds of errors. Expensive checks are skipped beyond this limit. */
export const maxReportedConfigErrors = 20;

const formatConfigError = (file: string, {line, column, message}: ConfigError): string =>
	`${file}:${line}:${column}: ${message}`;

/** Lists one error per line as `FILE:LINE:COLUMN: message`, which editors and terminals can link to. */
export const failWithConfigErrors = (file: string, errors: readonly ConfigError[]): ReturnType<typeof fail> => {
	const lines = errors.slice(0, maxReportedConfigErrors).map(error => formatConfigError(file, error));
	const omittedCount = errors.length - lines.length;
	return fail(
		'config-invalid',
		[
			...(errors.length === 1 ? [] : [`The config file has ${formatCount(errors.length, 'error')}:`]),
			...lines,
			...(omittedCount === 0 ? [] : [`and ${omittedCount} more`]),
		].join('\n'),
		'Nothing was read from a cluster. Fix the file, or pass another one with --config.',
	);
};

export type ConfigPath = readonly PropertyKey[];

/** A value in the config file. `name` is its path, such as `drift.ignore[0].paths`. */
export type ConfigField = {
	readonly node: Node | null;
	readonly name: string;
	/** The offsets of the value and of its key, which error messages point to. */
	readonly at: number;
	readonly keyAt: number;
};

/** A parsed config file and the errors collected while validating it. */
export type ConfigSource = {
	/** Undefined if the file is empty, or has a syntax error, which is then already reported. */
	readonly value: JsonValue | undefined;
	readonly errors: readonly ConfigError[];
	readonly locate: (path: ConfigPath) => ConfigField;
	readonly report: (at: number, message: string) => void;
	/** Converts an offset to a 1-based line number. */
	readonly lineAt: (at: number) => number;
};

/** Guards against exponential alias expansion. */
const maxYamlAliases = 100;

const nestedTooDeeplyMessage = 'the YAML is nested too deeply';

const formatYamlError = (message: string): string =>
	message.startsWith('Maximum call stack')
		? nestedTooDeeplyMessage
		: `invalid YAML: ${message
				.split('\n', 1)[0]!
				.replace(/ at line \d.*$/u, '')
				.replace(/[.:]$/u, '')}`;

type ConfigSyntaxError = {readonly at: number; readonly message: string};

/** Finds the first alias that is unresolved or exceeds the limit. */
const findInvalidAlias = (document: Document): ConfigSyntaxError | null => {
	let [aliasCount, syntaxError]: [number, ConfigSyntaxError | null] = [0, null];
	visit(document, {
		Alias(_key, alias) {
			aliasCount++;
			if (aliasCount > maxYamlAliases || alias.resolve(document) === undefined) {
				syntaxError = {
					at: alias.range?.[0] ?? 0,
					message:
						aliasCount > maxYamlAliases
							? `too many aliases (the limit is ${maxYamlAliases}); inline this value`
							: `the anchor &${alias.source} is not defined before this alias`,
				};
				return visit.BREAK;
			}

			return undefined;
		},
	});
	return syntaxError;
};

/** True for a key without a value, and for a file with only comments and separators. */
const isEmptyYamlNode = (node: Node | null): boolean =>
	isScalar(node) && node.value === null && (node.source ?? '') === '';

type ParsedConfigYaml = {readonly document: Document | null; readonly broken: ConfigSyntaxError | null};

const parseConfigYaml = (text: string, lineCounter: LineCounter): ParsedConfigYaml => {
	try {
		const document: Document = parseDocument(text, {
			lineCounter,
			version: '1.2',
			schema: 'core',
			merge: false,
			// Duplicate keys are reported later, with the line of the first occurrence.
			uniqueKeys: false,
			// At the `silent` level, the parser does not report a second document.
			logLevel: 'error',
			prettyErrors: false,
		});
		const [error] = [...document.errors, ...document.warnings];
		const syntaxError =
			error === undefined
				? findInvalidAlias(document)
				: {
						at: error.pos[0],
						message:
							error.code === 'MULTIPLE_DOCS'
								? 'unexpected second YAML document; the config file must contain only one'
								: formatYamlError(error.message),
					};
		return {document: syntaxError === null ? document : null, broken: syntaxError};
	} catch (error) {
		return {
			document: null,
			broken: {at: 0, message: formatYamlError(error instanceof Error ? error.message : String(error))},
		};
	}
};

/** An empty value has no position of its own, so the fallback (the offset of its key) is used. */
const getOffset = (node: Node | null, fallback: number): number =>
	isEmptyYamlNode(node) ? fallback : (node?.range?.[0] ?? fallback);

const resolveAlias = (document: Document, node: Node | null): Node | null =>
	isAlias(node) ? (node.resolve(document) ?? null) : node;

function locateField(document: Document, path: ConfigPath): ConfigField {
	let node = document.contents;
	let [name, at, keyAt] = ['', getOffset(node, 0), 0];
	for (const step of path) {
		const pair = isMap<Node, Node | null>(node)
			? node.items.find(({key}) => isScalar(key) && key.value === step)
			: undefined;
		const child = (isSeq<Node | null>(node) ? node.items[Number(step)] : pair?.value) ?? null;
		name += typeof step === 'number' ? `[${step}]` : `${name === '' ? '' : '.'}${String(step)}`;
		keyAt = getOffset(pair?.key ?? null, at);
		at = getOffset(child, keyAt);
		node = resolveAlias(document, child);
	}

	return {node, name: name === '' ? 'the file' : name, at, keyAt};
}

/** Reports and skips the keys that a schema cannot see. Each node is converted once, however many aliases it has. */
function toValue(document: Document, {report, lineAt}: Pick<ConfigSource, 'report' | 'lineAt'>): JsonValue {
	const converted = new Map<Node, JsonValue>();
	const convert = (written: Node | null, path: ConfigPath): JsonValue => {
		const node = resolveAlias(document, written);
		if (node === null || converted.has(node) || isScalar(node)) {
			return isScalar<JsonValue>(node) ? node.value : node && converted.get(node)!;
		}

		// An alias inside its own anchor reads as empty.
		converted.set(node, null);
		const entries = new Map<string, {readonly keyAt: number; readonly value: JsonValue}>();
		for (const {key: keyNode, value} of isMap<Node, Node | null>(node) ? node.items : []) {
			const key: unknown = isScalar(keyNode) ? keyNode.value : null;
			const keyAt = getOffset(keyNode, getOffset(node, 0));
			const getName = (): string => locateField(document, path).name;
			if (typeof key !== 'string') {
				report(keyAt, `a key in ${getName()} is ${describeYamlNode(keyNode)}; keys must be strings`);
			} else if (key === '__proto__') {
				report(keyAt, `unknown key "${key}" in ${getName()}`);
			} else if (entries.has(key)) {
				report(
					keyAt,
					`duplicate key ${key} in ${getName()}; first defined on line ${lineAt(entries.get(key)!.keyAt)}`,
				);
			} else {
				entries.set(key, {keyAt, value: convert(value, [...path, key])});
			}
		}

		const result = isSeq<Node | null>(node)
			? node.items.map((item, index) => convert(item, [...path, index]))
			: Object.fromEntries(entries.entries().map(([key, {value}]) => [key, value]));
		converted.set(node, result);
		return result;
	};

	return convert(document.contents, []);
}

/** Parses the config file as a single YAML 1.2 document. */
export const createConfigSource = (text: string): ConfigSource => {
	const lineCounter = new LineCounter();
	const {document, broken: syntaxError} = parseConfigYaml(text, lineCounter);
	const end = Math.max(text.trimEnd().length - 1, 0);
	/**
	 * Clamps the position to the line's content, because the parser locates missing values past the end of the line.
	 */
	const getPosition = (at: number): {readonly line: number; readonly column: number} => {
		let offset = Math.min(Math.max(at, 0), end);
		while (offset > 0 && /[\n\r]/u.test(text[offset]!) && text[offset - 1] !== '\n') {
			offset--;
		}

		const {line, col} = lineCounter.linePos(offset);
		return {line: Math.max(line, 1), column: Math.max(col, 1)};
	};

	const errors: ConfigError[] = [];
	const lineAt = (at: number): number => getPosition(at).line;
	const report = (at: number, message: string): void => {
		errors.push({...getPosition(at), message});
	};

	if (syntaxError !== null) {
		report(syntaxError.at, syntaxError.message);
	}

	const contents = document?.contents ?? null;
	const value = contents === null || isEmptyYamlNode(contents) ? undefined : toValue(document!, {report, lineAt});
	return {value, errors, locate: path => locateField(document!, path), report, lineAt};
};

/** Describes a node's type for error messages, such as `a list` or `the number 3`. */
export const describeYamlNode = (node: Node | null): string => {
	if (isMap(node)) {
		return 'a mapping';
	}

	if (isSeq(node)) {
		return 'a list';
	}

	const value: unknown = isScalar(node) ? node.value : null;
	if (typeof value === 'number' || typeof value === 'boolean') {
		return `the ${typeof value} ${value}`;
	}

	return value === null ? 'empty' : 'a string';
};

import {isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, visit, type Document, type Node} from 'yaml';
import {formatCount} from '../shared/format.ts';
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

/** A node in the config file. `name` is its path, such as `drift.ignore[0].paths`, and is empty for the root. */
export type ConfigField = {
	/** Null for a key without a value. */
	readonly node: Node | null;
	/** The offset that error messages point to. */
	readonly at: number;
	readonly name: string;
};

/** A parsed config file and the errors collected while validating it. */
export type ConfigSource = {
	readonly root: ConfigField;
	/** False if parsing failed, in which case the error is already recorded. */
	readonly isYaml: boolean;
	/** The valid runbook rule IDs. */
	readonly rows: readonly string[];
	readonly fault: (at: number, message: string) => null;
	/** Converts an offset to a 1-based line number. */
	readonly lineAt: (at: number) => number;
	/** Resolves a YAML alias. Other nodes are returned unchanged. */
	readonly resolved: (node: Node | null) => Node | null;
	/** Returns the number of errors so far. */
	readonly count: () => number;
	/** Returns the errors in file order. */
	readonly faults: () => readonly ConfigError[];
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
export const isEmptyYamlNode = (node: Node | null): boolean =>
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

/** Parses the config file as a single YAML 1.2 document. */
export const createConfigSource = (text: string, ruleIds: readonly string[]): ConfigSource => {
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

	const errors: Array<ConfigError & {readonly at: number}> = [];
	const reportError = (at: number, message: string): null => {
		errors.push({...getPosition(at), at, message});
		return null;
	};

	if (syntaxError !== null) {
		reportError(syntaxError.at, syntaxError.message);
	}

	const contents = document?.contents ?? null;
	return {
		root: {node: isEmptyYamlNode(contents) ? null : contents, at: contents?.range?.[0] ?? 0, name: ''},
		isYaml: syntaxError === null,
		rows: ruleIds,
		fault: reportError,
		lineAt: at => getPosition(at).line,
		resolved: node => (isAlias(node) ? (node.resolve(document!) ?? null) : node),
		count: () => errors.length,
		faults: () =>
			errors
				.toSorted((left, right) => left.at - right.at)
				.map(({line, column, message}) => ({line, column, message})),
	};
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

import {isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument, visit, type Document, type Node} from 'yaml';
import type {ConfigFault} from './types.ts';

/** A node in the config file. `name` is its path, such as `drift.ignore[0].paths`, and is empty for the root. */
export type Spot = {
	/** Null for a key without a value. */
	readonly node: Node | null;
	/** The offset that error messages point to. */
	readonly at: number;
	readonly name: string;
};

/** A parsed config file and the errors collected while validating it. */
export type Source = {
	readonly root: Spot;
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
	readonly faults: () => readonly ConfigFault[];
};

/** Guards against exponential alias expansion. */
const mostAliases = 100;

const tooDeep = 'the YAML is nested too deeply';

const inWords = (message: string): string => message.startsWith('Maximum call stack') ? tooDeep : `invalid YAML: ${message.split('\n', 1)[0]!.replace(/ at line \d.*$/v, '').replace(/[.:]$/v, '')}`;

type Broken = {readonly at: number; readonly message: string};

/** Finds the first alias that is unresolved or exceeds the limit. */
const brokenAlias = (document: Document): Broken | null => {
	let [aliases, broken]: [number, Broken | null] = [0, null];
	visit(document, {
		Alias(_key, alias) {
			aliases++;
			if (aliases > mostAliases || alias.resolve(document) === undefined) {
				broken = {at: alias.range?.[0] ?? 0, message: aliases > mostAliases ? `too many aliases (the limit is ${mostAliases}); inline this value` : `the anchor &${alias.source} is not defined before this alias`};
				return visit.BREAK;
			}

			return undefined;
		},
	});
	return broken;
};

/** True for a key without a value, and for a file with only comments and separators. */
export const isSilent = (node: Node | null): boolean => isScalar(node) && node.value === null && (node.source ?? '') === '';

type Parsed = {readonly document: Document | null; readonly broken: Broken | null};

const parse = (text: string, lineCounter: LineCounter): Parsed => {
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
		const broken = error === undefined
			? brokenAlias(document)
			: {at: error.pos[0], message: error.code === 'MULTIPLE_DOCS' ? 'unexpected second YAML document; the config file must contain only one' : inWords(error.message)};
		return {document: broken === null ? document : null, broken};
	} catch (error) {
		return {document: null, broken: {at: 0, message: inWords(error instanceof Error ? error.message : String(error))}};
	}
};

/** Parses the config file as a single YAML 1.2 document. */
export const openSource = (text: string, rows: readonly string[]): Source => {
	const lineCounter = new LineCounter();
	const {document, broken} = parse(text, lineCounter);
	const end = Math.max(text.trimEnd().length - 1, 0);
	/**
	 * Clamps the position to the line's content, because the parser locates missing values past the end of the line.
	 */
	const place = (at: number): {readonly line: number; readonly column: number} => {
		let offset = Math.min(Math.max(at, 0), end);
		while (offset > 0 && /[\n\r]/v.test(text[offset]!) && text[offset - 1] !== '\n') {
			offset--;
		}

		const {line, col} = lineCounter.linePos(offset);
		return {line: Math.max(line, 1), column: Math.max(col, 1)};
	};

	const found: Array<ConfigFault & {readonly at: number}> = [];
	const fault = (at: number, message: string): null => {
		found.push({...place(at), at, message});
		return null;
	};

	if (broken !== null) {
		fault(broken.at, broken.message);
	}

	const contents = document?.contents ?? null;
	return {
		root: {node: isSilent(contents) ? null : contents, at: contents?.range?.[0] ?? 0, name: ''},
		isYaml: broken === null,
		rows,
		fault,
		lineAt: at => place(at).line,
		resolved: node => isAlias(node) ? node.resolve(document!) ?? null : node,
		count: () => found.length,
		faults: () => found.toSorted((one, other) => one.at - other.at).map(({line, column, message}) => ({line, column, message})),
	};
};

/** Describes a node's type for error messages, such as `a list` or `the number 3`. */
export const inWordsOf = (node: Node | null): string => {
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

/**
 * Finds the values that templates can read, by following `.Values` through variables, blocks and named templates.
 * Every branch counts, so a value under a disabled feature or behind `lookup` is still read.
 */
import type {ValuePath} from './paths.ts';
import {parseTemplate, type Operand, type Pipeline, type Statement} from './template.ts';

/** A value that a template refers to. */
export type UsageNode = {
	readonly path: readonly string[];
	readonly children: Map<string, UsageNode>;
	/** It is used as a whole, for example by `toYaml`. */
	isPrinted: boolean;
	/** It reaches code that cannot be followed, such as a missing subchart. */
	isOpaque: boolean;
};

/** Stands for every item of a `range`. */
export const anyKey = '*';

/** What an expression may be: a value, a `dict` or context, a string literal, or null for anything else. */
type Term = UsageNode | ReadonlyMap<string, Terms> | string | null;
type Terms = readonly Term[];

/** Has the variables, `$` and `.`. Nested blocks share the arrays, so that they can assign. */
type Scope = Map<string, Term[]>;

type Analysis = {
	/** The values of the chart or subchart whose template is being followed. */
	readonly values: UsageNode;
	readonly definitions: ReadonlyMap<string, readonly Statement[]>;
	readonly calls: Set<string>;
	readonly stack: readonly string[];
};

const maxCalls = 20_000;
const maxDictLength = 10_000;

const isNode = (term: Term): term is UsageNode => typeof term === 'object' && term !== null && 'path' in term;
const isDict = (term: Term): term is ReadonlyMap<string, Terms> => term instanceof Map;

export const createUsageNode = (path: readonly string[] = []): UsageNode => ({
	path,
	children: new Map(),
	isPrinted: false,
	isOpaque: false,
});

/** Records a reference to a path below `node`. */
export function addReference(node: UsageNode, [key, ...rest]: readonly string[]): UsageNode {
	if (key === undefined) {
		return node;
	}

	const child = node.children.get(key) ?? createUsageNode([...node.path, key]);
	node.children.set(key, child);
	return addReference(child, rest);
}

/** A context is passed around all the time, and `.Values` is resolved wherever it is used, so contexts are skipped. */
function mark(terms: Terms, flag: 'isPrinted' | 'isOpaque', {values}: Analysis): void {
	const pending = new Set(terms);
	for (const term of pending) {
		if (isNode(term)) {
			// A copy or checksum of all values says nothing about any one of them.
			term[term === values ? 'isOpaque' : flag] = true;
		} else if (isDict(term)) {
			for (const entry of [...term].flatMap(([key, entries]) =>
				key === 'Values' ? entries.filter(other => other !== values) : entries,
			)) {
				pending.add(entry);
			}
		}
	}
}

function select(terms: Terms, key: Term, analysis: Analysis): Terms {
	if (typeof key !== 'string') {
		mark(terms, 'isOpaque', analysis);
		return [null];
	}

	const selected = terms.flatMap((term): Terms => {
		if (isDict(term)) {
			return key === anyKey ? [...term.values()].flat() : (term.get(key) ?? [null]);
		}

		return [isNode(term) ? (key === 'AsMap' ? term : addReference(term, [key])) : null];
	});
	return [...new Set(key === 'Values' ? [...selected, analysis.values] : selected)];
}

function selectPath(terms: Terms, [keys, ...rest]: readonly Terms[], analysis: Analysis): Terms {
	return keys === undefined
		? terms
		: selectPath(
				keys.flatMap(key => select(terms, key, analysis)),
				rest,
				analysis,
			);
}

const serializeTerms = (terms: Terms): string =>
	JSON.stringify(terms, (_key, term: Term) => (isDict(term) ? [...term] : isNode(term) ? term.path : term));

/** Nested dicts can double in size with every line of a template. */
function limitSize(dict: Term, analysis: Analysis): Terms {
	if (serializeTerms([dict]).length <= maxDictLength) {
		return [dict];
	}

	mark([analysis.values, dict], 'isOpaque', analysis);
	return [null];
}

const reaches = (terms: Terms, node: UsageNode): boolean =>
	terms.some(term => term === node || (isDict(term) && reaches([...term.values()].flat(), node)));

function include(name: Term, dot: Terms, analysis: Analysis): void {
	const {values, definitions, calls, stack} = analysis;
	if (typeof name !== 'string' || stack.includes(name)) {
		mark(dot, 'isOpaque', analysis);
		return;
	}

	const call = `${name} ${serializeTerms([values, ...dot])}`;
	if (!definitions.has(name) || calls.size > maxCalls) {
		mark(reaches(dot, values) ? [values, ...dot] : dot, 'isOpaque', analysis);
	} else if (!calls.has(call)) {
		calls.add(call);
		visitTemplate(
			definitions.get(name)!.flatMap(({body}) => body),
			dot,
			{...analysis, stack: [...stack, name]},
		);
	}
}

const returnsArgument = /^(?:default|coalesce|ternary|and|or|required|(?:mustD|d)eepCopy|omit|pick|unset|concat)$/u;
const testsArgument = /^(?:not|empty|kindIs|kindOf|typeIs|typeOf)$/u;
const mutatesArgument = /^(?:set|(?:mustM|m)erge(?:Overwrite)?)$/u;

function callFunction(name: string, inputs: readonly Terms[], analysis: Analysis): Terms {
	const [first = [], second = []] = inputs;
	const all = [...new Set(inputs.flat())];
	switch (name) {
		case 'index':
		case 'get':
		case 'hasKey': {
			const selected = selectPath(first, inputs.slice(1), analysis);
			return name === 'hasKey' ? [null] : selected;
		}

		case 'dig': {
			return [...selectPath(inputs.at(-1) ?? [], inputs.slice(0, -2), analysis), ...(inputs.at(-2) ?? [])];
		}

		case 'dict': {
			const entries = new Map<string, Terms>();
			for (let index = 0; index + 1 < inputs.length; index += 2) {
				const [key, ...others] = inputs[index]!;
				if (typeof key === 'string' && others.length === 0) {
					entries.set(key, inputs[index + 1]!);
				} else {
					mark(inputs[index + 1]!, 'isOpaque', analysis);
				}
			}

			return limitSize(entries, analysis);
		}

		case 'list':
		case 'tuple': {
			return limitSize(new Map([[anyKey, all]]), analysis);
		}

		case 'include':
		case 'template': {
			for (const template of first) {
				include(template, second, analysis);
			}

			return [null];
		}

		default: {
			if (mutatesArgument.test(name)) {
				mark(name === 'set' ? inputs.slice(2).flat() : inputs.slice(1).flat(), 'isOpaque', analysis);
				return name === 'set' ? first : all;
			}

			if (returnsArgument.test(name)) {
				return all;
			}

			mark(testsArgument.test(name) ? [] : all, 'isPrinted', analysis);
			return [null];
		}
	}
}

function evaluateOperand({base, fields}: Operand, scope: Scope, analysis: Analysis): Terms {
	if (typeof base === 'string' && /^[\d"`]/u.test(base)) {
		return [/^\d/u.test(base) ? anyKey : base.slice(1, -1)];
	}

	const terms = typeof base === 'string' ? (scope.get(base) ?? [null]) : evaluate(base, scope, analysis);
	return selectPath(
		terms,
		fields.map(field => [field]),
		analysis,
	);
}

function evaluate({commands, variables, reassigns}: Pipeline, scope: Scope, analysis: Analysis): Terms {
	let piped: Terms[] = [];
	for (const operands of commands) {
		const [head = [null], ...inputs] = [
			...operands.map(operand => evaluateOperand(operand, scope, analysis)),
			...piped,
		];
		const name = operands[0]?.base;
		piped = [inputs.length === 0 ? head : callFunction(typeof name === 'string' ? name : '', inputs, analysis)];
	}

	const terms = piped.flat();
	for (const variable of variables) {
		const known = (reassigns ? scope.get(variable) : null) ?? [];
		// A loop may assign repeatedly, for example to descend along a path.
		mark(reassigns && scope.has('range') ? terms : [], 'isOpaque', analysis);
		known.push(...terms.filter(term => !known.includes(term)));
		scope.set(variable, known);
	}

	return terms;
}

function visit(statements: readonly Statement[], scope: Scope, analysis: Analysis): void {
	for (const {keyword, pipeline, body, otherwise} of statements) {
		if (keyword === null) {
			const terms = evaluate(pipeline, scope, analysis);
			mark(pipeline.variables.length === 0 ? terms : [], 'isPrinted', analysis);
			continue;
		}

		// A `define` is followed with the root context too, because its name may be computed.
		const inner = new Map(scope);
		const terms = evaluate(pipeline, inner, analysis);
		visit(otherwise, new Map(inner), analysis);
		if (keyword === 'with') {
			inner.set('.', [...terms]);
		} else if (keyword === 'range') {
			const items = select(terms, anyKey, analysis);
			const [item = '.', key = '$_'] = pipeline.variables.toReversed();
			inner
				.set('range', [])
				.set(key, [null])
				.set(item, [...items])
				.set('.', [...items]);
		}

		visit(body, inner, analysis);
	}
}

function visitTemplate(statements: readonly Statement[], dot: Terms, analysis: Analysis): void {
	visit(statements, new Map(['.', '$'].map(name => [name, [...dot]])), analysis);
}

export type TemplateSource = {readonly text: string; readonly values: UsageNode};

/** Adds what each template reads to its `values`. As in Helm, named templates are shared by all charts. */
export function followTemplates(sources: readonly TemplateSource[]): void {
	const templates = sources.map(({text, values}) => ({values, statements: parseTemplate(text)}));
	const definitions = Map.groupBy(
		templates.flatMap(({statements}) => statements.filter(({keyword}) => keyword === 'define')),
		({pipeline}) => {
			const name = pipeline.commands[0]?.[0]?.base;
			return typeof name === 'string' ? name.slice(1, -1) : '';
		},
	);
	const calls = new Set<string>();
	for (const {values, statements} of templates) {
		visitTemplate(statements, [new Map([['Values', [values]]])], {values, definitions, calls, stack: []});
	}
}

/** `depth` is the number of leading keys that a template refers to. */
export type Usage = {readonly verdict: 'read' | 'unread' | 'unknown'; readonly depth: number};

export function getUsage(root: UsageNode, path: ValuePath): Usage {
	let nodes = [root];
	let isOpaque = false;
	for (const [depth, key] of path.entries()) {
		if (nodes.some(node => node.isPrinted)) {
			return {verdict: 'read', depth};
		}

		isOpaque ||= nodes.some(node => node.isOpaque);
		nodes = nodes.flatMap(({children}) => [String(key), anyKey].flatMap(name => children.get(name) ?? []));
		if (nodes.length === 0) {
			return {verdict: isOpaque ? 'unknown' : 'unread', depth};
		}
	}

	return {verdict: 'read', depth: path.length};
}

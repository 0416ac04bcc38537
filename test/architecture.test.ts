import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {parseSync, Visitor, type ESTree} from 'vite';
import {describe, expect, it} from 'vitest';

/** A folder may import only the folders after it. See docs/contributing/architecture.md. */
const layers = [
	'cli',
	'tui',
	'startup',
	'offline',
	'watch',
	'report',
	'scan',
	'actions',
	'triage',
	'explain',
	'values',
	'diff',
	'drift',
	'sequence',
	'consequences',
	'health',
	'session',
	'gitops',
	'release',
	'manifest',
	'graph',
	'config',
	'redact',
	'kubernetes',
	'helm',
	'audit',
	'shared',
];

/** Each stage of a diagnosis may import only earlier ones. The first entry includes what all stages share. */
const triageStages = [
	/^triage\/(?:(?:causes|collect|edits|facts|options|ownership|resources)\/|(?:changes|owners|prerequisites|request|revisions|timeline-entry|types)\.ts)/v,
	/^triage\/evidence\//v,
	/^triage\/detect\//v,
	/^triage\/(?:link\/|(?:state|verdict)\.ts)/v,
	/^triage\/blame\//v,
	/^triage\/recommend\//v,
	/^triage\/render\//v,
	/^triage\/(?:target\/|(?:evaluate|pipeline|queries|repairs|watch-lock)\.ts)/v,
];

/** A folder of `actions/` may import only earlier ones. The first six are shared by the actions that follow. */
const actionFolders = [
	'plan',
	'preflight',
	'writes',
	'apply',
	'recovery',
	'execute',
	'flux',
	'pods',
	'adopt',
	'rollback',
	'unlock',
	'repair',
	'uninstall',
	'upgrade',
	'undo',
	'group',
	'view',
];

/** Code that may touch the operating system. Everything else gets its I/O and clock from the session. */
const systemAccess =
	/^(?:[^\/]+$|(?:cli|startup|offline|kubernetes|helm|audit)\/|watch\/process\.|tui\/(?:runtime\/|run\.|start\.)|release\/(?:storage\/|extract\.)|shared\/(?:clock|directories|files|read-input)\.)/v;

/** Decisions: synchronous functions of collected facts. */
const decisions =
	/^(?:triage\/(?:causes|facts|options|evidence|detect|link|blame|recommend|render)\/|release\/(?:history|record)\/|drift\/\w+\/|redact\/|config\/|tui\/(?:screens|modals|state)\/|actions\/.+\/(?:plan|preflight)\.ts)/v;

const pureBuiltIns = new Set(['node:buffer', 'node:crypto', 'node:path', 'node:util', 'node:zlib']);

const root = path.join(import.meta.dirname, '../source');
const files = readdirSync(root, {recursive: true, encoding: 'utf8'})
	.filter(name => /\.tsx?$/v.test(name))
	.map(name => name.replaceAll(path.sep, '/'));
const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const readCode = (file: string) => read(file).replaceAll(/^\s*(?:\/\*[\s\S]*?\*\/|\/\/.*)/gmv, '');

/** Lists what a file imports, and the flags of its regular expressions. Computed flags are null. */
function scanFile(file: string) {
	const specifiers: string[] = [];
	const regexFlags: Array<string | null> = [];
	const getString = (node: ESTree.Node | null) =>
		node?.type === 'Literal' && typeof node.value === 'string' ? node.value : null;
	const addImport = ({source}: {source: ESTree.Node | null}) => {
		const specifier = getString(source);
		if (specifier !== null) {
			specifiers.push(specifier);
		}
	};

	const addConstructor = ({callee, arguments: [, flags]}: ESTree.CallExpression | ESTree.NewExpression) => {
		if (callee.type === 'Identifier' && callee.name === 'RegExp' && flags !== undefined) {
			regexFlags.push(getString(flags));
		}
	};

	new Visitor({
		ImportDeclaration: addImport,
		ImportExpression: addImport,
		TSImportType: addImport,
		ExportAllDeclaration: addImport,
		ExportNamedDeclaration: addImport,
		CallExpression: addConstructor,
		NewExpression: addConstructor,
		Literal(node) {
			if ('regex' in node) {
				regexFlags.push(node.regex.flags);
			}
		},
	}).visit(parseSync(file, read(file)).program);
	return {file, specifiers, regexFlags};
}

const scanned = files.map(file => scanFile(file));

const imports = scanned.flatMap(({file: from, specifiers}) =>
	specifiers.map(specifier => {
		const isLocal = specifier.startsWith('.');
		return {from, isLocal, to: isLocal ? path.posix.join(path.posix.dirname(from), specifier) : specifier};
	}),
);

/** Entry points at the top of `source/` are above every layer. */
const getLayer = (file: string) => layers.indexOf(file.split('/')[0]!);
const getStage = (file: string) => triageStages.findIndex(stage => stage.test(file));

type Edge = {readonly from: string; readonly to: string};

/** The one exception: the type of "open a screen" is derived from the registries, so that a new screen is one line. */
const acyclicImports = imports.filter(
	({from, to, isLocal}) => isLocal && !(from === 'tui/state/intent.ts' && to.endsWith('/registry.ts')),
);

/** Turns `a/b/c/x.ts → a/d/y.ts` into `a/b → a/d`. Empty unless the files are in two sibling folders. */
function toFolderEdge({from, to}: Edge): readonly Edge[] {
	const [source, target] = [from.split('/'), to.split('/')];
	const depth = source.findIndex((segment, index) => segment !== target[index]) + 1;
	return depth < source.length && depth < target.length
		? [{from: source.slice(0, depth).join('/'), to: target.slice(0, depth).join('/')}]
		: [];
}

function findCycles(edges: readonly Edge[]): readonly string[] {
	const graph = Map.groupBy(edges, ({from}) => from);
	const visited = new Set<string>();
	const cycles = new Set<string>();
	const visit = (node: string, trail: readonly string[]): void => {
		if (trail.includes(node)) {
			cycles.add([...trail.slice(trail.indexOf(node)), node].join(' → '));
		} else if (!visited.has(node)) {
			visited.add(node);
			for (const {to} of graph.get(node) ?? []) {
				visit(to, [...trail, node]);
			}
		}
	};

	for (const node of graph.keys()) {
		visit(node, []);
	}

	return [...cycles];
}

describe('imports', () => {
	it('assigns every folder to a layer', () => {
		expect(files.filter(file => file.includes('/') && getLayer(file) === -1)).toEqual([]);
	});

	it('never imports a higher layer', () => {
		expect(imports.filter(({from, to, isLocal}) => isLocal && getLayer(to) < getLayer(from))).toEqual([]);
	});

	it('assigns every triage file to a stage', () => {
		expect(files.filter(file => file.startsWith('triage/') && getStage(file) === -1)).toEqual([]);
	});

	it('never imports a later triage stage', () => {
		expect(imports.filter(({from, to}) => from.startsWith('triage/') && getStage(to) > getStage(from))).toEqual([]);
	});

	it('never imports a later folder of actions', () => {
		const isInFolder = (file: string) => /^actions\/.+\//v.test(file);
		const getRank = (file: string) => actionFolders.indexOf(file.split('/')[1]!);
		expect(files.filter(file => isInFolder(file) && getRank(file) === -1)).toEqual([]);
		expect(
			imports.filter(({from, to}) => isInFolder(from) && isInFolder(to) && getRank(to) > getRank(from)),
		).toEqual([]);
	});

	it('wires in the offline backends only at start-up', () => {
		expect(
			imports.filter(({from, to}) => to.startsWith('offline/') && !/^(?:startup|offline)\//v.test(from)),
		).toEqual([]);
	});

	it('keeps React and Ink inside the terminal UI', () => {
		expect(imports.filter(({from, to}) => ['react', 'ink'].includes(to) && !from.startsWith('tui/'))).toEqual([]);
	});

	it('lets actions import only the files at the top of triage', () => {
		expect(imports.filter(({from, to}) => from.startsWith('actions/') && /^triage\/.+\//v.test(to))).toEqual([]);
	});

	it('has no cycle between files, including type imports', () => {
		expect(findCycles(acyclicImports)).toEqual([]);
	});

	it('has no cycle between sibling folders', () => {
		expect(findCycles(acyclicImports.flatMap(edge => toFolderEdge(edge)))).toEqual([]);
	});
});

describe('purity', () => {
	it('keeps I/O modules out of the features', () => {
		const isIo = (name: string) => name === 'execa' || (name.startsWith('node:') && !pureBuiltIns.has(name));
		expect(imports.filter(({from, to}) => isIo(to) && !systemAccess.test(from))).toEqual([]);
	});

	it('keeps the system clock, randomness, process and console out of the features', () => {
		const impure =
			/\bDate\.now\(|\bnew Date\(\)|\bMath\.random\(|\b(?:process|console)\.\w|\brandom(?:Bytes|UUID)\b/v;
		expect(files.filter(file => !systemAccess.test(file) && impure.test(readCode(file)))).toEqual([]);
	});

	it('keeps decisions synchronous', () => {
		expect(files.filter(file => decisions.test(file) && /\bawait\b/v.test(readCode(file)))).toEqual([]);
	});
});

describe('Node 20', () => {
	// Node 20 inverts a negated class inside a repeated group under the `v` flag: `/(?:[^a]b)+/v` does not match `xb`.
	it('uses no regular expression with the v flag, or with flags that are computed', () => {
		const unsafe = scanned.filter(({regexFlags}) =>
			regexFlags.some(flags => flags === null || flags.includes('v')),
		);
		expect(unsafe.map(({file}) => file)).toEqual([]);
	});
});

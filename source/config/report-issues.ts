/** Turns the schema's issues into messages that point at a line and suggest a correction. */
import * as z from 'zod/mini';
import {joinWithAnd} from '../shared/format.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {configSchema} from './schema.ts';
import {describeYamlNode, type ConfigField, type ConfigPath, type ConfigSource} from './source.ts';

/** `NAME` stands for any key of a mapping, and `[]` for any item of a list. */
function listChildren(schema: z.core.$ZodType): ReadonlyMap<string, z.core.$ZodType> {
	if (schema instanceof z.ZodMiniOptional) {
		return listChildren(schema.def.innerType);
	}

	if (schema instanceof z.ZodMiniArray) {
		return new Map([['[]', schema.def.element]]);
	}

	if (schema instanceof z.ZodMiniRecord) {
		return new Map([['NAME', schema.def.valueType]]);
	}

	return new Map(schema instanceof z.ZodMiniObject ? Object.entries<z.core.$ZodType>(schema.shape) : []);
}

function listAllowedKeys(schema: z.core.$ZodType, [step, ...rest]: ConfigPath): readonly string[] {
	const children = listChildren(schema);
	return step === undefined
		? [...children.keys()]
		: listAllowedKeys(children.get(String(step)) ?? children.get('[]') ?? children.get('NAME')!, rest);
}

/** The keys of each section, by its path. A section that can stand in several places is listed at the first. */
export function listConfigSections(): ReadonlyMap<string, readonly string[]> {
	const sections = new Map<string, readonly string[]>();
	const visited = new Set<z.core.$ZodType>();
	const visit = (schema: z.core.$ZodType, path: string): void => {
		const inner = schema instanceof z.ZodMiniOptional ? schema.def.innerType : schema;
		if (visited.has(inner)) {
			return;
		}

		visited.add(inner);
		if (inner instanceof z.ZodMiniObject) {
			sections.set(path, Object.keys(inner.shape));
		}

		for (const [key, child] of listChildren(inner)) {
			visit(child, path === '' || key === '[]' ? path + key : `${path}.${key}`);
		}
	};

	visit(configSchema, '');
	return sections;
}

/** Prefers the sections of the `release` block, policy or entry that the misplaced key appears in. */
function findSectionsForKey(key: string, [first, second]: ConfigPath): readonly string[] {
	const sections = [...listConfigSections()].filter(([, keys]) => keys.includes(key)).map(([name]) => name);
	const roots = {release: 'release', policies: `policies.${String(second)}`, releases: `releases[${String(second)}]`};
	const root = first === 'release' || first === 'policies' || first === 'releases' ? roots[first] : undefined;
	const nearby = sections.filter(name => /^release(?:$|\.)/u.test(name));
	return root === undefined || nearby.length === 0
		? sections.map(name => (name === '' ? 'the top level of the file' : name))
		: nearby.map(name => root + name.slice('release'.length));
}

function describeUnknownKey(key: string, {name}: ConfigField, path: ConfigPath, allowed: readonly string[]): string {
	const message = `unknown key ${JSON.stringify(key)} in ${name}; allowed keys: ${joinWithAnd(allowed)}`;
	// The documentation writes keys such as `wait.jobs`, which must be nested mappings in the file.
	const [first, ...rest] = key.split('.');
	if (rest.length > 0 && !rest.includes('') && allowed.includes(first!)) {
		return `${message}. Write it as ${first!}: ${rest.map(part => `{${part}: `).join('')}…${'}'.repeat(rest.length)}`;
	}

	const sections = findSectionsForKey(key, path);
	const suggestion = suggestClosestMatch(key, allowed);
	const hints = [
		...(suggestion === null ? [] : [`Did you mean ${suggestion}?`]),
		...(sections.length === 0 ? [] : [`${suggestion === null ? 'It' : key} is valid in ${joinWithAnd(sections)}`]),
	];
	return hints.length === 0 ? message : `${message}. ${hints.join(' ')}`;
}

const typeNames: Readonly<Record<string, string>> = {
	object: 'a mapping',
	record: 'a mapping',
	array: 'a list',
	string: 'a string',
	boolean: 'true or false',
};

function describeWrongType({node}: ConfigField, value: unknown, expected: string): string {
	const needsQuotes = expected === 'a string' && (typeof value === 'number' || typeof value === 'boolean');
	return value === null
		? `has no value; set it to ${expected}, or remove the key`
		: `is ${describeYamlNode(node)}; expected ${expected}${needsQuotes ? ', so put it in quotes' : ''}`;
}

function describeValue(issue: z.core.$ZodIssue, field: ConfigField): string {
	if (issue.code === 'invalid_type' || issue.code === 'invalid_union') {
		return describeWrongType(field, issue.input, 'expected' in issue ? typeNames[issue.expected]! : issue.message);
	}

	if (issue.code !== 'invalid_value') {
		return issue.message;
	}

	const choices = issue.values.map(String);
	const expected = `one of ${joinWithAnd(choices)}`;
	if (typeof issue.input !== 'string') {
		return describeWrongType(field, issue.input, expected);
	}

	const suggestion = suggestClosestMatch(issue.input, choices);
	return `is ${JSON.stringify(issue.input)}; expected ${expected}${suggestion === null ? '' : `. Did you mean ${suggestion}?`}`;
}

export function reportIssue(issue: z.core.$ZodIssue, {locate, report}: ConfigSource): void {
	const field = locate(issue.path);
	if (issue.code === 'unrecognized_keys') {
		const allowed = listAllowedKeys(configSchema, issue.path);
		for (const key of issue.keys) {
			report(locate([...issue.path, key]).keyAt, describeUnknownKey(key, field, issue.path, allowed));
		}
	} else if (issue.code === 'invalid_key') {
		const {name} = locate(issue.path.slice(0, -1));
		report(field.keyAt, `${name} has the key ${JSON.stringify(issue.path.at(-1))}${issue.issues[0]!.message}`);
	} else {
		report(field.at, `${field.name} ${describeValue(issue, field)}`);
	}
}

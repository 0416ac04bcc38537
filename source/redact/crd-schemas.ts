/**
 * CRD schemas make up most of a large release, and nearly all of their lines only name a property, its type or its
 * description. Leaving those out before parsing makes redaction fast. Defaults, examples, enums and anything unusual
 * stay, with their parent keys, and are redacted by the usual rules.
 */
import {isList, isMapping, type JsonValue} from '../shared/json.ts';
import {findCandidateKeys} from './assignment-syntax.ts';
import {parseWordSet} from './secret-names.ts';

/** No rule masks a value for being under one of these keys, so only its own text matters. */
const descriptiveKeys = parseWordSet(`
	type format description required anyOf pattern minLength maxLength minimum maximum x-kubernetes-int-or-string
	x-kubernetes-preserve-unknown-fields x-kubernetes-list-type x-kubernetes-map-type
`);

/** Their short lists are kept or omitted whole. */
const listKeys = parseWordSet('required anyOf');

/** These hold arbitrary data, in which a rule may look at sibling keys. */
const literalKeys = parseWordSet('default example enum');

export const secretResourcePattern = /kind["']?\s{0,8}:\s{0,8}["']?Secret\b|stringData/u;

/** Errs towards true: line folding and escapes can change what follows a sensitive word. */
const mayDefineSecret = (text: string): boolean =>
	/:\/\/|[@\\]|-----BEGIN/u.test(text) || findCandidateKeys(text).some(({found}) => found !== 'none');

/** A line with a plain key, which may also start a list item. */
const keyLinePattern = /^(- +)?([\w$][\w\-./]*):(?: |$)/u;

type Entry = {readonly line: number; readonly column: number; readonly isInSchema: boolean};

/** Returns the indexes of the lines that redaction must see, in order. */
const selectLines = (lines: readonly string[], hasSecret: (text: string) => boolean): number[] => {
	// Blank lines continue the preceding value.
	const contents = lines.map(line => line.trimStart());
	const indents = contents.map(({length}, line) => (length === 0 ? Infinity : lines[line]!.length - length));
	const findValueEnd = (start: number, column: number, mayBeList: boolean): number => {
		const continues = (line: number): boolean =>
			indents[line]! > column || (mayBeList && indents[line] === column && lines[line]![column] === '-');
		let end = start + 1;
		while (end < lines.length && continues(end)) {
			end++;
		}

		return end;
	};

	const verdicts = new Map<string, boolean>();
	const isHarmless = (start: number, end: number): boolean => {
		const text =
			end === start + 1
				? contents[start]!
				: lines
						.slice(start, end)
						.map(line => line.slice(indents[start]))
						.join('\n');
		const verdict =
			verdicts.get(text) ?? !(/: +[\u{21}\u{26}*[{]/u.test(text) || mayDefineSecret(text) || hasSecret(text));
		verdicts.set(text, verdict);
		return verdict;
	};

	const selected: number[] = [];
	const parents: Entry[] = [];
	for (let line = 0, end = 0; line < lines.length; line = end) {
		const indent = indents[line]!;
		const content = contents[line]!;
		const match = keyLinePattern.exec(content);
		const key = match?.[2] ?? '';
		const column = indent + (match?.[1]?.length ?? 0);
		// A list may be indented as far as its key, and a comment may be anywhere.
		const depth = content.startsWith('#') ? Infinity : indent + Number(content.startsWith('-'));
		while (parents.length > 0 && parents.at(-1)!.column >= depth) {
			parents.pop();
		}

		const isInSchema = parents.at(-1)?.isInSchema ?? false;
		const isBareKey = match?.[0].length === content.length;
		const isParent = isBareKey && !listKeys.has(key) && !literalKeys.has(key);
		end = isParent ? line + 1 : findValueEnd(line, column, isBareKey);
		const isOmitted =
			isInSchema && column === indent && (isParent || (descriptiveKeys.has(key) && isHarmless(line, end)));
		if (!isOmitted) {
			const last = selected.at(-1) ?? -1;
			selected.push(...parents.map(parent => parent.line).filter(index => index > last));
			for (let index = line; index < end; index++) {
				selected.push(index);
			}
		}

		if (isParent) {
			parents.push({line, column, isInSchema: isInSchema || key === 'openAPIV3Schema'});
		}
	}

	return selected;
};

type CondensedDocument = {
	readonly text: string;
	/** Puts the omitted lines back into a redacted version of `text`, which must have as many lines. */
	readonly restore: (redacted: string) => string;
};

/** Omits the schema lines of a CRD that cannot hold a secret. Any other document is returned whole. */
export const condenseCrdYaml = (
	document: string,
	hasSecret: (text: string) => boolean = () => false,
): CondensedDocument => {
	const isCrd = /^kind: CustomResourceDefinition$/mu.test(document) && /^apiVersion: \w/mu.test(document);
	if (!isCrd || secretResourcePattern.test(document)) {
		return {text: document, restore: redacted => redacted};
	}

	const lines = document.split('\n');
	const selected = selectLines(lines, hasSecret);
	const text = selected.map(index => lines[index]).join('\n');
	return {
		text,
		restore(redacted) {
			if (redacted === text) {
				return document;
			}

			const changed = new Map(redacted.split('\n').map((line, index) => [selected[index], line]));
			return lines.map((line, index) => changed.get(index) ?? line).join('\n');
		},
	};
};

const maxSchemaDepth = 200;

/** Returns null if nothing is left. */
const condenseSchema = (value: JsonValue, depth: number): JsonValue => {
	if (depth > maxSchemaDepth) {
		return value;
	}

	if (isList(value)) {
		return value.map(item => condenseSchema(item, depth + 1));
	}

	if (!isMapping(value) || typeof value['kind'] === 'string') {
		return value;
	}

	const entries: Array<[string, JsonValue]> = [];
	for (const key of Object.keys(value)) {
		const child = value[key]!;
		const isOmitted =
			typeof child === 'string' && descriptiveKeys.has(key) && (/^\w*$/u.test(child) || !mayDefineSecret(child));
		const rest = isOmitted ? null : literalKeys.has(key) ? child : condenseSchema(child, depth + 1);
		if (rest !== null) {
			entries.push([key, rest]);
		}
	}

	return entries.length === 0 ? null : Object.fromEntries(entries);
};

/** Omits the schema fields of a live CRD that cannot define a secret. Any other value is returned whole. */
export const condenseCrdJson = (value: JsonValue): JsonValue =>
	isMapping(value) && value['kind'] === 'CustomResourceDefinition' && typeof value['apiVersion'] === 'string'
		? {...value, spec: condenseSchema(value['spec'] ?? null, 0)}
		: value;

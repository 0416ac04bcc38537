/** Finds the YAML, JSON and payloads in text that was copied from a terminal, a chat or a CI log. */
import {stripVTControlCharacters} from 'node:util';
import {parseJson} from './parse-json.ts';

type Format = 'yaml' | 'json' | 'payload';

/** The output of one command, or one YAML document. `line` is its first line in the input, counted from 1. */
export type Section = {readonly format: Format; readonly text: string; readonly line: number};

/** `text` keeps its line ending. `head` is the start of the trimmed line: a payload line can be megabytes long. */
type Line = {readonly text: string; readonly head: string; readonly indent: number; readonly number: number};

type OpenSection = {
	readonly format: Format;
	readonly first: Line;
	readonly lines: string[];
	readonly topLevelKeys: Set<string>;
	last: Line;
	/** Lines that do not look like data. They are dropped unless the section continues after them. */
	trailing: Line[];
};

const yamlKey = /^["']?(?<key>[a-z][\w\-.\/]*)["']?[\t ]*:(?:\s|$)/v;
const documentMarker = /^(?:---|\.\.\.)(?:\s|$)/v;
const payloadStart = /^["'`]?(?:H4sI|SDRzS)[\d+\/A-Za-z]{7}/v;
const payloadField = /^"?release"?:\s*["']?(?:H4sI|SDRzS)/v;
const logLine = /^(?:warning:|error:|Error from server|[EIW]\d{4} \d\d:)/iv;
const fence = /^(?:```|~~~)[\w `~]*$/v;
const prompt = /^(?:[$%❯➜](?: |$)|PS [^>]*>|\[?[\w\-.]+@[\w\-.]+[ :][^"]*[#$%](?: |$))/v;
const linePrefix = /^(?:\d{4}-\d\d-\d\dT[\d.:]{8,18}Z |>(?: |(?=\r?\n)))/v;

const keyOf = ({head}: Line): string | undefined => yamlKey.exec(head)?.groups?.['key'];

const detectFormat = ({head}: Line): Format | null => {
	if (payloadStart.test(head)) {
		return 'payload';
	}

	if (/^(?:\{|\[\s*(?:["\[\]\{]|$))/v.test(head)) {
		return 'json';
	}

	return !logLine.test(head) && (yamlKey.test(head) || documentMarker.test(head) || /^-(?: |$)/v.test(head)) ? 'yaml' : null;
};

const describeNoise = ({head}: Line): string | null => {
	if (fence.test(head)) {
		return 'Markdown fences';
	}

	if (logLine.test(head)) {
		return 'warning or error lines';
	}

	return prompt.test(head) ? 'shell prompts' : null;
};

const isBlankOrComment = ({head}: Line): boolean => head === '' || head.startsWith('#');

const isBase64Line = ({head}: Line): boolean => head !== '' && /^[\d+\/=A-Za-z]*["'`]?,?%?$/v.test(head);

const isClosedJson = ({first, last}: OpenSection): boolean => last.indent <= first.indent && /[\]\}]%?$/v.test(last.text.trimEnd().slice(-2));

const endsSection = (section: OpenSection, line: Line): boolean => {
	const {format, first, last, topLevelKeys: keys} = section;
	if (format === 'payload' || (format === 'json' && isClosedJson(section))) {
		return detectFormat(line) !== null;
	}

	if (line.indent > first.indent) {
		return false;
	}

	if (documentMarker.test(line.head) || fence.test(line.head) || prompt.test(line.head)) {
		return true;
	}

	const next = detectFormat(line);
	if (format === 'json' || next === null) {
		return false;
	}

	// A YAML parser would let the keys of an appended output replace those of the one before it.
	const key = keyOf(line);
	const isRepeated = key !== undefined && keys.has(key) && (key === 'apiVersion' || key === [...keys][0]);
	const isComplete = keys.has('metadata') || keys.has('items') || keys.has('manifest') || key === 'release';
	const followsBulletList = key !== undefined && first.head.startsWith('- ');
	return followsBulletList || (next !== 'yaml' && !last.head.endsWith('release:')) || line.indent < first.indent || (isRepeated && isComplete);
};

const isData = (section: OpenSection, line: Line): boolean => {
	switch (section.format) {
		case 'payload': {
			const isWord = line.head.length < 16 && (section.trailing.length > 0 || section.last.head.endsWith('='));
			return isBase64Line(line) && (!isWord || /^["'=]/v.test(line.head));
		}

		case 'json': {
			return line.head !== '' && !logLine.test(line.head) && (!isClosedJson(section) || /^[,\]\}]/v.test(line.head));
		}

		case 'yaml': {
			// A lone lower-case word is more likely a truncated key than prose, and must surface as a parse error.
			return !isBlankOrComment(line) && (line.indent > section.first.indent || detectFormat(line) !== null || /^(?:[\]\}]|[a-z]+$)/v.test(line.head));
		}
	}
};

/**
Whether a line continues a wrapped `release:` value. An indented continuation in a ConfigMap is left alone:
that is how kubectl prints a stored payload that contains a space, which Helm rejects.
*/
const continuesPayload = ({last, trailing, format}: OpenSection, line: Line): boolean => payloadField.test(last.head)
	&& trailing.length === 0
	&& isBase64Line(line)
	&& (format === 'json' || line.indent <= last.indent || last.head.includes('SDRzS'));

function * readLines(input: string, stripped: Set<string>): Generator<Line> {
	for (let start = 0, number = 1; start < input.length; number++) {
		const end = input.indexOf('\n', start) + 1 || input.length;
		let text = input.slice(start, end);
		start = end;
		if (text.includes('\u{1B}')) {
			stripped.add('terminal colors');
			text = stripVTControlCharacters(text);
		}

		if (linePrefix.test(text)) {
			stripped.add('line prefixes');
			text = text.replace(linePrefix, '');
		}

		if (text.startsWith('\u{A0}')) {
			stripped.add('non-breaking spaces');
			text = text.replaceAll('\u{A0}', ' ');
		}

		// Appending files leaves byte order marks in the middle.
		text = text.replace(/^\u{FEFF}/v, '');
		const content = text.trimStart();
		yield {text, head: content.slice(0, 300).trimEnd(), indent: content === '' ? 0 : text.length - content.length, number};
	}
}

const dedent = ({format, first}: OpenSection, {text, indent}: Line): string => format === 'payload' ? text.trim() : text.slice(Math.min(indent, first.indent));

const noteDropped = (line: Line, stripped: Set<string>): void => {
	if (!isBlankOrComment(line)) {
		stripped.add(describeNoise(line) ?? 'surrounding text');
	}
};

const append = (section: OpenSection, line: Line, stripped: Set<string>): void => {
	const {lines, first} = section;
	if (continuesPayload(section, line)) {
		stripped.add('line wrapping');
		lines.push(lines.pop()!.trimEnd(), line.text.trimStart());
		return;
	}

	if (line !== first && !isData(section, line)) {
		section.trailing.push(line);
		return;
	}

	for (const skipped of section.trailing) {
		const isLog = logLine.test(skipped.head);
		lines.push(isLog ? '\n' : dedent(section, skipped));
		if (isLog) {
			noteDropped(skipped, stripped);
		}
	}

	lines.push(dedent(section, line));
	section.trailing = [];
	section.last = line;
	const key = line.indent === first.indent ? keyOf(line) : undefined;
	if (key !== undefined) {
		section.topLevelKeys.add(key);
	}
};

const close = (section: OpenSection, stripped: Set<string>): Section => {
	const {format, first, lines, trailing} = section;
	for (const line of trailing) {
		noteDropped(line, stripped);
	}

	// Blank lines and lines that start with # may be the end of a block scalar.
	const tail = format === 'yaml' ? trailing.filter(line => isBlankOrComment(line)).map(line => dedent(section, line)) : [];
	let text = lines.join('') + tail.join('');
	if (first.indent > 0) {
		stripped.add('indentation');
	}

	if (format !== 'yaml' && text.trimEnd().endsWith('%')) {
		stripped.add('a trailing % from zsh');
		text = text.trimEnd().slice(0, -1);
	}

	if (format === 'json' && lines.length > 1 && parseJson(text) === null) {
		const joined = text.replaceAll(/\r?\n/gv, '');
		if (parseJson(joined) !== null) {
			stripped.add('line wrapping');
			text = joined;
		}
	}

	return {format, text, line: first.number};
};

/** Splits text into sections of data, and names what was stripped from around them. Clean input is not changed. */
export const findSections = (text: string): {readonly sections: readonly Section[]; readonly stripped: readonly string[]} => {
	const sections: Section[] = [];
	const stripped = new Set<string>();
	let open: OpenSection | null = null;
	for (const line of readLines(text, stripped)) {
		if (open !== null && endsSection(open, line)) {
			sections.push(close(open, stripped));
			open = null;
		}

		if (open === null) {
			const format = detectFormat(line);
			if (format === null) {
				noteDropped(line, stripped);
				continue;
			}

			open = {format, first: line, last: line, lines: [], topLevelKeys: new Set(), trailing: []};
		}

		append(open, line, stripped);
	}

	if (open !== null) {
		sections.push(close(open, stripped));
	}

	return {sections, stripped: [...stripped]};
};

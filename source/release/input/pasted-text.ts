/** Finds the YAML, JSON and payloads in text that was copied from a terminal, a chat or a CI log. */
import {stripVTControlCharacters} from 'node:util';
import {parseJson} from '../../shared/json.ts';

type SectionFormat = 'yaml' | 'json' | 'payload';

/** The output of one command, or one YAML document. `line` is its first line in the input, counted from 1. */
export type InputSection = {readonly format: SectionFormat; readonly text: string; readonly line: number};

/** `text` keeps its line ending. `head` is the start of the trimmed line: a payload line can be megabytes long. */
type InputLine = {readonly text: string; readonly head: string; readonly indent: number; readonly number: number};

type OpenSection = {
	readonly format: SectionFormat;
	readonly first: InputLine;
	readonly lines: string[];
	readonly topLevelKeys: Set<string>;
	last: InputLine;
	/** Lines that do not look like data. They are dropped unless the section continues after them. */
	trailing: InputLine[];
};

const yamlKeyPattern = /^["']?(?<key>[a-z][\w\-./]*)["']?[\t ]*:(?:\s|$)/u;
const documentMarkerPattern = /^(?:---|\.\.\.)(?:\s|$)/u;
const payloadStartPattern = /^["'`]?(?:H4sI|SDRzS)[\d+/A-Za-z]{7}/u;
const payloadFieldPattern = /^"?release"?:\s*["']?(?:H4sI|SDRzS)/u;
const logLinePattern = /^(?:warning:|error:|Error from server|[EIW]\d{4} \d\d:)/iu;
const markdownFencePattern = /^(?:```|~~~)[\w `~]*$/u;
const shellPromptPattern = /^(?:[$%❯➜](?: |$)|PS [^>]*>|\[?[\w\-.]+@[\w\-.]+[ :][^"]*[#$%](?: |$))/u;
const linePrefixPattern = /^(?:\d{4}-\d\d-\d\dT[\d.:]{8,18}Z |>(?: |(?=\r?\n)))/u;

const getYamlKey = ({head}: InputLine): string | undefined => yamlKeyPattern.exec(head)?.groups?.['key'];

const detectFormat = ({head}: InputLine): SectionFormat | null => {
	if (payloadStartPattern.test(head)) {
		return 'payload';
	}

	if (/^(?:\{|\[\s*(?:["[\]{]|$))/u.test(head)) {
		return 'json';
	}

	return !logLinePattern.test(head) &&
		(yamlKeyPattern.test(head) || documentMarkerPattern.test(head) || /^-(?: |$)/u.test(head))
		? 'yaml'
		: null;
};

const describeNoise = ({head}: InputLine): string | null => {
	if (markdownFencePattern.test(head)) {
		return 'Markdown fences';
	}

	if (logLinePattern.test(head)) {
		return 'warning or error lines';
	}

	return shellPromptPattern.test(head) ? 'shell prompts' : null;
};

const isBlankOrComment = ({head}: InputLine): boolean => head === '' || head.startsWith('#');

const isBase64Line = ({head}: InputLine): boolean => head !== '' && /^[\d+/=A-Za-z]*["'`]?,?%?$/u.test(head);

const isClosedJson = ({first, last}: OpenSection): boolean =>
	last.indent <= first.indent && /[\]}]%?$/u.test(last.text.trimEnd().slice(-2));

const endsSection = (section: OpenSection, line: InputLine): boolean => {
	const {format, first, last, topLevelKeys: keys} = section;
	if (format === 'payload' || (format === 'json' && isClosedJson(section))) {
		return detectFormat(line) !== null;
	}

	if (line.indent > first.indent) {
		return false;
	}

	if (
		documentMarkerPattern.test(line.head) ||
		markdownFencePattern.test(line.head) ||
		shellPromptPattern.test(line.head)
	) {
		return true;
	}

	const next = detectFormat(line);
	if (format === 'json' || next === null) {
		return false;
	}

	// A YAML parser would let the keys of an appended output replace those of the one before it.
	const key = getYamlKey(line);
	const isRepeated = key !== undefined && keys.has(key) && (key === 'apiVersion' || key === [...keys][0]);
	const isComplete = keys.has('metadata') || keys.has('items') || keys.has('manifest') || key === 'release';
	const followsBulletList = key !== undefined && first.head.startsWith('- ');
	return (
		followsBulletList ||
		(next !== 'yaml' && !last.head.endsWith('release:')) ||
		line.indent < first.indent ||
		(isRepeated && isComplete)
	);
};

const isDataLine = (section: OpenSection, line: InputLine): boolean => {
	switch (section.format) {
		case 'payload': {
			const isWord = line.head.length < 16 && (section.trailing.length > 0 || section.last.head.endsWith('='));
			return isBase64Line(line) && (!isWord || /^["'=]/u.test(line.head));
		}

		case 'json': {
			return (
				line.head !== '' &&
				!logLinePattern.test(line.head) &&
				(!isClosedJson(section) || /^[,\]}]/u.test(line.head))
			);
		}

		case 'yaml': {
			// A lone lower-case word is more likely a truncated key than prose, and must surface as a parse error.
			return (
				!isBlankOrComment(line) &&
				(line.indent > section.first.indent ||
					detectFormat(line) !== null ||
					/^(?:[\]}]|[a-z]+$)/u.test(line.head))
			);
		}
	}
};

/**
 * Whether a line continues a wrapped `release:` value. An indented continuation in a ConfigMap is left alone: that is
 * how kubectl prints a stored payload that contains a space, which Helm rejects.
 */
const continuesPayload = ({last, trailing, format}: OpenSection, line: InputLine): boolean =>
	payloadFieldPattern.test(last.head) &&
	trailing.length === 0 &&
	isBase64Line(line) &&
	(format === 'json' || line.indent <= last.indent || last.head.includes('SDRzS'));

function* readLines(input: string, stripped: Set<string>): Generator<InputLine> {
	for (let start = 0, number = 1; start < input.length; number++) {
		const newline = input.indexOf('\n', start);
		const end = newline === -1 ? input.length : newline + 1;
		let text = input.slice(start, end);
		start = end;
		if (text.includes('\u{1B}')) {
			stripped.add('terminal colors');
			text = stripVTControlCharacters(text);
		}

		if (linePrefixPattern.test(text)) {
			stripped.add('line prefixes');
			text = text.replace(linePrefixPattern, '');
		}

		if (text.startsWith('\u{A0}')) {
			stripped.add('non-breaking spaces');
			text = text.replaceAll('\u{A0}', ' ');
		}

		// Appending files leaves byte order marks in the middle.
		text = text.replace(/^\u{FEFF}/u, '');
		const content = text.trimStart();
		yield {
			text,
			head: content.slice(0, 300).trimEnd(),
			indent: content === '' ? 0 : text.length - content.length,
			number,
		};
	}
}

const dedent = ({format, first}: OpenSection, {text, indent}: InputLine): string =>
	format === 'payload' ? text.trim() : text.slice(Math.min(indent, first.indent));

const recordDroppedLine = (line: InputLine, stripped: Set<string>): void => {
	if (!isBlankOrComment(line)) {
		stripped.add(describeNoise(line) ?? 'surrounding text');
	}
};

const appendToSection = (section: OpenSection, line: InputLine, stripped: Set<string>): void => {
	const {lines, first} = section;
	if (continuesPayload(section, line)) {
		stripped.add('line wrapping');
		lines.push(lines.pop()!.trimEnd(), line.text.trimStart());
		return;
	}

	if (line !== first && !isDataLine(section, line)) {
		section.trailing.push(line);
		return;
	}

	for (const skipped of section.trailing) {
		const isLog = logLinePattern.test(skipped.head);
		lines.push(isLog ? '\n' : dedent(section, skipped));
		if (isLog) {
			recordDroppedLine(skipped, stripped);
		}
	}

	lines.push(dedent(section, line));
	section.trailing = [];
	section.last = line;
	const key = line.indent === first.indent ? getYamlKey(line) : undefined;
	if (key !== undefined) {
		section.topLevelKeys.add(key);
	}
};

const closeSection = (section: OpenSection, stripped: Set<string>): InputSection => {
	const {format, first, lines, trailing} = section;
	// Blank lines and lines that start with # may be the end of a block scalar.
	const tail =
		format === 'yaml' ? trailing.filter(line => isBlankOrComment(line)).map(line => dedent(section, line)) : [];
	let text = lines.join('') + tail.join('');
	if (first.indent > 0) {
		stripped.add('indentation');
	}

	if (format !== 'yaml' && text.trimEnd().endsWith('%')) {
		stripped.add('a trailing % from zsh');
		text = text.trimEnd().slice(0, -1);
	}

	if (format === 'json' && lines.length > 1 && parseJson(text) === null) {
		const joined = text.replaceAll(/\r?\n/gu, '');
		if (parseJson(joined) !== null) {
			stripped.add('line wrapping');
			text = joined;
		}
	}

	return {format, text, line: first.number};
};

/** Example: `map[release:H4sIAAAA…]`. */
const embeddedPayloadPattern = /(?<![\d+/A-Za-z])(?:H4sI|SDRzS)[\d+/A-Za-z]{32}[\d+/=A-Za-z]*/gu;

/** Cuts encoded gzip data out of other text, such as a line with a CI prefix or a table. It need not be a release. */
export const findEmbeddedPayloads = (text: string, line: number): readonly InputSection[] => {
	const payloads = text.match(embeddedPayloadPattern);
	return payloads === null ? [] : [{format: 'payload', text: payloads.join(' '), line}];
};

type SplitText = {
	readonly sections: readonly InputSection[];
	/** The possible payloads in the text around the sections. */
	readonly embedded: readonly InputSection[];
	readonly stripped: readonly string[];
};

/** Splits text into sections of data, and names what was stripped from around them. Clean input is not changed. */
export const findSections = (text: string): SplitText => {
	const sections: InputSection[] = [];
	const embedded: InputSection[] = [];
	const stripped = new Set<string>();
	const drop = (line: InputLine): void => {
		recordDroppedLine(line, stripped);
		embedded.push(...findEmbeddedPayloads(line.text, line.number));
	};

	const close = (section: OpenSection): void => {
		for (const line of section.trailing) {
			drop(line);
		}

		sections.push(closeSection(section, stripped));
	};

	let open: OpenSection | null = null;
	for (const line of readLines(text, stripped)) {
		if (open !== null && endsSection(open, line)) {
			close(open);
			open = null;
		}

		if (open === null) {
			const format = detectFormat(line);
			if (format === null) {
				drop(line);
				continue;
			}

			open = {format, first: line, last: line, lines: [], topLevelKeys: new Set(), trailing: []};
		}

		appendToSection(open, line, stripped);
	}

	if (open !== null) {
		close(open);
	}

	return {sections, embedded, stripped: [...stripped]};
};

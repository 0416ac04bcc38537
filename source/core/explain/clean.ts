import {stripControl} from '../text/sanitise.ts';
import {readJsonLine, readLogfmt, type Entry} from './clean/fields.ts';
import {withoutPrefixes} from './clean/prefixes.ts';
import {unescape, withoutEntities} from './clean/unescape.ts';
import type {About, Opening, Piece} from './types.ts';

/** ANSI color codes whose escape character was dropped or spelled out: `\u001b[31m`, `^[[31m`, `[0m`. */
const writtenColour = /(?:\\u001[Bb]|\\x1[Bb]|\\033|\\e|\^\[|\u{241B})\[\d{0,3}(?:;\d{1,3}){0,6}m|\[(?:0|0?[1-4]|22|[349]\d)(?:;\d{1,3}){0,6}m(?!\])/gv;

/** A YAML or JSON key that precedes a message, including the opening quote or block scalar indicator. */
const messageKey = /^(?:- )?["']?(?:(?:message|Message|description|Description|lastError|failureMessage)["']?:\s{1,20}(?!\\)(["']|[>\|][+\-]?$)?|(?:reason|error|err|msg|status|stderr|stdout|output|log|text)["']?:\s{1,20}(["']|[>\|][+\-]?$))/v;

/** Removes the closing quote and any JSON punctuation after it. */
const withoutClosing = (text: string, quote: string): string => {
	const closed = text.replace(/[\s,\]\}]{0,20}$/v, '');
	return closed.endsWith(quote) ? closed.slice(0, -1) : text;
};

const withoutKey = (text: string): string => {
	const match = messageKey.exec(text);
	if (match === null) {
		return text;
	}

	const quote = match[1] ?? match[2] ?? '';
	const rest = text.slice(match[0].length);
	if (quote === '\'') {
		return withoutClosing(rest, quote).replaceAll('\'\'', '\'');
	}

	return quote === '"' ? withoutClosing(rest, quote) : rest;
};

/**
 * A double-quoted YAML string that continues on the next line ends with a backslash, and the next line escapes its
 * leading space.
 */
const withoutFold = (text: string): string => text.replace(/^\\(?= )/v, '').replace(/(?<!\\)\\$/v, '');

type Source = {readonly line: number; readonly width: number; readonly lead: number};

/** Log entries can be nested, for example a controller's JSON line inside a CI runner's JSON line. */
const deepest = 8;

const entryOf = (text: string): Entry | null => readJsonLine(text) ?? readLogfmt(text);

type How = {readonly after: Piece['after']; readonly opens: Opening | null; readonly about: About | null; readonly depth: number};

const addText = (raw: string, source: Source, into: Piece[], how: How): void => {
	if (raw.includes('\n')) {
		for (const [index, line] of raw.split('\n').entries()) {
			// An embedded line has its own width, not the width of the enclosing log line.
			addText(line, {...source, width: line.trimEnd().length}, into, index === 0 ? how : {...how, after: 'escape', opens: null});
		}

		return;
	}

	const bare = withoutPrefixes(raw);
	const inner: How = {...how, opens: how.opens ?? bare.opens, depth: how.depth + 1};
	const place: Source = {...source, lead: how.depth === 0 ? bare.lead : source.lead};
	const entry = how.depth < deepest ? entryOf(bare.text) : null;
	if (entry !== null) {
		for (const [index, text] of entry.texts.entries()) {
			if (text !== '') {
				addText(text, place, into, {...inner, after: index === 0 ? how.after : 'field', opens: 'entry', about: entry.about ?? how.about});
			}
		}

		return;
	}

	const text = withoutFold(withoutKey(bare.text));
	const plain = unescape(withoutEntities(text));
	if (plain !== text && how.depth < deepest) {
		addText(plain, place, into, inner);
		return;
	}

	into.push({text: text.trim(), ...place, after: how.after, opens: inner.opens, about: how.about});
};

/** Longer lines are split into chunks. No real error message is this long. */
const longest = 256 * 1024;

const partsOf = (raw: string): readonly string[] => raw.length <= longest
	? [raw]
	: Array.from({length: Math.ceil(raw.length / longest)}, (_, index) => raw.slice(index * longest, (index + 1) * longest));

/** When a progress bar redraws a line many times, keeps only the updates long enough to contain a message. */
const overwritten = (written: readonly string[]): readonly string[] => written.length > 50 ? written.filter(({length}) => length > 20) : written;

function * linesOf(log: string): Generator<string, void> {
	let from = 0;
	for (let at = log.indexOf('\n'); at !== -1; at = log.indexOf('\n', from)) {
		yield log.slice(from, at);
		from = at + 1;
	}

	yield log.slice(from);
}

/** A trailing newline does not count as another line. */
export const countLines = (log: string): number => {
	let count = log === '' || log.endsWith('\n') ? 0 : 1;
	for (let at = log.indexOf('\n'); at !== -1; at = log.indexOf('\n', at + 1)) {
		count++;
	}

	return count;
};

/**
 * Splits a log into one segment per line of text. Strips colors, timestamps, levels, box drawing and CI markers,
 * unpacks structured entries and decodes escapes.
 * Repeated blank lines are dropped, but lines are never joined. Each segment keeps its line number and width so that
 * wrapping can be detected later.
 */
export function * cleanLog(log: string): Generator<Piece, void> {
	let line = 0;
	let wasEmpty = false;
	for (const raw of linesOf(log)) {
		line++;
		const isEmpty = raw === '' || raw === '\r';
		if (isEmpty && wasEmpty) {
			continue;
		}

		wasEmpty = isEmpty;
		for (const [index, part] of partsOf(raw).entries()) {
			// A progress bar redraws its line after each carriage return.
			for (const [at, written] of overwritten(stripControl(part).replaceAll(writtenColour, '').split('\n')).entries()) {
				const pieces: Piece[] = [];
				addText(written, {line, width: written.trimEnd().length, lead: 0}, pieces, {after: index > 0 && at === 0 ? 'cut' : 'line', opens: null, about: null, depth: 0});
				yield * pieces;
			}
		}
	}
}

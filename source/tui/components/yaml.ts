import {sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import type {Tone} from '../state/model.ts';
import {piece, type TextPiece} from './span.ts';

const indentPattern = /^ *(?:- +)*/u;
const keyPattern = /^(?:"[^"]*"|'[^']*'|[^\s"#'[{]\S*):(?: +|$)/u;
const quotedPattern = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')/u;
const literalPattern = /^(?:true|false|null|~|-?\d+(?:\.\d+)?) *$/u;

/** Longer lines are embedded data. */
const maxHighlightedLength = 2000;

/** Returns the tone and end offset of each token. */
function tokenize(line: string): ReadonlyArray<readonly [Tone, number]> {
	if (line === '---' || line.length > maxHighlightedLength) {
		return [[line === '---' ? 'quiet' : 'plain', line.length]];
	}

	const keyStart = indentPattern.exec(line)![0].length;
	const valueStart = keyStart + (keyPattern.exec(line.slice(keyStart))?.[0].length ?? 0);
	const quoteEnd = valueStart + (quotedPattern.exec(line.slice(valueStart))?.[0].length ?? 0);
	const comment = line.slice(quoteEnd).search(/(?:^| )#/u);
	const valueEnd = comment === -1 ? line.length : quoteEnd + comment;
	const valueTone = literalPattern.test(line.slice(valueStart, valueEnd)) ? 'odd' : 'plain';
	return [
		['plain', keyStart],
		['progress', valueStart],
		[line.startsWith('kind:') ? 'strong' : valueTone, valueEnd],
		['quiet', line.length],
	];
}

/**
 * Colors the keys, literals and comments in `rows`, the wrapped or scrolled parts of one line. A parser would need the
 * whole document, but only the visible lines are at hand, and a stored manifest may be invalid.
 */
export function highlightYaml(line: SafeText, rows: readonly SafeText[], isScrolled = false): TextPiece[][] {
	const tokens = tokenize(line);
	let position = 0;
	return rows.map(row => {
		const content = row.trimStart();
		position = isScrolled ? line.length : Math.max(line.indexOf(content, position), position) + content.length;
		const offset = position - row.length;
		const ends = tokens.map(([, end], index) =>
			index === tokens.length - 1 ? row.length : Math.max(end - offset, 0),
		);
		return tokens
			.map(([tone], index) => piece(sliceSafeText(row, ends[index - 1] ?? 0, ends[index]), tone))
			.filter(({text}) => text !== '');
	});
}

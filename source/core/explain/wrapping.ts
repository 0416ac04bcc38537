import type {Pieces} from './pieces.ts';
import type {Piece} from './types.ts';

/**
 * How a segment relates to the previous one: the next `line` of a message, a `wrap` of one line, `either` of those, a
 * `cut` in an overlong line, or the `end` of the message.
 */
export type Break = 'line' | 'wrap' | 'either' | 'cut' | 'end';

/**
 * Lines that continue the previous message even after a log level prefix: list items and known follow-up lines from
 * Helm and the API server.
 */
const goesOn = /^(?:[*•] |- (?:\.|at )|ensure CRDs|context deadline exceeded|resource [A-Z]\w{0,62}\/|conflicts? with "|Please review the fields|executing "[^"]{1,400}" at <)/v;

/** Lines that continue the previous message only if they have no log level prefix. */
const mayGoOn = /^(?:- |\+ \s|are the ways|If you intend|@@)/v;

const isField = /^\.[a-z][^\s:]{0,400}: /v;

const announces = /(?:\berrors?|occurred|chart\(s\)|\busing [\w\-.\/]{1,253}):$/v;

const begins = /^(?:Error\b|FATAL|panic:|Warning\b|(?:Upgrade|Rollback|Release) "|Helm (?:install|upgrade|rollback|uninstall|test)|UPGRADE FAILED|INSTALLATION FAILED|[$+] |NAME:|STATUS:|LAST DEPLOYED|NAMESPACE:|REVISION:|TEST SUITE:|helm_release\.|with helm_release|on \S+\.tf line|make(?:\[\d+\])?:|npm |["']?(?:reason|status|type|message|lastTransitionTime|lastUpdateTime|observedGeneration|conditions|phase)["']?:(?:\s|$))/v;

const isItem = /^- [\w.]{1,200}: /v;

/** Lines that continue a message after a blank line. */
const skipsLine = /^(?:ensure CRDs|resource [A-Z]\w{0,62}\/)/v;

const isSecond = ({text, opens}: Piece, above: Piece): boolean => goesOn.test(text) || announces.test(above.text) || (isField.test(text) && isField.test(above.text)) || (isItem.test(text) && /^- |:$/v.test(above.text)) || (mayGoOn.test(text) && opens === null);

/** A blank line ends a message unless a known continuation follows it. */
const emptyBreak = (pieces: Pieces, at: number): Break => {
	const isAbove = pieces.at(at - 1)?.text === '';
	const [above, below] = [pieces.at(at - (isAbove ? 2 : 1)), pieces.at(at + (isAbove ? 0 : 1))];
	return above !== undefined && below !== undefined && above.text !== '' && skipsLine.test(below.text) ? 'line' : 'end';
};

/** Classifies the break between two non-empty lines. */
const lineBreak = (piece: Piece, next: Piece): Break => {
	if (isSecond(next, piece)) {
		return 'line';
	}

	// CI runners prefix every line with a level, so a repeated level does not start a new entry.
	const opens = next.opens === 'entry' || (next.opens !== null && piece.opens === null);
	if (opens || begins.test(next.text)) {
		return 'end';
	}

	return piece.text.endsWith(':') && piece.text.length < 200 ? 'line' : 'wrap';
};

/** Classifies the break before a segment by content alone. Use `narrowWrapWidths` to confirm a wrap. */
export const breakBefore = (pieces: Pieces, at: number): Break => {
	const [piece, next] = [pieces.at(at - 1), pieces.at(at)];
	if (piece === undefined || next === undefined) {
		return 'end';
	}

	const isEmpty = piece.text === '' || next.text === '';
	switch (next.after) {
		case 'field': {
			return 'end';
		}

		case 'cut': {
			return 'cut';
		}

		case 'escape': {
			return isEmpty || isSecond(next, piece) ? 'line' : 'either';
		}

		case 'line': {
			return isEmpty ? emptyBreak(pieces, at) : lineBreak(piece, next);
		}
	}
};

/** The possible wrap columns, from `least` (inclusive) to `below` (exclusive). */
type Span = {readonly least: number; readonly below: number};

/**
 * The possible wrap columns for three wrapping styles: counting the log prefix, ignoring the prefix, and breaking after
 * the column as YAML does.
 */
export type Widths = readonly [Span, Span, Span];

const anyWidth: Span = {least: 72, below: 260};

export const anyWidths: Widths = [anyWidth, anyWidth, anyWidth];

const meet = (span: Span, least: number, below: number): Span => ({least: Math.max(span.least, least), below: Math.min(span.below, below)});

const lastWord = (text: string): number => text.length - text.lastIndexOf(' ') - 1;

const firstWord = (text: string): number => {
	const end = text.indexOf(' ');
	return end === -1 ? text.length : end;
};

/**
 * Narrows the possible wrap columns using one more line break. Returns null if no column fits, meaning that the break
 * is not a wrap.
 * The column must lie between the line's width and its width with the next word added. A single overlong word gives no
 * information.
 */
export const narrow = (widths: Widths, piece: Piece, next: Piece): Widths | null => {
	if (!piece.text.includes(' ') && piece.text.length > widths[0].least) {
		return widths;
	}

	const word = firstWord(next.text) + 1;
	const last = lastWord(piece.text);
	const narrowed: Widths = [
		meet(widths[0], Math.max(piece.width, next.text.includes(' ') ? next.width - lastWord(next.text) : 0), piece.width + word),
		meet(widths[1], piece.text.length, piece.text.length + word),
		meet(widths[2], piece.width - last - 1, piece.width),
	];
	return narrowed.some(({least, below}) => least < below) ? narrowed : null;
};

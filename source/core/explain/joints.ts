import {isOwnKind} from './names/kinds.ts';
import type {Piece} from './types.ts';

/**
 * Returns the separator for rejoining a wrapped line: empty if a word was split, otherwise a space. `before` is the
 * message so far.
 */
export type Joint = (piece: Piece, next: Piece, before: string) => '' | ' ';

/** With only one line break, a common terminal width is taken as evidence of a hard wrap. */
const usual: ReadonlySet<number> = new Set([80, 100, 120, 132, 160, 200, 240]);

/** True if the last quote is unclosed and no whitespace follows it. */
const isInName = (before: string): boolean => {
	const quote = before.lastIndexOf('"');
	return quote !== -1 && (before.match(/"/gv)!.length % 2) === 1 && !/\s/v.test(before.slice(quote));
};

/** Punctuation that cannot start a word, and so must continue the previous line. */
const isRest = /^(?:[\),.:;\]]|[\-\/]\w|"(?:[\s\),.:;]|$))/v;

/**
 * A line that ends mid-token: after a separator, or in a field path or service account name whose colon is still to
 * come.
 */
const isOpen = /\w[\-.\/]$|\bis invalid:\s+[\w.\[\]]+$|\bservice\s+account\s+[^\s:]+$/v;

const isCutKind = (before: string, next: string): boolean => {
	const begin = /^\w+/v.exec(next)?.[0] ?? '';
	const end = before.slice(-60).split(/\W/v).at(-1)!;
	return end !== '' && begin !== '' && isOwnKind(end + begin) && !isOwnKind(begin);
};

const isCut = (before: string, next: string): boolean => isRest.test(next)
	|| (isOpen.test(before) && /^[0-9A-Z\[a-z]/v.test(next))
	|| (/\bresource\s+[A-Z]\w*\/\S+$/v.test(before) && /^[0-9a-z]/v.test(next) && !/^(?:not\s+ready|still\s+exists)/v.test(next))
	|| isCutKind(before, next);

/**
 * Infers how lines were wrapped: equal widths indicate a hard wrap by a terminal, and uneven widths indicate word wrap.
 * `widths` are the widths of the wrapped lines and `lead` is their common indentation. Extra indentation means that the
 * break fell just before a space.
 */
export const byLook = ({widths, lead}: {readonly widths: readonly number[]; readonly lead: number}): Joint => {
	const widest = Math.max(...widths);
	// Ignore the first line, because a leading tab makes its measured width too small.
	const rest = widths.length > 2 ? widths.slice(1) : widths;
	const isEven = rest.length > 1 && Math.max(...rest) - Math.min(...rest) <= 1;
	return (piece, next, before) => {
		if (next.lead > lead || (next.text.startsWith('"') && !isInName(before))) {
			return ' ';
		}

		const cutsWords = isEven || (widths.length === 1 && usual.has(widest));
		return (cutsWords && piece.width >= Math.max(...rest)) || (!isEven && (isInName(before) || isCut(before, next.text))) ? '' : ' ';
	};
};

import {isBuiltInKindName} from './names/kinds.ts';
import type {LogSegment} from './types.ts';

/**
 * Returns the separator for rejoining a wrapped line: empty if a word was split, otherwise a space. `before` is the
 * message so far.
 */
export type LineJoiner = (segment: LogSegment, next: LogSegment, before: string) => '' | ' ';

/** With only one line break, a common terminal width is taken as evidence of a hard wrap. */
const commonTerminalWidths: ReadonlySet<number> = new Set([80, 100, 120, 132, 160, 200, 240]);

/** True if the last quote is unclosed and no whitespace follows it. */
const endsInsideQuotedName = (before: string): boolean => {
	const quote = before.lastIndexOf('"');
	return quote !== -1 && (before.match(/"/gv)!.length % 2) === 1 && !/\s/v.test(before.slice(quote));
};

/** Punctuation that cannot start a word, and so must continue the previous line. */
const continuationStartPattern = /^(?:[\),.:;\]]|[\-\/]\w|"(?:[\s\),.:;]|$))/v;

/**
 * A line that ends mid-token: after a separator, or in a field path or service account name whose colon is still to
 * come.
 */
const unfinishedTokenPattern = /\w[\-.\/]$|\bis invalid:\s+[\w.\[\]]+$|\bservice\s+account\s+[^\s:]+$/v;

const isKindSplitAcrossLines = (before: string, next: string): boolean => {
	const begin = /^\w+/v.exec(next)?.[0] ?? '';
	const end = before.slice(-60).split(/\W/v).at(-1)!;
	return end !== '' && begin !== '' && isBuiltInKindName(end + begin) && !isBuiltInKindName(begin);
};

const isWordSplitAcrossLines = (before: string, next: string): boolean => continuationStartPattern.test(next)
	|| (unfinishedTokenPattern.test(before) && /^[0-9A-Z\[a-z]/v.test(next))
	|| (/\bresource\s+[A-Z]\w*\/\S+$/v.test(before) && /^[0-9a-z]/v.test(next) && !/^(?:not\s+ready|still\s+exists)/v.test(next))
	|| isKindSplitAcrossLines(before, next);

/**
 * Infers how lines were wrapped: equal widths indicate a hard wrap by a terminal, and uneven widths indicate word wrap.
 * `widths` are the widths of the wrapped lines and `lead` is their common indentation. Extra indentation means that the
 * break fell just before a space.
 */
export const inferLineJoiner = ({widths, lead}: {readonly widths: readonly number[]; readonly lead: number}): LineJoiner => {
	const widest = Math.max(...widths);
	// Ignore the first line, because a leading tab makes its measured width too small.
	const reliableWidths = widths.length > 2 ? widths.slice(1) : widths;
	const hasEqualWidths = reliableWidths.length > 1 && Math.max(...reliableWidths) - Math.min(...reliableWidths) <= 1;
	return (segment, next, before) => {
		if (next.lead > lead || (next.text.startsWith('"') && !endsInsideQuotedName(before))) {
			return ' ';
		}

		const isHardWrapped = hasEqualWidths || (widths.length === 1 && commonTerminalWidths.has(widest));
		return (isHardWrapped && segment.width >= Math.max(...reliableWidths)) || (!hasEqualWidths && (endsInsideQuotedName(before) || isWordSplitAcrossLines(before, next.text))) ? '' : ' ';
	};
};

import {byLook, type Joint} from './joints.ts';
import type {Pieces} from './pieces.ts';
import type {Hit, Position} from './scan.ts';
import {anyWidths, breakBefore, narrow, type Break, type Widths} from './wrapping.ts';

/** The log text around a match, joined into one string. */
export type Message = {
	readonly text: string;
	/** The offset of the match in `text`. */
	readonly from: number;
	/** Maps an offset in `text` to the index of its log segment. */
	readonly pieceAt: (place: number) => number;
	/** The indexes of the first and last segments. */
	readonly first: number;
	readonly last: number;
	/**
	 * True if the message was not wrapped or was rejoined in the inferred way. Only then is a longer name trusted to be
	 * more complete.
	 */
	readonly isLikely: boolean;
	/** The log position where the message ends. */
	readonly end: Position;
};

/** The segments of one message and the type of line break before each. */
type Range = {readonly first: number; readonly last: number; readonly breaks: ReadonlyMap<number, Break>; readonly wraps: number};

const mostPieces = 60;
const mostCharacters = 8000;

/**
 * Extends a match in both directions to the whole message, but not before `minSegmentIndex`. Optionally includes
 * wrapped lines.
 */
const grow = (pieces: Pieces, {from, to}: Hit, {floor, overWraps}: {readonly floor: number; readonly overWraps: boolean}): Range => {
	const breaks = new Map<number, Break>();
	let widths: Widths = anyWidths;
	let wraps = 0;

	/** Checks whether a segment continues the previous one, and records the type of break. */
	const joins = (at: number, mayWrap: boolean): boolean => {
		const how = breakBefore(pieces, at);
		const narrowed: Widths | null = (how === 'wrap' || how === 'either') && mayWrap ? narrow(widths, pieces.at(at - 1)!, pieces.at(at)!) : null;
		if (how === 'end' || (how === 'wrap' && narrowed === null)) {
			return false;
		}

		widths = narrowed ?? widths;
		wraps += Number(narrowed !== null);
		breaks.set(at, how === 'either' ? (narrowed === null ? 'line' : 'wrap') : how);
		return true;
	};

	for (let at = from.piece + 1; at <= to.piece; at++) {
		// The match spans this break, so the lines belong together regardless of their widths.
		if (joins(at, true)) {
			continue;
		}

		breaks.set(at, 'wrap');
		wraps++;
	}

	let [first, last, length] = [from.piece, to.piece, 0];
	const hasRoom = (): boolean => last - first < mostPieces && length < mostCharacters;
	while (first > floor && hasRoom() && joins(first, overWraps)) {
		first--;
		length += pieces.at(first)!.text.length;
	}

	while (hasRoom() && joins(last + 1, overWraps)) {
		last++;
		length += pieces.at(last)!.text.length;
	}

	return {first, last, breaks, wraps};
};

const half = mostCharacters / 2;

/** Joins the segments and truncates the result to a window around the match. */
const join = (pieces: Pieces, {first, last, breaks}: Range, {from}: Hit, {between, isLikely}: {readonly between: Joint; readonly isLikely: boolean}): Message => {
	let text = '';
	const starts: number[] = [];
	for (let at = first; at <= last; at++) {
		if (at > first) {
			const how = breaks.get(at);
			text += how === 'wrap' ? between(pieces.at(at - 1)!, pieces.at(at)!, text) : (how === 'line' ? '\n' : '');
		}

		starts.push(text.length);
		text += pieces.at(at)!.text;
	}

	const start = starts[from.piece - first]! + from.column;
	const cut = Math.max(0, start - half);
	const end = Math.min(text.length, start + half);
	const pieceAt = (place: number): number => first + starts.findLastIndex(begin => begin <= place);
	return {
		text: text.slice(cut, end),
		from: start - cut,
		pieceAt: place => pieceAt(place + cut),
		first,
		last,
		isLikely,
		end: {piece: pieceAt(end), column: end - starts[pieceAt(end) - first]!},
	};
};

/** Returns the widths of the wrapped lines and their common indentation. */
const wrapsOf = (pieces: Pieces, {first, last, breaks}: Range): {readonly widths: readonly number[]; readonly lead: number} => {
	const widths: number[] = [];
	let {lead} = (pieces.at(first)!);
	for (let at = first + 1; at <= last; at++) {
		if (breaks.get(at) !== 'wrap') {
			continue;
		}

		widths.push(pieces.at(at - 1)!.width);
		lead = Math.min(lead, pieces.at(at)!.lead);
	}

	return {widths, lead};
};

const joinsOf = (pieces: Pieces, range: Range, hit: Hit): readonly Message[] => {
	const likely = join(pieces, range, hit, {between: byLook(wrapsOf(pieces, range)), isLikely: true});
	return range.wraps === 0
		? [likely]
		: [likely, ...([' ', ''] as const).map(space => join(pieces, range, hit, {between: () => space, isLikely: false}))];
};

/**
 * Builds the possible reconstructions of a message, simplest first: the matched lines, then each way of rejoining
 * neighboring lines that look wrapped.
 * No candidate starts before the segment `floor`. If `overWraps` is false, only breaks inside the match are rejoined.
 */
export const messagesOf = (pieces: Pieces, hit: Hit, {floor, overWraps}: {readonly floor: number; readonly overWraps: boolean}): readonly Message[] => {
	const near = grow(pieces, hit, {floor, overWraps: false});
	const far = overWraps ? grow(pieces, hit, {floor, overWraps}) : near;
	return [...joinsOf(pieces, near, hit), ...(far.first === near.first && far.last === near.last && far.wraps === near.wraps ? [] : joinsOf(pieces, far, hit))];
};

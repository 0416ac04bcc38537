import {inferLineJoiner, type LineJoiner} from './joints.ts';
import type {SegmentBuffer} from './pieces.ts';
import type {LiteralMatch, LogPosition} from './scan.ts';
import {initialWrapWidths, classifyBreakBefore, narrowWrapWidths, type SegmentBreak, type WrapWidths} from './wrapping.ts';

/** The log text around a match, joined into one string. */
export type LogMessage = {
	readonly text: string;
	/** The offset of the match in `text`. */
	readonly from: number;
	/** Maps an offset in `text` to the index of its log segment. */
	readonly pieceAt: (offset: number) => number;
	/** The indexes of the first and last segments. */
	readonly first: number;
	readonly last: number;
	/**
	 * True if the message was not wrapped or was rejoined in the inferred way. Only then is a longer name trusted to be
	 * more complete.
	 */
	readonly isLikely: boolean;
	/** The log position where the message ends. */
	readonly end: LogPosition;
};

/** The segments of one message and the type of line break before each. */
type SegmentRange = {readonly first: number; readonly last: number; readonly breaks: ReadonlyMap<number, SegmentBreak>; readonly wraps: number};

const maxMessageSegments = 60;
const maxMessageLength = 8000;

/**
 * Extends a match in both directions to the whole message, but not before `minSegmentIndex`. Optionally includes
 * wrapped lines.
 */
const expandToMessage = (segments: SegmentBuffer, {from, to}: LiteralMatch, {floor: minSegmentIndex, spansWrappedLines: includeWrapped}: {readonly floor: number; readonly spansWrappedLines: boolean}): SegmentRange => {
	const breaks = new Map<number, SegmentBreak>();
	let widths: WrapWidths = initialWrapWidths;
	let wraps = 0;

	/** Checks whether a segment continues the previous one, and records the type of break. */
	const tryJoin = (index: number, mayWrap: boolean): boolean => {
		const breakType = classifyBreakBefore(segments, index);
		const narrowed: WrapWidths | null = (breakType === 'wrap' || breakType === 'either') && mayWrap ? narrowWrapWidths(widths, segments.at(index - 1)!, segments.at(index)!) : null;
		if (breakType === 'end' || (breakType === 'wrap' && narrowed === null)) {
			return false;
		}

		widths = narrowed ?? widths;
		wraps += Number(narrowed !== null);
		breaks.set(index, breakType === 'either' ? (narrowed === null ? 'line' : 'wrap') : breakType);
		return true;
	};

	for (let index = from.piece + 1; index <= to.piece; index++) {
		// The match spans this break, so the lines belong together regardless of their widths.
		if (tryJoin(index, true)) {
			continue;
		}

		breaks.set(index, 'wrap');
		wraps++;
	}

	let [first, last, length] = [from.piece, to.piece, 0];
	const hasRoom = (): boolean => last - first < maxMessageSegments && length < maxMessageLength;
	while (first > minSegmentIndex && hasRoom() && tryJoin(first, includeWrapped)) {
		first--;
		length += segments.at(first)!.text.length;
	}

	while (hasRoom() && tryJoin(last + 1, includeWrapped)) {
		last++;
		length += segments.at(last)!.text.length;
	}

	return {first, last, breaks, wraps};
};

const matchWindowRadius = maxMessageLength / 2;

/** Joins the segments and truncates the result to a window around the match. */
const joinSegments = (segments: SegmentBuffer, {first, last, breaks}: SegmentRange, {from}: LiteralMatch, {between: getSeparator, isLikely}: {readonly between: LineJoiner; readonly isLikely: boolean}): LogMessage => {
	let text = '';
	const starts: number[] = [];
	for (let index = first; index <= last; index++) {
		if (index > first) {
			const breakType = breaks.get(index);
			text += breakType === 'wrap' ? getSeparator(segments.at(index - 1)!, segments.at(index)!, text) : (breakType === 'line' ? '\n' : '');
		}

		starts.push(text.length);
		text += segments.at(index)!.text;
	}

	const start = starts[from.piece - first]! + from.column;
	const windowStart = Math.max(0, start - matchWindowRadius);
	const end = Math.min(text.length, start + matchWindowRadius);
	const findSegmentIndex = (offset: number): number => first + starts.findLastIndex(begin => begin <= offset);
	return {
		text: text.slice(windowStart, end),
		from: start - windowStart,
		pieceAt: offset => findSegmentIndex(offset + windowStart),
		first,
		last,
		isLikely,
		end: {piece: findSegmentIndex(end), column: end - starts[findSegmentIndex(end) - first]!},
	};
};

/** Returns the widths of the wrapped lines and their common indentation. */
const measureWrappedLines = (segments: SegmentBuffer, {first, last, breaks}: SegmentRange): {readonly widths: readonly number[]; readonly lead: number} => {
	const widths: number[] = [];
	let {lead} = (segments.at(first)!);
	for (let index = first + 1; index <= last; index++) {
		if (breaks.get(index) !== 'wrap') {
			continue;
		}

		widths.push(segments.at(index - 1)!.width);
		lead = Math.min(lead, segments.at(index)!.lead);
	}

	return {widths, lead};
};

const buildJoinVariants = (segments: SegmentBuffer, range: SegmentRange, hit: LiteralMatch): readonly LogMessage[] => {
	const likely = joinSegments(segments, range, hit, {between: inferLineJoiner(measureWrappedLines(segments, range)), isLikely: true});
	return range.wraps === 0
		? [likely]
		: [likely, ...([' ', ''] as const).map(space => joinSegments(segments, range, hit, {between: () => space, isLikely: false}))];
};

/**
 * Builds the possible reconstructions of a message, simplest first: the matched lines, then each way of rejoining
 * neighboring lines that look wrapped.
 * No candidate starts before the segment `floor`. If `includeWrapped` is false, only breaks inside the match are rejoined.
 */
export const buildCandidateMessages = (segments: SegmentBuffer, hit: LiteralMatch, {floor: minSegmentIndex, spansWrappedLines: includeWrapped}: {readonly floor: number; readonly spansWrappedLines: boolean}): readonly LogMessage[] => {
	const directRange = expandToMessage(segments, hit, {floor: minSegmentIndex, spansWrappedLines: false});
	const unwrappedRange = includeWrapped ? expandToMessage(segments, hit, {floor: minSegmentIndex, spansWrappedLines: includeWrapped}) : directRange;
	return [...buildJoinVariants(segments, directRange, hit), ...(unwrappedRange.first === directRange.first && unwrappedRange.last === directRange.last && unwrappedRange.wraps === directRange.wraps ? [] : buildJoinVariants(segments, unwrappedRange, hit))];
};

import {isBuiltInKindName} from './resource-names.ts';
import type {LiteralMatch, LogPosition, SegmentBuffer} from './scan.ts';
import type {LogSegment} from './types.ts';

/**
 * Returns the separator for rejoining a wrapped line: empty if a word was split, otherwise a space. `before` is the
 * message so far.
 */
type LineJoiner = (segment: LogSegment, next: LogSegment, before: string) => '' | ' ';

/** With only one line break, a common terminal width is taken as evidence of a hard wrap. */
const commonTerminalWidths: ReadonlySet<number> = new Set([80, 100, 120, 132, 160, 200, 240]);

/** True if the last quote is unclosed and no whitespace follows it. */
const endsInsideQuotedName = (before: string): boolean => {
	const quote = before.lastIndexOf('"');
	return quote !== -1 && before.match(/"/gu)!.length % 2 === 1 && !/\s/u.test(before.slice(quote));
};

/** Punctuation that cannot start a word, and so must continue the previous line. */
const continuationStartPattern = /^(?:[),.:;\]]|[-/]\w|"(?:[\s),.:;]|$))/u;

/**
 * A line that ends mid-token: after a separator, or in a field path or service account name whose colon is still to
 * come.
 */
const unfinishedTokenPattern = /\w[-./]$|\bis invalid:\s+[\w.[\]]+$|\bservice\s+account\s+[^\s:]+$/u;

const isKindSplitAcrossLines = (before: string, next: string): boolean => {
	const begin = /^\w+/u.exec(next)?.[0] ?? '';
	const end = before.slice(-60).split(/\W/u).at(-1)!;
	return end !== '' && begin !== '' && isBuiltInKindName(end + begin) && !isBuiltInKindName(begin);
};

const isWordSplitAcrossLines = (before: string, next: string): boolean =>
	continuationStartPattern.test(next) ||
	(unfinishedTokenPattern.test(before) && /^[0-9A-Z[a-z]/u.test(next)) ||
	(/\bresource\s+[A-Z]\w*\/\S+$/u.test(before) &&
		/^[0-9a-z]/u.test(next) &&
		!/^(?:not\s+ready|still\s+exists)/u.test(next)) ||
	isKindSplitAcrossLines(before, next);

/**
 * Infers how lines were wrapped: equal widths indicate a hard wrap by a terminal, and uneven widths indicate word wrap.
 * `widths` are the widths of the wrapped lines and `lead` is their common indentation. Extra indentation means that the
 * break fell just before a space.
 */
const inferLineJoiner = ({widths, lead}: {readonly widths: readonly number[]; readonly lead: number}): LineJoiner => {
	const widest = Math.max(...widths);
	// Ignore the first line, because a leading tab makes its measured width too small.
	const reliableWidths = widths.length > 2 ? widths.slice(1) : widths;
	const hasEqualWidths = reliableWidths.length > 1 && Math.max(...reliableWidths) - Math.min(...reliableWidths) <= 1;
	return (segment, next, before) => {
		if (next.lead > lead || (next.text.startsWith('"') && !endsInsideQuotedName(before))) {
			return ' ';
		}

		const isHardWrapped = hasEqualWidths || (widths.length === 1 && commonTerminalWidths.has(widest));
		return (isHardWrapped && segment.width >= Math.max(...reliableWidths)) ||
			(!hasEqualWidths && (endsInsideQuotedName(before) || isWordSplitAcrossLines(before, next.text)))
			? ''
			: ' ';
	};
};

/**
 * How a segment relates to the previous one: the next `line` of a message, a `wrap` of one line, `either` of those, a
 * `cut` in an overlong line, or the `end` of the message.
 */
type SegmentBreak = 'line' | 'wrap' | 'either' | 'cut' | 'end';

/**
 * Lines that continue the previous message even after a log level prefix: list items and known follow-up lines from
 * Helm and the API server.
 */
const continuationLinePattern =
	/^(?:[*•] |- (?:\.|at )|ensure CRDs|context deadline exceeded|resource [A-Z]\w{0,62}\/|conflicts? with "|Please review the fields|\[map\[|doesn't match \$setElementOrder|executing "[^"]{1,400}" at <)/u;

/** Lines that continue the previous message only if they have no log level prefix. */
const possibleContinuationPattern = /^(?:- |\+ \s|are the ways|If you intend|@@)/u;

const fieldErrorLinePattern = /^\.[a-z][^\s:]{0,400}: /u;

const listIntroductionPattern = /(?:\berrors?|occurred|chart\(s\)|\busing [\w\-./]{1,253}):$/u;

const messageStartPattern =
	/^(?:Error\b|FATAL|panic:|Warning\b|(?:Upgrade|Rollback|Release) "|Helm (?:install|upgrade|rollback|uninstall|test)|UPGRADE FAILED|INSTALLATION FAILED|[$+] |NAME:|STATUS:|LAST DEPLOYED|NAMESPACE:|REVISION:|TEST SUITE:|helm_release\.|with helm_release|on \S+\.tf line|make(?:\[\d+\])?:|npm |["']?(?:reason|status|type|message|lastTransitionTime|lastUpdateTime|observedGeneration|conditions|phase)["']?:(?:\s|$))/u;

const keyedListItemPattern = /^- [\w.]{1,200}: /u;

/** Lines that continue a message after a blank line. */
const continuationAfterBlankPattern = /^(?:ensure CRDs|resource [A-Z]\w{0,62}\/)/u;

const isContinuationLine = ({text, opens}: LogSegment, above: LogSegment): boolean =>
	continuationLinePattern.test(text) ||
	listIntroductionPattern.test(above.text) ||
	(fieldErrorLinePattern.test(text) && fieldErrorLinePattern.test(above.text)) ||
	(keyedListItemPattern.test(text) && /^- |:$/u.test(above.text)) ||
	(possibleContinuationPattern.test(text) && opens === null);

/** A blank line ends a message unless a known continuation follows it. */
const classifyBlankLineBreak = (segments: SegmentBuffer, index: number): SegmentBreak => {
	const isPreviousBlank = segments.at(index - 1)?.text === '';
	const [above, below] = [
		segments.at(index - (isPreviousBlank ? 2 : 1)),
		segments.at(index + (isPreviousBlank ? 0 : 1)),
	];
	return above !== undefined &&
		below !== undefined &&
		above.text !== '' &&
		continuationAfterBlankPattern.test(below.text)
		? 'line'
		: 'end';
};

/** Classifies the break between two non-empty lines. */
const classifyLineBreak = (segment: LogSegment, next: LogSegment): SegmentBreak => {
	if (isContinuationLine(next, segment)) {
		return 'line';
	}

	// CI runners prefix every line with a level, so a repeated level does not start a new entry.
	const opens = next.opens === 'entry' || (next.opens !== null && segment.opens === null);
	if (opens || messageStartPattern.test(next.text)) {
		return 'end';
	}

	return segment.text.endsWith(':') && segment.text.length < 200 ? 'line' : 'wrap';
};

/** Classifies the break before a segment by content alone. Use `narrowWrapWidths` to confirm a wrap. */
const classifyBreakBefore = (segments: SegmentBuffer, index: number): SegmentBreak => {
	const [segment, next] = [segments.at(index - 1), segments.at(index)];
	if (segment === undefined || next === undefined) {
		return 'end';
	}

	const isEmpty = segment.text === '' || next.text === '';
	switch (next.after) {
		case 'field': {
			return 'end';
		}

		case 'cut': {
			return 'cut';
		}

		case 'escape': {
			return isEmpty || isContinuationLine(next, segment) ? 'line' : 'either';
		}

		case 'line': {
			return isEmpty ? classifyBlankLineBreak(segments, index) : classifyLineBreak(segment, next);
		}
	}
};

/** The possible wrap columns, from `minimum` (inclusive) to `below` (exclusive). */
type ColumnRange = {readonly minimum: number; readonly below: number};

/**
 * The possible wrap columns for three wrapping styles: counting the log prefix, ignoring the prefix, and breaking after
 * the column as YAML does.
 */
type WrapWidths = readonly [ColumnRange, ColumnRange, ColumnRange];

const initialColumnRange: ColumnRange = {minimum: 72, below: 260};

const initialWrapWidths: WrapWidths = [initialColumnRange, initialColumnRange, initialColumnRange];

const intersectColumnRange = (range: ColumnRange, minimum: number, below: number): ColumnRange => ({
	minimum: Math.max(range.minimum, minimum),
	below: Math.min(range.below, below),
});

const getLastWordLength = (text: string): number => text.length - text.lastIndexOf(' ') - 1;

const getFirstWordLength = (text: string): number => {
	const end = text.indexOf(' ');
	return end === -1 ? text.length : end;
};

/**
 * Narrows the possible wrap columns using one more line break. Returns null if no column fits, meaning that the break
 * is not a wrap.
 * The column must lie between the line's width and its width with the next word added. A single overlong word gives no
 * information.
 */
const narrowWrapWidths = (widths: WrapWidths, segment: LogSegment, next: LogSegment): WrapWidths | null => {
	if (!segment.text.includes(' ') && segment.text.length > widths[0].minimum) {
		return widths;
	}

	const nextWordLength = getFirstWordLength(next.text) + 1;
	const last = getLastWordLength(segment.text);
	const narrowed: WrapWidths = [
		intersectColumnRange(
			widths[0],
			Math.max(segment.width, next.text.includes(' ') ? next.width - getLastWordLength(next.text) : 0),
			segment.width + nextWordLength,
		),
		intersectColumnRange(widths[1], segment.text.length, segment.text.length + nextWordLength),
		intersectColumnRange(widths[2], segment.width - last - 1, segment.width),
	];
	return narrowed.some(({minimum, below}) => minimum < below) ? narrowed : null;
};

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
type SegmentRange = {
	readonly first: number;
	readonly last: number;
	readonly breaks: ReadonlyMap<number, SegmentBreak>;
	readonly wraps: number;
};

const maxMessageSegments = 60;
const maxMessageLength = 8000;

/**
 * Extends a match in both directions to the whole message, but not before `minSegmentIndex`. Optionally includes
 * wrapped lines.
 */
const expandToMessage = (
	segments: SegmentBuffer,
	{from, to}: LiteralMatch,
	{
		floor: minSegmentIndex,
		spansWrappedLines: includeWrapped,
	}: {readonly floor: number; readonly spansWrappedLines: boolean},
): SegmentRange => {
	const breaks = new Map<number, SegmentBreak>();
	let widths: WrapWidths = initialWrapWidths;
	let wraps = 0;

	/** Checks whether a segment continues the previous one, and records the type of break. */
	const tryJoin = (index: number, mayWrap: boolean): boolean => {
		const breakType = classifyBreakBefore(segments, index);
		const narrowed: WrapWidths | null =
			(breakType === 'wrap' || breakType === 'either') && mayWrap
				? narrowWrapWidths(widths, segments.at(index - 1)!, segments.at(index)!)
				: null;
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
const joinSegments = (
	segments: SegmentBuffer,
	{first, last, breaks}: SegmentRange,
	{from}: LiteralMatch,
	{between: getSeparator, isLikely}: {readonly between: LineJoiner; readonly isLikely: boolean},
): LogMessage => {
	let text = '';
	const starts: number[] = [];
	for (let index = first; index <= last; index++) {
		if (index > first) {
			const breakType = breaks.get(index);
			text +=
				breakType === 'wrap'
					? getSeparator(segments.at(index - 1)!, segments.at(index)!, text)
					: breakType === 'line'
						? '\n'
						: '';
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
const measureWrappedLines = (
	segments: SegmentBuffer,
	{first, last, breaks}: SegmentRange,
): {readonly widths: readonly number[]; readonly lead: number} => {
	const widths: number[] = [];
	let {lead} = segments.at(first)!;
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
	const likely = joinSegments(segments, range, hit, {
		between: inferLineJoiner(measureWrappedLines(segments, range)),
		isLikely: true,
	});
	return range.wraps === 0
		? [likely]
		: [
				likely,
				...([' ', ''] as const).map(space =>
					joinSegments(segments, range, hit, {between: () => space, isLikely: false}),
				),
			];
};

/**
 * Builds the possible reconstructions of a message, simplest first: the matched lines, then each way of rejoining
 * neighboring lines that look wrapped. No candidate starts before the segment `floor`. If `includeWrapped` is false,
 * only breaks inside the match are rejoined.
 */
export const buildCandidateMessages = (
	segments: SegmentBuffer,
	hit: LiteralMatch,
	{
		floor: minSegmentIndex,
		spansWrappedLines: includeWrapped,
	}: {readonly floor: number; readonly spansWrappedLines: boolean},
): readonly LogMessage[] => {
	const directRange = expandToMessage(segments, hit, {floor: minSegmentIndex, spansWrappedLines: false});
	const unwrappedRange = includeWrapped
		? expandToMessage(segments, hit, {floor: minSegmentIndex, spansWrappedLines: includeWrapped})
		: directRange;
	return [
		...buildJoinVariants(segments, directRange, hit),
		...(unwrappedRange.first === directRange.first &&
		unwrappedRange.last === directRange.last &&
		unwrappedRange.wraps === directRange.wraps
			? []
			: buildJoinVariants(segments, unwrappedRange, hit)),
	];
};

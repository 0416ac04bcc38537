import type {SegmentBuffer} from './pieces.ts';
import type {LogSegment} from './types.ts';

/**
 * How a segment relates to the previous one: the next `line` of a message, a `wrap` of one line, `either` of those, a
 * `cut` in an overlong line, or the `end` of the message.
 */
export type SegmentBreak = 'line' | 'wrap' | 'either' | 'cut' | 'end';

/**
 * Lines that continue the previous message even after a log level prefix: list items and known follow-up lines from
 * Helm and the API server.
 */
const continuationLinePattern = /^(?:[*•] |- (?:\.|at )|ensure CRDs|context deadline exceeded|resource [A-Z]\w{0,62}\/|conflicts? with "|Please review the fields|executing "[^"]{1,400}" at <)/v;

/** Lines that continue the previous message only if they have no log level prefix. */
const possibleContinuationPattern = /^(?:- |\+ \s|are the ways|If you intend|@@)/v;

const fieldErrorLinePattern = /^\.[a-z][^\s:]{0,400}: /v;

const listIntroductionPattern = /(?:\berrors?|occurred|chart\(s\)|\busing [\w\-.\/]{1,253}):$/v;

const messageStartPattern = /^(?:Error\b|FATAL|panic:|Warning\b|(?:Upgrade|Rollback|Release) "|Helm (?:install|upgrade|rollback|uninstall|test)|UPGRADE FAILED|INSTALLATION FAILED|[$+] |NAME:|STATUS:|LAST DEPLOYED|NAMESPACE:|REVISION:|TEST SUITE:|helm_release\.|with helm_release|on \S+\.tf line|make(?:\[\d+\])?:|npm |["']?(?:reason|status|type|message|lastTransitionTime|lastUpdateTime|observedGeneration|conditions|phase)["']?:(?:\s|$))/v;

const keyedListItemPattern = /^- [\w.]{1,200}: /v;

/** Lines that continue a message after a blank line. */
const continuationAfterBlankPattern = /^(?:ensure CRDs|resource [A-Z]\w{0,62}\/)/v;

const isContinuationLine = ({text, opens}: LogSegment, above: LogSegment): boolean => continuationLinePattern.test(text) || listIntroductionPattern.test(above.text) || (fieldErrorLinePattern.test(text) && fieldErrorLinePattern.test(above.text)) || (keyedListItemPattern.test(text) && /^- |:$/v.test(above.text)) || (possibleContinuationPattern.test(text) && opens === null);

/** A blank line ends a message unless a known continuation follows it. */
const classifyBlankLineBreak = (segments: SegmentBuffer, index: number): SegmentBreak => {
	const isPreviousBlank = segments.at(index - 1)?.text === '';
	const [above, below] = [segments.at(index - (isPreviousBlank ? 2 : 1)), segments.at(index + (isPreviousBlank ? 0 : 1))];
	return above !== undefined && below !== undefined && above.text !== '' && continuationAfterBlankPattern.test(below.text) ? 'line' : 'end';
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
export const classifyBreakBefore = (segments: SegmentBuffer, index: number): SegmentBreak => {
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

/** The possible wrap columns, from `least` (inclusive) to `below` (exclusive). */
type ColumnRange = {readonly least: number; readonly below: number};

/**
 * The possible wrap columns for three wrapping styles: counting the log prefix, ignoring the prefix, and breaking after
 * the column as YAML does.
 */
export type WrapWidths = readonly [ColumnRange, ColumnRange, ColumnRange];

const initialColumnRange: ColumnRange = {least: 72, below: 260};

export const initialWrapWidths: WrapWidths = [initialColumnRange, initialColumnRange, initialColumnRange];

const intersectColumnRange = (range: ColumnRange, minimum: number, below: number): ColumnRange => ({least: Math.max(range.least, minimum), below: Math.min(range.below, below)});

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
export const narrowWrapWidths = (widths: WrapWidths, segment: LogSegment, next: LogSegment): WrapWidths | null => {
	if (!segment.text.includes(' ') && segment.text.length > widths[0].least) {
		return widths;
	}

	const nextWordLength = getFirstWordLength(next.text) + 1;
	const last = getLastWordLength(segment.text);
	const narrowed: WrapWidths = [
		intersectColumnRange(widths[0], Math.max(segment.width, next.text.includes(' ') ? next.width - getLastWordLength(next.text) : 0), segment.width + nextWordLength),
		intersectColumnRange(widths[1], segment.text.length, segment.text.length + nextWordLength),
		intersectColumnRange(widths[2], segment.width - last - 1, segment.width),
	];
	return narrowed.some(({least: minimum, below}) => minimum < below) ? narrowed : null;
};

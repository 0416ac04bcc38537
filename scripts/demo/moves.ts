/** Spreads the timestamps of a recording, which are seconds apart, over a realistic release lifetime. */
import {formatServerTime, getTimeAgo} from './times.ts';

/** The start of a recording segment and the offset to apply to it, in milliseconds. */
type TimeSegment = {readonly from: number; readonly shift: number};

/** The age in the demo of each revision, and of any manual changes made after the last one. */
export type ReleaseTimeline = {
	readonly revisions: readonly string[];
	readonly after?: string;
	/**
	 * The recorded time at which the manual changes start. Omitted if only the field manager or field name identifies
	 * them.
	 */
	readonly afterFrom?: string;
};

/** Assigns an ambiguous timestamp to a zero-based segment. Recorded timestamps have only one-second resolution. */
export type SegmentHint = {
	readonly exactly?: number;
	readonly least?: number;
	/** Whether the change came after the last revision. If omitted, the timestamp decides. */
	readonly isAfter?: boolean;
};

export type RecordedRevision = {
	readonly revision: number;
	/** The creationTimestamp of the release record. */ readonly created: string;
};

export type TimeShifter = {
	/** Shifts an RFC 3339 timestamp, preserving fractional seconds. */
	readonly time: (text: string, hint?: SegmentHint) => string;
	/** Shifts a Unix time in seconds, as used by the `createdAt` and `modifiedAt` labels. */
	readonly seconds: (text: string, hint?: SegmentHint) => string;
	/** Returns the zero-based segment index of a revision. */
	readonly partOf: (revision: number) => number;
};

const timePattern = /^(?<seconds>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?<fraction>\.\d+)?Z$/v;

export const isUtcTimestamp = (text: string): boolean => timePattern.test(text);

/** `recorded` must be sorted by revision and have one entry for each age in the timeline. */
export const createTimeShifter = (
	recorded: readonly RecordedRevision[],
	{revisions, after, afterFrom}: ReleaseTimeline,
): TimeShifter => {
	if (recorded.length !== revisions.length) {
		throw new RangeError(
			`The recording has ${recorded.length} revisions, but its timeline has ${revisions.length}.`,
		);
	}

	const segments: readonly TimeSegment[] = recorded.map(({created}, index) => ({
		from: Date.parse(created),
		shift: getTimeAgo(revisions[index]!) - Date.parse(created),
	}));
	const last = afterFrom === undefined ? segments.at(-1)!.from : Date.parse(afterFrom);
	const manualSegment: TimeSegment | null =
		after === undefined ? null : {from: afterFrom === undefined ? Infinity : last, shift: getTimeAgo(after) - last};

	const getOffsetMs = (
		milliseconds: number,
		{exactly: exactSegment, least: minSegment = 0, isAfter}: SegmentHint = {},
	): number => {
		const second = Math.floor(milliseconds / 1000) * 1000;
		if (manualSegment !== null && exactSegment === undefined && (isAfter ?? second >= manualSegment.from)) {
			return manualSegment.shift;
		}

		const segmentIndex = segments.findLastIndex(({from}) => from <= second);
		return segments[exactSegment ?? Math.max(segmentIndex, minSegment)]!.shift;
	};

	return {
		time(text, hint) {
			const {seconds = '', fraction = ''} = timePattern.exec(text)?.groups ?? {};
			const timeMs = Date.parse(`${seconds}Z`);
			return formatServerTime(timeMs + getOffsetMs(timeMs, hint)).replace('Z', () => `${fraction}Z`);
		},
		seconds(text, hint) {
			const timeMs = Number(text) * 1000;
			return String((timeMs + getOffsetMs(timeMs, hint)) / 1000);
		},
		partOf: revision => recorded.findIndex(entry => entry.revision === revision),
	};
};

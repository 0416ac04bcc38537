/** Spreads the timestamps of a recording, which are seconds apart, over a realistic release lifetime. */
import {ago, serverTime} from './times.ts';

/** The start of a recording segment and the offset to apply to it, in milliseconds. */
type Part = {readonly from: number; readonly shift: number};

/** The age in the demo of each revision, and of any manual changes made after the last one. */
export type Life = {
	readonly revisions: readonly string[];
	readonly after?: string;
	/**
	 * The recorded time at which the manual changes start. Omitted if only the field manager or field name identifies
	 * them.
	 */
	readonly afterFrom?: string;
};

/** Assigns an ambiguous timestamp to a zero-based segment. Recorded timestamps have only one-second resolution. */
export type Hint = {
	readonly exactly?: number;
	readonly least?: number;
	/** Whether the change came after the last revision. If omitted, the timestamp decides. */
	readonly isAfter?: boolean;
};

export type RecordedRevision = {readonly revision: number; /** The creationTimestamp of the release record. */ readonly created: string};

export type Moves = {
	/** Shifts an RFC 3339 timestamp, preserving fractional seconds. */
	readonly time: (text: string, hint?: Hint) => string;
	/** Shifts a Unix time in seconds, as used by the `createdAt` and `modifiedAt` labels. */
	readonly seconds: (text: string, hint?: Hint) => string;
	/** Returns the zero-based segment index of a revision. */
	readonly partOf: (revision: number) => number;
};

const timePattern = /^(?<seconds>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?<fraction>\.\d+)?Z$/v;

export const isTime = (text: string): boolean => timePattern.test(text);

/** `recorded` must be sorted by revision and have one entry for each age in the timeline. */
export const createMoves = (recorded: readonly RecordedRevision[], {revisions, after, afterFrom}: Life): Moves => {
	if (recorded.length !== revisions.length) {
		throw new RangeError(`The recording has ${recorded.length} revisions, but its timeline has ${revisions.length}.`);
	}

	const parts: readonly Part[] = recorded.map(({created}, index) => ({from: Date.parse(created), shift: ago(revisions[index]!) - Date.parse(created)}));
	const last = afterFrom === undefined ? parts.at(-1)!.from : Date.parse(afterFrom);
	const afterwards: Part | null = after === undefined ? null : {from: afterFrom === undefined ? Infinity : last, shift: ago(after) - last};

	const shiftOf = (milliseconds: number, {exactly, least = 0, isAfter}: Hint = {}): number => {
		const second = Math.floor(milliseconds / 1000) * 1000;
		if (afterwards !== null && exactly === undefined && (isAfter ?? (second >= afterwards.from))) {
			return afterwards.shift;
		}

		const found = parts.findLastIndex(({from}) => from <= second);
		return parts[exactly ?? Math.max(found, least)]!.shift;
	};

	return {
		time(text, hint) {
			const {seconds = '', fraction = ''} = timePattern.exec(text)?.groups ?? {};
			const moment = Date.parse(`${seconds}Z`);
			return serverTime(moment + shiftOf(moment, hint)).replace('Z', () => `${fraction}Z`);
		},
		seconds(text, hint) {
			const moment = Number(text) * 1000;
			return String((moment + shiftOf(moment, hint)) / 1000);
		},
		partOf: revision => recorded.findIndex(one => one.revision === revision),
	};
};

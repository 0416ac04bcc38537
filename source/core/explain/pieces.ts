import type {LogSegment} from './types.ts';

/** A lazily filled ring buffer of log segments, so that memory use does not grow with the log. */
export type SegmentBuffer = {
	/** Returns undefined if the index is out of range or the segment has been evicted. */
	readonly at: (index: number) => LogSegment | undefined;
	/** The number of the last input line read. */
	readonly line: () => number;
	/** Iterates over the text of every segment. */
	readonly texts: () => Generator<string, void>;
};

/** A power of two, large enough for the longest message on either side of a match. */
const segmentBufferSize = 512;

export const createSegmentBuffer = (segments: Iterator<LogSegment, void>): SegmentBuffer => {
	const ring: LogSegment[] = [];
	let count = 0;
	const getSegment = (index: number): LogSegment | undefined => {
		while (index >= count) {
			const next = segments.next();
			if (next.done === true) {
				return undefined;
			}

			ring[count % segmentBufferSize] = next.value;
			count++;
		}

		return index < 0 || index < count - segmentBufferSize ? undefined : ring[index % segmentBufferSize];
	};

	return {
		at: getSegment,
		line: () => count === 0 ? 0 : ring[(count - 1) % segmentBufferSize]!.line,
		* texts() {
			let index = 0;
			for (let segment = getSegment(0); segment !== undefined; segment = getSegment(index)) {
				yield segment.text;
				index++;
			}
		},
	};
};

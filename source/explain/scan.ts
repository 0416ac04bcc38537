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
		line: () => (count === 0 ? 0 : ring[(count - 1) % segmentBufferSize]!.line),
		*texts() {
			let index = 0;
			for (let segment = getSegment(0); segment !== undefined; segment = getSegment(index)) {
				yield segment.text;
				index++;
			}
		},
	};
};

/** `to` is exclusive. */
export const sliceSegments = (segments: SegmentBuffer, from: number, to: number): readonly LogSegment[] =>
	Array.from({length: to - from}, (_, index) => segments.at(from + index)).filter(segment => segment !== undefined);

/** Matching ignores whitespace, which wrapping changes, and quoting, which differs between tools. */
const isIgnoredCharacter = (code: number): boolean =>
	code <= 0x20 ||
	code === 0x22 ||
	code === 0x27 ||
	code === 0x5c ||
	code === 0x60 ||
	code === 0xa0 ||
	(code >= 0x20_18 && code <= 0x20_1d);

const toLowerAscii = (code: number): number => (code >= 0x41 && code <= 0x5a ? code + 0x20 : code);

const encodeLiteral = (literal: string): readonly number[] =>
	[...literal].map(character => toLowerAscii(character.codePointAt(0)!)).filter(code => !isIgnoredCharacter(code));

/** The index of a matched literal, and the positions of its first and last characters. */
export type LiteralMatch = {readonly literal: number; readonly from: LogPosition; readonly to: LogPosition};

export type LogPosition = {readonly piece: number; readonly column: number};

/**
 * Searches a sequence of strings as if they were concatenated. Periodically yields null so that the caller can pause.
 */
export type LiteralScanner = (texts: Iterable<string>) => Generator<LiteralMatch | null, void>;

const segmentsPerYield = 1000;

type Automaton = {
	readonly classes: Uint8Array;
	readonly width: number;
	readonly next: Int32Array;
	/** For each state, the literals that end there, including those reached through suffix links. */
	readonly ends: ReadonlyArray<readonly number[]>;
};

/** Numbers each character used by a literal and maps all others to 0. `width` is the size of this alphabet. */
const buildCharacterClasses = (
	literals: ReadonlyArray<readonly number[]>,
): {readonly classes: Uint8Array; readonly width: number} => {
	const classes = new Uint8Array(128);
	const codes = [...new Set(literals.flat())];
	for (const [index, code] of codes.entries()) {
		classes[code] = index + 1;
	}

	return {classes, width: codes.length + 1};
};

/** Builds an Aho-Corasick transition table, so each character costs one lookup regardless of the number of literals. */
const buildAutomaton = (literals: ReadonlyArray<readonly number[]>): Automaton => {
	const {classes, width} = buildCharacterClasses(literals);
	const next = new Int32Array((literals.flat().length + 1) * width);
	const ends: number[][] = [[]];
	for (const [index, literal] of literals.entries()) {
		let state = 0;
		for (const code of literal) {
			const edge = state * width + classes[code]!;
			if (next[edge] === 0) {
				next[edge] = ends.length;
				ends.push([]);
			}

			state = next[edge]!;
		}

		ends[state]!.push(index);
	}

	const suffix = new Int32Array(ends.length);
	const queue = [0];
	const linkSuffix = (state: number, symbol: number): void => {
		const edge = state * width + symbol;
		const fallback = state === 0 ? 0 : next[suffix[state]! * width + symbol]!;
		const child = next[edge]!;
		if (child === 0) {
			next[edge] = fallback;
			return;
		}

		suffix[child] = fallback;
		ends[child]!.push(...ends[fallback]!);
		queue.push(child);
	};

	for (const state of queue) {
		for (let symbol = 1; symbol < width; symbol++) {
			linkSuffix(state, symbol);
		}
	}

	return {classes, width, next, ends};
};

/** A power of two that exceeds the length of the longest literal. */
const positionBufferSize = 256;

/**
 * Creates a linear-time scanner for ASCII literals of up to 255 characters.
 * Matching ignores case, whitespace and quotes, and a match can span consecutive strings.
 */
export const createLiteralScanner = (literals: readonly string[]): LiteralScanner => {
	const encodedLiterals = literals.map(literal => encodeLiteral(literal));
	const {classes, width, next, ends} = buildAutomaton(encodedLiterals);

	/** Tracks the automaton state, the character count and the positions of recent characters. */
	const createCursor = () => ({
		state: 0,
		count: 0,
		pieces: new Int32Array(positionBufferSize),
		columns: new Int32Array(positionBufferSize),
	});

	/** Consumes one character and returns the literals that end with it. */
	const step = (
		cursor: ReturnType<typeof createCursor>,
		code: number,
		{piece: segmentIndex, column}: LogPosition,
	): readonly number[] => {
		const symbol = code < 128 ? classes[toLowerAscii(code)]! : 0;
		cursor.state = symbol === 0 ? 0 : next[cursor.state * width + symbol]!;
		if (cursor.state !== 0) {
			cursor.pieces[cursor.count % positionBufferSize] = segmentIndex;
			cursor.columns[cursor.count % positionBufferSize] = column;
		}

		cursor.count++;
		return ends[cursor.state]!;
	};

	return function* (texts) {
		const cursor = createCursor();
		let segmentIndex = 0;
		for (const text of texts) {
			for (let column = 0; column < text.length; column++) {
				const code = text.codePointAt(column)!;
				for (const literal of isIgnoredCharacter(code)
					? []
					: step(cursor, code, {piece: segmentIndex, column})) {
					const first = (cursor.count - encodedLiterals[literal]!.length) % positionBufferSize;
					yield {
						literal,
						from: {piece: cursor.pieces[first]!, column: cursor.columns[first]!},
						to: {piece: segmentIndex, column},
					};
				}
			}

			segmentIndex++;
			if (segmentIndex % segmentsPerYield === 0) {
				yield null;
			}
		}
	};
};

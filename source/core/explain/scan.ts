/** Matching ignores whitespace, which wrapping changes, and quoting, which differs between tools. */
const isSkipped = (code: number): boolean => code <= 0x20 || code === 0x22 || code === 0x27 || code === 0x5C || code === 0x60 || code === 0xA0 || (code >= 0x20_18 && code <= 0x20_1D);

const lower = (code: number): number => code >= 0x41 && code <= 0x5A ? code + 0x20 : code;

const codesOf = (literal: string): readonly number[] => [...literal].map(character => lower(character.codePointAt(0)!)).filter(code => !isSkipped(code));

/** The index of a matched literal, and the positions of its first and last characters. */
export type Hit = {readonly literal: number; readonly from: Position; readonly to: Position};

export type Position = {readonly piece: number; readonly column: number};

/**
 * Searches a sequence of strings as if they were concatenated. Periodically yields null so that the caller can pause.
 */
export type Scanner = (texts: Iterable<string>) => Generator<Hit | null, void>;

const breath = 1000;

type Automaton = {
	readonly classes: Uint8Array;
	readonly width: number;
	readonly next: Int32Array;
	/** For each state, the literals that end there, including those reached through suffix links. */
	readonly ends: ReadonlyArray<readonly number[]>;
};

/** Numbers each character used by a literal and maps all others to 0. `width` is the size of this alphabet. */
const classesOf = (literals: ReadonlyArray<readonly number[]>): {readonly classes: Uint8Array; readonly width: number} => {
	const classes = new Uint8Array(128);
	const codes = [...new Set(literals.flat())];
	for (const [index, code] of codes.entries()) {
		classes[code] = index + 1;
	}

	return {classes, width: codes.length + 1};
};

/** Builds an Aho-Corasick transition table, so each character costs one lookup regardless of the number of literals. */
const build = (literals: ReadonlyArray<readonly number[]>): Automaton => {
	const {classes, width} = classesOf(literals);
	const next = new Int32Array((literals.flat().length + 1) * width);
	const ends: number[][] = [[]];
	for (const [index, literal] of literals.entries()) {
		let state = 0;
		for (const code of literal) {
			const edge = (state * width) + classes[code]!;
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
	const close = (state: number, symbol: number): void => {
		const edge = (state * width) + symbol;
		const fallback = state === 0 ? 0 : next[(suffix[state]! * width) + symbol]!;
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
			close(state, symbol);
		}
	}

	return {classes, width, next, ends};
};

/** A power of two that exceeds the length of the longest literal. */
const memory = 256;

/**
 * Creates a linear-time scanner for ASCII literals of up to 255 characters.
 * Matching ignores case, whitespace and quotes, and a match can span consecutive strings.
 */
export const createScanner = (literals: readonly string[]): Scanner => {
	const coded = literals.map(literal => codesOf(literal));
	const {classes, width, next, ends} = build(coded);

	/** Tracks the automaton state, the character count and the positions of recent characters. */
	const walk = () => ({state: 0, count: 0, pieces: new Int32Array(memory), columns: new Int32Array(memory)});

	/** Consumes one character and returns the literals that end with it. */
	const step = (now: ReturnType<typeof walk>, code: number, {piece, column}: Position): readonly number[] => {
		const symbol = code < 128 ? classes[lower(code)]! : 0;
		now.state = symbol === 0 ? 0 : next[(now.state * width) + symbol]!;
		if (now.state !== 0) {
			now.pieces[now.count % memory] = piece;
			now.columns[now.count % memory] = column;
		}

		now.count++;
		return ends[now.state]!;
	};

	return function * (texts) {
		const now = walk();
		let piece = 0;
		for (const text of texts) {
			for (let column = 0; column < text.length; column++) {
				const code = text.codePointAt(column)!;
				for (const literal of isSkipped(code) ? [] : step(now, code, {piece, column})) {
					const first = (now.count - coded[literal]!.length) % memory;
					yield {literal, from: {piece: now.pieces[first]!, column: now.columns[first]!}, to: {piece, column}};
				}
			}

			piece++;
			if (piece % breath === 0) {
				yield null;
			}
		}
	};
};

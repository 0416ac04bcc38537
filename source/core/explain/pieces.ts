import type {Piece} from './types.ts';

/** A lazily filled ring buffer of log segments, so that memory use does not grow with the log. */
export type Pieces = {
	/** Returns undefined if the index is out of range or the segment has been evicted. */
	readonly at: (index: number) => Piece | undefined;
	/** The number of the last input line read. */
	readonly line: () => number;
	/** Iterates over the text of every segment. */
	readonly texts: () => Generator<string, void>;
};

/** A power of two, large enough for the longest message on either side of a match. */
const memory = 512;

export const createPieces = (cleaned: Iterator<Piece, void>): Pieces => {
	const ring: Piece[] = [];
	let count = 0;
	const at = (index: number): Piece | undefined => {
		while (index >= count) {
			const next = cleaned.next();
			if (next.done === true) {
				return undefined;
			}

			ring[count % memory] = next.value;
			count++;
		}

		return index < 0 || index < count - memory ? undefined : ring[index % memory];
	};

	return {
		at,
		line: () => count === 0 ? 0 : ring[(count - 1) % memory]!.line,
		* texts() {
			let index = 0;
			for (let piece = at(0); piece !== undefined; piece = at(index)) {
				yield piece.text;
				index++;
			}
		},
	};
};

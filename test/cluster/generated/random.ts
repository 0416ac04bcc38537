import {createHash} from 'node:crypto';

export type Random = {
	/** An integer from 0 to `limit - 1`. */
	readonly below: (limit: number) => number;
	readonly chance: (probability: number) => boolean;
	readonly pick: <T>(items: readonly T[]) => T;
};

/** The same seed and index always give the same sequence, whichever other cases run. */
export function createRandom(seed: number, index: number): Random {
	let draws = 0;
	const next = (): number =>
		createHash('sha256').update(`${seed}/${index}/${draws++}`).digest().readUInt32BE() / 2 ** 32;
	const below = (limit: number): number => Math.floor(next() * limit);
	return {below, chance: probability => next() < probability, pick: items => items[below(items.length)]!};
}

import {createHash} from 'node:crypto';

export type Random = {
	readonly pick: <T>(items: readonly T[]) => T;
	readonly sample: <T>(items: readonly T[], count: number) => readonly T[];
};

export function createRandom(seed: string): Random {
	let draws = 0;
	const next = (): number => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE();
	return {
		pick: items => items[next() % items.length]!,
		sample: (items, count) =>
			items
				.map(item => ({item, order: next()}))
				.toSorted((a, b) => a.order - b.order)
				.slice(0, count)
				.map(({item}) => item),
	};
}

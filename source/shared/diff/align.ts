import {diffArrays} from 'diff';

/** The indexes of an item on both sides. An index is null if the item was added or removed. */
export type AlignedPair = {readonly before: number | null; readonly after: number | null};

/** Finding more moves takes quadratic time. */
const maxEdits = 1000;
const maxComparedPairs = 2500;
const minSimilarity = 0.5;

const range = (from: number, to: number): readonly number[] =>
	Array.from({length: to - from}, (_, index) => from + index);

const pairByIndex = (before: readonly number[], after: readonly number[]): readonly AlignedPair[] =>
	Array.from({length: Math.max(before.length, after.length)}, (_, index) => ({
		before: before[index] ?? null,
		after: after[index] ?? null,
	}));

/** Pairs removed and added items in order if their counts are equal. Otherwise they stay unpaired. */
const pairUnrelated = (before: readonly number[], after: readonly number[]): readonly AlignedPair[] =>
	before.length === after.length
		? pairByIndex(before, after)
		: [...pairByIndex(before, []), ...pairByIndex([], after)];

const listWords = (text: string): ReadonlySet<string> => new Set(text.match(/[\p{L}\p{N}]+/gu));

/** The share of words that two texts have in common, from 0 to 1. */
const measureSimilarity = (left: ReadonlySet<string>, right: ReadonlySet<string>): number =>
	(2 * [...left].filter(word => right.has(word)).length) / Math.max(left.size + right.size, 1);

/** Pairs a run of removed items with the added items that resemble them most, keeping their order. */
function pairSimilar(
	removed: readonly number[],
	added: readonly number[],
	before: readonly string[],
	after: readonly string[],
): readonly AlignedPair[] {
	const size = removed.length * added.length;
	if (size <= 1 || size > maxComparedPairs) {
		return pairUnrelated(removed, added);
	}

	const addedWords = added.map(index => listWords(after[index]!));
	const best = Array.from({length: removed.length + 1}, () => new Float64Array(added.length + 1));
	for (let row = removed.length - 1; row >= 0; row--) {
		const words = listWords(before[removed[row]!]!);
		for (let column = added.length - 1; column >= 0; column--) {
			const similarity = measureSimilarity(words, addedWords[column]!);
			const paired = similarity < minSimilarity ? 0 : similarity + best[row + 1]![column + 1]!;
			best[row]![column] = Math.max(paired, best[row + 1]![column]!, best[row]![column + 1]!);
		}
	}

	const pairs: AlignedPair[] = [];
	let [row, column, firstRow, firstColumn] = [0, 0, 0, 0];
	while (row < removed.length && column < added.length) {
		if (best[row]![column] === best[row + 1]![column]) {
			row++;
		} else if (best[row]![column] === best[row]![column + 1]) {
			column++;
		} else {
			pairs.push(...pairUnrelated(removed.slice(firstRow, row), added.slice(firstColumn, column)), {
				before: removed[row]!,
				after: added[column]!,
			});
			[firstRow, firstColumn] = [++row, ++column];
		}
	}

	return [...pairs, ...pairUnrelated(removed.slice(firstRow), added.slice(firstColumn))];
}

/** Leaving out the texts that only one side has keeps a large rewrite cheap. */
function findSharedIndexes(texts: readonly string[], others: readonly string[]): number[] {
	const known = new Set(others);
	return [...texts.keys()].filter(index => known.has(texts[index]!));
}

/** Pairs equal texts, then the similar ones between them. If too many have moved, it pairs them by position. */
export function alignTexts(before: readonly string[], after: readonly string[]): readonly AlignedPair[] {
	const [oldShared, newShared] = [findSharedIndexes(before, after), findSharedIndexes(after, before)];
	const runs = diffArrays(
		oldShared.map(index => before[index]!),
		newShared.map(index => after[index]!),
		{maxEditLength: maxEdits},
	);
	if (runs === undefined) {
		return pairByIndex([...before.keys()], [...after.keys()]);
	}

	const groups: Array<readonly AlignedPair[]> = [];
	let [row, column, oldStart, newStart] = [0, 0, 0, 0];
	const pairGap = (oldEnd: number, newEnd: number): readonly AlignedPair[] =>
		pairSimilar(range(oldStart, oldEnd), range(newStart, newEnd), before, after);
	for (const {added, removed, count} of runs) {
		for (const offset of range(0, added || removed ? 0 : count)) {
			const pair = {before: oldShared[row + offset]!, after: newShared[column + offset]!};
			groups.push(pairGap(pair.before, pair.after), [pair]);
			[oldStart, newStart] = [pair.before + 1, pair.after + 1];
		}

		row += added ? 0 : count;
		column += removed ? 0 : count;
	}

	return [...groups, pairGap(before.length, after.length)].flat();
}

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {findReachable, reverseGraph, sortGraph} from '../../source/shared/graph.ts';

const node = fc.constantFrom(...'abcdefghij', '__proto__');
const graphs = fc.array(fc.tuple(node, fc.array(node, {maxLength: 3}))).map(entries => new Map(entries));

it('returns a valid order or names a real cycle', () => {
	fc.assert(
		fc.property(graphs, graph => {
			const {levels, cycles, blocked} = sortGraph(graph);
			const getLevel = (name: string) => levels.findIndex(level => level.includes(name));
			expect([...levels.flat(), ...blocked].toSorted()).toEqual([...graph.keys()].toSorted());
			expect(levels).toEqual(levels.map(level => level.toSorted()));
			for (const name of levels.flat()) {
				expect(getLevel(name)).toBe(Math.max(-1, ...graph.get(name)!.map(other => getLevel(other))) + 1);
			}

			for (const cycle of cycles) {
				expect(cycle.at(-1)).toBe(cycle[0]);
				expect(cycle.slice(1).every((name, index) => graph.get(cycle[index]!)!.includes(name))).toBe(true);
			}

			expect(new Set(blocked)).toEqual(findReachable(reverseGraph(graph), cycles.flat()));
		}),
		{seed: 25, numRuns: 500},
	);
});

it('sorts a chain that is deeper than the call stack', () => {
	const chain = new Map(Array.from({length: 20_000}, (_, index) => [`n${index}`, [`n${index + 1}`]]));
	expect(sortGraph(chain).levels).toHaveLength(20_000);
});

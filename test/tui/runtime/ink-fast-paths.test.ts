import {createRequire} from 'node:module';
import path from 'node:path';
import fc from 'fast-check';
import {expect, it} from 'vitest';
import {hasOnlyColors, joinRows, type InkOutput} from '../../../source/tui/runtime/ink-fast-paths.ts';

type Output = InkOutput & {
	write: (x: number, y: number, text: string, options: object) => void;
	get: () => {output: string};
};

const require = createRequire(import.meta.url);
const {default: CellOutput} = require(path.join(require.resolve('ink'), '../output.js')) as {
	default: new (size: object) => Output;
};

const dim = (text: string): string => (text === '' ? '' : `\u{1B}[2m${text}\u{1B}[22m`);

const compose = (writes: ReadonlyArray<readonly [number, number, string, boolean]>): Output => {
	const output = new CellOutput({width: 60, height: 4});
	for (const [x, y, text, isDim] of writes) {
		output.write(x, y, text, {transformers: isDim ? [dim] : []});
	}

	return output;
};

it('leaves every control sequence but colors for Ink to filter', () => {
	const texts = [dim('✔ web'), '\u{1B}[2J', '\u{1B}]0;title\u{7}', '\u{9B}2J', '\u{1B}\u{1B}[m[m', '\u{1B}[4:3m'];
	expect(texts.filter(text => hasOnlyColors(text))).toEqual([dim('✔ web')]);
});

it('draws the same cells as Ink, or leaves the frame to Ink', () => {
	const unit = fc.constantFrom('ab', ' ', '✔', '日本', '🚀', '\n', '\u{200B}', 'e\u{301}', '\u{1B}[31mred\u{1B}[39m');
	const frames = fc.array(fc.tuple(fc.nat(30), fc.nat(4), fc.string({unit, maxLength: 3}), fc.boolean()), {
		maxLength: 4,
	});
	let joined = 0;
	for (const writes of fc.sample(frames, {seed: 1, numRuns: 300})) {
		const output = compose(writes);
		const frame = joinRows(output);
		if (frame !== null) {
			joined++;
			// Passing the frame through Ink normalizes its color sequences.
			expect(compose([[0, 0, frame.output, false]]).get()).toEqual(output.get());
		}
	}

	expect(joined).toBeGreaterThan(100);
});

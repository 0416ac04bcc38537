import stringWidth from 'string-width';
import {expect, it} from 'vitest';
import {getDisplayWidth} from '../../source/shared/text-layout.ts';

const symbols = '·…›─│┌┐└┘├┤┬┴┼╪▏▲▴▸▾◂◆○◷✔✖⋮⏎⟨⟩↑→↓←';

it.each([...symbols])('measures %s as one column, alone and within text', symbol => {
	expect(getDisplayWidth(symbol)).toBe(1);
	expect(stringWidth(symbol)).toBe(1);
	expect(getDisplayWidth(`a${symbol}b${symbol}`)).toBe(4);
	expect(stringWidth(`a${symbol}b${symbol}`)).toBe(4);
});

import stringWidth from 'string-width';
import {expect, it} from 'vitest';
import {getDisplayWidth} from '../../source/shared/text-layout.ts';

const marks = '·…›─│┌┐└┘├┤┬┴┼╪▏▲▴▸▾◂◆○◷✔✖⋮⏎⟨⟩↑→↓←';

it.each([...marks])('measures %s as one column, alone and within text', mark => {
	expect(getDisplayWidth(mark)).toBe(1);
	expect(stringWidth(mark)).toBe(1);
	expect(getDisplayWidth(`a${mark}b${mark}`)).toBe(4);
	expect(stringWidth(`a${mark}b${mark}`)).toBe(4);
});

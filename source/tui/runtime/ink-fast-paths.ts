/**
 * Ink segments every line into graphemes and composes each frame from one object per cell, which takes longer than a
 * frame lasts on a large terminal. The build puts these shortcuts in front of that code (scripts/ink-fast-paths.ts).
 */
import {getDisplayWidth} from '../../shared/text-layout.ts';

// eslint-disable-next-line no-control-regex -- color sequences start with ESC
const colorPattern = /\u{1B}\[[\d;]*m/gu;

/** @public The build plugin imports this. */
export const measureStyledText = (text: string): number => getDisplayWidth(text.replaceAll(colorPattern, ''));

/** Whether Ink's filter for control sequences would leave the text as it is. */
export const hasOnlyColors = (text: string): boolean =>
	!/[\p{Control}\p{Mark}]/u.test(text.replaceAll(colorPattern, ''));

type InkOperation =
	| {readonly type: 'clip' | 'unclip'}
	| {
			readonly type: 'write';
			readonly x: number;
			readonly y: number;
			readonly text: string;
			readonly transformers: ReadonlyArray<(line: string, index: number) => string>;
	  };

export type InkOutput = {readonly height: number; readonly operations: readonly InkOperation[]};

/** Ink drops or resizes zero-width characters, and carries colors across line breaks. */
const needsCells = (text: string): boolean =>
	/[\p{Default_Ignorable_Code_Point}\p{Mark}]/u.test(text) || (text.includes('\n') && text.includes('\u{1B}'));

/** Concatenates a frame whose texts are written left to right without overlap. Returns null for any other frame. */
export const joinRows = ({
	height,
	operations,
}: InkOutput): {readonly output: string; readonly height: number} | null => {
	const rows = Array.from({length: height}, () => '');
	for (const operation of operations) {
		if (operation.type !== 'write' || needsCells(operation.text)) {
			return null;
		}

		const {x, y, text, transformers} = operation;
		for (const [index, line] of text.split('\n').entries()) {
			const row = rows[y + index];
			const gap = x - measureStyledText(row ?? '');
			if (row === undefined || gap < 0) {
				return null;
			}

			let styled = line;
			for (const transform of transformers) {
				styled = transform(styled, index);
			}

			rows[y + index] = row + ' '.repeat(gap) + styled;
		}
	}

	return {output: rows.map(row => row.trimEnd()).join('\n'), height};
};

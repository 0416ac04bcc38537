/** Waits for a message by its facts, and leaves its sentences to the test's wording snapshot. */
import {expect} from 'vitest';
import type {KeyCommand} from '../../../source/tui/keys/table.ts';
import {getActiveBindings, getTopModal, type RootState} from '../../../source/tui/root/state.ts';
import {wording} from '../wording.ts';
import {idle, type Condition} from './conditions.ts';

type Reader = (root: RootState, rows: readonly string[]) => string;

/** Matches the `12s` of a timer, which depends on how the work interleaves with the clock. */
const secondsPattern = /\b\d+s\b/gv;

const normalize = (text: string): string =>
	text
		.replaceAll(secondsPattern, 'Ns')
		.replaceAll(/[ ─]{2,}/gv, '  ')
		.replaceAll(/\s*\n\s*/gv, '\n')
		.trim();

const message = (name: string, facts: readonly string[], read: Reader): Condition => ({
	name: [name, ...facts].join(' with '),
	isMet(root, rows) {
		const text = read(root, rows);
		return text.trim() !== '' && facts.every(fact => text.includes(fact));
	},
	onDrawn(root, rows) {
		expect(normalize(read(root, rows))).toEqual(wording());
	},
});

/** Returns an empty text until it is drawn. It may wrap, so only its start is compared. */
const whenDrawn = (text: string | null | undefined, rows: readonly string[]): string =>
	text && rows.some(row => row.includes(text.slice(0, 20))) ? text : '';

/** The status line, above the key hints. */
export const notice = (...facts: readonly string[]): Condition =>
	message('a notice', facts, ({flash}, rows) => whenDrawn(flash?.text, rows));

/** The notice that says why a key does not work now. */
export const refusal = (command: KeyCommand): Condition =>
	message(`the refusal of ${command}`, [], (root, rows) => {
		const reason = getActiveBindings(root).find(({verb}) => verb === command)?.unavailable ?? null;
		return reason !== null && root.flash?.text.includes(reason) === true ? whenDrawn(root.flash.text, rows) : '';
	});

/** The lines that have all of these facts within one pane. */
export const lineWith = (...facts: readonly string[]): Condition =>
	message('a line', facts, (_, rows) =>
		rows
			.flatMap(row => row.split('│'))
			.filter(text => facts.every(fact => text.includes(fact)))
			.join('\n'),
	);

function getInputError(root: RootState): string | null {
	const modal = getTopModal(root);
	if (modal?.kind === 'ask') {
		return modal.inputError;
	}

	return modal !== null && 'error' in modal ? modal.error : null;
}

/** A question or a form has rejected what was typed. */
export const inputError = (...facts: readonly string[]): Condition =>
	message('an input error', facts, (root, rows) => whenDrawn(getInputError(root), rows));

/** Everything between the header and the key hints, once nothing is loading. Combine it with a state. */
export const screenText = message('a loaded screen', [], (root, rows) =>
	idle.isMet(root, rows) ? rows.slice(1, -1).join('\n') : '',
);

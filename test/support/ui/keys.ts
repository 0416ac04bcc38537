import {keyTable, type KeyCommand} from '../../../source/tui/keys/table.ts';

const escape = '\u{1B}';

const keySequences: Readonly<Record<string, string>> = {
	enter: '\r',
	escape,
	tab: '\t',
	'shift-tab': `${escape}[Z`,
	space: ' ',
	up: `${escape}[A`,
	down: `${escape}[B`,
	right: `${escape}[C`,
	left: `${escape}[D`,
	'page-up': `${escape}[5~`,
	'page-down': `${escape}[6~`,
	home: `${escape}[H`,
	end: `${escape}[F`,
	backspace: '\u{7F}',
	delete: `${escape}[3~`,
};

/** Returns the bytes that a terminal sends for a named key. */
export const encodeKey = (name: string): string => {
	const known = keySequences[name];
	if (known !== undefined) {
		return known;
	}

	return name.startsWith('ctrl-') ? String.fromCodePoint((name.codePointAt(5) ?? 96) - 96) : name;
};

/** Returns the first key bound to a command, so that tests do not depend on the bindings. */
export const getCommandKey = (verb: KeyCommand): string => keyTable[verb].keys[0];

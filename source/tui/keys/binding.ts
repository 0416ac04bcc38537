import type {Action} from '../../actions/action.ts';
import {defineActionKey, keyTable, type KeyGroup, type KeyCommand} from './table.ts';

/**
 * A key binding of a screen or modal. A null `hint` hides it from the hint bar. If `unavailable` is set, pressing the
 * key displays that reason instead of running the command.
 */
export type Binding = {
	readonly verb: KeyCommand;
	readonly keys: readonly string[];
	readonly label: string;
	readonly hint: string | null;
	readonly group: KeyGroup;
	readonly danger: boolean;
	readonly unavailable: string | null;
};

type BindingOptions = {
	/** True uses the default hint from the key table; a string overrides it. */
	readonly hint?: boolean | string;
	readonly label?: string;
	readonly unavailable?: string | null;
};

/** Creates a binding for a key table entry or an action. */
export const bind = (source: KeyCommand | Action, {hint = false, label, unavailable = null}: BindingOptions = {}): Binding => {
	const [verb, key] = typeof source === 'string' ? [source, keyTable[source]] : [source.name as KeyCommand, defineActionKey(source)];
	return {
		verb,
		keys: key.keys,
		label: label ?? key.label,
		hint: hint === true ? key.hint : (hint === false ? null : hint),
		group: key.group,
		danger: key.danger,
		unavailable,
	};
};

export const navigationBindings: readonly Binding[] = (['down', 'up', 'page-down', 'page-up', 'first', 'last'] as const).map(verb => bind(verb));

export const findBinding = (bindings: readonly Binding[], name: string): Binding | null => bindings.find(({keys}) => keys.includes(name)) ?? null;

const keyDisplayNames: Readonly<Record<string, string>> = {
	enter: '⏎',
	escape: 'esc',
	up: '↑',
	down: '↓',
	left: '←',
	right: '→',
	'page-up': 'PgUp',
	'page-down': 'PgDn',
	home: 'Home',
	end: 'End',
	tab: 'Tab',
	'shift-tab': 'Shift-Tab',
};

export const formatKeyName = (name: string): string => keyDisplayNames[name] ?? name;

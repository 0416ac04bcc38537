import {describe, expect, it} from 'vitest';
import {bind, type KeyCommand} from '../../../source/tui/keys/table.ts';
import {searchCommands} from '../../../source/tui/modals/palette.tsx';

const bindings = [
	bind('runbook', {label: 'read the runbook page'}),
	bind('adopt', {label: 'plan adopting a resource into this release'}),
	bind('repair', {label: 'list available repairs'}),
	bind('rollback', {label: 'roll back the release (opens a plan)'}),
];

const search = (typed: string): readonly KeyCommand[] => searchCommands(bindings, typed).map(({verb}) => verb);

describe('command palette', () => {
	it('lists all commands in order for an empty query', () => {
		expect(search('')).toEqual(bindings.map(({verb}) => verb));
		expect(search(' ')).toEqual(search(''));
	});

	it('ranks word-prefix matches in the label or name first', () => {
		expect(search('rep')[0]).toBe('repair');
		expect(search('REP')[0]).toBe('repair');
		expect(search('plan')).toEqual(['adopt', 'rollback']);
		expect(search('roll b')).toEqual(['rollback']);
		expect(search('adopt')[0]).toBe('adopt');
	});

	it('ranks substring matches above fuzzy matches', () => {
		expect(search('book')[0]).toBe('runbook');
		expect(search('llbac')).toEqual(['rollback']);
		expect(search('rbp')).toContain('runbook');
	});

	it('returns nothing when no command matches', () => {
		expect(search('xyz')).toEqual([]);
	});
});

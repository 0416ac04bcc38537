import {describe, expect, it} from 'vitest';
import {bind, type KeyCommand} from '../../../source/tui/keys/table.ts';
import {searchCommands} from '../../../source/tui/modals/palette.tsx';

const bindings = [
	bind('runbook', {label: 'read the runbook page'}),
	bind('adopt', {label: 'plan adopting a resource into this release'}),
	bind('repair', {label: 'list available repairs'}),
	bind('rollback', {label: 'roll back the release (opens a plan)'}),
];

const found = (typed: string): readonly KeyCommand[] => searchCommands(bindings, typed).map(({verb}) => verb);

describe('command palette', () => {
	it('lists all commands in order for an empty query', () => {
		expect(found('')).toEqual(bindings.map(({verb}) => verb));
		expect(found(' ')).toEqual(found(''));
	});

	it('ranks word-prefix matches in the label or name first', () => {
		expect(found('rep')[0]).toBe('repair');
		expect(found('REP')[0]).toBe('repair');
		expect(found('plan')).toEqual(['adopt', 'rollback']);
		expect(found('roll b')).toEqual(['rollback']);
		expect(found('adopt')[0]).toBe('adopt');
	});

	it('ranks substring matches above fuzzy matches', () => {
		expect(found('book')[0]).toBe('runbook');
		expect(found('llbac')).toEqual(['rollback']);
		expect(found('rbp')).toContain('runbook');
	});

	it('returns nothing when no command matches', () => {
		expect(found('xyz')).toEqual([]);
	});
});

import {describe, expect, it} from 'vitest';
import {bind, findBinding, keyTable, type KeyCommand} from '../../../source/tui/keys/table.ts';

const commands = Object.keys(keyTable) as KeyCommand[];

describe('key table', () => {
	it('binds each key to one command', () => {
		const keys = commands.flatMap(verb => [...keyTable[verb].keys]);
		expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
	});

	it('labels every command without a trailing period', () => {
		expect(commands.filter(verb => keyTable[verb].label === '' || keyTable[verb].label.endsWith('.'))).toEqual([]);
	});

	it('marks the commands that can lead to a change as dangerous', () => {
		expect(commands.filter(verb => keyTable[verb].danger)).toEqual([
			'rollback',
			'upgrade',
			'unlock',
			'adopt',
			'restart',
			'delete-pod',
			'flux',
			'uninstall',
			'keep-history',
			'acknowledge',
			'run',
			'force',
			'recreate',
		]);
	});
});

describe('findBinding', () => {
	it('finds a binding by key name', () => {
		const bindings = [bind('down'), bind('open', {hint: 'go', unavailable: 'nothing is there'})];
		expect(findBinding(bindings, 'enter')).toMatchObject({
			verb: 'open',
			hint: 'go',
			unavailable: 'nothing is there',
		});
		expect(findBinding(bindings, 'down')?.hint).toBeNull();
		expect(findBinding(bindings, 'x')).toBeNull();
	});
});

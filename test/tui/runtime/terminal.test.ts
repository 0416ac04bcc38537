import {describe, expect, it} from 'vitest';
import {buildClipboardSequence} from '../../../source/tui/runtime/terminal.ts';

const encoded = Buffer.from('helm rollback api 12').toString('base64');

describe('buildClipboardSequence', () => {
	it('uses OSC 52 and strips the trailing newline', () => {
		expect(buildClipboardSequence('helm rollback api 12\n', {TERM: 'xterm'})).toBe(`\u{1B}]52;c;${encoded}\u{7}`);
	});

	it('adds a passthrough sequence inside tmux', () => {
		expect(buildClipboardSequence('helm rollback api 12', {TERM: 'tmux-256color', TMUX: '/tmp/tmux,1,0'})).toBe(
			`\u{1B}]52;c;${encoded}\u{7}\u{1B}Ptmux;\u{1B}\u{1B}]52;c;${encoded}\u{7}\u{1B}\\`,
		);
	});

	it('splits long text into chunks for GNU screen', () => {
		const long = buildClipboardSequence('x'.repeat(2000), {TERM: 'screen'});
		const pieces = long.split('\u{1B}\\').filter(piece => piece !== '');
		expect(pieces.length).toBeGreaterThan(1);
		expect(pieces.every(piece => piece.startsWith('\u{1B}P') && piece.length <= 702)).toBe(true);
		expect(pieces.map(piece => piece.slice(2)).join('')).toBe(
			`\u{1B}]52;c;${Buffer.from('x'.repeat(2000)).toString('base64')}\u{7}`,
		);
	});
});

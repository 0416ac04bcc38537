import {describe, expect, it} from 'vitest';
import {getDisplayWidth} from '../../source/shared/text-layout.ts';
import type {TerminalSize} from '../../source/tui/state/environment.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {open} from '../support/ui/drive.ts';
import {readGoldenFrame} from '../support/ui/golden.ts';
import {visitAllScreens} from '../support/ui/walk.ts';

const captureFrames = async (size: TerminalSize): Promise<ReadonlyMap<string, string>> => {
	const {session, clock} = await demoSession();
	const ui = open(session, {size});
	const frames = new Map<string, string>();
	try {
		await visitAllScreens(ui, clock, async name => {
			frames.set(name, await ui.frame());
		});
	} finally {
		await ui.close();
	}

	return frames;
};

const splitLines = (frame: string): readonly string[] => frame.split('\n');

describe.each([
	{columns: 80, rows: 24},
	{columns: 160, rows: 50},
])('screens at $columns columns and $rows rows', size => {
	it('match the golden files', async () => {
		const frames = await captureFrames(size);
		expect(frames.size).toBeGreaterThan(25);
		for (const [name, frame] of frames) {
			expect(frame, name).toBe(readGoldenFrame(name, size, frame));
		}
	}, 240_000);
});

describe.each([
	{columns: 80, rows: 24},
	{columns: 80, rows: 23},
	{columns: 100, rows: 30},
])('layout at $columns columns and $rows rows', size => {
	it('fits every screen and keeps the header, hints and warnings visible', async () => {
		const frames = await captureFrames(size);
		for (const [name, frame] of frames) {
			const lines = splitLines(frame);
			expect(lines, name).toHaveLength(size.rows);
			expect(
				lines.filter(line => getDisplayWidth(line) > size.columns),
				name,
			).toEqual([]);
			expect(lines[0], name).toContain('DEMO');
			expect(lines[0], name).toContain('helm 4.3.1');
			// The last line is reserved for key hints.
			expect(lines.at(-1), name).toMatch(/ (?:esc|\? help|q quit|ctrl-c)/v);
			if (!name.startsWith('decision') || name === 'decision-healthy') {
				continue;
			}

			expect(frame, name).toMatch(/^ [▲○◷✖] \S/mv);
			expect(frame, name).toContain('Do not');
		}

		expect(frames.get('decision'), 'the recommended option').toMatch(/▸ Roll back to revision 1 \(recommended\)/v);
		expect(frames.get('decision-evidence'), 'the recommended option').toMatch(
			/Roll back to revision 1 \(recommended\)/v,
		);
	}, 240_000);
});

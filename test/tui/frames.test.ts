import {describe, expect, it} from 'vitest';
import {ok} from '../../source/shared/result.ts';
import {getDisplayWidth} from '../../source/shared/text-layout.ts';
import type {TerminalSize} from '../../source/tui/state/environment.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {open} from '../support/ui/drive.ts';
import {visitAllScreens} from '../support/ui/walk.ts';

const captureFrames = async (size: TerminalSize, locale: string): Promise<ReadonlyMap<string, string>> => {
	const {session, clock} = await demoSession();
	const lines = ['loading model', 'FATAL cannot open /models/v9.bin'];
	const ui = open(
		{...session, cluster: {...session.cluster!, log: async ({pod}) => ok(pod.startsWith('fraud-') ? lines : null)}},
		{size, environment: {LANG: locale, TERM: 'xterm-256color'}},
	);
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

/** The screens whose layout changes on a large terminal. */
const wideLayouts = new Set(['releases', 'decision', 'decision-outage', 'history-long', 'object', 'runbook', 'help']);

describe.each([
	{columns: 80, rows: 24, locale: 'C.UTF-8', hasSnapshots: true},
	{columns: 160, rows: 50, locale: 'C.UTF-8', hasSnapshots: true},
	{columns: 80, rows: 23, locale: 'C', hasSnapshots: false},
	{columns: 100, rows: 30, locale: 'C', hasSnapshots: false},
])('screens at $columns columns and $rows rows in locale $locale', ({locale, hasSnapshots, ...size}) => {
	it('fit, and keep the header, hints and warnings visible', async () => {
		const frames = await captureFrames(size, locale);
		expect(frames.size).toBeGreaterThan(25);
		for (const [name, frame] of frames) {
			if (hasSnapshots) {
				if (size.columns === 80 || wideLayouts.has(name)) {
					await expect(`${frame}\n`, name).toMatchFileSnapshot(
						`frames/${size.columns}x${size.rows}/${name}.txt`,
					);
				}
			} else {
				expect(frame, name).toMatch(/^\p{ASCII}*$/v);
				expect(frame, name).not.toMatch(/~$/v);
			}

			const lines = splitLines(frame);
			expect(lines, name).toHaveLength(size.rows);
			expect(
				lines.filter(line => getDisplayWidth(line) > size.columns),
				name,
			).toEqual([]);
			expect(lines[0], name).toContain('DEMO');

			// The last line is reserved for key hints.
			expect(lines.at(-1), name).toMatch(/ (?:esc|\? help|q quit|ctrl-c)/v);
			if (!name.startsWith('decision') || name === 'decision-healthy') {
				continue;
			}

			expect(frame, name).toMatch(/^ (?:[▲·◷✖]|[!x.] |\.\.) \S/mv);
			expect(frame, name).toMatch(/Options|No fix is known/v);
		}

		expect(frames.get('decision'), 'the recommended option').toMatch(
			/[>▸] Roll back to revision 1 \(recommended\)/v,
		);
	}, 240_000);
});

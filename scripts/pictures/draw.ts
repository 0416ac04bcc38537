/** The bundled entry point. It resolves one demo incident in the UI, and saves the steps as pictures and a film. */
import {mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {demoSession} from '../../test/support/ui/demo-session.ts';
import {open} from '../../test/support/ui/drive.ts';
import {drawSvg, type Frame} from './svg.ts';

const folder = process.argv[2]!;
const size = {columns: 90, rows: 21};
const {session, clock} = await demoSession({}, undefined, '../demo/recording');
const ui = open(session, {size, timeoutMs: 60_000});
const film: Frame[] = [];

const capture = async (seconds: number, ...expected: readonly string[]): Promise<void> => {
	await ui.see(...expected);
	await ui.frame();
	film.push({output: ui.terminal.written(), seconds});
};

const save = async (name: string, title: string, frames = film.slice(-1)): Promise<void> =>
	writeFile(path.join(folder, `${name}.svg`), await drawSvg(frames, size, title));

/** Lets the UI settle after every small step, so that each run produces the same frames. */
const passSeconds = async (seconds: number): Promise<void> => {
	for (let step = 0; step < seconds * 10; step++) {
		await clock.pass(100);
		await ui.frame();
	}
};

await mkdir(folder, {recursive: true});
await ui.see('● live', 'OOMKilled', 'unreadable');
ui.press('first');
await passSeconds(8);
await capture(3, 'OOMKilled', 'working');
await save('releases', 'The release list, with an outage at the top');

ui.press('open');
await capture(5, '1Gi → 64Mi', 'Roll back to revision 3');
await save('decision', 'Triage names the cause, the change behind it and the fix');

ui.press('tab-live');
await capture(3, 'RESTARTS', '412 MB');
ui.press('tab-history');
await capture(3, 'superseded', '1.7.4');
await save('history', 'What each revision changed');

ui.press('tab-decision');
await ui.see('Roll back to revision 3');
ui.press('open');
await capture(4, 'Preflight passed', 'Replaces');
await save('plan', 'A rollback plan');

ui.press('run');
await ui.see('to confirm');
ui.type('fraud');
await capture(1.5);
ui.type('\r');
await ui.gone('to confirm');
for (let second = 0; second < 15 && !ui.terminal.written().includes('The problem is gone'); second++) {
	await passSeconds(1);
	await capture(0.5);
}

await capture(2, 'The problem is gone');
ui.press('back');
await ui.see('1 Triage');
ui.press('back');
await passSeconds(1);
await ui.gone('OOMKilled');
await capture(3, 'RELEASE');
await save('demo', 'Finding an OOMKilled release and rolling it back', film);

for (const [name, title, keys, expected] of [
	['live', 'A stuck rollout, with the log of its failing pod', '/payments/api\r\r3', 'no such host'],
	['drift', 'Manual edits, and what the next upgrade does with them', '/shop/orders\r\r4', 'kubectl'],
	['record', 'A decoded release Secret', '/sh.helm.release.v1.api.v2\r\r', 'Select a value'],
] as const) {
	ui.type(keys);
	await capture(0, expected);
	await save(name, title);
	ui.press('back');
	await ui.see('clear filter');
	ui.press('back');
	await ui.gone('clear filter');
}

await ui.close();

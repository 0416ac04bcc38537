/** The bundled entry point that navigates through the demo and saves screenshots. */
import {mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {demoSession} from '../../test/support/ui/demo-session.ts';
import {open} from '../../test/support/ui/drive.ts';
import {backToList, openRelease} from '../../test/support/ui/walk.ts';
import {drawSvg} from './svg.ts';

const folder = process.argv[2]!;
const size = {columns: 100, rows: 30};
const {session} = await demoSession();
const ui = open(session, {size, environment: {LANG: 'en_US.UTF-8', TERM: 'xterm-256color'}});

const saveScreenshot = async (name: string, title: string): Promise<void> => {
	await ui.frame();
	await writeFile(path.join(folder, `${name}.svg`), await drawSvg(ui.terminal.written(), size, title));
};

await mkdir(folder, {recursive: true});
// Wait for the record bodies, which load after the labels and reveal corrupt records.
await ui.see('last OK rev 1', 'unreadable', 'Rollback to 1', 'history kept', 'per release records');
await saveScreenshot('releases', 'Demo releases, sorted by severity');
await openRelease(ui, 'payments/api');
await ui.see('Roll back to revision 1');
await saveScreenshot('decision', 'Options for a release whose upgrade was interrupted');
await backToList(ui);
await openRelease(ui, 'shop/web');
ui.press('tab-history');
await ui.see('WHEN', 'Upgrade complete');
await saveScreenshot('history', 'Release history');
await backToList(ui);
await openRelease(ui, 'payments/api');
await ui.see('Roll back to revision 1');
ui.press('open');
await ui.see('GO', '--history-max=0');
await saveScreenshot('plan', 'Rollback plan');
await ui.close();

import {expect, it} from 'vitest';
import {openCluster} from '../../sequence/manifests.ts';
import {lineWith, screenText} from '../../support/ui/messages.ts';
import {openInTest} from '../../support/ui/open-in-test.ts';
import {buildBody} from '../../values/release.ts';

it('marks an ignored key and explains the selected value', async () => {
	const body = buildBody({template: '{{ .Values.image.tag }}', config: {image: {tag: 'a', tga: 'b'}}});
	const {session} = await openCluster([{revision: 1, status: 'deployed', manifest: '', body}], []);
	const ui = openInTest(session, {size: {columns: 80, rows: 24}});
	await ui.see('shop/web');
	ui.press('open');
	await ui.see('5 Record');
	ui.type('5');
	await ui.see(lineWith('tga: b  #'), screenText);
	expect(ui.terminal.rows().findIndex((row, index) => index > 15 && /\w/v.test(row))).toBe(18);
	ui.press('down');
	await ui.see(lineWith('image.tag'));
	ui.press('last');
	await ui.see(lineWith('image.tga', 'image.tag'));
	expect(ui.terminal.rows().filter(row => row.includes('#'))).toHaveLength(1);
});

import {expect, it} from 'vitest';
import {openCluster} from '../../sequence/manifests.ts';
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
	await ui.see('tga: b  # probably ignored', 'Select a value');
	expect(ui.terminal.rows().findIndex(row => row.includes('Select a value'))).toBe(18);
	ui.press('down');
	await ui.see('Cannot tell what image.tag sets');
	ui.press('last');
	await ui.see('image.tga is probably ignored. Did you mean image.tag?');
	expect(ui.terminal.rows().filter(row => row.includes('#'))).toHaveLength(1);
});

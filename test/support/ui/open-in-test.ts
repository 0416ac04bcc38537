import {onTestFinished} from 'vitest';
import {open, type Driver} from './drive.ts';

/** Opens the UI and closes it when the current test finishes, even on failure. */
export const openInTest = (...opened: Parameters<typeof open>): Driver => {
	const ui = open(...opened);
	onTestFinished(async () => {
		await ui.close();
	});
	return ui;
};

import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type {TerminalSize} from '../../../source/tui/state/environment.ts';

const folder = path.join(import.meta.dirname, '../../tui/frames');

const isRenewing = (process.env['RENEW_FRAMES'] ?? '') !== '';

/**
 * Returns the expected frame from `test/tui/frames/SIZE/NAME.txt`, or null if that file does not exist.
 * With `RENEW_FRAMES=1`, writes `frame` to the file first. Review the diff before committing it.
 */
export const readGoldenFrame = (name: string, {columns, rows}: TerminalSize, frame: string): string | null => {
	const file = path.join(folder, `${columns}x${rows}`, `${name}.txt`);
	if (isRenewing) {
		mkdirSync(path.dirname(file), {recursive: true});
		writeFileSync(file, `${frame}\n`);
	}

	return existsSync(file) ? readFileSync(file, 'utf8').slice(0, -1) : null;
};

import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {zipSync} from 'fflate';
import {afterAll, expect, it} from 'vitest';
import {findSnapshot} from '../../source/offline/files/find-snapshot.ts';
import {readInput} from '../../source/shared/read-input.ts';

const root = mkdtempSync(path.join(tmpdir(), 'helm-triage-'));
const snapshot = readFileSync(path.join(import.meta.dirname, '../../fixtures/snapshots/format-1.tar.gz'));
const text = new TextEncoder().encode('text');

afterAll(() => {
	rmSync(root, {recursive: true});
});

it.each([
	['alone', {}, true],
	['beside a summary', {'summary.md': text}, true],
	['beside a dump', {'pods.yaml': text}, false],
	['beside another snapshot', {'second.tar.gz': snapshot}, false],
])(
	'finds a snapshot in a folder or zip file only if nothing else could be meant: %s',
	async (name, others, isFound) => {
		const files = {'failure.tar.gz': snapshot, ...others};
		const folder = path.join(root, name);
		mkdirSync(folder);
		for (const [file, bytes] of Object.entries(files)) {
			writeFileSync(path.join(folder, file), bytes);
		}

		writeFileSync(`${folder}.zip`, zipSync(files));
		for (const input of [folder, `${folder}.zip`]) {
			const found = await findSnapshot(input, {readInput});
			expect(found?.bytes.ok === true && snapshot.equals(found.bytes.value)).toBe(isFound);
			expect(found?.skipped).toEqual(isFound ? Object.keys(others) : undefined);
		}
	},
);

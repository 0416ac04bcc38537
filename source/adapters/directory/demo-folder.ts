import {existsSync} from 'node:fs';
import path from 'node:path';

/** Candidate locations relative to the bundle's entry point, its chunks and the source tree. */
const demoFolderCandidates = ['demo', '../demo', '../../../fixtures/scenarios/demo'];

/** Throws if the demo is missing, which indicates a broken build. */
export const findDemoFolder = (): string => {
	const found = demoFolderCandidates.map(candidate => path.join(import.meta.dirname, candidate)).find(folder => existsSync(path.join(folder, 'scenario.json')));
	if (found === undefined) {
		throw new Error('The demo data is missing from this installation. Reinstall helm-triage.');
	}

	return found;
};

import os from 'node:os';
import path from 'node:path';

/**
 * Returns `$VARIABLE/helm-triage`, or the fallback under the home directory.
 * Relative values are ignored, as the XDG Base Directory Specification requires, so the result never depends on the
 * working directory.
 */
export const getXdgDirectory = (environment: Readonly<Record<string, string | undefined>>, variable: string, ...fallbackSegments: readonly string[]): string => {
	const configured = environment[variable];
	const home = environment['HOME'];
	const base = configured !== undefined && path.isAbsolute(configured)
		? configured
		: path.join(home !== undefined && path.isAbsolute(home) ? home : os.homedir(), ...fallbackSegments);
	return path.join(base, 'helm-triage');
};

import os from 'node:os';
import path from 'node:path';

/**
 * Returns `$VARIABLE/helm-triage`, or the fallback under the home directory.
 * Relative values are ignored, as the XDG Base Directory Specification requires, so the result never depends on the
 * working directory.
 */
export const xdgFolder = (environment: Readonly<Record<string, string | undefined>>, variable: string, ...below: readonly string[]): string => {
	const chosen = environment[variable];
	const home = environment['HOME'];
	const base = chosen !== undefined && path.isAbsolute(chosen)
		? chosen
		: path.join(home !== undefined && path.isAbsolute(home) ? home : os.homedir(), ...below);
	return path.join(base, 'helm-triage');
};

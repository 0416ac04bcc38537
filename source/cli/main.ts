import type {ExitCode} from '../core/problem/problem.ts';
import {processHost, type Host} from './output/host.ts';
import {version} from './version.ts';

const asksVersion = (line: readonly string[]): boolean => {
	const end = line.indexOf('--');
	return line.slice(0, end === -1 ? undefined : end).includes('--version');
};

/** Runs the CLI and returns its exit code. `--version` is handled before other modules are loaded. */
export const main = async (line: readonly string[], host: Host = processHost()): Promise<ExitCode> => {
	if (asksVersion(line)) {
		host.stdout.write(`${version}\n`);
		return 0;
	}

	const [{runEvery}, {compose}, {composeLocal}, {composeConfig}] = await Promise.all([
		import('./every-command.ts'),
		import('../composition.ts'),
		import('../composition-local.ts'),
		import('../composition-config.ts'),
	]);
	return runEvery(line, host, {
		compose,
		composeLocal,
		composeConfig,
		async startInterface(session, options) {
			const {start} = await import('../tui/start.tsx');
			return start(session, options);
		},
	});
};

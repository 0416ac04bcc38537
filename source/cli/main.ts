import {createProcessHost, type Host} from './output/host.ts';
import {version} from './version.ts';

const hasVersionFlag = (argv: readonly string[]): boolean => {
	const end = argv.indexOf('--');
	const index = argv.slice(0, end === -1 ? undefined : end).indexOf('--version');
	// After `upgrade`, the flag is the chart's version.
	return index !== -1 && !argv.slice(0, index).includes('upgrade');
};

/** Runs the CLI and returns its exit code. `--version` is handled before other modules are loaded. */
export const main = async (argv: readonly string[], host: Host = createProcessHost()): Promise<number> => {
	if (hasVersionFlag(argv)) {
		host.stdout.write(`${version}\n`);
		return 0;
	}

	const {start} = await import('./start.ts');
	return start(argv, host);
};

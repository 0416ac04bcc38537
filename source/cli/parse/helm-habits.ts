/** What people type out of habit with Helm. It works if the meaning is the same; otherwise the error names the equivalent. */
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Flag} from '../command.ts';
import {findFlag, takeBeforeSeparator} from './flags.ts';

const keepsValues =
	"upgrade always starts from the values of the latest revision, and uses the new chart's defaults with --chart. " +
	'Run it without the flag.';

const rollsBackByPlan =
	'Run it without the flag. If the upgrade fails, `helm-triage rollback NAME` plans the rollback.';

const flagHints: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	upgrade: {
		'--reuse-values': keepsValues,
		'--reset-then-reuse-values': keepsValues,
		'--atomic': rollsBackByPlan,
		'--rollback-on-failure': rollsBackByPlan,
	},
	values: {'--all': 'To print the computed values, run `helm-triage get values NAME --all`.'},
};

/** Every plan is a dry run against the server, so Helm's modes differ only in whether they are one. */
const dryRunModes: ReadonlyMap<string, string> = new Map([
	['--dry-run=server', '--dry-run'],
	['--dry-run=client', '--dry-run'],
	['--dry-run=none', '--dry-run=false'],
]);

/** Errors: `usage` for a flag of Helm that the command lacks. */
export function translateHelmFlags(
	command: string,
	tokens: readonly string[],
	knownFlags: readonly Flag[],
): Result<readonly string[]> {
	const options = takeBeforeSeparator(tokens);
	const habit = Object.entries(flagHints[command] ?? {}).find(
		([name]) => findFlag(name, knownFlags) === undefined && options.some(token => token.split('=', 1)[0] === name),
	);
	return habit === undefined
		? ok([...options.map(token => dryRunModes.get(token) ?? token), ...tokens.slice(options.length)])
		: fail('usage', `${command} has no ${habit[0]} flag.`, habit[1]);
}

const helmOnlyCommands =
	'create dependency env lint package plugin pull push registry repo search template test verify';

/** Returns null unless Helm has a command of this name. */
export function getHelmCommandHint(name: string): string | null {
	if (name === 'install') {
		return 'To install a release after a plan, run `helm-triage upgrade NAME --install --chart PATH`.';
	}

	return helmOnlyCommands.split(' ').includes(name) ? `Run \`helm ${name}\` with Helm itself.` : null;
}

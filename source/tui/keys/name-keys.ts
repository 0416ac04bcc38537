import {formatKeyName, keyTable, type KeyCommand} from './table.ts';

/** The key that does the job of each flag, and for the options form, what to choose there. */
const keysByFlag: Readonly<Record<string, readonly [verb: KeyCommand, setting?: string]>> = {
	acknowledge: ['acknowledge'],
	'client-dead': ['client-dead'],
	'force-conflicts': ['force'],
	keep: ['keep-history'],
	'keep-history': ['keep-history'],
	'keep-pods': ['options', 'Pods: keep'],
	'no-hooks': ['options', 'Hooks: skip'],
	suspend: ['flux'],
	timeout: ['options', 'Timeout'],
	wait: ['options', 'Wait'],
};

/** The lookbehind skips facts such as "was uninstalled with --keep-history". */
const advicePattern =
	/\b(plan again with|pass|use|add|(?<!ed )with) --([a-z-]+)(?:=(\w+)| (?:REASON|DURATION|(?<=acknowledge )[a-z-]+))?/giu;

const releaseKeys: ReadonlySet<KeyCommand> = new Set(['client-dead', 'force']);

/**
 * Advice is written for the command line. This names the key that does the same as a flag, if it is `available`. A
 * flag without a key stays, because the user then has to leave the UI.
 */
export const nameKeys = (text: string, available = releaseKeys): string =>
	text
		.replaceAll('pass them to helm-triage upgrade with --set, -f or --chart', 'press V to set values')
		.replaceAll(advicePattern, (advice: string, verb: string, flag: string, value: string | undefined) => {
			const [command, setting] = (Object.hasOwn(keysByFlag, flag) ? keysByFlag[flag] : undefined) ?? [];
			if (command === undefined || !available.has(command)) {
				return advice;
			}

			const lead = verb === 'with' ? 'with the key' : /^[A-Z]/u.test(verb) ? 'Press' : 'press';
			const choice = setting === undefined ? '' : ` (${setting}${value === undefined ? '' : `: ${value}`})`;
			return `${lead} ${formatKeyName(keyTable[command].keys[0])}${choice}`;
		})
		.replaceAll('--client-dead REASON', available.has('client-dead') ? 'K' : '$&');

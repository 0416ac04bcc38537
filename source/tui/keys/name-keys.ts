import {capitalize} from '../../shared/format.ts';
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
	recreate: ['recreate'],
	suspend: ['flux'],
	timeout: ['options', 'Timeout'],
	wait: ['options', 'Wait'],
};

/** The lookbehind skips facts such as "was uninstalled with --keep-history". */
const advicePattern =
	/\b(plan again with|pass|use|add|(?<!ed )with) --([a-z-]+)(?:=(\w+)(?:\/[\w.-]*\w)?| (?:REASON|DURATION|(?<=acknowledge )[a-z-]+))?/giu;

/** A command with further flags or resources is left as it is, because its key would not pass them. */
const commandPattern =
	/(?<lead>\b[Rr]un )?`?helm-triage (?<command>undo(?: \d[\w-]+)?|repair|upgrade|adopt|flux NAME suspend)(?:`|(?=[,.;)]| (?:restores|removes|deletes|lists|with the)\b))/gu;

function nameCommand(lead: string | undefined, command: string, textBefore: string): string {
	const [verb] = command.split(' ') as [KeyCommand];
	const isRun = lead?.toLowerCase() === 'run ';
	const name = `${isRun ? 'press' : 'the key'} ${formatKeyName(keyTable[verb].keys[0])}`;
	return /(?:^|\. )$/u.test(textBefore) && lead !== 'run ' ? capitalize(name) : name;
}

/** Names the key of a release that does the job of a command. */
const nameCommands = (text: string): string =>
	text.replaceAll(commandPattern, (_, lead: string | undefined, command: string, offset: number) =>
		nameCommand(lead, command, text.slice(0, offset)),
	);

const releaseKeys: ReadonlySet<KeyCommand> = new Set(['client-dead', 'force']);

/**
 * Advice is written for the command line. This names the key that does the same as a flag, if it is `available`. A
 * flag without a key stays, because the user then has to leave the UI. Without `available`, the text is about an open
 * release, and commands are replaced too.
 */
export const nameKeys = (text: string, available = releaseKeys): string =>
	(available === releaseKeys ? nameCommands(text) : text)
		.replaceAll(advicePattern, (advice: string, verb: string, flag: string, value: string | undefined) => {
			const [command, setting] = (Object.hasOwn(keysByFlag, flag) ? keysByFlag[flag] : undefined) ?? [];
			if (command === undefined || !available.has(command)) {
				return advice;
			}

			const lead = verb === 'with' ? 'with the key' : /^[A-Z]/u.test(verb) ? 'Press' : 'press';
			const choice = setting === undefined ? '' : ` (${setting}${value === undefined ? '' : `: ${value}`})`;
			return `${lead} ${formatKeyName(keyTable[command].keys[0])}${choice}`;
		})
		.replaceAll('helm-triage flux NAME suspend', available.has('flux') ? 'press Y' : '$&');

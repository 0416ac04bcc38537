import {counted} from '../text/plural.ts';

/** A team's addition to a runbook rule, from the config file. */
export type TeamNote = {
	/** May span several lines. */
	readonly note: string | null;
	readonly links: readonly string[];
	/** Single-line shell commands, ready to paste. */
	readonly commands: readonly string[];
};

/** Notes keyed by rule ID. */
export type TeamNotes = ReadonlyMap<string, TeamNote>;

/** Example: `note, 2 links`. */
export const noteInWords = ({note, links, commands}: TeamNote): string => [
	...note === null ? [] : ['note'],
	...links.length === 0 ? [] : [counted(links.length, 'link')],
	...commands.length === 0 ? [] : [counted(commands.length, 'command')],
].join(', ');

export const noteLines = ({note, links, commands}: TeamNote): readonly string[] => [...note?.split('\n') ?? [], ...links, ...commands];

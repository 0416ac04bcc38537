import {formatCount} from '../text/plural.ts';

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
export const summarizeTeamNote = ({note, links, commands}: TeamNote): string => [
	...note === null ? [] : ['note'],
	...links.length === 0 ? [] : [formatCount(links.length, 'link')],
	...commands.length === 0 ? [] : [formatCount(commands.length, 'command')],
].join(', ');

export const getTeamNoteLines = ({note, links, commands}: TeamNote): readonly string[] => [...note?.split('\n') ?? [], ...links, ...commands];

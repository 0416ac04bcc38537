import type {TeamNote} from '../../core/runbook/team-note.ts';
import {joinSafeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {indentLines, wrapText} from '../../core/text/wrap.ts';
import type {Output} from './output.ts';
import type {SafeJson} from './shown-json.ts';

export const serializeTeamNote = (note: TeamNote | null, output: Output): SafeJson => note === null
	? null
	: {note: note.note === null ? null : output.text(note.note), links: note.links.map(link => output.text(link)), commands: note.commands.map(command => output.text(command))};

/** Links and commands each get their own line and are never wrapped. */
export const formatTeamNote = ({note, links, commands}: TeamNote, output: Output, columns: number): SafeText => joinSafeText([
	safeLiteral('Team notes'),
	...note === null ? [] : indentLines(wrapText(output.text(note), columns - 2)),
	...indentLines([...links, ...commands].map(line => output.line(line))),
], safeLiteral('\n'));

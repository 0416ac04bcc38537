import type {TeamNote, TeamNotes} from '../../runbook/team-note.ts';
import {suggestClosestMatch} from '../../text/suggest.ts';
import {createListReader, readConfigEntries, readNonEmptyString, readSingleLineString, readConfigSection, type ConfigReader} from '../read.ts';

const readTeamNote: ConfigReader<TeamNote> = (field, source) => {
	const previousErrorCount = source.count();
	const values = readConfigSection(field, source, 'runbook.ROW', {note: readNonEmptyString, links: createListReader(readSingleLineString), commands: createListReader(readSingleLineString)});
	if (values === null) {
		return null;
	}

	const {note} = values;
	const [links, commands] = [values.links ?? [], values.commands ?? []];
	const isEmpty = note === null && links.length === 0 && commands.length === 0;
	return isEmpty && source.count() === previousErrorCount ? source.fault(field.at, `${field.name} is empty: add a note, links or commands`) : {note, links, commands};
};

/** Reads the team's notes, keyed by runbook rule ID. */
export const readRunbookSection: ConfigReader<TeamNotes> = (field, source) => {
	const notes = new Map<string, TeamNote>();
	for (const {key, keyAt, value} of readConfigEntries(field, source) ?? []) {
		if (!source.rows.includes(key)) {
			const suggestion = suggestClosestMatch(key, source.rows);
			source.fault(keyAt, `unknown runbook rule ${JSON.stringify(key)}. ${suggestion === null ? 'Run `helm-triage runbook` to list the rules' : `Did you mean ${suggestion}?`}`);
			continue;
		}

		const note = readTeamNote(value, source);
		if (note !== null) {
			notes.set(key, note);
		}
	}

	return notes;
};

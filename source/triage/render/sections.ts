/** The evidence as plain lines, for documents and logs that have no columns. */
import type {Finding, Triage} from '../types.ts';
import {fitRows, listRows, type Row} from './rows.ts';

export type EvidenceSection = {readonly label: Row['section']; readonly lines: readonly string[]};

const maxRows = 20;

/** The further changes of an event continue its line. */
function formatLines(rows: readonly Row[]): readonly string[] {
	const lines: string[] = [];
	for (const {age, text, emphasis, aside} of rows) {
		const line = [text, emphasis, aside].filter(part => part !== undefined).join(' ');
		if (age === '') {
			lines.push(`${lines.pop()!}; ${line}`);
		} else {
			lines.push(age === undefined ? line : `[${age}] ${line}`);
		}
	}

	return lines;
}

/** Lists the most important rows of the wanted sections. Empty sections are left out. */
export function listEvidenceSections(
	triage: Triage,
	finding: Finding | undefined,
	labels: ReadonlyArray<Row['section']>,
): readonly EvidenceSection[] {
	const rows = listRows(triage, finding).filter(({section}) => labels.includes(section));
	const sections = Map.groupBy(
		fitRows(rows, maxRows, () => 1),
		({section}) => section,
	);
	return Array.from(sections, ([label, items]) => ({label, lines: formatLines(items)}));
}

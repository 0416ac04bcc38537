import type {ObjectsFault, OtherObject} from '../../core/object/read-objects.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import {fail, type Problem} from '../../core/problem/problem.ts';
import {hasContent, parseInput, type InputLimits} from '../../core/record/parse-input.ts';

export type Parsed = {
	readonly records: readonly StoredRecord[];
	readonly others: readonly OtherObject[];
	/** Parse errors, each with its file and line. */
	readonly problems: readonly Problem[];
	/** What was stripped from the file. */
	readonly notes: readonly string[];
	/** Whether the file contains nothing to read. */
	readonly isSkipped: boolean;
};

const unreadable = (message: string, hint: string | null = null): Problem => fail('input-unreadable', message, hint).problem;

const faultIn = (name: string, {message, line, record}: ObjectsFault): Problem => unreadable(`${name} line ${line}: ${message}${record === null ? '' : `, in a section that mentions ${record}`}.`);

/** Syntax errors are reported only for files that contain objects, or whose name says that they should. */
export const parseFile = (bytes: Uint8Array, {name, promised}: {readonly name: string; readonly promised: boolean}, limits: InputLimits): Parsed => {
	const input = parseInput(bytes, name, limits);
	const records = [...input.records, ...input.bare.map(({stored}) => stored).filter(({object}) => object.name !== '')];
	// The templates of a packaged chart are not live objects.
	if (records.length === 0 && name.endsWith('.tgz') && input.notes.some(note => note.includes('/Chart.yaml'))) {
		return {records, others: [], problems: [], notes: [], isSkipped: true};
	}

	const problems = [
		...input.problems,
		...promised || hasContent(input) ? input.faults.map(fault => faultIn(fault.file, fault)) : [],
		...input.bare
			.filter(({stored}) => stored.object.name === '')
			.map(({decoded: {fault}}) => unreadable(`${name} cannot be decoded. ${fault?.message ?? 'The release has no name.'}`, 'Run `helm-triage decode FILE` for details.')),
	];
	if (promised && input.kind === 'binary' && problems.length === 0) {
		problems.push(unreadable(`${name} is binary data without Helm records.`, 'Only gzip, tar and zip are read. Unpack other archives first.'));
	}

	return {
		records,
		others: input.others,
		problems,
		notes: input.kind === 'empty' ? [`${name} is empty.`] : input.notes,
		isSkipped: input.kind !== 'empty' && !hasContent(input) && problems.length === 0,
	};
};

import type {DumpParseError, NonRecordObject} from '../../core/object/read-objects.ts';
import type {StoredRecord} from '../../core/object/stored-object.ts';
import {fail, type AppError} from '../../core/problem/problem.ts';
import {hasContent, parseInput, type InputLimits} from '../../core/record/parse-input.ts';

export type ParsedFile = {
	readonly records: readonly StoredRecord[];
	readonly others: readonly NonRecordObject[];
	/** Parse errors, each with its file and line. */
	readonly problems: readonly AppError[];
	/** What was stripped from the file. */
	readonly notes: readonly string[];
	/** Whether the file contains nothing to read. */
	readonly isSkipped: boolean;
};

const createUnreadableError = (message: string, hint: string | null = null): AppError => fail('input-unreadable', message, hint).problem;

const createSyntaxError = (name: string, {message, line, record}: DumpParseError): AppError => createUnreadableError(`${name} line ${line}: ${message}${record === null ? '' : `, in a section that mentions ${record}`}.`);

/** Syntax errors are reported only for files that contain objects, or whose name says that they should. */
export const parseFile = (bytes: Uint8Array, {name, expectsObjects: expectsResources}: {readonly name: string; readonly expectsObjects: boolean}, limits: InputLimits): ParsedFile => {
	const input = parseInput(bytes, name, limits);
	const records = [...input.records, ...input.bare.map(({stored}) => stored).filter(({object}) => object.name !== '')];
	// The templates of a packaged chart are not live objects.
	if (records.length === 0 && name.endsWith('.tgz') && input.notes.some(note => note.includes('/Chart.yaml'))) {
		return {records, others: [], problems: [], notes: [], isSkipped: true};
	}

	const problems = [
		...input.problems,
		...expectsResources || hasContent(input) ? input.faults.map(error => createSyntaxError(error.file, error)) : [],
		...input.bare
			.filter(({stored}) => stored.object.name === '')
			.map(({decoded: {fault: error}}) => createUnreadableError(`${name} cannot be decoded. ${error?.message ?? 'The release has no name.'}`, 'Run `helm-triage decode FILE` for details.')),
	];
	if (expectsResources && input.kind === 'binary' && problems.length === 0) {
		problems.push(createUnreadableError(`${name} is binary data without Helm records.`, 'Only gzip, tar and zip are read. Unpack other archives first.'));
	}

	return {
		records,
		others: input.others,
		problems,
		notes: input.kind === 'empty' ? [`${name} is empty.`] : input.notes,
		isSkipped: input.kind !== 'empty' && !hasContent(input) && problems.length === 0,
	};
};

import {parseRevision, defineBooleanFlag} from '../../core/command/flags.ts';
import {hasDifferences} from '../../core/diff/summary.ts';
import {formatRevisionDiff} from '../../core/diff/tell.ts';
import type {RevisionDiff} from '../../core/diff/types.ts';
import {fail, ok, type ExitCode, type AppError, type Result} from '../../core/problem/problem.ts';
import type {Redactor} from '../../core/redact/redactor.ts';
import {compareRevisions, type CompareQuery} from '../../use-cases/compare-revisions.ts';
import type {Command, CommandContext} from '../command.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/release-named.ts';
import {serializeRevisionDiff} from './diff/json.ts';
import {formatDiffOutput} from './diff/text.ts';

export const diffCommand: Command = {
	name: 'diff',
	summary: 'Compare the values and manifests of two revisions',
	usage: ['diff NAME', 'diff NAME REVISION', 'diff NAMESPACE/NAME REVISION REVISION'],
	examples: ['diff payments/api', 'diff payments/api 3 5', 'diff api@3 api@5'],
	notes: [
		'Compares the stored chart, values, manifest and hooks, not live resources. By default it compares the latest revision with the previous one; given one revision, it compares that with the latest.',
		'Ignores comments, whitespace and key order. Secrets are replaced with fingerprints; equal values have equal fingerprints.',
		'Exits 0 if nothing differs, 3 if anything does, and 8 if a record is corrupt.',
	],
	flags: [revisionFlag, defineBooleanFlag('all', 'Include the chart\'s default values')],
	outputs: ['text', 'json'],
	async run(context) {
		const query = parseDiffArguments(context);
		return query.ok ? runDiff(query.value, context) : context.output.problem(query.problem);
	},
};

/** After this time, the diff falls back to a summary. The field comparison and the line diff are timed separately. */
const diffTimeoutMs = 2000;

const parseDiffArguments = (context: CommandContext): Result<CompareQuery> => {
	const {positionals, flags} = context;
	const release = resolveReleaseArgument(context, diffCommand, {maxPositionals: 3, revisions: true});
	if (!release.ok) {
		return release;
	}

	const {namespace, name, revision} = release.value;
	const numbers: number[] = revision === null ? [] : [revision];
	for (const argument of positionals.slice(1)) {
		const prefix = [`${name}@`, `${namespace}/${name}@`].find(candidate => argument.startsWith(candidate)) ?? '';
		const number = parseRevision(argument.slice(prefix.length));
		if (!number.ok) {
			return number;
		}

		numbers.push(number.value);
	}

	const [before = null, after = null] = numbers;
	return numbers.length > 2
		? fail('usage', 'diff compares two revisions, but three were given.', 'Remove one of them.')
		: ok({
			namespace, name, before, after, all: flags.isSet('all'), limit: diffTimeoutMs,
		});
};

const runDiff = async (query: CompareQuery, {output, open, format, signal}: CommandContext): Promise<ExitCode> => {
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(compareRevisions(session.value, query, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	const interrupted = await printDiff(result.value, session.value.redactor, {output, format, signal});
	if (interrupted !== null) {
		return output.problem(interrupted);
	}

	const [fault] = result.value.faults;
	if (fault !== undefined) {
		return output.problem(fail('record-fault', fault.message, fault.hint).problem);
	}

	return hasDifferences(result.value) ? 3 : 0;
};

/** Returns an error instead of printing if the comparison was interrupted. */
const printDiff = async (value: RevisionDiff, redactor: Redactor, {output, format, signal}: Pick<CommandContext, 'output' | 'format' | 'signal'>): Promise<AppError | null> => {
	if (format === 'json') {
		output.json(serializeRevisionDiff(value, {output, redactor}));
		return null;
	}

	const deadline = performance.now() + diffTimeoutMs;
	const lines = formatRevisionDiff(value, {redactor, isLate: () => performance.now() >= deadline});
	if (signal.aborted) {
		return fail('interrupted', 'Comparing the revisions was interrupted.').problem;
	}

	output.print(formatDiffOutput(value, lines, output));
	return null;
};

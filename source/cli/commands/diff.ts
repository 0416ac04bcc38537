import {compareRevisions, diffTimeoutMs, type CompareQuery} from '../../diff/collect.ts';
import {
	createObjectDiffRedactor,
	createValuesDiffRedactor,
	formatDiffSummary,
	formatRevisionDiff,
} from '../../diff/format.ts';
import {hasDifferences} from '../../diff/summary.ts';
import type {DiffHighlight, ObjectDiff, RevisionDiff} from '../../diff/types.ts';
import type {ChartIdentity} from '../../helm/types.ts';
import type {Redactor} from '../../redact/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {defineBooleanFlag, parseRevision} from '../../shared/flags.ts';
import {fail, type AppError, type ExitCode} from '../../shared/result.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import type {StyledLine} from '../../shared/styled-line.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {renderStyledLines} from '../output/color.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const serializeChart = ({name, version, appVersion}: ChartIdentity, context: RenderContext): SafeJson => ({
	name: context.output.text(name),
	version: context.output.text(version),
	appVersion: context.output.text(appVersion),
});

const serializeDiffChange = ({path, change, before, after}: FieldChange, {output}: RenderContext): SafeJson => ({
	path: output.text(formatFieldPath(path)),
	change: safeLiteral(change),
	before: toSafeJson(before, output.text),
	after: toSafeJson(after, output.text),
});

const serializeSummaryChange = ({address, path, before, after}: DiffHighlight, context: RenderContext): SafeJson => ({
	address: context.output.text(address),
	path: context.output.text(formatFieldPath(path)),
	before: toSafeJson(before, context.output.text),
	after: toSafeJson(after, context.output.text),
});

const serializeResourceDiff = (object: ObjectDiff, context: RenderContext): SafeJson => {
	const redactChange = createObjectDiffRedactor(context.redactor, object);
	return {
		address: context.output.text(object.address),
		hook: object.hook,
		source: context.output.text(object.source),
		state: safeLiteral(object.state),
		why: context.output.text(object.why),
		changes: object.changes.map(change => serializeDiffChange(redactChange(change), context)),
		faults: object.errors.map(({side, code, message, line, column}) => ({
			side: safeLiteral(side),
			code: safeLiteral(code),
			message: context.output.text(message),
			line,
			column,
		})),
	};
};

/** The documented format of `diff -o json`. Unknown values are null, and secrets are redacted by field path. */
const serializeRevisionDiff = (diff: RevisionDiff, context: RenderContext): SafeJson => {
	const {output, redactor} = context;
	const redactValueChange = createValuesDiffRedactor(redactor, diff.values);
	return {
		release: serializeReleaseReference(diff.release, output),
		before: diff.before,
		after: diff.after,
		chart: {before: serializeChart(diff.chart.before, context), after: serializeChart(diff.chart.after, context)},
		images: diff.images.map(change => serializeSummaryChange(change, context)),
		replicas: diff.replicas.map(change => serializeSummaryChange(change, context)),
		values: {
			computed: diff.values.computed,
			why: context.output.text(diff.values.why),
			changes: diff.values.changes.map(change => serializeDiffChange(redactValueChange(change), context)),
		},
		objects: diff.objects.map(object => serializeResourceDiff(object, context)),
		faults: diff.errors.map(({revision, code, message}) => ({
			revision,
			code: output.name(code),
			message: output.text(message),
		})),
		summary: diff.summary,
	};
};

/** Formats a diff of two revisions with a heading and summary. */
const formatDiffOutput = (diff: RevisionDiff, styledLines: readonly StyledLine[], output: Output): SafeText => {
	const lines = renderStyledLines(styledLines, output);
	return joinSafeText(
		[
			safeText`${formatReleaseReference(diff.release, output)}, revision ${diff.before ?? 0} → ${diff.after ?? 0}`,
			output.line(formatDiffSummary(diff.summary)),
			...(lines.length === 0 ? [] : [safeLiteral(''), ...lines]),
		],
		safeLiteral('\n'),
	);
};

export const diffCommand: Command = {
	name: 'diff',
	summary: 'Compare the values and manifests of two revisions',
	usage: ['diff NAME', 'diff NAME REVISION', 'diff NAMESPACE/NAME REVISION REVISION'],
	examples: ['diff payments/api', 'diff payments/api 3 5', 'diff api@3 api@5'],
	notes: [
		'Compares the stored chart, values, manifest and hooks, not live resources. ' +
			'By default it compares the latest revision with the previous one; ' +
			'given one revision, it compares that with the latest.',
		'Ignores comments, whitespace and key order. Secrets are replaced with fingerprints; equal values have equal fingerprints.',
		'Exits 0 if nothing differs, 3 if anything does, and 8 if a record is corrupt.',
	],
	flags: [
		revisionFlag,
		defineBooleanFlag('all', "Include the chart's default values"),
		defineBooleanFlag('full', 'Show every change in full'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const query = parseDiffArguments(context);
		return runDiff(query, context);
	},
};

const parseDiffArguments = (context: CommandContext): CompareQuery => {
	const {positionals, flags} = context;
	const {namespace, name, revision} = unwrap(
		resolveReleaseArgument(context, diffCommand, {maxPositionals: 3, revisions: true}),
	);
	const numbers: number[] = revision === null ? [] : [revision];
	for (const argument of positionals.slice(1)) {
		const prefix = [`${name}@`, `${namespace}/${name}@`].find(candidate => argument.startsWith(candidate)) ?? '';
		const number = unwrap(parseRevision(argument.slice(prefix.length)));
		numbers.push(number);
	}

	const [before = null, after = null] = numbers;
	if (numbers.length > 2) {
		throw new CommandError('usage', 'diff compares two revisions, but three were given.', 'Remove one of them.');
	}

	return {namespace, name, before, after, all: flags.isSet('all'), limit: diffTimeoutMs};
};

const runDiff = async (
	query: CompareQuery,
	{output, open, format, signal, flags}: CommandContext,
): Promise<ExitCode> => {
	const session = unwrap(await open());
	const result = await output.finish(compareRevisions(session, query, signal));
	const interrupted = await printDiff(result, session.redactor, {output, format, signal, flags});
	if (interrupted !== null) {
		return output.problem(interrupted);
	}

	const [error] = result.errors;
	if (error !== undefined) {
		throw new CommandError('record-fault', error.message, error.hint);
	}

	return hasDifferences(result) ? 3 : 0;
};

/** Returns an error instead of printing if the comparison was interrupted. */
const printDiff = async (
	value: RevisionDiff,
	redactor: Redactor,
	{output, format, signal, flags}: Pick<CommandContext, 'output' | 'format' | 'signal' | 'flags'>,
): Promise<AppError | null> => {
	if (format === 'json') {
		output.json(serializeRevisionDiff(value, {output, redactor}));
		return null;
	}

	const deadline = performance.now() + diffTimeoutMs;
	const lines = formatRevisionDiff(value, {
		redactor,
		condensed: !flags.isSet('full'),
		isLate: () => performance.now() >= deadline,
	});
	if (signal.aborted) {
		return fail('interrupted', 'Comparing the revisions was interrupted.').problem;
	}

	output.print(formatDiffOutput(value, lines, output));
	if (!flags.isSet('full') && lines.some(({text}) => text.includes('…'))) {
		output.print(safeLiteral('\nUse --full to show every change in full.'));
	}

	return null;
};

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
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {defineBooleanFlag, parseRevision} from '../../shared/flags.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {renderStyledLines} from '../output/color.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {joinBlocks} from '../output/layout.ts';
import {toSafeJson, type Output, type SafeJson, type RenderContext} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';

const serializeChart = ({name, version, appVersion}: ChartIdentity, output: Output): SafeJson => ({
	name: output.text(name),
	version: output.text(version),
	appVersion: output.text(appVersion),
});

const serializeDiffChange = ({path, change, before, after}: FieldChange, output: Output): SafeJson => ({
	path: output.text(formatFieldPath(path)),
	change: safeLiteral(change),
	before: toSafeJson(before, output.text),
	after: toSafeJson(after, output.text),
});

const serializeSummaryChange = ({address, path, before, after}: DiffHighlight, output: Output): SafeJson => ({
	address: output.text(address),
	path: output.text(formatFieldPath(path)),
	before: toSafeJson(before, output.text),
	after: toSafeJson(after, output.text),
});

const serializeResourceDiff = (object: ObjectDiff, {output, redactor}: RenderContext): SafeJson => {
	const redactChange = createObjectDiffRedactor(redactor, object);
	return {
		address: output.text(object.address),
		hook: object.hook,
		source: output.text(object.source),
		state: safeLiteral(object.state),
		why: output.text(object.why),
		changes: object.changes.map(change => serializeDiffChange(redactChange(change), output)),
		faults: object.errors.map(({side, code, message, line, column}) => ({
			side: safeLiteral(side),
			code: safeLiteral(code),
			message: output.text(message),
			line,
			column,
		})),
	};
};

/** The documented format of `diff -o json`. Unknown values are null, and secrets are redacted by field path. */
const serializeRevisionDiff = (diff: RevisionDiff, {output, redactor}: RenderContext): SafeJson => {
	const redactValueChange = createValuesDiffRedactor(redactor, diff.values);
	return {
		release: serializeReleaseReference(diff.release, output),
		before: diff.before,
		after: diff.after,
		chart: {before: serializeChart(diff.chart.before, output), after: serializeChart(diff.chart.after, output)},
		images: diff.images.map(change => serializeSummaryChange(change, output)),
		replicas: diff.replicas.map(change => serializeSummaryChange(change, output)),
		values: {
			computed: diff.values.computed,
			why: output.text(diff.values.why),
			changes: diff.values.changes.map(change => serializeDiffChange(redactValueChange(change), output)),
		},
		objects: diff.objects.map(object => serializeResourceDiff(object, {output, redactor})),
		faults: diff.errors.map(({revision, code, message}) => ({
			revision,
			code: output.name(code),
			message: output.text(message),
		})),
		summary: diff.summary,
	};
};

/** Formats a diff of two revisions with a heading and summary. */
function formatDiffOutput(diff: RevisionDiff, {output, redactor}: RenderContext, isFull: boolean): SafeText {
	const deadline = performance.now() + diffTimeoutMs;
	const lines = formatRevisionDiff(diff, {redactor, condensed: !isFull, isLate: () => performance.now() >= deadline});
	const isShortened = !isFull && lines.some(({text}) => text.includes('…'));
	return joinBlocks(
		[
			safeText`${formatReleaseReference(diff.release, output)}, revision ${diff.before ?? 0} → ${diff.after ?? 0}`,
			output.line(formatDiffSummary(diff.summary)),
		],
		renderStyledLines(lines, output),
		isShortened ? [safeLiteral('Use --full to show every change in full.')] : [],
	);
}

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
	run: async context => runDiff(parseDiffArguments(context), context),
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
	const renderContext = {output, redactor: session.redactor};
	if (format === 'json') {
		output.json(serializeRevisionDiff(result, renderContext));
	} else if (signal.aborted) {
		throw new CommandError('interrupted', 'Comparing the revisions was interrupted.');
	} else {
		output.print(formatDiffOutput(result, renderContext, flags.isSet('full')));
	}

	const [error] = result.errors;
	if (error !== undefined) {
		throw new CommandError('record-fault', error.message, error.hint);
	}

	return hasDifferences(result) ? 3 : 0;
};

import {createObjectDiffRedactor, createValuesDiffRedactor, type RedactedChange} from '../../../core/diff/redacted.ts';
import type {DiffChange, ObjectDiff, RevisionDiff, DiffHighlight} from '../../../core/diff/types.ts';
import {formatFieldPath} from '../../../core/drift/path.ts';
import type {ChartIdentity} from '../../../core/record/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import {toSafeJson, type SafeJson} from '../../output/shown-json.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const sanitizeOptionalText = (text: string | null, {output}: RenderContext): SafeJson => text === null ? null : output.text(text);

const serializeChart = ({name, version, appVersion}: ChartIdentity, context: RenderContext): SafeJson => ({name: sanitizeOptionalText(name, context), version: sanitizeOptionalText(version, context), appVersion: sanitizeOptionalText(appVersion, context)});

const serializeDiffChange = ({path, change}: DiffChange, {before, after}: RedactedChange, {output}: RenderContext): SafeJson => ({
	path: output.text(formatFieldPath(path)),
	change: safeLiteral(change),
	before: toSafeJson(before, output.text),
	after: toSafeJson(after, output.text),
});

const serializeSummaryChange = ({address, path, before, after}: DiffHighlight, context: RenderContext): SafeJson => ({
	address: sanitizeOptionalText(address, context),
	path: context.output.text(formatFieldPath(path)),
	before: toSafeJson(before, context.output.text),
	after: toSafeJson(after, context.output.text),
});

const serializeResourceDiff = (object: ObjectDiff, context: RenderContext): SafeJson => {
	const redactChange = createObjectDiffRedactor(context.redactor, object);
	return {
		address: sanitizeOptionalText(object.address, context),
		hook: object.hook,
		source: sanitizeOptionalText(object.source, context),
		state: safeLiteral(object.state),
		why: sanitizeOptionalText(object.why, context),
		changes: object.changes.map(change => serializeDiffChange(change, redactChange(change), context)),
		faults: object.faults.map(({side, code, message, line, column}) => ({
			side: safeLiteral(side), code: safeLiteral(code), message: context.output.text(message), line, column,
		})),
	};
};

/** The documented format of `diff -o json`. Unknown values are null, and secrets are redacted by field path. */
export const serializeRevisionDiff = (diff: RevisionDiff, context: RenderContext): SafeJson => {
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
			why: sanitizeOptionalText(diff.values.why, context),
			changes: diff.values.changes.map(change => serializeDiffChange(change, redactValueChange(change), context)),
		},
		objects: diff.objects.map(object => serializeResourceDiff(object, context)),
		faults: diff.faults.map(({revision, code, message}) => ({revision, code: output.name(code), message: output.text(message)})),
		summary: diff.summary,
	};
};

import {inspectDrift} from '../../drift/collect.ts';
import {formatDrift} from '../../drift/format.ts';
import {hasDrifted} from '../../drift/object-state.ts';
import {createDriftRedactors, type FieldRedactor} from '../../drift/redact.ts';
import type {
	ApplyOutcome,
	DriftChange,
	DriftReport,
	ExtraField,
	IgnoredDifference,
	IgnoreRuleUsage,
	ObjectDrift,
} from '../../drift/types.ts';
import type {Health} from '../../health/types.ts';
import type {Redactor} from '../../redact/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath, type FieldPath} from '../../shared/field-path.ts';
import {defineBooleanFlag} from '../../shared/flags.ts';
import {formatCount} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {ExitCode} from '../../shared/result.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {createStyledLine, joinLineBlocks} from '../../shared/styled-line.ts';
import {unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {renderStyledLines} from '../output/color.ts';
import {serializeFieldManager} from '../output/field-manager.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/** The documented format of `drift -o json`. Unknown values are null, and secrets are redacted by field path. */
const serializeDriftReport = (
	{release, method, objects, summary, rulesFile, rules, unknown}: DriftReport,
	context: RenderContext,
): SafeJson => ({
	release: serializeReleaseReference(release, context.output),
	method: safeLiteral(method),
	objects: objects.map(object => serializeResourceDrift(object, context)),
	summary,
	rules: rules.map(rule => serializeIgnoreRuleUsage(rule, rulesFile, context)),
	unknown: unknown.map(({what, verb}) => ({what: context.output.text(what), verb: context.output.text(verb)})),
});

/**
 * The effect of a `drift.ignore` rule. `folded` counts the differences it ignored, and `idle` explains why it matched
 * none.
 */
const serializeIgnoreRuleUsage = (
	{number, line, paths, reason, objects, folded, idle}: IgnoreRuleUsage,
	file: string | null,
	context: RenderContext,
): SafeJson => ({
	rule: number,
	file: context.output.text(file),
	line,
	paths: paths.map(path => context.output.text(path)),
	reason: context.output.text(reason),
	objects,
	folded,
	idle: idle === null ? null : safeLiteral(idle),
});

const serializeResourceDrift = (object: ObjectDrift, context: RenderContext): SafeJson => {
	const {output, redactor} = context;
	const sides = createDriftRedactors(redactor, object);
	const createSerializer =
		(field: FieldRedactor): FieldSerializer =>
		(path, raw) =>
			toSafeJson(field(path, raw), output.text);
	const serializers: FieldSerializers = {stored: createSerializer(sides.stored), live: createSerializer(sides.live)};
	return {
		address: output.text(object.address),
		state: safeLiteral(object.state),
		why: context.output.text(object.why),
		method: safeLiteral(object.method),
		changes: object.changes.map(change => serializeDriftChange(change, serializers, context)),
		folded: object.folded.map(folded => serializeIgnoredDifference(folded, serializers, context)),
		extras: object.extras.map(extra => serializeExtraField(extra, serializers, context)),
		warnings: object.warnings.map(({code, message}) => ({code: output.name(code), message: output.text(message)})),
		health: object.health === null ? null : serializeHealth(object.health, context),
	};
};

type FieldSerializer = (path: FieldPath, value: JsonValue) => SafeJson;

type FieldSerializers = {readonly stored: FieldSerializer; readonly live: FieldSerializer};

const serializePrediction = ({outcome, reason}: ApplyOutcome, {output}: RenderContext): SafeJson => ({
	outcome: safeLiteral(outcome),
	reason: output.text(reason),
});

/** `missing` fields exist only in the manifest, and `extra` fields only in the live resource. */
const driftChangeNames = {changed: 'changed', removed: 'missing', added: 'extra'} as const;

const serializeSides = (
	{path, change, before, after}: FieldChange,
	serializers: FieldSerializers,
): Readonly<Record<string, SafeJson>> => ({
	change: safeLiteral(driftChangeNames[change]),
	stored: serializers.stored(path, before),
	live: serializers.live(path, after),
});

const serializeDriftChange = (
	{blame, next, ...field}: DriftChange,
	serializers: FieldSerializers,
	context: RenderContext,
): SafeJson => ({
	path: context.output.text(formatFieldPath(field.path)),
	...serializeSides(field, serializers),
	...serializeFieldManager(blame, context),
	next: {upgrade: serializePrediction(next.upgrade, context), rollback: serializePrediction(next.rollback, context)},
});

const serializeIgnoredDifference = (
	{code, reason, ...field}: IgnoredDifference,
	serializers: FieldSerializers,
	{output}: RenderContext,
): SafeJson => ({
	path: output.text(formatFieldPath(field.path)),
	reason: output.text(reason),
	code: output.name(code),
	...serializeSides(field, serializers),
});

const serializeExtraField = (
	{path, after, blame}: ExtraField,
	serializers: FieldSerializers,
	context: RenderContext,
): SafeJson => ({
	path: context.output.text(formatFieldPath(path)),
	live: serializers.live(path, after),
	...serializeFieldManager(blame, context),
});

const serializeHealth = ({status, reason, pods, events, log}: Health, context: RenderContext): SafeJson => ({
	status: safeLiteral(status),
	reason: context.output.text(reason),
	pods: pods.map(pod => ({
		name: context.output.name(pod.name),
		phase: context.output.text(pod.phase),
		ready: pod.ready,
		restarts: pod.restarts,
		reason: context.output.text(pod.reason),
	})),
	events: events.map(event => ({
		object: context.output.text(event.object),
		reason: context.output.text(event.reason),
		message: context.output.text(event.message),
		count: event.count,
		time: context.output.text(event.time),
	})),
	log: log.map(context.output.text),
});

/** `all` includes ignored differences and fields added by other field managers. */
type DriftTextOptions = {readonly output: Output; readonly redactor: Redactor; readonly all: boolean};

const formatDriftOutput = (report: DriftReport, {output, redactor, all}: DriftTextOptions): SafeText => {
	const {release, method, headline, counts, harmless, outlook, sections, footer} = formatDrift(report, redactor, {
		withHarmless: all,
		allRules: all,
	});
	const ignored =
		harmless === 0 ? '' : `; ${formatCount(harmless, 'difference')} ignored${all ? '' : ' (--all shows them)'}`;
	const lines = joinLineBlocks([
		[createStyledLine(`${headline}.`, 'strong'), ...outlook, createStyledLine(`${counts}${ignored}`, 'quiet')],
		...sections
			.filter(({isNotable, hidden}) => isNotable || hidden.length > 0)
			.map(({object, label, role, body, hidden}) => [
				createStyledLine(`${object.address}  ${label}`, role),
				...[...body, ...hidden].map(({time = null, ...line}) =>
					time === null ? line : {...line, text: `${line.text}, ${time}`},
				),
			]),
		footer,
	]);
	const suffix = safeLiteral(method === 'server' ? ' (server-side dry run)' : '');
	const title = safeText`${formatReleaseReference(release, output)}, revision ${release.revision ?? 0} → live${suffix}`;
	return joinSafeText([title, ...renderStyledLines(lines, output)], safeLiteral('\n'));
};

export const driftCommand: Command = {
	name: 'drift',
	summary: 'Compare the stored manifest with live resources',
	usage: ['drift NAME', 'drift NAMESPACE/NAME@REVISION'],
	examples: ['drift payments/api', 'drift payments/api@3 --server'],
	notes: [
		'Shows each changed field and its field manager. ' +
			'Uses the deployed revision by default, or the latest if none is deployed. Never changes the cluster.',
		'Exits 3 if there is drift, otherwise 0. Insignificant differences and those matched by drift.ignore ' +
			'in the config file are only counted; --all lists them with reasons.',
	],
	flags: [
		revisionFlag,
		defineBooleanFlag('server', 'Compare using a server-side dry run; requires patch permission'),
		defineBooleanFlag('all', 'Include ignored differences and fields added by others'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const release = unwrap(resolveReleaseArgument(context, driftCommand, {revisions: true}));
		return runDrift(release, context);
	},
};

const runDrift = async (
	release: ReleaseArgument,
	{output, open, format, flags, signal}: CommandContext,
): Promise<ExitCode> => {
	const session = unwrap(await open());
	const result = await output.finish(inspectDrift(session, {...release, server: flags.isSet('server')}, signal));
	const {redactor} = session;

	if (format === 'json') {
		output.json(serializeDriftReport(result, {output, redactor}));
	} else {
		output.print(formatDriftOutput(result, {output, redactor, all: flags.isSet('all')}));
	}

	return result.objects.some(object => hasDrifted(object)) ? 3 : 0;
};

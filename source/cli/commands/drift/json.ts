import {formatFieldPath, type FieldPath} from '../../../core/drift/path.ts';
import {createDriftRedactors, type FieldRedactor} from '../../../core/drift/redacted.ts';
import type {FieldOwner, DriftChange, DriftReport, ExtraField, IgnoredDifference, ObjectDrift, ApplyOutcome, IgnoreRuleUsage} from '../../../core/drift/types.ts';
import type {Health} from '../../../core/health/types.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import {toSafeJson, type SafeJson} from '../../output/shown-json.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

/** The documented format of `drift -o json`. Unknown values are null, and secrets are redacted by field path. */
export const serializeDriftReport = ({release, method, objects, summary, rulesFile, rules, unknown}: DriftReport, context: RenderContext): SafeJson => ({
	release: serializeReleaseReference(release, context.output),
	method: safeLiteral(method),
	objects: objects.map(object => serializeResourceDrift(object, context)),
	summary,
	rules: rules.map(rule => serializeIgnoreRuleUsage(rule, rulesFile, context)),
	unknown: unknown.map(({what, verb}) => ({what: context.output.text(what), verb: verb === null ? null : context.output.text(verb)})),
});

const sanitizeOptionalText = (text: string | null, {output}: Pick<RenderContext, 'output'>): SafeJson => text === null ? null : output.text(text);

/**
 * The effect of a `drift.ignore` rule. `folded` counts the differences it ignored, and `idle` explains why it matched
 * none.
 */
const serializeIgnoreRuleUsage = ({number, line, paths, reason, objects, folded, idle}: IgnoreRuleUsage, file: string | null, context: RenderContext): SafeJson => ({
	rule: number,
	file: sanitizeOptionalText(file, context),
	line,
	paths: paths.map(path => context.output.text(path)),
	reason: sanitizeOptionalText(reason, context),
	objects,
	folded,
	idle: idle === null ? null : safeLiteral(idle),
});

const serializeResourceDrift = (object: ObjectDrift, context: RenderContext): SafeJson => {
	const {output, redactor} = context;
	const sides = createDriftRedactors(redactor, object);
	const createSerializer = (field: FieldRedactor): FieldSerializer => (path, raw) => toSafeJson(field(path, raw), output.text);
	const serializers: FieldSerializers = {stored: createSerializer(sides.stored), live: createSerializer(sides.live)};
	return {
		address: output.text(object.address),
		state: safeLiteral(object.state),
		why: sanitizeOptionalText(object.why, context),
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

const unknownFieldManager: FieldOwner = {
	manager: null, operation: null, subresource: null, time: null, label: null,
};

/** Describes a field's manager, using the same keys in every JSON output. */
export const serializeFieldManager = (blame: FieldOwner | null, context: Pick<RenderContext, 'output'>): Readonly<Record<string, SafeJson>> => {
	const {manager, operation, subresource, time, label} = blame ?? unknownFieldManager;
	return {
		manager: sanitizeOptionalText(manager, context),
		operation: sanitizeOptionalText(operation, context),
		subresource: sanitizeOptionalText(subresource, context),
		time: sanitizeOptionalText(time, context),
		writer: sanitizeOptionalText(label, context),
	};
};

const serializePrediction = ({outcome, reason}: ApplyOutcome, {output}: RenderContext): SafeJson => ({outcome: safeLiteral(outcome), reason: output.text(reason)});

const serializeDriftChange = ({path, change, stored, live, blame, next}: DriftChange, serializers: FieldSerializers, context: RenderContext): SafeJson => ({
	path: context.output.text(formatFieldPath(path)),
	change: safeLiteral(change),
	stored: serializers.stored(path, stored),
	live: serializers.live(path, live),
	...serializeFieldManager(blame, context),
	next: {upgrade: serializePrediction(next.upgrade, context), rollback: serializePrediction(next.rollback, context)},
});

const serializeIgnoredDifference = ({path, change, stored, live, code, reason}: IgnoredDifference, serializers: FieldSerializers, {output}: RenderContext): SafeJson => ({
	path: output.text(formatFieldPath(path)),
	reason: output.text(reason),
	code: output.name(code),
	change: safeLiteral(change),
	stored: serializers.stored(path, stored),
	live: serializers.live(path, live),
});

const serializeExtraField = ({path, live, blame}: ExtraField, serializers: FieldSerializers, context: RenderContext): SafeJson => ({
	path: context.output.text(formatFieldPath(path)),
	live: serializers.live(path, live),
	...serializeFieldManager(blame, context),
});

const serializeHealth = ({status, reason, pods, events, log}: Health, context: RenderContext): SafeJson => ({
	status: safeLiteral(status),
	reason: sanitizeOptionalText(reason, context),
	pods: pods.map(pod => ({
		name: context.output.name(pod.name),
		phase: sanitizeOptionalText(pod.phase, context),
		ready: pod.ready,
		restarts: pod.restarts,
		reason: sanitizeOptionalText(pod.reason, context),
	})),
	events: events.map(event => ({
		object: context.output.text(event.object),
		reason: context.output.text(event.reason),
		message: context.output.text(event.message),
		count: event.count,
		time: sanitizeOptionalText(event.time, context),
	})),
	log: log.map(context.output.text),
});

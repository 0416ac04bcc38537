import {inspectDrift} from '../../drift/collect.ts';
import {formatDrift} from '../../drift/format.ts';
import {getSidePath} from '../../drift/location.ts';
import {hasDrifted} from '../../drift/object-state.ts';
import {createDriftRedactors} from '../../drift/redact.ts';
import type {ApplyOutcome, DriftField, DriftReport, IgnoreRuleUsage, ObjectDrift} from '../../drift/types.ts';
import type {Health} from '../../health/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {defineBooleanFlag} from '../../shared/flags.ts';
import {formatCount} from '../../shared/format.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {createStyledLine, joinLineBlocks} from '../../shared/styled-line.ts';
import {unwrap} from '../command-error.ts';
import type {Command} from '../command.ts';
import {renderStyledLines} from '../output/color.ts';
import {serializeFieldManager} from '../output/field-manager.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {joinLines} from '../output/layout.ts';
import {toSafeJson, type Output, type SafeJson, type RenderContext} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';

/** The documented format of `drift -o json`. Unknown values are null, and secrets are redacted by field path. */
const serializeDriftReport = (
	{release, method, objects, summary, rulesFile, rules, unknown}: DriftReport,
	{output, redactor}: RenderContext,
): SafeJson => ({
	release: serializeReleaseReference(release, output),
	method: safeLiteral(method),
	objects: objects.map(object => serializeResourceDrift(object, {output, redactor})),
	summary,
	rules: rules.map(rule => serializeIgnoreRuleUsage(rule, rulesFile, output)),
	unknown: unknown.map(({what, verb}) => ({what: output.text(what), verb: output.text(verb)})),
});

/**
 * The effect of a `drift.ignore` rule. `folded` counts the differences it ignored, and `idle` explains why it matched
 * none.
 */
const serializeIgnoreRuleUsage = (
	{number, line, paths, reason, objects, folded, idle}: IgnoreRuleUsage,
	file: string | null,
	output: Output,
): SafeJson => ({
	rule: number,
	file: output.text(file),
	line,
	paths: paths.map(path => output.text(path)),
	reason: output.text(reason),
	objects,
	folded,
	idle: idle === null ? null : safeLiteral(idle),
});

/** `missing` fields exist only in the manifest, and `extra` fields only in the live resource. */
const driftChangeNames = {changed: 'changed', removed: 'missing', added: 'extra'} as const;

const serializePrediction = ({outcome, reason}: ApplyOutcome, output: Output): SafeJson => ({
	outcome: safeLiteral(outcome),
	reason: output.text(reason),
});

function serializeResourceDrift(object: ObjectDrift, {output, redactor}: RenderContext): SafeJson {
	const sides = createDriftRedactors(redactor, object);
	const serializeSides = (field: DriftField): Readonly<Record<string, SafeJson>> => ({
		change: safeLiteral(driftChangeNames[field.change]),
		stored: toSafeJson(sides.stored(getSidePath(field, 'before'), field.before), output.text),
		live: toSafeJson(sides.live(getSidePath(field, 'after'), field.after), output.text),
	});
	return {
		address: output.text(object.address),
		state: safeLiteral(object.state),
		why: output.text(object.why),
		method: safeLiteral(object.method),
		changes: object.changes.map(({blame, next, ...field}) => ({
			path: output.text(formatFieldPath(field.path)),
			...serializeSides(field),
			...serializeFieldManager(blame, output),
			next: {
				upgrade: serializePrediction(next.upgrade, output),
				rollback: serializePrediction(next.rollback, output),
			},
		})),
		folded: object.folded.map(({code, reason, ...field}) => ({
			path: output.text(formatFieldPath(field.path)),
			reason: output.text(reason),
			code: output.name(code),
			...serializeSides(field),
		})),
		extras: object.extras.map(({blame, ...field}) => ({
			path: output.text(formatFieldPath(field.path)),
			live: toSafeJson(sides.live(getSidePath(field, 'after'), field.after), output.text),
			...serializeFieldManager(blame, output),
		})),
		warnings: object.warnings.map(({code, message}) => ({code: output.name(code), message: output.text(message)})),
		health: object.health && serializeHealth(object.health, output),
	};
}

const serializeHealth = ({status, reason, pods, events, log}: Health, output: Output): SafeJson => ({
	status: safeLiteral(status),
	reason: output.text(reason),
	pods: pods.map(pod => ({
		name: output.name(pod.name),
		phase: output.text(pod.phase),
		ready: pod.ready,
		restarts: pod.restarts,
		reason: output.text(pod.reason),
	})),
	events: events.map(event => ({
		object: output.text(formatResourceAddress(event.object)),
		reason: output.text(event.reason),
		message: output.text(event.message),
		count: event.count,
		time: output.text(event.time),
	})),
	log: log.map(output.text),
});

/** `all` includes ignored differences and fields added by other field managers. */
const formatDriftOutput = (report: DriftReport, {output, redactor}: RenderContext, all: boolean): SafeText => {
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
	return joinLines([title, ...renderStyledLines(lines, output)]);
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
		const {output, open, format, flags, signal} = context;
		const session = unwrap(await open());
		const result = await output.finish(inspectDrift(session, {...release, server: flags.isSet('server')}, signal));
		const {redactor} = session;

		if (format === 'json') {
			output.json(serializeDriftReport(result, {output, redactor}));
		} else {
			output.print(formatDriftOutput(result, {output, redactor}, flags.isSet('all')));
		}

		return result.objects.some(object => hasDrifted(object)) ? 3 : 0;
	},
};

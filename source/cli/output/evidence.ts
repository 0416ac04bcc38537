/** The evidence of a diagnosis, as labelled rows and as JSON. */
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, wrapText} from '../../shared/text-layout.ts';
import {formatApiTimestamp} from '../../shared/time.ts';
import type {Row} from '../../triage/render/rows.ts';
import type {Change, ReleaseEvidence, ResourceReference, TimelineEvent} from '../../triage/types.ts';
import {formatChange} from '../../triage/changes.ts';
import {colorize, type Tone} from './color.ts';
import type {SafeJson, Output} from './output.ts';
import {getTextWidth} from './layout.ts';

const labelWidth = 10;
const ageWidth = 6;

/** Wraps one row, without its label. */
export function formatRow({section, age, mark, text, emphasis, aside}: Row, output: Output): readonly SafeText[] {
	const margin = Math.max(labelWidth, section.length + 1) + (age === undefined ? 0 : ageWidth);
	const isBlamed = output.color && mark === 'blamed';
	const style = (part: string | undefined, tone: Tone): readonly SafeText[] =>
		part === undefined ? [] : [colorize(output.text(part), output.color ? tone : 'plain')];
	// Redacted together, a flag at the end of one part would make a secret of the next.
	const parts = [
		...style(mark === 'failure' ? '✖' : undefined, 'bad'),
		...style(text, isBlamed ? 'strong' : 'plain'),
		...style(emphasis, isBlamed ? 'highlight' : 'plain'),
		...style(aside, 'quiet'),
	];
	const lines = wrapText(joinSafeText(parts, safeLiteral(' ')), getTextWidth(output) - margin).map(line =>
		isBlamed ? colorize(line, 'attention') : line,
	);
	return age === undefined
		? lines
		: lines.map((line, index) => safeText`${fitToWidth(output.name(index === 0 ? age : ''), ageWidth)}${line}`);
}

/** Puts the label of each section before its first row, and a marker before what is blamed. */
export function formatRows(rows: readonly Row[], output: Output): readonly SafeText[] {
	return rows.flatMap((row, position) =>
		formatRow(row, output).map((line, index) => {
			const label = index === 0 && rows[position - 1]?.section !== row.section ? row.section : '';
			const marker = safeLiteral(index === 0 && row.mark === 'blamed' ? '>' : ' ');
			const width = Math.max(labelWidth - 1, row.section.length);
			return safeText`${fitToWidth(output.name(label), width)}${marker}${line}`;
		}),
	);
}

export const serializeResource = ({kind, namespace, name}: ResourceReference, output: Output): SafeJson => ({
	kind: output.name(kind),
	namespace: output.name(namespace),
	name: output.name(name),
});

export const serializeChange = (change: Change, output: Output): Record<string, SafeJson> => ({
	revision: change.revision,
	manager: output.text(change.manager),
	time: output.text(change.time),
	resource: serializeResource(change.resource, output),
	path: output.text(change.path),
	valuePath: output.text(change.valuePath),
	before: output.text(change.before),
	after: output.text(change.after),
	summary: output.text(formatChange(change)),
	confidence: safeLiteral(change.confidence ?? 'likely'),
	reason: output.text(change.reason === '' ? null : (change.reason ?? null)),
});

export const serializeEvent = (
	{time, source, release, revision, title, notes, changes, omitted}: TimelineEvent,
	output: Output,
): SafeJson => ({
	time: output.name(formatApiTimestamp(time)),
	source: safeLiteral(source),
	release: release && {namespace: output.name(release.namespace), name: output.name(release.name)},
	revision,
	title: output.text(title),
	notes: notes.map(note => output.text(note)),
	changes: changes.map(change => ({...serializeChange(change, output), blamed: change.isBlamed})),
	omitted,
});

export function serializeEvidence(
	{failing, log, omittedLog, timeline, settings, missing}: ReleaseEvidence,
	output: Output,
): SafeJson {
	const toTime = (time: number | null): SafeJson => output.name(formatApiTimestamp(time));
	return {
		failing: failing.map(({type, path, status}) => ({
			type: safeLiteral(type),
			path: path.map(resource => serializeResource(resource, output)),
			status: output.text(status),
		})),
		log: log.map(group => ({
			resource: serializeResource(group.resource, output),
			container: output.name(group.container),
			message: output.text(group.message),
			level: safeLiteral(group.level),
			status: safeLiteral(group.status),
			count: group.count,
			firstTime: toTime(group.firstTime),
			lastTime: toTime(group.lastTime),
		})),
		omittedLog,
		timeline: timeline.map(event => serializeEvent(event, output)),
		settings: settings.map(({topic, resource, summary, isMismatch}) => ({
			topic: safeLiteral(topic),
			resource: serializeResource(resource, output),
			summary: output.text(summary),
			mismatch: isMismatch,
		})),
		missing: missing.map(({what, verb}) => ({what: output.text(what), verb: output.text(verb)})),
	};
}

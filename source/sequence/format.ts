import {capitalize, formatCount} from '../shared/format.ts';
import {createStyledLine, joinLineBlocks, type LineStyle, type StyledLine} from '../shared/styled-line.ts';
import {formatCondition} from './readiness.ts';
import {
	lintSeverities,
	type BatchStatus,
	type ResourceStatus,
	type SequenceReport,
	type SequenceState,
} from './types.ts';

const stateStyles: Readonly<Record<SequenceState, readonly [string, LineStyle]>> = {
	failed: ['✖', 'bad'],
	missing: ['✖', 'bad'],
	progressing: ['◷', 'attention'],
	'not-applied': ['▲', 'attention'],
	unknown: ['?', 'plain'],
	waiting: ['○', 'plain'],
	planned: ['○', 'strong'],
	skipped: ['·', 'quiet'],
	deleted: ['✔', 'good'],
	ready: ['✔', 'good'],
};

const countBatches = ({batches}: SequenceReport): number => batches.filter(({number}) => number !== null).length;

export const countLintErrors = ({problems}: SequenceReport): number =>
	problems.filter(({code}) => lintSeverities[code] === 'error').length;

/** Example: `batch 2 of 4 (api)`. */
export const describeBatch = ({number, title}: BatchStatus, report: SequenceReport): string =>
	number === null
		? `a ${title}`
		: `${report.sequenced ? 'batch' : 'step'} ${number} of ${countBatches(report)} (${title})`;

export const describeCause = ({objects, state}: BatchStatus): string => {
	const {label, reason} = objects.find(object => object.state === state)!;
	return `${label}: ${reason ?? state}`;
};

const maxListedBatches = 4;

/** Returns null if nothing waits. */
export const describeWaiting = ({batches}: SequenceReport): string | null => {
	const waiting = batches.filter(({state}) => state === 'waiting');
	const titles = waiting.map(({type, title, objects}) => (type === 'hook' ? `hook ${objects[0]!.label}` : title));
	const more = titles.length > maxListedBatches ? ` and ${titles.length - maxListedBatches} more` : '';
	return titles.length === 0 ? null : `${titles.slice(0, maxListedBatches).join(' → ')}${more}`;
};

export const summarizeSequence = (report: SequenceReport): string => {
	const {batches, progress, sequenced} = report;
	const operation = capitalize(report.operation === 'delete' ? 'uninstall' : report.operation);
	const current = batches.find(batch => batch.current);
	if (current !== undefined) {
		const batch = describeBatch(current, report);
		return progress === 'complete'
			? `${operation} completed, but ${batch} is not ${report.operation === 'delete' ? 'deleted' : 'ready'}`
			: `${operation} ${progress === 'failed' ? 'stopped' : 'is waiting'} at ${batch}`;
	}

	const total = sequenced
		? formatCount(countBatches(report), 'batch', 'batches')
		: formatCount(batches.length, 'step');
	if (progress === 'planned') {
		return `${operation} order: ${total}`;
	}

	const unknown = batches.filter(({state}) => state === 'unknown').length;
	return (
		`${operation} ${{pending: 'is pending', failed: 'failed', complete: 'completed'}[progress]}: ${total}, ` +
		(unknown === 0 ? 'none is stuck now' : `${unknown} could not be checked`)
	);
};

const formatResource = (resource: ResourceStatus, batch: BatchStatus): readonly StyledLine[] => {
	const {label, group, state, reason, unsequenced, conditions} = resource;
	const isPlain = state === batch.state && reason === null;
	const details = [
		label,
		batch.groups.length > 1 && group !== null && `[${group}]`,
		unsequenced !== null && `(${unsequenced})`,
		!isPlain && `${state}${reason === null ? '' : `: ${reason}`}`,
	];
	return [
		createStyledLine(`      ${details.filter(Boolean).join('  ')}`, reason === null ? 'quiet' : 'plain'),
		...conditions.map(condition => createStyledLine(`        ${formatCondition(condition)}`, 'quiet')),
	];
};

const formatBatch = (batch: BatchStatus): readonly StyledLine[] => {
	const {number, title, state, current, dependsOn, objects} = batch;
	const [glyph, style] = stateStyles[state];
	const heading = [
		`${glyph} ${String(number ?? '').padStart(2)} ${title}`,
		state !== 'planned' && state,
		dependsOn.length > 0 && `(needs ${dependsOn.join(', ')})`,
		current && '◂ here',
	];
	return [
		createStyledLine(heading.filter(Boolean).join('  '), style, current),
		...objects.flatMap(resource => formatResource(resource, batch)),
	];
};

/** The answer comes first, then lint problems, the batches and notes. */
export const formatSequence = (report: SequenceReport): readonly StyledLine[] => {
	const current = report.batches.find(batch => batch.current);
	const waiting = describeWaiting(report);
	const errors = countLintErrors(report);
	const summary = `${errors === 0 ? '' : `${formatCount(errors, 'lint error')}. `}${summarizeSequence(report)}`;
	return joinLineBlocks(
		[
			[
				createStyledLine(summary, errors === 0 && current === undefined ? 'strong' : 'bad'),
				...(current === undefined ? [] : [createStyledLine(`  Cause    ${describeCause(current)}`)]),
				...(waiting === null ? [] : [createStyledLine(`  Waiting  ${waiting}`)]),
			],
			report.problems.flatMap(({code, source, message}) => [
				createStyledLine(
					`${lintSeverities[code]} in ${source} (${code})`,
					lintSeverities[code] === 'error' ? 'bad' : 'attention',
				),
				createStyledLine(`  ${message}`),
			]),
			report.batches.flatMap(batch => formatBatch(batch)),
			report.notes.map(note => createStyledLine(note, 'quiet')),
		].filter(block => block.length > 0),
	);
};

/** Labels are redacted first, because escaping could hide a secret from the redactor. */
export const formatMermaid = ({batches}: SequenceReport, redact: (text: string) => string): string => {
	const escape = (text: string): string =>
		redact(text).replaceAll(/[^\w ,./\-()]/gu, character => `#${character.codePointAt(0)};`);
	return [
		'flowchart TD',
		...batches.flatMap(({number, title, state, objects, current}, index) => {
			const prefix = number === null ? '' : `(${number}) `;
			const heading = `${prefix}${title}${state === 'planned' ? '' : ` - ${state}`}`;
			const rows = [heading, ...objects.map(({label}) => label)];
			return [
				`  b${index + 1}["${rows.map(row => escape(row)).join('<br/>')}"]`,
				...(index === 0 ? [] : [`  b${index} ${state === 'waiting' ? '-.->' : '-->'} b${index + 1}`]),
				...(current ? [`  style b${index + 1} stroke:#d00,stroke-width:4px`] : []),
			];
		}),
	].join('\n');
};

import {printPath} from '../drift/path.ts';
import {separated, tellSide, told, type ToldLine} from '../print/told.ts';
import type {ChartIdentity, JsonValue} from '../record/types.ts';
import type {Redactor} from '../redact/redactor.ts';
import {counted} from '../text/plural.ts';
import {diffLines} from './lines.ts';
import {redactedObject, redactedValues, type RedactedSides} from './redacted.ts';
import {chartDiffers} from './summary.ts';
import type {DiffChange, ObjectDiff, RevisionDiff, Sum} from './types.ts';

/** Both revisions must be registered with the redactor. `isLate` returns true once the time limit has passed. */
type Telling = {readonly redactor: Pick<Redactor, 'json' | 'fingerprint'>; readonly isLate: () => boolean};

const roles = {'-': 'before', '+': 'after', ' ': 'quiet', '@': 'quiet'} as const;

const isText = (value: JsonValue): value is string => typeof value === 'string' && value.includes('\n');

/** Formats a line diff, or only the line counts if the time limit has passed or too many lines differ. */
const textLines = (name: string, before: string, after: string, isLate: () => boolean): readonly ToldLine[] => {
	const head = told(`    ${name}:`, 'plain', true);
	if (before === after) {
		return [head, told('      only redacted values differ', 'quiet')];
	}

	const late = isLate();
	const lines = late ? null : diffLines(before, after);
	const size = (text: string): number => text.trimEnd().split('\n').length;
	return lines === null
		? [head, told(`      ${late ? 'comparison timed out' : 'too many changes to show'}: ${counted(size(before), 'line')} before, ${counted(size(after), 'line')} after`, 'bad')]
		: [head, ...lines.map(({mark, text}) => mark === '@' ? told(`      ${text}`, 'quiet') : told(`  ${mark}   ${text}`, roles[mark]))];
};

const changeLines = ({path, change}: DiffChange, {before, after}: RedactedSides, {isLate}: Telling): readonly ToldLine[] => {
	const name = printPath(path);
	if (change === 'changed' && typeof before === 'string' && typeof after === 'string' && (isText(before) || isText(after))) {
		return textLines(name, before, after, isLate);
	}

	return [
		...change === 'added'
			? []
			: tellSide({
				name, value: before, mark: '-', first: true,
			}),
		...change === 'removed'
			? []
			: tellSide({
				name, value: after, mark: '+', first: change === 'added',
			}),
	];
};

/** Unnamed resources are identified by kind, template and line. */
const titleOf = ({address, source, hook, before, after}: ObjectDiff): string => {
	const {kind, line: at} = (after ?? before)!;
	const name = address ?? `unnamed ${kind ?? 'document'}${source === null ? '' : ` from ${source}`}, line ${at}`;
	return hook ? `${name} (hook)` : name;
};

function linesOf(changes: readonly DiffChange[], sidesOf: (change: DiffChange) => RedactedSides, telling: Telling): readonly ToldLine[] {
	const lines: ToldLine[] = [];
	for (const change of changes) {
		lines.push(...changeLines(change, sidesOf(change), telling));
	}

	return lines;
}

function objectLines(object: ObjectDiff, telling: Telling): readonly ToldLine[] {
	const sides = redactedObject(telling.redactor, object);
	const differing = linesOf(object.changes, change => sides(change), telling);
	return [
		told(`${titleOf(object)}  ${object.state}`, 'strong', object.changes.length === 0),
		...object.why === null ? [] : [told(`  ${object.why}`, 'bad')],
		...object.faults.map(({side, line: at, column, message}) => told(`  parse error (${side}) at line ${at}, column ${column}: ${message}`, 'bad')),
		...differing,
	];
}

const tellChart = ({name, version, appVersion}: ChartIdentity): string => `${name ?? 'unknown'} ${version ?? '(unknown version)'}${appVersion === null ? '' : `, app version ${appVersion}`}`;

const sumLines = (title: string, sums: readonly Sum[]): ReadonlyArray<readonly ToldLine[]> => sums.length === 0
	? []
	: [[
		told(title, 'strong'),
		...sums.flatMap(({address, path, before, after}) => [
			told(`    ${address ?? 'unnamed resource'} ${printPath(path)}`),
			...before === null ? [] : [told(`  - ${before}`, 'before')],
			...after === null ? [] : [told(`  + ${after}`, 'after')],
		]),
	]];

function valuesLines({values}: RevisionDiff, telling: Telling): ReadonlyArray<readonly ToldLine[]> {
	if (values.changes.length === 0 && values.why === null) {
		return [];
	}

	const sides = redactedValues(telling.redactor, values);
	const differing = linesOf(values.changes, change => sides(change), telling);
	return [[
		told(values.computed ? 'Computed values' : 'User-supplied values', 'strong'),
		...values.why === null ? [] : [told(`  ${values.why}`, 'bad')],
		...differing,
	]];
}

const chartLines = (diff: RevisionDiff): ReadonlyArray<readonly ToldLine[]> => chartDiffers(diff)
	? [[told('Chart', 'strong'), told(`  - ${tellChart(diff.chart.before)}`, 'before'), told(`  + ${tellChart(diff.chart.after)}`, 'after')]]
	: [];

export const tellDiffSummary = ({objects, equal, differs, added, removed, changes, values, complete}: RevisionDiff['summary']): string => {
	const states = Object.entries({differs, added, removed, equal}).filter(([, number]) => number > 0).map(([state, number]) => `${number} ${state === 'differs' && number > 1 ? 'differ' : state}`);
	return [
		`${counted(objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...changes === 0 ? [] : [counted(changes, 'difference')],
		...values === 0 ? [] : [`${counted(values, 'value')} changed`],
		...complete ? [] : ['time limit reached, so some resources were compared as text only'],
	].join('; ');
};

/**
 * Formats a revision diff: the chart, images, replicas and values, followed by each changed resource with its old (`-`)
 * and new (`+`) fields.
 */
export const tellDiff = (diff: RevisionDiff, telling: Telling): readonly ToldLine[] => separated([
	...chartLines(diff),
	...sumLines('Images', diff.images),
	...sumLines('Replicas', diff.replicas),
	...valuesLines(diff, telling),
	...diff.objects.filter(({state, faults}) => state !== 'equal' || faults.length > 0).map(object => objectLines(object, telling)),
]);

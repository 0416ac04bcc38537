import {separated, told, type ToldLine} from '../print/told.ts';
import type {Redactor} from '../redact/redactor.ts';
import {counted} from '../text/plural.ts';
import {isIgnoredWhole} from './ignore/ignore-fold.ts';
import {tellRules} from './ignore/tell-rules.ts';
import {driftBlock, stateRoles, type ToldBlock} from './tell-block.ts';
import {isSick} from './tell-health.ts';
import type {DriftReport, DriftSummary, ObjectState} from './types.ts';

/** Formats the counts for a title, such as `3 differences, 23 ignored`. */
export const tellCounts = ({changes, folded, extras, unknown}: DriftSummary): string => [
	changes === 0 ? 'no drift' : `${changes} ${changes === 1 ? 'difference' : 'differences'}`,
	...folded === 0 ? [] : [`${folded} ignored`],
	...extras === 0 ? [] : [`${extras} added by others`],
	...unknown === 0 ? [] : [`${unknown} unknown`],
].join(', ');

export const tellSummary = (summary: DriftSummary): string => {
	const states = (Object.keys(stateRoles) as ObjectState[]).filter(state => summary[state] > 0).map(state => `${summary[state]} ${state}`);
	return [
		`${counted(summary.objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...summary.changes === 0 ? [] : [counted(summary.changes, 'difference')],
		...summary.folded === 0 ? [] : [`${summary.folded} ignored`],
		...summary.extras === 0 ? [] : [`${summary.extras} added by others`],
	].join('; ');
};

const objectLines = ({address, word, role, change, body, hidden}: ToldBlock): readonly ToldLine[] => [told(`${address}  ${word}`, role, change), ...body, ...hidden];

/** Lists what could not be read, with the missing permission if there is one. */
export const unknownLines = ({unknown}: Pick<DriftReport, 'unknown'>): readonly ToldLine[] => unknown.length === 0
	? []
	: [told('Not checked'), ...unknown.map(({what, verb}) => told(`  ${what}${verb === null ? '' : ` (${verb})`}`, 'quiet'))];

/**
 * Formats each drifted resource with its stored (`-`) and live (`+`) values. Matching resources appear only if they are
 * unhealthy or have warnings. `all` adds ignored differences and fields added by others.
 *
 * The live resources must already have been registered with the redactor.
 */
export const tellDrift = (report: DriftReport, redactor: Redactor, all: boolean): readonly ToldLine[] => separated([
	...report.objects
		.filter(object => (object.state !== 'equal' && !isIgnoredWhole(object)) || object.warnings.length > 0 || isSick(object) || (all && object.folded.length + object.extras.length > 0))
		.map(object => objectLines(driftBlock(object, redactor, all))),
	...[tellRules(report, all), unknownLines(report)].filter(lines => lines.length > 0),
]);

export const tellReady = ({objects}: DriftReport): string => {
	const judged = objects.filter(({health}) => health !== null);
	const ready = judged.filter(({health}) => health?.status === 'ready').length;
	const missing = objects.filter(({state}) => state === 'missing').length;
	return `${ready} of ${objects.length} ${objects.length === 1 ? 'resource' : 'resources'} ready${missing === 0 ? '' : `, ${missing} missing`}`;
};

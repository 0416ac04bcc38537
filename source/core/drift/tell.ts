import {joinLineBlocks, createStyledLine, type StyledLine} from '../print/told.ts';
import type {Redactor} from '../redact/redactor.ts';
import {formatCount} from '../text/plural.ts';
import {isResourceIgnored} from './ignore/ignore-fold.ts';
import {formatUnusedRules} from './ignore/tell-rules.ts';
import {buildDriftSection, driftStateStyles, type ResourceSection} from './tell-block.ts';
import {isFailedOrProgressing} from './tell-health.ts';
import type {DriftReport, DriftSummary, DriftState} from './types.ts';

/** Formats the counts for a title, such as `3 differences, 23 ignored`. */
export const formatDriftCounts = ({changes, folded: ignored, extras, unknown}: DriftSummary): string => [
	changes === 0 ? 'no drift' : `${changes} ${changes === 1 ? 'difference' : 'differences'}`,
	...ignored === 0 ? [] : [`${ignored} ignored`],
	...extras === 0 ? [] : [`${extras} added by others`],
	...unknown === 0 ? [] : [`${unknown} unknown`],
].join(', ');

export const formatDriftSummary = (summary: DriftSummary): string => {
	const states = (Object.keys(driftStateStyles) as DriftState[]).filter(state => summary[state] > 0).map(state => `${summary[state]} ${state}`);
	return [
		`${formatCount(summary.objects, 'resource')}${states.length === 0 ? '' : `: ${states.join(', ')}`}`,
		...summary.changes === 0 ? [] : [formatCount(summary.changes, 'difference')],
		...summary.folded === 0 ? [] : [`${summary.folded} ignored`],
		...summary.extras === 0 ? [] : [`${summary.extras} added by others`],
	].join('; ');
};

const formatResourceSection = ({address, label: status, role, change, body, hidden}: ResourceSection): readonly StyledLine[] => [createStyledLine(`${address}  ${status}`, role, change), ...body, ...hidden];

/** Lists what could not be read, with the missing permission if there is one. */
export const formatDriftReadErrors = ({unknown}: Pick<DriftReport, 'unknown'>): readonly StyledLine[] => unknown.length === 0
	? []
	: [createStyledLine('Not checked'), ...unknown.map(({what, verb}) => createStyledLine(`  ${what}${verb === null ? '' : ` (${verb})`}`, 'quiet'))];

/**
 * Formats each drifted resource with its stored (`-`) and live (`+`) values. Matching resources appear only if they are
 * unhealthy or have warnings. `all` adds ignored differences and fields added by others.
 *
 * The live resources must already have been registered with the redactor.
 */
export const formatDriftReport = (report: DriftReport, redactor: Redactor, all: boolean): readonly StyledLine[] => joinLineBlocks([
	...report.objects
		.filter(object => (object.state !== 'equal' && !isResourceIgnored(object)) || object.warnings.length > 0 || isFailedOrProgressing(object) || (all && object.folded.length + object.extras.length > 0))
		.map(object => formatResourceSection(buildDriftSection(object, redactor, all))),
	...[formatUnusedRules(report, all), formatDriftReadErrors(report)].filter(lines => lines.length > 0),
]);

export const formatReadyCount = ({objects}: DriftReport): string => {
	const evaluated = objects.filter(({health}) => health !== null);
	const ready = evaluated.filter(({health}) => health?.status === 'ready').length;
	const missing = objects.filter(({state}) => state === 'missing').length;
	return `${ready} of ${objects.length} ${objects.length === 1 ? 'resource' : 'resources'} ready${missing === 0 ? '' : `, ${missing} missing`}`;
};

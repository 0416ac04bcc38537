import {formatDiffSide, createStyledLine, type StyledLine} from '../print/told.ts';
import {formatFieldPath} from './path.ts';
import type {DriftRedactors} from './redacted.ts';
import type {FieldOwner, DriftChange, ExtraField, IgnoredDifference, ApplyOutcomeStatus} from './types.ts';

const outcomeLabels: Readonly<Record<ApplyOutcomeStatus, string>> = {
	restored: 'reverted', survives: 'kept', fails: 'fails', unknown: 'unknown',
};

/** Returns no lines for a missing or unlisted resource, whose state already describes the change. */
const formatFieldValues = ({path, change, stored, live}: Pick<DriftChange, 'path' | 'change' | 'stored' | 'live'>, redactors: DriftRedactors): readonly StyledLine[] => path.length === 0
	? []
	: [
		...change === 'extra'
			? []
			: formatDiffSide({
				name: formatFieldPath(path),
				value: redactors.stored(path, stored),
				mark: '-',
				first: true,
			}),
		...change === 'missing'
			? []
			: formatDiffSide({
				name: formatFieldPath(path),
				value: redactors.live(path, live),
				mark: '+',
				first: change === 'extra',
			}),
	];

const formatFieldOwner = (blame: FieldOwner | null): string => {
	if (blame === null) {
		return 'an unknown field manager';
	}

	const {manager, operation, subresource, time, label} = blame;
	const displayName = label ?? manager ?? 'an unnamed field manager';
	return [
		displayName,
		...manager === null || manager === displayName ? [] : [`field manager ${manager}`],
		...operation === null ? [] : [operation],
		...subresource === null ? [] : [`subresource ${subresource}`],
		...time === null ? [] : [time],
	].join(', ');
};

/** Formats a change with both values, its field manager and the effect of the next upgrade or rollback. */
export const formatDriftChange = (change: DriftChange, redactors: DriftRedactors): readonly StyledLine[] => {
	const {upgrade, rollback} = change.next;
	return [
		...formatFieldValues(change, redactors),
		...change.blame === null ? [] : [createStyledLine(`      ${formatFieldOwner(change.blame)}`)],
		createStyledLine(`      next upgrade: ${outcomeLabels[upgrade.outcome]}. ${upgrade.reason}`, 'quiet'),
		createStyledLine(`      rollback: ${outcomeLabels[rollback.outcome]}. ${rollback.reason}`, 'quiet'),
	];
};

export const formatIgnoredDifference = (difference: IgnoredDifference, redactors: DriftRedactors): readonly StyledLine[] => [...formatFieldValues(difference, redactors), createStyledLine(`      ignored: ${difference.reason}`, 'quiet')];

export const formatExtraField = ({path, live, blame}: ExtraField, redactors: DriftRedactors): readonly StyledLine[] => [
	...formatDiffSide({
		name: formatFieldPath(path),
		value: redactors.live(path, live),
		mark: '+',
		first: true,
	}),
	createStyledLine(`      added by ${formatFieldOwner(blame)}`, 'quiet'),
];

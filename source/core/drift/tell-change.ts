import {tellSide, told, type ToldLine} from '../print/told.ts';
import {printPath} from './path.ts';
import type {RedactedObject} from './redacted.ts';
import type {Blame, Change, Extra, Folded, OutcomeWord} from './types.ts';

const outcomeWords: Readonly<Record<OutcomeWord, string>> = {
	restored: 'reverted', survives: 'kept', fails: 'fails', unknown: 'unknown',
};

/** Returns no lines for a missing or unlisted resource, whose state already describes the change. */
const fieldLines = ({path, change, stored, live}: Pick<Change, 'path' | 'change' | 'stored' | 'live'>, sides: RedactedObject): readonly ToldLine[] => path.length === 0
	? []
	: [
		...change === 'extra'
			? []
			: tellSide({
				name: printPath(path),
				value: sides.stored(path, stored),
				mark: '-',
				first: true,
			}),
		...change === 'missing'
			? []
			: tellSide({
				name: printPath(path),
				value: sides.live(path, live),
				mark: '+',
				first: change === 'extra',
			}),
	];

const tellBlame = (blame: Blame | null): string => {
	if (blame === null) {
		return 'an unknown field manager';
	}

	const {manager, operation, subresource, time, words} = blame;
	const who = words ?? manager ?? 'an unnamed field manager';
	return [
		who,
		...manager === null || manager === who ? [] : [`field manager ${manager}`],
		...operation === null ? [] : [operation],
		...subresource === null ? [] : [`subresource ${subresource}`],
		...time === null ? [] : [time],
	].join(', ');
};

/** Formats a change with both values, its field manager and the effect of the next upgrade or rollback. */
export const changeLines = (change: Change, sides: RedactedObject): readonly ToldLine[] => {
	const {upgrade, rollback} = change.next;
	return [
		...fieldLines(change, sides),
		...change.blame === null ? [] : [told(`      ${tellBlame(change.blame)}`)],
		told(`      next upgrade: ${outcomeWords[upgrade.outcome]}. ${upgrade.reason}`, 'quiet'),
		told(`      rollback: ${outcomeWords[rollback.outcome]}. ${rollback.reason}`, 'quiet'),
	];
};

export const foldLines = (fold: Folded, sides: RedactedObject): readonly ToldLine[] => [...fieldLines(fold, sides), told(`      ignored: ${fold.reason}`, 'quiet')];

export const extraLines = ({path, live, blame}: Extra, sides: RedactedObject): readonly ToldLine[] => [
	...tellSide({
		name: printPath(path),
		value: sides.live(path, live),
		mark: '+',
		first: true,
	}),
	told(`      added by ${tellBlame(blame)}`, 'quiet'),
];

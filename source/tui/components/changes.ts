import type {ChangePhrase} from '../../diff/revision-changes.ts';
import {joinSafeText, safeLiteral, safeText, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, truncateEnd, truncateMiddle} from '../../shared/text-layout.ts';
import type {ChangeList} from '../state/table.ts';
import type {SafeModel} from './span.ts';

const minMessageColumns = 20;

/** Drops the words at the start of a value that the other value has too. */
function dropSharedStart(value: SafeText, other: SafeText): SafeText {
	const ends = Array.from(value.matchAll(/[./:@-]/gu), ({index}) => index + 1);
	const end = ends.findLast(
		length => length < Math.min(value.length, other.length) && other.startsWith(value.slice(0, length)),
	);
	return end === undefined ? value : safeText`…${sliceSafeText(value, end)}`;
}

/** Gives up the name before the values. */
function fitPhrase({text: full, brief = full, values: sides}: SafeModel<ChangePhrase>, columns: number): SafeText {
	if (sides === undefined) {
		return truncateEnd(brief, columns);
	}

	const {name, before, after} = sides;
	const from = before === null ? safeLiteral('') : safeText`${before} `;
	const [oldEnd, newEnd] =
		before === null
			? [from, after]
			: [safeText`${dropSharedStart(before, after)} `, dropSharedStart(after, before)];
	const values = [safeText`${from}→ ${after}`, safeText`${oldEnd}→ ${newEnd}`].find(
		text => getDisplayWidth(text) <= columns,
	);
	if (values === undefined) {
		const oldPart = truncateMiddle(
			oldEnd,
			Math.max(columns - getDisplayWidth(newEnd) - 2, Math.floor(columns / 2) - 1),
		);
		return safeText`${oldPart}→ ${truncateMiddle(newEnd, columns - getDisplayWidth(oldPart) - 2)}`;
	}

	const room = columns - getDisplayWidth(values) - 1;
	return room < Math.min(getDisplayWidth(name), 5) ? values : safeText`${truncateMiddle(name, room)} ${values}`;
}

/** Fits `text`, the whole list, to a width. It shortens paths, and then counts whole changes. */
export function fitChanges(text: SafeText, {groups, message}: SafeModel<ChangeList>, columns: number): SafeText {
	const phrases = groups.flatMap(group =>
		group.map((phrase, index) => ({...phrase, separator: safeLiteral(index === 0 ? ' · ' : ', ')})),
	);
	const join = (shown: number, form: 'text' | 'brief'): SafeText =>
		joinSafeText(
			phrases
				.slice(0, shown)
				.flatMap(phrase => [phrase.separator, phrase[form] ?? phrase.text])
				.slice(1),
		);
	const whole = join(phrases.length, 'text');
	// Helm's message is not a change, so it is cut off instead of counted.
	const hasRoomForMessage = message !== undefined && getDisplayWidth(whole) + minMessageColumns <= columns;
	if (hasRoomForMessage || getDisplayWidth(text) <= columns) {
		return truncateEnd(text, columns);
	}

	const count = (shown: number): SafeText =>
		shown === phrases.length ? safeLiteral('') : safeText` +${phrases.length - shown}`;
	const candidates = [...phrases.map((_, index) => safeText`${join(index + 1, 'brief')}${count(index + 1)}`), whole];
	return (
		candidates.findLast(candidate => getDisplayWidth(candidate) <= columns) ??
		safeText`${fitPhrase(phrases[0]!, columns - count(1).length)}${count(1)}`
	);
}

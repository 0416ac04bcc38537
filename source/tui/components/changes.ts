import {joinSafeText, safeLiteral, safeText, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, truncateEnd, truncateMiddle} from '../../shared/text-layout.ts';

/** Splits after redaction, so the parts are as safe as the whole. A quoted value may contain a comma. */
const splitPhrases = (text: SafeText): SafeText[] =>
	(text.match(/(?:"(?:[^"\\]|\\.)*"|(?!, | · ).)+(?:, | · )?/gu) ?? []) as SafeText[];

const changePattern = /^(?<name>\S+) (?:(?<before>.+) → |set to )(?<after>.+?)(?:, | · )?$/u;

const minMessageColumns = 20;

const keepLastKey = (phrase: SafeText): SafeText =>
	phrase.replace(/^[^\s"]+\.(?=[^\s"]+ (?:.+ → |set to |removed|changed|added))/u, '') as SafeText;

/** Drops the words at the start of a value that the other value has too. */
function dropSharedStart(value: SafeText, other: SafeText): SafeText {
	const ends = Array.from(value.matchAll(/[./:@-]/gu), ({index}) => index + 1);
	const end = ends.findLast(
		length => length < Math.min(value.length, other.length) && other.startsWith(value.slice(0, length)),
	);
	return end === undefined ? value : safeText`…${sliceSafeText(value, end)}`;
}

/** Gives up the name before the values. */
function fitPhrase(phrase: SafeText, columns: number): SafeText {
	const {name, before, after} = (changePattern.exec(phrase)?.groups ?? {}) as Partial<Record<string, SafeText>>;
	if (name === undefined || after === undefined) {
		return truncateEnd(phrase, columns);
	}

	const from = before === undefined ? safeLiteral('') : safeText`${before} `;
	const [oldEnd, newEnd] =
		before === undefined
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

/** Fits a list such as `resources.limits.memory 1Gi → 64Mi, image 1 → 2`. It shortens paths, and then counts whole changes. */
export function fitChanges(text: SafeText, columns: number): SafeText {
	if (getDisplayWidth(text) <= columns) {
		return text;
	}

	// Helm's message is not a change, so it is cut off instead of counted.
	const messageAt = text.indexOf(' · Helm: ');
	if (messageAt !== -1) {
		const changes = sliceSafeText(text, 0, messageAt);
		return getDisplayWidth(changes) + minMessageColumns <= columns
			? truncateEnd(text, columns)
			: fitChanges(changes, columns);
	}

	const phrases = splitPhrases(text).map(phrase => keepLastKey(phrase));
	const count = (shown: number): SafeText =>
		shown === phrases.length ? safeLiteral('') : safeText` +${phrases.length - shown}`;
	const join = (shown: number): SafeText =>
		joinSafeText(phrases.slice(0, shown)).replace(/(?:, | · )$/u, '') as SafeText;
	return (
		phrases
			.map((_, index) => safeText`${join(index + 1)}${count(index + 1)}`)
			.findLast(candidate => getDisplayWidth(candidate) <= columns) ??
		safeText`${fitPhrase(join(1), columns - count(1).length)}${count(1)}`
	);
}

/** Finds where the text of a supplied value has left the manifest, without rendering. */
import {splitKeyIntoWords} from '../redact/secret-names.ts';
import {formatFieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import {mentionsValue, type RenderedChange} from './fields.ts';
import {listLeaves, type Assignment} from './paths.ts';

const maxComparedLines = 5;

/** A chart may indent or reorder the lines of a value. */
const listLines = (value: JsonValue): readonly string[] =>
	listLeaves([value], true)
		.flatMap(leaf => (typeof leaf.value === 'object' ? [] : String(leaf.value).split('\n')))
		.map(line => line.trim());

const listStems = (text: string): readonly string[] =>
	splitKeyIntoWords(text)
		.map(word => word.replace(/s$/u, ''))
		.filter(word => word !== 'count');

/** A number or boolean occurs by chance, so it counts only in a line or field that is named like its key. */
function hasNamedValue({path, value}: Assignment, change: RenderedChange, side: 'before' | 'after'): boolean {
	const words = listStems(String(path.findLast(key => typeof key === 'string' && key !== 'enabled')));
	return listLeaves([change[side]], true).some(leaf =>
		listLines(leaf.value)
			.filter(line => mentionsValue(line, value))
			.map(line => listStems(`${formatFieldPath([...change.path, ...leaf.path])} ${line}`))
			.some(context => words.every(word => context.includes(word))),
	);
}

/**
 * Returns the changes that removed a value's text. Unless the templates show that the value `isUnread`, text that
 * appears in another field has only moved.
 */
export function findLostText(
	supplied: Assignment,
	changes: readonly RenderedChange[],
	isUnread: boolean,
): readonly RenderedChange[] {
	const findLosses = (
		hasText: (change: RenderedChange, side: 'before' | 'after') => boolean,
	): readonly RenderedChange[] => {
		const losses = changes.filter(change => hasText(change, 'before') && !hasText(change, 'after'));
		const hasMoved = (): boolean => changes.some(change => hasText(change, 'after') && !hasText(change, 'before'));
		return isUnread || losses.length === 0 || !hasMoved() ? losses : [];
	};

	const {value} = supplied;
	if (typeof value === 'number' || typeof value === 'boolean') {
		const named = findLosses((change, side) => hasNamedValue(supplied, change, side));
		return named.length > 0 || !isUnread
			? named
			: changes.filter(({before}) => before === value || before === String(value));
	}

	// Short lines of a file may equal the chart's own, so the longest ones stand for it.
	const lines = listLines(value)
		.toSorted((a, b) => b.length - a.length)
		.slice(0, maxComparedLines);
	return [...new Set(lines.flatMap(line => findLosses((change, side) => mentionsValue(change[side], line))))];
}

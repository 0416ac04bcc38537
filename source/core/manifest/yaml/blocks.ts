/** Collections by indentation. */
import type {JsonValue} from '../../record/types.ts';
import {addItem, addPair, valueUnless, type Collected, type Stops} from './collections.ts';
import {nothing, refuse, settle, type Composer} from './composer.ts';
import type {Draft} from './mapping.ts';
import {peek, take} from './tokens.ts';

const blockStops: Stops = new Set(['key', 'value', 'block-end', 'stop']);
const entryStops: Stops = new Set(['entry', 'block-end', 'stop']);
const indentlessStops: Stops = new Set(['entry', 'key', 'value', 'block-end', 'stop']);

/** Reads a mapping, from its first token to its `block-end`. */
export function blockMapping(composer: Composer): JsonValue {
	const {scan} = composer;
	const draft: Draft = {};
	let size = 1;
	take(scan);
	function readValue(): JsonValue {
		if (peek(scan).kind !== 'value') {
			return nothing(composer);
		}

		composer.node.end = take(scan).end;
		return valueUnless(composer, blockStops, 'indentless');
	}

	while (peek(scan).kind === 'key') {
		take(scan);
		size += addPair(composer, draft, {context: 'indentless', stops: blockStops}, readValue);
	}

	if (peek(scan).kind !== 'block-end') {
		return refuse(composer, 'something stands where a key is due', peek(scan).start);
	}

	take(scan);
	settle(composer, 'mapping', size);
	return draft;
}

/** Reads a list that is indented deeper than what holds it. */
export function blockSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const collected: Collected = {items: [], size: 1};
	take(scan);
	while (peek(scan).kind === 'entry') {
		composer.node.end = take(scan).end;
		const {start} = peek(scan);
		collected.size += addItem(composer, collected, start, valueUnless(composer, entryStops, 'block'));
	}

	if (peek(scan).kind !== 'block-end') {
		return refuse(composer, 'something stands where an item of a list is due', peek(scan).start);
	}

	take(scan);
	settle(composer, 'sequence', collected.size);
	return collected.items;
}

/** Reads a list whose dashes stand at the column of the key that holds it. It has no tokens of its own around its items. */
export function indentlessSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const collected: Collected = {items: [], size: 1};
	while (peek(scan).kind === 'entry') {
		composer.node.end = take(scan).end;
		const {start} = peek(scan);
		collected.size += addItem(composer, collected, start, valueUnless(composer, indentlessStops, 'block'));
	}

	settle(composer, 'sequence', collected.size);
	return collected.items;
}

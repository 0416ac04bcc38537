import type {JsonValue} from '../../record/types.ts';
import {addItem, addPair, valueUnless, type Collected, type Stops} from './collections.ts';
import {nothing, refuse, settle, type Composer} from './composer.ts';
import type {Draft} from './mapping.ts';
import {peek, take} from './tokens.ts';

const blockStops: Stops = new Set(['key', 'value', 'block-end', 'stop']);
const entryStops: Stops = new Set(['entry', 'block-end', 'stop']);
const indentlessStops: Stops = new Set(['entry', 'key', 'value', 'block-end', 'stop']);

/** Consumes tokens up to and including the mapping's `block-end`. */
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
		return refuse(composer, 'expected a mapping key', peek(scan).start);
	}

	take(scan);
	settle(composer, 'mapping', size);
	return draft;
}

/** Parses a sequence that is indented further than its parent. */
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
		return refuse(composer, 'expected a list item', peek(scan).start);
	}

	take(scan);
	settle(composer, 'sequence', collected.size);
	return collected.items;
}

/** Parses a sequence whose dashes align with its parent key. Such a sequence has no start or end token. */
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

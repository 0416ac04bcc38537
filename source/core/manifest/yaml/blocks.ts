import type {JsonValue} from '../../record/types.ts';
import {addSequenceItem, addMappingPair, parseOptionalValue, type PartialSequence, type TerminatorTokens} from './collections.ts';
import {composeEmptyNode, failParse, setLastNode, type Composer} from './composer.ts';
import type {PartialMapping} from './mapping.ts';
import {peekToken, takeToken} from './tokens.ts';

const blockMappingTerminators: TerminatorTokens = new Set(['key', 'value', 'block-end', 'stop']);
const blockSequenceTerminators: TerminatorTokens = new Set(['entry', 'block-end', 'stop']);
const indentlessTerminators: TerminatorTokens = new Set(['entry', 'key', 'value', 'block-end', 'stop']);

/** Consumes tokens up to and including the mapping's `block-end`. */
export function parseBlockMapping(composer: Composer): JsonValue {
	const {scan} = composer;
	const mapping: PartialMapping = {};
	let size = 1;
	takeToken(scan);
	function readValue(): JsonValue {
		if (peekToken(scan).kind !== 'value') {
			return composeEmptyNode(composer);
		}

		composer.node.end = takeToken(scan).end;
		return parseOptionalValue(composer, blockMappingTerminators, 'indentless');
	}

	while (peekToken(scan).kind === 'key') {
		takeToken(scan);
		size += addMappingPair(composer, mapping, {context: 'indentless', terminators: blockMappingTerminators}, readValue);
	}

	if (peekToken(scan).kind !== 'block-end') {
		return failParse(composer, 'expected a mapping key', peekToken(scan).start);
	}

	takeToken(scan);
	setLastNode(composer, 'mapping', size);
	return mapping;
}

/** Parses a sequence that is indented further than its parent. */
export function parseBlockSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	takeToken(scan);
	while (peekToken(scan).kind === 'entry') {
		composer.node.end = takeToken(scan).end;
		const {start} = peekToken(scan);
		sequence.size += addSequenceItem(composer, sequence, start, parseOptionalValue(composer, blockSequenceTerminators, 'block'));
	}

	if (peekToken(scan).kind !== 'block-end') {
		return failParse(composer, 'expected a list item', peekToken(scan).start);
	}

	takeToken(scan);
	setLastNode(composer, 'sequence', sequence.size);
	return sequence.items;
}

/** Parses a sequence whose dashes align with its parent key. Such a sequence has no start or end token. */
export function parseIndentlessSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	while (peekToken(scan).kind === 'entry') {
		composer.node.end = takeToken(scan).end;
		const {start} = peekToken(scan);
		sequence.size += addSequenceItem(composer, sequence, start, parseOptionalValue(composer, indentlessTerminators, 'block'));
	}

	setLastNode(composer, 'sequence', sequence.size);
	return sequence.items;
}

import type {JsonValue} from '../../record/types.ts';
import {addSequenceItem, addMappingPair, parseValueNode, parseOptionalValue, type PartialSequence, type TerminatorTokens} from './collections.ts';
import {composeEmptyNode, failParse, setLastNode, unclosedBracketMessage, type Composer} from './composer.ts';
import type {PartialMapping} from './mapping.ts';
import {peekToken, takeToken} from './tokens.ts';

const flowSequenceTerminators: TerminatorTokens = new Set(['flow-entry', 'flow-sequence-end', 'stop']);
const flowMappingTerminators: TerminatorTokens = new Set(['flow-entry', 'flow-mapping-end', 'stop']);

/** Consumes the comma between two flow entries. Fails the parse and returns false if it is missing. */
const consumeFlowSeparator = (composer: Composer, isFirst: boolean): boolean => {
	const {scan} = composer;
	if (isFirst) {
		return true;
	}

	const {kind, start} = peekToken(scan);
	if (kind !== 'flow-entry') {
		failParse(composer, kind === 'stop' ? unclosedBracketMessage : 'a comma or a closing bracket is missing', start);
		return false;
	}

	takeToken(scan);
	return true;
};

function parseFlowValue(composer: Composer, terminators: TerminatorTokens): JsonValue {
	const {scan} = composer;
	if (peekToken(scan).kind !== 'value') {
		return composeEmptyNode(composer);
	}

	takeToken(scan);
	return parseOptionalValue(composer, terminators, 'flow');
}

function parseOmittedValue(composer: Composer): JsonValue {
	return composeEmptyNode(composer);
}

/** `[a: b]` is a sequence that contains a single-pair mapping. */
function parseFlowPair(composer: Composer): JsonValue {
	const mapping: PartialMapping = {};
	takeToken(composer.scan);
	composer.decoded++;
	const size = addMappingPair(composer, mapping, {context: 'flow', terminators: flowSequenceTerminators}, () => parseFlowValue(composer, flowSequenceTerminators));
	setLastNode(composer, 'mapping', size + 1);
	return mapping;
}

export function parseFlowSequence(composer: Composer): JsonValue {
	const {scan} = composer;
	const sequence: PartialSequence = {items: [], size: 1};
	takeToken(scan);
	for (let isFirst = true; peekToken(scan).kind !== 'flow-sequence-end' && consumeFlowSeparator(composer, isFirst); isFirst = false) {
		const {kind, start} = peekToken(scan);
		if (kind !== 'flow-sequence-end') {
			sequence.size += addSequenceItem(composer, sequence, start, kind === 'key' ? parseFlowPair(composer) : parseValueNode(composer, 'flow'));
		}
	}

	const {end} = takeToken(scan);
	setLastNode(composer, 'sequence', sequence.size);
	composer.node.end = end;
	return sequence.items;
}

export function parseFlowMapping(composer: Composer): JsonValue {
	const {scan} = composer;
	const mapping: PartialMapping = {};
	let size = 1;
	takeToken(scan);
	for (let isFirst = true; peekToken(scan).kind !== 'flow-mapping-end' && consumeFlowSeparator(composer, isFirst); isFirst = false) {
		const {kind} = peekToken(scan);
		if (kind === 'key') {
			takeToken(scan);
			size += addMappingPair(composer, mapping, {context: 'flow', terminators: flowMappingTerminators}, () => parseFlowValue(composer, flowMappingTerminators));
		} else if (kind !== 'flow-mapping-end') {
			size += addMappingPair(composer, mapping, {context: 'flow', terminators: flowMappingTerminators}, () => parseOmittedValue(composer));
		}
	}

	const {end} = takeToken(scan);
	setLastNode(composer, 'mapping', size);
	composer.node.end = end;
	return mapping;
}

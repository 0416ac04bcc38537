import type {Fault, HelmReaction} from '../../core/record/types.ts';
import {shown, words, type Shown} from '../../core/text/shown.ts';
import type {Output} from './output.ts';
import type {ShownJson} from './shown-json.ts';

const reactions: Readonly<Record<HelmReaction, Shown>> = {
	skips: words('Helm silently skips this record.'),
	panics: words('Helm crashes on this record.'),
	refuses: words('Helm rejects this record with an error.'),
	reads: words('Helm can read this record.'),
};

export const reactionWords = (fault: Fault): Shown => reactions[fault.helm];

export const faultJson = (fault: Fault | null, {text}: Output): ShownJson => fault === null
	? null
	: {
		code: words(fault.code),
		message: text(fault.message),
		layer: words(fault.layer),
		offset: fault.offset,
		hint: text(fault.hint),
	};

/** Formats a decode error briefly enough for a table cell. */
export const faultCell = ({code, layer, offset}: Fault): Shown => offset === null
	? shown`${words(code)} in layer ${words(layer)}`
	: shown`${words(code)} at byte ${offset} of layer ${words(layer)}`;
